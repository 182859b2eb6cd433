// Places the nodes of a scene, and joins them with links.

import { useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { useLab } from '#laboratory/context/lab-context.tsx';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { type Box, boxAround, centreOf } from '../../picture/geometry/label-placement';
import { createMessagePaths, type Gap, type MessagePaths } from '../../picture/geometry/message-paths';
import { inDifferentGroups } from '../../picture/geometry/node-groups';
import { evenAngles, type Point, pointAtAngle } from '../../picture/geometry/ring-geometry';
import { useStableValue } from '../../picture/use-stable-value';
import { layoutJoin, linkEndsFacing } from '../layout/join-layout';
import { layoutNetwork, type NetworkLayout, type Panel } from '../layout/network-layout';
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
  /** The place of the Heal button, if a partition's line has room for it. */
  readonly heal?: Box | undefined;
  readonly links: readonly ShownLink[];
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
  const hasToolbar = useShows('ring-toolbar') && scene.controls !== 'none';
  const hasSuspicions = useShows('ring-details') && isGuided && frame.mode !== 'heat' && scene.shows.gossip;
  const hasFigure = useShows('mechanisms');
  const before = useViewAtStepStart(scene.highlights.includes('copies'));

  const involved = involvedNodes(frame, scene, view, selected);
  const placed = useStableValue(frame.mode === 'heat' ? involved.slice(0, MAX_HEAT_CARDS) : frame.hosts);
  const hasCuts = view.links.cut.size > 0;
  const layout = useMemo(() => layoutOf(frame, placed, hasCuts), [frame, placed, hasCuts]);
  const hub = layout.hub?.node;
  const nodes = nodeContents(
    { view, config, frame, scene, hidden, isGuided, hasFigure, before, hasColumn: hub !== undefined },
    layout,
  );

  const drawn = useStableValue(nodes.map(({ node, box }) => [node, box] as const));
  const gaps = useStableValue(frame.sides.length === 0 ? [] : gapsBetween(layout));
  const geometry = useMemo(() => {
    const boxes = new Map([...heatDots(frame), ...drawn]);
    const points = new Map([...boxes].map(([node, box]) => [node, centreOf(box)]));
    const ends = hub === undefined ? boxes : linkEndsFacing(hub, boxes);
    return { boxes, points, paths: createMessagePaths(ends, gaps, frame.fixed?.panels) };
  }, [frame, drawn, gaps, hub]);

  const { sides, datacenters } = frame;
  const links = linksToShow(geometry.paths, view, {
    focus,
    datacenters,
    involved,
    hasRegions: frame.mode === 'regions',
    sides: gaps.length === 0 ? [] : sides,
    reserved: layout.panels.map(({ heading }) => heading),
  }).filter(({ from, to }) => hub === undefined || from === hub || to === hub);
  // An arrow across a partition would look like a message. Between regions, only the focused node's are drawn.
  const suspicions = (hasSuspicions ? suspicionLines(geometry.boxes, view, focus) : []).filter(
    ({ believer, subject }) =>
      !inDifferentGroups(frame.mode === 'regions' && subject !== focus ? datacenters : sides, believer, subject),
  );

  const fontPx = layout.card?.fontPx ?? frame.stage.fontPx;
  const { panels, slots } = layout;
  const heal = !hasToolbar || frame.isCompact ? undefined : healBox(gaps[0], frame.stage.fontPx);
  return {
    ...geometry,
    nodes,
    panels,
    slots,
    heal,
    links,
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

function layoutOf(frame: NetworkFrame, nodes: readonly NodeId[], hasCuts: boolean): NetworkLayout {
  const { fixed, stage, hosts, isCompact, join } = frame;
  if (fixed !== undefined) return fixed;

  // The column would hide a cut between two members.
  const column = join && !hasCuts ? layoutJoin(hosts, join.node, stage.network, stage) : undefined;
  if (column !== undefined) return column;

  // A removed node belongs to no side, and stands with the last.
  const strays = hosts.filter((node) => !frame.groups.some(({ nodes }) => nodes.includes(node)));
  const groups = frame.groups.map((group, i, all) =>
    i === all.length - 1 ? { ...group, nodes: [...group.nodes, ...strays] } : group,
  );
  const isPartition = frame.sides.length > 0;
  const hasDocks = stage.hasClients && stage.shape === 'plain' && (!stage.isBelowRing || isPartition);
  return layoutNetwork({ ...stage, area: stage.network, nodes, groups, isCompact, isPartition, hasDocks });
}

function heatDots({ mode, nodes, layout: { centre, inner } }: NetworkFrame) {
  const orbit = inner - REQUEST_BAND.gap - REQUEST_BAND.thick - 2 * HEAT_DOT_PX;
  return [...evenAngles(mode === 'heat' ? nodes : [])].map(
    ([node, angle]) => [node, boxAround(pointAtAngle(centre, orbit, angle), HEAT_DOT_PX, HEAT_DOT_PX)] as const,
  );
}

/** The button stands at the line's end, where no message dies. On a line shorter than `longLine`, it has no title. */
const HEAL_EM = { width: 8.4, smallWidth: 3.4, height: 1.7, longLine: 34 };
const MIN_HEAL_HEIGHT_PX = 24;

function healBox(gap: Gap | undefined, fontPx: number): Box | undefined {
  if (gap === undefined) return undefined;

  const { axis, a, b } = gap;
  const height = Math.max(MIN_HEAL_HEIGHT_PX, HEAL_EM.height * fontPx);
  const smallWidth = HEAL_EM.smallWidth * fontPx;
  if (axis === 'x') return boxAround({ x: b.x, y: b.y - 0.4 * height }, smallWidth, height);
  if (b.x - a.x < HEAL_EM.longLine * fontPx) return boxAround({ ...b, x: b.x - smallWidth }, smallWidth, height);

  const width = HEAL_EM.width * fontPx;
  return boxAround({ ...b, x: b.x - width / 2 }, width, height);
}

const gapsBetween = ({ panels, axis }: NetworkLayout): readonly Gap[] =>
  panels.slice(1).map(({ box }, i) => {
    const { x, y, width, height } = panels[i]?.box ?? box;
    const a = axis === 'y' ? { x, y: (y + height + box.y) / 2 } : { x: (x + width + box.x) / 2, y };
    return { axis, a, b: axis === 'y' ? { ...a, x: x + width } : { ...a, y: y + height } };
  });
