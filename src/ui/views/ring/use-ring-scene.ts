// Builds the data that the ring diagram draws, from the cluster view, ring geometry and selection.
import { useMemo } from 'react';
import type { NodeId } from '../../../base/ids';
import { ringOf } from '../../../lab/settings/ring-queries';
import type { Settings } from '../../../trace/events/event';
import type { Beat } from '../../../trace/story/beat';
import type { ClusterView, RequestView } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import { useLab, useViewSelector } from '../../context/lab-context';
import { colourIndexOf, useNodes } from '../../context/nodes';
import { useIsFirstScreen } from '../../context/use-first-screen';
import { datacenterNames, nodesOfDatacenter } from '../../selectors/datacenters';
import { type ActiveLesson, currentScene, useGuidedLesson, useShownLesson } from '../../state/lesson-player';
import type { Scene } from '../../state/lesson-scene';
import { labOf, useRuns } from '../../state/runs';
import { useStoryStore } from '../../state/story-store';
import { useTeaching } from '../../state/teaching';
import { useUiStore } from '../../state/ui-store';
import { assignCardSlots, layoutWithCards } from './card-layout';
import { computeHeatSlices, type HeatSlice } from './heat';
import type { KeyDot } from './key-dots';
import { type KeyMarks, layoutKeyMarks } from './key-marks';
import { shortToken, walkPreferenceList } from './key-walk';
import { listStoredKeys } from './keys-held';
import type { Box } from './label-placement';
import { linksToShow, type ShownLink } from './link-lines';
import { createMessagePaths, type MessagePaths } from './message-paths';
import { arcsMovedByRingChange, type MovingArc, showsRingChange } from './moving-arcs';
import { inDifferentGroups, type NodeGroup, orderByGroup } from './node-groups';
import { latestQuorums, type Participation, participantsOf, type Quorum, requestInFocus } from './node-status';
import { partitionSides } from './partition-sides';
import { type KeyReplicas, summarizeKeyReplicas } from './replica-labels';
import {
  angleOf,
  evenAngles,
  MAX_NODES_WITH_LINKS,
  MAX_SINGLE_NODES,
  nodePoints,
  type Point,
  pointAtAngle,
  type RangeArc,
  type RingLayout,
  rangeArcs,
} from './ring-geometry';
import { type SuspicionLine, suspicionLines } from './suspicion-lines';
import { hasOneTokenPerNode, nodeAnglesAtTokens } from './token-positions';
import { useStableValue } from './use-stable-value';

type Ring = ReturnType<typeof ringOf>;

/** The part of the diagram that changes only with membership, partitions or container size. */
export interface RingFrame {
  readonly ring: Ring;
  readonly nodes: readonly NodeId[];
  /** A node that has left the cluster but is still drawn, because a lesson step shows its range transfers. */
  readonly departed: NodeId | undefined;
  /** The nodes' angles, in clockwise order. */
  readonly angles: ReadonlyMap<NodeId, number>;
  /** True if each node is drawn at the position of its only token. Otherwise the nodes are evenly spaced. */
  readonly isAtTokens: boolean;
  /** Whether to draw the token band and the keys on it. False in lesson steps that are not about key placement. */
  readonly hasBand: boolean;
  /** Whether the ring is small, e.g. beside another view, and so shows only essential labels. */
  readonly isCompact: boolean;
  /** Empty unless the network is partitioned. */
  readonly sides: readonly NodeGroup[];
  /** Empty unless there are several datacenters. */
  readonly datacenters: readonly NodeGroup[];
  /** The groups that are drawn and named: the sides of a partition, or else the datacenters. */
  readonly groups: readonly NodeGroup[];
  /** The box reserved for each partition side's summary card. */
  readonly cards: ReadonlyMap<NodeGroup, Box>;
  readonly indexOf: (node: NodeId) => number;
  readonly arcs: readonly RangeArc[];
  /** The token ranges that the current node join or removal moves to a new owner. */
  readonly moves: readonly MovingArc[];
  readonly layout: RingLayout;
  readonly points: ReadonlyMap<NodeId, Point>;
  readonly paths: MessagePaths;
  /** The replication factor N. */
  readonly copies: number;
}

