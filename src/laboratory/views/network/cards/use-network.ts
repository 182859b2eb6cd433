// Places the nodes of a scene, and joins them with links.

import { useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { useLab } from '#laboratory/context/lab-context.tsx';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { type Box, boxAround, centreOf } from '../../picture/geometry/label-placement';
import { createMessagePaths, type MessagePaths, segmentsOf } from '../../picture/geometry/message-paths';
import { inDifferentGroups, type NodeGroup } from '../../picture/geometry/node-groups';
import { evenAngles, type Point, pointAtAngle } from '../../picture/geometry/ring-geometry';
import { useStableValue } from '../../picture/use-stable-value';
import { dockFontPx } from '../layout/card-sizes';
import { layoutJoin, linkEndsFacing } from '../layout/join-layout';
import { layoutNetwork, type Panel } from '../layout/network-layout';
import type { layoutPartition, PartitionedLayout, PartitionShape } from '../layout/partition-layout';
import { usePartitionLayout } from '../layout/use-partition-layout';
import { REQUEST_BAND } from '../scene/heat';
import { linksToShow, type ShownLink } from '../scene/link-lines';
import { type SuspicionLine, suspicionLines } from '../scene/suspicion-lines';
import type { NetworkFrame } from '../scene/use-network-frame';
import type { NetworkScene } from '../scene/use-network-scene';
import { type NodeContent, nodeContents } from './card-content';

export interface Network {
  /** The nodes that have a card or a tile. On a heat map, the others are dots. */
  readonly nodes: readonly NodeContent[];
  /** Where each node is drawn. */
  readonly boxes: ReadonlyMap<NodeId, Box>;
  readonly points: ReadonlyMap<NodeId, Point>;
  readonly paths: MessagePaths;
  readonly panels: readonly Panel[];
  /** The room that each card may fill. */
  readonly slots: ReadonlyMap<NodeId, Box>;
  readonly partition: PartitionShape | undefined;
  readonly links: readonly ShownLink[];
  /** The links of stopped nodes, which are drawn only while a slice crosses them. */
  readonly dormantLinks: readonly ShownLink[];
  /** Set if only this node's links are drawn. */
  readonly hub: NodeId | undefined;
  readonly suspicions: readonly SuspicionLine[];
  /** False if the nodes are tiles. */
  readonly hasCards: boolean;
  /** The font size of values. */
  readonly fontPx: number;
}

/** What each layer of the picture draws from. */
export interface LayerProps {
  readonly frame: NetworkFrame;
  readonly scene: NetworkScene;
  readonly network: Network;
  readonly view: ClusterView;
}

const HEAT_DOT_PX = 6;
const MAX_HEAT_CARDS = 9;

/** `selected` gets a card on a heat map. If there are too many links to draw, only those of `focus` are drawn. */
export function useNetwork(
  frame: NetworkFrame,
  scene: NetworkScene,
  view: ClusterView,
  selected: NodeId | undefined,
  focus: NodeId | undefined,
): Network {
  const { config } = useLab();
  const hidden = useScreen((screen) => screen.hidden);
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const hasSuspicions = useShows('ring-details') && isGuided && frame.mode !== 'heat' && scene.shows.gossip;
  const hasFigure = useShows('mechanisms');
  const before = useViewAtStepStart(scene.highlights.includes('copies'));

  const involved = involvedNodes(frame, scene, view, selected);
  const placed = useStableValue(frame.mode === 'heat' ? involved.slice(0, MAX_HEAT_CARDS) : frame.hosts);
  const hasCuts = view.links.cut.size > 0;
  const divide = usePartitionLayout(frame.sides.length > 0);
  const layout = useMemo(() => layoutOf(frame, placed, hasCuts, divide), [frame, placed, hasCuts, divide]);
  const hub = layout.hub?.node;
  const nodes = nodeContents(
    { view, config, frame, scene, hidden, isGuided, hasFigure, before, hasColumn: hub !== undefined },
    layout,
  );

  const drawn = useStableValue(nodes.map(({ node, box }) => [node, box] as const));
  const { panels, slots, partition } = layout;
  const geometry = useMemo(() => {
    const boxes = new Map([...heatDots(frame), ...drawn]);
    const points = new Map([...boxes].map(([node, box]) => [node, centreOf(box)]));
    const ends = hub === undefined ? boxes : linkEndsFacing(hub, boxes);
    const gaps = partition?.lines.flatMap(segmentsOf) ?? [];
    return { boxes, points, paths: createMessagePaths(ends, gaps, frame.fixed?.panels) };
  }, [frame, drawn, partition, hub]);

  const { sides, datacenters } = frame;
  const links = linksToShow(geometry.paths, view, {
    focus,
    datacenters,
    involved,
    hasRegions: frame.mode === 'regions',
    sides: partition === undefined ? [] : sides,
    reserved: layout.panels.map(({ heading }) => heading),
  }).filter(({ from, to }) => hub === undefined || from === hub || to === hub);
  // An arrow across a partition would look like a message. Between regions, only the focused node's are drawn.
  const suspicions = (hasSuspicions ? suspicionLines(geometry.boxes, view, focus) : []).filter(
    ({ believer, subject }) =>
      !inDifferentGroups(frame.mode === 'regions' && subject !== focus ? datacenters : sides, believer, subject),
  );

  const fontPx = layout.card?.fontPx ?? frame.stage.fontPx;
  return {
    ...geometry,
    nodes,
    panels,
    slots,
    partition,
    links: links.filter(({ isDormant }) => !isDormant),
    dormantLinks: links.filter(({ isDormant }) => isDormant),
    hub,
    suspicions,
    fontPx,
    hasCards: layout.card !== undefined,
  };
}

function useViewAtStepStart(isNeeded: boolean): ClusterView | undefined {
  const { trace } = useLab();
  const from = useScreen(({ guide }) => (guide?.isFinished ? undefined : guide?.from));
  const count = isNeeded && from !== undefined ? trace.indexAfter(from) : undefined;
  return useMemo(() => (count === undefined ? undefined : trace.copyAtIndex(count)), [trace, count]);
}

/** The nodes that the picture is about, most important first. */
function involvedNodes(frame: NetworkFrame, scene: NetworkScene, view: ClusterView, selected: NodeId | undefined) {
  if (frame.isCompact) return [];

  const { home = [], fallbacks = [] } = scene.selectedKey?.replicas ?? {};
  // A tile shows that its node is down, but a dot cannot name it.
  const stopped = frame.mode === 'heat' ? frame.hosts.filter((node) => view.nodes.get(node)?.state !== 'live') : [];
  return [
    ...new Set([selected, ...home, scene.request?.coordinator, ...fallbacks, ...stopped.slice(0, MAX_HEAT_CARDS)]),
  ].flatMap((node) => (node !== undefined && frame.hosts.includes(node) ? node : []));
}

function layoutOf(
  frame: NetworkFrame,
  nodes: readonly NodeId[],
  hasCuts: boolean,
  divide: typeof layoutPartition | undefined,
): PartitionedLayout {
  const { fixed, stage, hosts, isCompact, join } = frame;
  const area = stage.network;
  if (fixed !== undefined) return { ...fixed, area };

  // The column would hide a cut between two members.
  const column = join && !hasCuts ? layoutJoin(hosts, join.node, area, stage) : undefined;
  if (column !== undefined) return { ...column, area };

  // A removed node belongs to no group, and stands with the last.
  const withStrays = <Group extends NodeGroup>(groups: readonly Group[]) => {
    const strays = hosts.filter((node) => !groups.some(({ nodes }) => nodes.includes(node)));
    return groups.map((group, i) =>
      i === groups.length - 1 ? { ...group, nodes: [...group.nodes, ...strays] } : group,
    );
  };
  const sides = withStrays(frame.sides);
  const request = { ...stage, area, nodes, isCompact };
  // A client that docked beside a ring above the network would be on no side.
  const hasDocks = stage.hasClients && stage.shape === 'plain' && (!stage.isBelowRing || sides.length > 0);

  const groups = withStrays(frame.datacenters);
  const whole = layoutNetwork({ ...request, groups, hasDocks });
  const inBands = () => ({ ...layoutNetwork({ ...request, groups: sides, isPartition: true, hasDocks }), area });
  const dockPx = hasDocks ? dockFontPx(whole.card?.fontPx ?? stage.fontPx) : undefined;
  return divide?.({ ...whole, area, dockFontPx: dockPx }, sides, inBands) ?? { ...whole, area };
}

function heatDots({ mode, nodes, layout: { centre, inner } }: NetworkFrame) {
  const orbit = inner - REQUEST_BAND.gap - REQUEST_BAND.thick - 2 * HEAT_DOT_PX;
  return [...evenAngles(mode === 'heat' ? nodes : [])].map(
    ([node, angle]) => [node, boxAround(pointAtAngle(centre, orbit, angle), HEAT_DOT_PX, HEAT_DOT_PX)] as const,
  );
}
