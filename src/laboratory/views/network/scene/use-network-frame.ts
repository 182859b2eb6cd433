// The part of the picture that changes only with membership, partitions or the container's size.

import { useContext, useMemo } from 'react';
import { isLargeCluster } from '#base/cluster-size.ts';
import type { NodeId } from '#base/ids.ts';
import type { Size } from '#laboratory/browser/use-size.ts';
import { useLab } from '#laboratory/context/lab-context.tsx';
import { colourIndexOf, useNodes } from '#laboratory/context/nodes.ts';
import type { Guide } from '#laboratory/guidance/guidance.ts';
import { OnSlide, useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { datacenterNames } from '#laboratory/selectors/datacenters.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { nodesOfDatacenter } from '#simulator/trace/facts/datacenters.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { useTheme } from '../../common/use-theme';
import type { NodeGroup, Side } from '../../picture/geometry/node-groups';
import { clamp, type RangeArc, type RingLayout, rangeArcs } from '../../picture/geometry/ring-geometry';
import { hasOneTokenPerNode, nodeAnglesAtTokens } from '../../picture/geometry/token-positions';
import { useStableValue } from '../../picture/use-stable-value';
import { layOutMode, type ModeLayout } from '../layout/network-mode';
import type { StageRequest } from '../layout/stage-layout';
import { type Join, joiningNode, joinOf } from './join';
import { useLargeRing, useShownBeat } from './large-ring';
import { MovableTokenContext } from './movable-token';
import { arcsMovedByRingChange, type MovingArc } from './moving-arcs';
import { partitionSides } from './partition-sides';

export interface NetworkFrame extends ModeLayout {
  readonly ring: ReturnType<typeof ringOf>;
  readonly nodes: readonly NodeId[];
  /** The nodes that are drawn. They include those removed while down, which can be started to hand off data. */
  readonly hosts: readonly NodeId[];
  /** A node that has left the cluster but is still drawn, because a lesson step shows its range transfers. */
  readonly departed: NodeId | undefined;
  /** Whether the user can make a large hash ring small again. A lesson on placement decides that. */
  readonly canShrink: boolean;
  /** Whether a lesson hides the hash ring, because it is not about placement. */
  readonly hidesBand?: boolean;
  /** Whether the picture is small, e.g. beside another view, and so has only tiles. */
  readonly isCompact: boolean;
  /** Empty unless the network is partitioned. */
  readonly sides: readonly Side[];
  /** Empty unless there are several datacenters. */
  readonly datacenters: readonly NodeGroup[];
  /** The groups that are drawn and named: the sides of a partition, or else the datacenters. */
  readonly groups: readonly NodeGroup[];
  readonly layout: RingLayout;
  /** The size of labels relative to `LABEL_FONT_PX`. */
  readonly scale: number;
  readonly indexOf: (node: NodeId) => number;
  readonly arcs: readonly RangeArc[];
  /** The token ranges that the current node join or removal moves to a new owner. */
  readonly moves: readonly MovingArc[];
  /** Set while the picture is about a join, and has a large ring beside the nodes. */
  readonly join?: Join | undefined;
  /** The replication factor N. */
  readonly copies: number;
}

/** Labels have their default size beside cards with this font size. */
const BASE_FONT_PX = 14;
const MAX_LABEL_SCALE = 1.7;

export const hasControls = (guide: Guide | undefined): boolean => guide?.hasNodeControls ?? true;

function useSettingsWithMovedToken(settings: Settings): Settings {
  const { node, position } = useContext(MovableTokenContext) ?? {};
  return useMemo(() => {
    if (position === undefined) return settings;
    const nodes = settings.nodes.map((each) => (each.id === node ? { ...each, tokens: [position] } : each));
    return { ...settings, nodes };
  }, [settings, node, position]);
}

function useRingFacts(config: Settings, view: ClusterView, departed: NodeId | undefined) {
  const { changes, change } = view.ring;
  return useMemo(() => {
    const ring = ringOf(config, changes);
    const next = change === undefined ? undefined : ringOf(config, [...changes, change]);
    return {
      ring,
      next,
      previous: departed === undefined ? undefined : ringOf(config, changes.slice(0, -1)),
      arcs: rangeArcs(ring.tokens),
      moves: next === undefined ? [] : arcsMovedByRingChange(ring, next),
      copies: config.n,
    };
  }, [config, changes, change, departed]);
}

function useDrawnNodes(view: ClusterView, guide: Guide | undefined) {
  const lab = useLab();
  const members = useNodes();
  const withRemoved = useNodes({ withRemoved: true });
  const sources = guide?.showsTransfers ? [...view.transfers.values()].map(({ source }) => source) : [];
  const departed = sources.find((source) => !view.nodes.has(source));

  const nodes = useMemo(
    () =>
      departed === undefined
        ? members
        : [...members, departed].sort((a, b) => colourIndexOf(lab, a) - colourIndexOf(lab, b)),
    [members, departed, lab],
  );
  return { nodes, departed, hosts: guide === undefined ? withRemoved : nodes };
}

/** `isEnlarged` is the user's choice to give the hash ring the stage, or to take it away. */
export function useNetworkFrame(
  size: Size,
  view: ClusterView,
  isCompact: boolean,
  isEnlarged: boolean | undefined,
): NetworkFrame {
  const lab = useLab();
  const config = useSettingsWithMovedToken(lab.config);
  const guide = useScreen((screen) => screen.guide);
  const { nodes, hosts, departed } = useDrawnNodes(view, guide);
  const facts = useRingFacts(config, view, departed);

  const isLarge = isLargeCluster(nodes.length);
  const datacenters = useStableValue(
    isLarge || guide?.hidden.includes('datacenter') ? [] : datacenterGroups(config, view),
  );
  const sides = useStableValue(
    isLarge ? [] : partitionSides(nodes, view).map((side) => withDatacenterName(side, datacenters)),
  );

  const isAtTokens = hasOneTokenPerNode(facts.ring);
  const { beat, ringBeat } = useShownBeat();
  const { hasStage: wantsLargeRing, isSubject, hidesBand, isWalk } = useLargeRing(isEnlarged, isCompact);
  const canShrink = guide === undefined || !isSubject || isEnlarged === true;

  const hasValue = useUiStore((ui) => view.versions.has(ui.selectedKey));

  // A request, or a stored key while the captions rest, takes the picture back.
  const isAboutRing = ringBeat !== undefined || (!hasValue && beat?.request === undefined);
  const isPlainRing = !isLarge && !isAtTokens && facts.ring.slotOf === undefined && datacenters.length === 0;
  const canShowJoin = guide === undefined && isSubject && isAboutRing && isPlainRing && wantsLargeRing;
  const joining = canShowJoin ? joiningNode(view, ringBeat) : undefined;

  const isOnlyRingChange = joining !== undefined || (guide === undefined && isSubject && !hasValue);

  const keepsToolbar = useShows('small-ring-toolbar');
  const isOnSlide = useContext(OnSlide);
  const hasToolbar = useShows('ring-toolbar') && hasControls(guide) && !isOnSlide;
  const hasIndicator = useShows('stage-guarantees');
  const request = useStableValue<StageRequest>({
    ...size,
    isCompact,
    ring: wantsLargeRing ? 'large' : 'none',
    isPair: guide?.highlighted.includes('contexts') === true && nodes.length === 2 && hidesBand,
    hasClients: !wantsLargeRing || (!guide?.hidden.includes('request') && !isOnlyRingChange),
    hasJoin: joining !== undefined,
    toolbar: !hasToolbar ? 'none' : isCompact && !keepsToolbar ? 'heal' : 'full',
    hasIndicator: hasIndicator && guide === undefined && !isOnSlide,
    hasTitle: (!wantsLargeRing || isWalk) && !isLarge && !guide?.highlighted.includes('contexts'),
    textScale: useTheme().scale,
  });

  return useMemo(() => {
    const angles = isAtTokens ? nodeAnglesAtTokens(hosts, facts.ring, facts.next ?? facts.previous) : undefined;
    const { mode, stage, fixed } = layOutMode(request, { nodes, datacenters, angles, isWalk });
    const drawnSides = mode === 'regions' ? [] : sides;
    const join =
      joining !== undefined && mode === 'placement' && hosts.includes(joining)
        ? joinOf(joining, facts.next ?? facts.ring, facts.copies)
        : undefined;

    return {
      ...facts,
      ...{ mode, stage, fixed, nodes, hosts, departed, datacenters, canShrink, join, hidesBand },
      isCompact: request.isCompact,
      sides: drawnSides,
      groups: drawnSides.length > 0 ? drawnSides : datacenters,
      layout: stage.ring,
      scale: clamp(stage.fontPx / BASE_FONT_PX, 1, MAX_LABEL_SCALE),
      indexOf: (node: NodeId) => Math.max(0, colourIndexOf(lab, node)),
    };
  }, [
    facts,
    request,
    nodes,
    hosts,
    departed,
    datacenters,
    sides,
    lab,
    isAtTokens,
    canShrink,
    isWalk,
    joining,
    hidesBand,
  ]);
}

/** The longest name of a partition side. */
const MAX_NAME_LENGTH = 12;

function datacenterGroups(settings: Settings, view: ClusterView): readonly NodeGroup[] {
  const groups = datacenterNames(settings)
    .map((name) => ({ name, shortName: `${name.slice(0, 3)}…`, nodes: nodesOfDatacenter(view, name) }))
    .filter(({ nodes }) => nodes.length > 0);
  return groups.length > 1 ? groups : [];
}

/** Names a side of a partition after its datacenters, if it contains only whole datacenters. */
function withDatacenterName(side: Side, datacenters: readonly NodeGroup[]): Side {
  const present = datacenters.filter(({ nodes }) => nodes.some((node) => side.nodes.includes(node)));
  const name = present.map((dc) => dc.name).join(' + ');
  const isWhole = present.flatMap(({ nodes }) => nodes).length === side.nodes.length;
  return isWhole && name.length <= MAX_NAME_LENGTH ? { ...side, name, shortName: name } : side;
}