export interface SelectedKeyScene {
  readonly name: string;
  readonly token: string;
  /** The positions of the key's dot, label and replica badges. Undefined if the token band is hidden. */
  readonly marks: KeyMarks | undefined;
  readonly replicas: KeyReplicas;
}

export interface RingScene {
  readonly links: readonly ShownLink[];
  readonly suspicions: readonly SuspicionLine[];
  readonly dots: readonly KeyDot[];
  /** The beat that the caption describes. */
  readonly beat: Beat | undefined;
  /** The followed request, while it is open or the caption describes it. */
  readonly request: RequestView | undefined;
  readonly parts: ReadonlyMap<NodeId, Participation>;
  /** The nodes that stand out: those of the beat, or else of the request. */
  readonly active: ReadonlySet<NodeId>;
  /** How a ring change is drawn: as a few named keys, or in a lesson as one arrow per finished transfer. */
  readonly transfers: 'keys' | 'arrows' | undefined;
  /** The node whose join the caption announces. Its ranges stand out. */
  readonly joined: NodeId | undefined;
  /** True while a live class hides what students typed. */
  readonly hidesUserText: boolean;
  readonly hasNodeButtons: boolean;
  /** The read and write quorums to highlight. Empty unless a lesson step asks for them. */
  readonly quorums: readonly Quorum[];
  readonly selectedKey: SelectedKeyScene | undefined;
  /** A heat map that replaces the nodes. Set only when there are too many nodes to draw individually. */
  readonly heat: readonly HeatSlice[] | undefined;
}

const MAX_KEY_DOTS = 400;
/** Nodes drawn at their tokens are unevenly spaced, so they are sized for a cluster this many times larger. */
const PLACES_PER_TOKEN = 1.5;
const MAX_TRANSFER_ARROWS = 6;
const COMPACT = { width: 400, height: 300 };

/** What the current lesson step shows. Undefined outside a lesson's steps. */
export function useLessonStepScene(): Scene | undefined {
  const lesson = useGuidedLesson();
  return lesson && currentScene(lesson);
}

export function useRingFrame(size: Size | undefined, view: ClusterView, scale: number): RingFrame | undefined {
  const lab = useLab();
  const { config } = lab;
  const step = useLessonStepScene();
  const members = useNodes();
  const sources = step?.panels.includes('transfers') ? [...view.transfers.values()].map(({ source }) => source) : [];
  const departed = sources.find((source) => !view.nodes.has(source));
  const nodes = useMemo(
    () =>
      departed === undefined
        ? members
        : [...members, departed].sort((a, b) => colourIndexOf(lab, a) - colourIndexOf(lab, b)),
    [members, departed, lab],
  );
  const { changes, change } = view.ring;
  const facts = useMemo(() => {
    const ring = ringOf(config, changes);
    const next = change === undefined ? undefined : ringOf(config, [...changes, change]);
    return {
      ring,
      next,
      arcs: rangeArcs(ring.tokens),
      moves: next === undefined ? [] : arcsMovedByRingChange(ring, next),
      copies: config.n,
    };
  }, [config, changes, change]);
  const datacenters = useStableValue(nodes.length > MAX_SINGLE_NODES ? [] : datacenterGroups(config, view));
  const sides = useStableValue(
    nodes.length > MAX_SINGLE_NODES
      ? []
      : partitionSides(nodes, view).map((side) => withDatacenterName(side, datacenters)),
  );
  const isPartHidden = (part: string) => step?.hide?.includes(part) === true;
  const hidesBand = isPartHidden('ranges') || (isPartHidden('slots') && facts.ring.slotOf !== undefined);
  const hasBand = !hidesBand || nodes.length > MAX_SINGLE_NODES;
  const cardCount = isPartHidden('sides') ? 0 : sides.length;
  return useMemo(() => {
    if (size === undefined) return undefined;
    const isAtTokens = hasBand && nodes.length <= MAX_SINGLE_NODES && hasOneTokenPerNode(facts.ring);
    const places = isAtTokens ? Math.min(MAX_SINGLE_NODES, nodes.length * PLACES_PER_TOKEN) : nodes.length;
    const isCompact = size.width < COMPACT.width * scale && size.height < COMPACT.height * scale;
    const { layout, slots } = layoutWithCards(size, places, isCompact ? 0 : cardCount, scale, {
      hasBand,
      nodeScale: scale,
    });
    const angles = isAtTokens
      ? nodeAnglesAtTokens(layout, nodes, facts.ring, facts.next)
      : evenAngles(orderByGroup(orderByGroup(nodes, datacenters), sides));
    const groups = sides.length > 0 ? sides : datacenters;
    const points = nodePoints(layout, nodes, angles);
    const cards = assignCardSlots(sides, points, slots);
    const paths = createMessagePaths(points, layout.nodeRadius);
    const indexOf = (node: NodeId) => Math.max(0, colourIndexOf(lab, node));
    return {
      ...facts,
      nodes,
      departed,
      angles,
      isAtTokens,
      hasBand,
      isCompact,
      sides,
      datacenters,
      groups,
      cards,
      indexOf,
      layout,
      points,
      paths,
    };
  }, [facts, size, nodes, departed, datacenters, sides, scale, lab, hasBand, cardCount]);
}

/** If there are too many links to draw, only those of the `focus` node are drawn. */
export function useRingScene(
  frame: RingFrame | undefined,
  view: ClusterView,
  focus: NodeId | undefined,
  scale: number,
): RingScene | undefined {
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  const selectedRequest = useUiStore((ui) => ui.selectedRequest);
  const lesson = useGuidedLesson();
  const isLesson = useShownLesson() !== undefined;
  const hidesUserText = useTeaching(({ hidesStudentText }) => hidesStudentText) && !isLesson;
  const isFirstScreen = useIsFirstScreen();
  const beat = useCurrentBeat();
  const ringBeat = useViewSelector(({ at }) => showsRingChange(beat, at)) ? beat : undefined;
  if (frame === undefined) return undefined;
  const followedKey = selectedKey ?? (hidesUserText || lesson !== undefined ? undefined : beat?.key);
  const inFocus = requestInFocus(view, beat?.request ?? selectedRequest, followedKey);
  const stepStart = lesson?.story.steps[lesson.step]?.from ?? 0;
  // Ignore a request from an earlier lesson step, unless it is selected.
  const request =
    inFocus && (inFocus.request === selectedRequest || inFocus.startedAt >= stepStart) ? inFocus : undefined;
  const shownKey = followedKey ?? (hidesUserText ? undefined : request?.key);
  const step = lesson && currentScene(lesson);
  const followed = request?.closedAt === undefined || beat?.request === request.request ? request : undefined;
  const parts = participantsOf(request);
  const hidesBeliefs = frame.layout.size === 'heat' || step?.hide?.includes('gossip') === true;
  return {
    links: linksToShow(frame.layout, frame.points, view, focus, frame.sides),
    suspicions: hidesBeliefs ? [] : visibleSuspicionLines(frame, view, focus),
    heat: frame.layout.size === 'heat' ? computeHeatSlices(frame.ring, view) : undefined,
    dots: frame.layout.size === 'heat' || !frame.hasBand ? [] : layoutKeyDots(frame, view),
    beat,
    request: followed,
    parts,
    // Between a lesson's movements, emphasis could give away which node to choose.
    active: new Set(lesson && lesson.phase !== 'playing' ? [] : (beat?.nodes ?? (followed && parts.keys()))),
    transfers: view.transfers.size === 0 ? undefined : transferStyle(view, ringBeat, step),
    joined:
      ringBeat?.kind === 'ring-changed'
        ? ringBeat.nodes.find((node) => frame.arcs.some((arc) => arc.node === node))
        : undefined,
    hidesUserText,
    hasNodeButtons:
      !isFirstScreen && !isLesson && frame.layout.size === 'full' && frame.nodes.length <= MAX_NODES_WITH_LINKS,
    quorums: step?.highlight.includes('quorum') ? latestQuorums(view, shownKey) : [],
    selectedKey:
      shownKey === undefined
        ? undefined
        : selectedKeyScene(frame, shownKey, request, view, scale, { lesson, hidesUserText }),
  };
}

/** The story describes only the displayed run, not one that is compared with it. */
function useCurrentBeat(): Beat | undefined {
  const lab = useLab();
  const isShown = useRuns(({ shown }) => labOf(shown) === lab);
  return useStoryStore(({ current }) => (isShown ? current : undefined));
}

function transferStyle({ ring, transfers }: ClusterView, ringBeat: Beat | undefined, step: Scene | undefined) {
  const isSubject = step?.panels.includes('transfers') === true;
  if (ring.change !== undefined) return 'keys';
  if (isSubject && [...transfers.values()].filter(({ keys }) => keys > 0).length <= MAX_TRANSFER_ARROWS)
    return 'arrows';
  return isSubject || (ringBeat !== undefined && ring.joining.length + ring.leaving.length === 0) ? 'keys' : undefined;
}

/** Suspicion across a partition is expected, so it is drawn only for the focused node. */
const visibleSuspicionLines = ({ points, layout, sides }: RingFrame, view: ClusterView, focus: NodeId | undefined) =>
  suspicionLines(points, layout.nodeRadius, view, focus).filter(
    ({ believer, subject }) => subject === focus || !inDifferentGroups(sides, believer, subject),
  );

function layoutKeyDots({ ring, layout }: RingFrame, view: ClusterView): readonly KeyDot[] {
  if (view.versions.size > MAX_KEY_DOTS) return [];
  return listStoredKeys(view).map(({ key, siblings }) => ({
    key,
    at: pointAtAngle(layout.centre, layout.inner - 6, angleOf(ring.placeOf(ring.tokenOf(key)))),
    siblings,
  }));
}

function selectedKeyScene(
  frame: RingFrame,
  name: string,
  request: RequestView | undefined,
  view: ClusterView,
  scale: number,
  { lesson, hidesUserText }: { readonly lesson: ActiveLesson | undefined; readonly hidesUserText: boolean },
): SelectedKeyScene {
  const token = frame.ring.tokenOf(name);
  const order = frame.ring.walk(token);
  const involvedNodes = new Set<NodeId>([
    ...(request?.key === name ? request.targets.map((target) => target.node) : []),
    ...[...view.hints.held.values()].filter((hint) => hint.key === name).map((hint) => hint.holder),
  ]);
  const farthest = order.reduce((last, node, i) => (involvedNodes.has(node) ? i + 1 : last), 0);
  // During a question or task about a key that is not stored yet, hide its replicas, which may be the answer.
  const isOpen = lesson?.phase === 'asking' || lesson?.story.steps[lesson.step]?.task !== undefined;
  const stops =
    isOpen && frame.hasBand && !view.versions.has(name)
      ? 0
      : Math.max(frame.copies, Math.min(farthest, frame.copies + 6));
  const walk = walkPreferenceList(frame.ring.tokens, frame.ring.placeOf(token), order.slice(0, stops));
  const hidden = (lesson && currentScene(lesson).hide) ?? [];
  const naming = hidesUserText ? 'version' : hidden.includes('status') ? 'value only' : 'value';
  return {
    name,
    token: hidden.includes('hash') ? '' : tokenText(frame.ring, token),
    replicas: summarizeKeyReplicas(view, name, order.slice(0, Math.min(stops, frame.copies)), naming),
    marks: frame.hasBand ? layoutKeyMarks(frame.layout, walk, name, scale, [...frame.cards.values()]) : undefined,
  };
}

/** Formats the key's token, or its remainder under `modulo` placement. */
const tokenText = ({ slotOf, tokens }: Ring, token: bigint): string =>
  slotOf === undefined ? shortToken(token) : `mod ${tokens.length} = ${slotOf(token)}`;

/** The longest name that fits on the summary card of a partition side. */
const MAX_NAME_LENGTH = 12;

function datacenterGroups(settings: Settings, view: ClusterView): readonly NodeGroup[] {
  const groups = datacenterNames(settings)
    .map((name) => ({ name, shortName: `${name.slice(0, 3)}…`, nodes: nodesOfDatacenter(view, name) }))
    .filter(({ nodes }) => nodes.length > 0);
  return groups.length > 1 ? groups : [];
}

/** Names a side of a partition after its datacenters, if it contains only whole datacenters. */
function withDatacenterName(side: NodeGroup, datacenters: readonly NodeGroup[]): NodeGroup {
  const present = datacenters.filter(({ nodes }) => nodes.some((node) => side.nodes.includes(node)));
  const name = present.map((dc) => dc.name).join(' + ');
  const isWhole = present.flatMap(({ nodes }) => nodes).length === side.nodes.length;
  return isWhole && name.length <= MAX_NAME_LENGTH ? { ...side, name, shortName: name } : side;
}
