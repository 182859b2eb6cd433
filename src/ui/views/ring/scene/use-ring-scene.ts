// Builds the data that the ring diagram draws, from the cluster view, ring geometry and selection.

import { useContext, useMemo } from 'react';
import type { NodeId } from '../../../../base/ids';
import { isLoadRequest } from '../../../../base/load-request-ids';
import type { DiagramPart } from '../../../../course/parts';
import { ringOf } from '../../../../lab/settings/ring-queries';
import type { Settings } from '../../../../trace/events/event';
import type { Beat } from '../../../../trace/story/beat';
import type { ClusterView, RequestView } from '../../../../trace/views/views';
import type { Size } from '../../../browser/use-size';
import { useLab, useViewSelector } from '../../../context/lab-context';
import { colourIndexOf, useNodes } from '../../../context/nodes';
import { datacenterNames, nodesOfDatacenter } from '../../../selectors/datacenters';
import { type ActiveLesson, currentScene } from '../../../session/active-lesson';
import { useScreen, useShows } from '../../../session/use-screen';
import type { Scene } from '../../../state/lesson-scene';
import { labOf, useRuns } from '../../../state/runs';
import { useStoryStore } from '../../../state/story-store';
import { useUiStore } from '../../../state/ui-store';
import { type CardArea, layoutStage, nodesWithCards, placeCards } from '../geometry/card-layout';
import { type KeyMarks, layoutKeyMarks } from '../geometry/key-marks';
import { tokenLabel, walkPreferenceList } from '../geometry/key-walk';
import type { Box } from '../geometry/label-placement';
import { createMessagePaths, type MessagePaths } from '../geometry/message-paths';
import { inDifferentGroups, type NodeGroup, orderByGroup } from '../geometry/node-groups';
import {
  angleOf,
  evenAngles,
  MAX_SINGLE_NODES,
  nodePoints,
  type Point,
  pointAtAngle,
  type RangeArc,
  type RingLayout,
  rangeArcs,
  TURN,
} from '../geometry/ring-geometry';
import { hasOneTokenPerNode, nodeAnglesAtTokens } from '../geometry/token-positions';
import { computeHeatSlices, type HeatSlice } from './heat';
import { listStoredKeys } from './keys-held';
import { linksToShow, type ShownLink } from './link-lines';
import { MovableTokenContext } from './movable-token';
import { arcsMovedByRingChange, type MovingArc, showsRingChange } from './moving-arcs';
import { latestQuorums, type Participation, participantsOf, type Quorum, requestInFocus } from './participants';
import { partitionSides } from './partition-sides';
import type { KeyReplicas } from './replica-labels';
import { type SuspicionLine, suspicionLines } from './suspicion-lines';
import { useStableValue } from './use-stable-value';

type Ring = ReturnType<typeof ringOf>;

/** The part of the diagram that changes only with membership, partitions or container size. */
export interface RingFrame {
  readonly ring: Ring;
  readonly nodes: readonly NodeId[];
  /** The nodes that can have a card. They include those removed while down, which can be started to hand off data. */
  readonly hosts: readonly NodeId[];
  /** A node that has left the cluster but is still drawn, because a lesson step shows its range transfers. */
  readonly departed: NodeId | undefined;
  /** The nodes' angles, in clockwise order. */
  readonly angles: ReadonlyMap<NodeId, number>;
  /** True if each node is drawn at the position of its only token. Otherwise the nodes are evenly spaced. */
  readonly isAtTokens: boolean;
  /** Whether to draw the token band and the keys on it. False in lesson steps that are not about key placement. */
  readonly hasBand: boolean;
  /** Whether the ring is small, e.g. beside another view, and so has no cards. */
  readonly isCompact: boolean;
  /** Empty unless the network is partitioned. */
  readonly sides: readonly NodeGroup[];
  /** Empty unless there are several datacenters. */
  readonly datacenters: readonly NodeGroup[];
  /** The groups that are drawn and named: the sides of a partition, or else the datacenters. */
  readonly groups: readonly NodeGroup[];
  readonly cards: CardArea | undefined;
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

export interface KeyDot {
  readonly key: string;
  readonly at: Point;
  readonly siblings: boolean;
  /** Set if a lesson step highlights the nodes' load. */
  readonly owner?: NodeId | undefined;
}

export interface SelectedKeyScene {
  readonly name: string;
  /** False if a student may have typed the name and it must stay hidden. */
  readonly isNamed: boolean;
  readonly token: string;
  /** The positions of the key's dot and replica badges. Undefined if the ring is compact or has no band. */
  readonly marks: KeyMarks | undefined;
  readonly replicas: KeyReplicas;
}

export interface RingScene {
  /** The parts that the lesson step highlights. */
  readonly highlights: readonly DiagramPart[];
  readonly links: readonly ShownLink[];
  readonly suspicions: readonly SuspicionLine[];
  readonly dots: readonly KeyDot[];
  /** The beat that the caption describes. */
  readonly beat: Beat | undefined;
  /** The followed request, while it is open or the caption describes it. */
  readonly request: RequestView | undefined;
  /** The request whose timers are drawn. A lesson step keeps it after it has finished. */
  readonly timed: RequestView | undefined;
  readonly parts: ReadonlyMap<NodeId, Participation>;
  /** The nodes that stand out: those of the beat, or else of the request. */
  readonly active: ReadonlySet<NodeId>;
  /** How a ring change is drawn: as a few named keys, or in a lesson as one arrow per finished transfer. */
  readonly transfers: 'keys' | 'arrows' | undefined;
  /** The node whose join the caption announces. Its ranges stand out. */
  readonly joined: NodeId | undefined;
  /** True while a live class hides what students typed. */
  readonly hidesUserText: boolean;
  /** The buttons on the cards. A lesson step has none, and a first visit only the power buttons. */
  readonly controls: 'none' | 'power' | 'all';
  /** The slots of the nodes that have a card. */
  readonly slots: ReadonlyMap<NodeId, Box>;
  /** The read and write quorums to highlight. Empty unless a lesson step asks for them. */
  readonly quorums: readonly Quorum[];
  readonly selectedKey: SelectedKeyScene | undefined;
  /** A heat map that replaces the nodes. Set only when there are too many nodes to draw individually. */
  readonly heat: readonly HeatSlice[] | undefined;
}

const MAX_KEY_DOTS = 400;
/** Nodes drawn at their tokens are unevenly spaced, so they are sized for a cluster this many times larger. */
const PLACES_PER_TOKEN = 1.5;
const MAX_FALLBACK_BADGES = 3;
const MAX_TRANSFER_ARROWS = 6;
const TOOLBAR_WIDTH = { plain: 385, withMenu: 495 };
/** A cluster of more nodes may need the toolbar's menu of all nodes. */
const MAX_NODES_WITHOUT_MENU = 7;

/** What the current lesson step shows. Undefined outside a lesson's steps. */
export function useLessonStepScene(): Scene | undefined {
  const lesson = useScreen(({ guide }) => guide);
  return lesson && currentScene(lesson);
}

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

export function useRingFrame(
  size: Size | undefined,
  view: ClusterView,
  scale: number,
  compact: boolean,
): RingFrame | undefined {
  const lab = useLab();
  const config = useSettingsWithMovedToken(lab.config);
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
  const withRemoved = useNodes({ withRemoved: true });
  const hosts = step === undefined ? withRemoved : nodes;

  const facts = useRingFacts(config, view, departed);
  const datacenters = useStableValue(nodes.length > MAX_SINGLE_NODES ? [] : datacenterGroups(config, view));
  const sides = useStableValue(
    nodes.length > MAX_SINGLE_NODES
      ? []
      : partitionSides(nodes, view).map((side) => withDatacenterName(side, datacenters)),
  );

  const isPartHidden = (part: DiagramPart) => step?.hide?.includes(part) === true;
  const hidesBand = isPartHidden('ranges') || (isPartHidden('slots') && facts.ring.slotOf !== undefined);
  const hasBand = !hidesBand || nodes.length > MAX_SINGLE_NODES;
  // A lesson step ends on a still picture, which may compare what two clients received.
  const clientCards = step !== undefined && hasSeveralClients(lab.trace.latest()) ? 2 : 1;
  const isPair = step?.highlight.includes('contexts') === true && nodes.length === 2 && !hasBand;
  const hasMenu = datacenters.length > 0 || hosts.length > MAX_NODES_WITHOUT_MENU;
  const keepsToolbar = useShows('small-ring-toolbar');
  const toolbarWidth =
    hasControls(step) && (!compact || keepsToolbar) ? TOOLBAR_WIDTH[hasMenu ? 'withMenu' : 'plain'] : 0;

  return useMemo(() => {
    if (size === undefined) return undefined;
    const isAtTokens = !isPair && nodes.length <= MAX_SINGLE_NODES && hasOneTokenPerNode(facts.ring);
    const places = isAtTokens ? Math.min(MAX_SINGLE_NODES, nodes.length * PLACES_PER_TOKEN) : nodes.length;
    const nodesOnLeft = isAtTokens
      ? facts.ring.tokens.filter(({ token }) => angleOf(token) > Math.PI).length
      : [...evenAngles(nodes).values()].filter((angle) => angle < 0 || angle > Math.PI).length;
    const style = { hasBand, nodeScale: scale, isCompact: compact, isPair };
    const { layout, cards } = layoutStage(size, {
      ...style,
      places,
      nodeCards: hosts.length,
      nodesOnLeft,
      clientCards,
      toolbarWidth,
    });

    const datacenterOf = (node: NodeId) => datacenters.findIndex((group) => group.nodes.includes(node));
    const angles = isAtTokens
      ? nodeAnglesAtTokens(layout, nodes, facts.ring, facts.next ?? facts.previous)
      : evenAngles(
          orderByGroup(
            nodes.toSorted((a, b) => datacenterOf(a) - datacenterOf(b)),
            sides,
          ),
        );

    const groups = sides.length > 0 ? sides : datacenters;
    const points = nodePoints(layout, nodes, angles);
    const paths = createMessagePaths(points, layout.nodeRadius);
    const indexOf = (node: NodeId) => Math.max(0, colourIndexOf(lab, node));
    return {
      ...facts,
      nodes,
      hosts,
      departed,
      angles,
      isAtTokens,
      hasBand,
      isCompact: cards === undefined,
      sides,
      datacenters,
      groups,
      cards,
      indexOf,
      layout,
      points,
      paths,
    };
  }, [
    facts,
    size,
    nodes,
    departed,
    datacenters,
    sides,
    scale,
    lab,
    hasBand,
    hosts,
    compact,
    isPair,
    clientCards,
    toolbarWidth,
  ]);
}

const hasControls = (step: Scene | undefined): boolean => step === undefined || step.panels.includes('nodes');

const hasSeveralClients = ({ requests }: ClusterView): boolean =>
  new Set([...requests.recent.values()].flatMap(({ client }) => client ?? [])).size > 1;

/** If there are too many links to draw, only those of the `focus` node are drawn. */
export function useRingScene(
  frame: RingFrame | undefined,
  view: ClusterView,
  focus: NodeId | undefined,
): RingScene | undefined {
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  const selectedRequest = useUiStore((ui) => ui.selectedRequest);
  const lesson = useScreen(({ guide }) => guide);
  const hidesUserText = !useShows('user-text');
  const isSimplified = !useShows('secondary-controls');
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const lab = useLab();
  // The story and the dialogs are about the displayed run, not one that is compared with it.
  const isShown = useRuns(({ shown }) => labOf(shown) === lab);
  // Beside the traffic plot, the ring shows only the faults.
  const isPlain = !useShows('ring-details');
  const beat = useStoryStore(({ current }) => (isShown && !isPlain ? current : undefined));
  const ringBeat = useViewSelector(({ at }) => showsRingChange(beat, at)) ? beat : undefined;
  if (frame === undefined) return undefined;

  const followedKey = selectedKey ?? (hidesUserText || lesson !== undefined ? undefined : beat?.key);
  const subject = lesson?.phase === 'finished' ? currentScene(lesson).request : undefined;
  const inFocus = requestInFocus(view, subject ?? beat?.request ?? selectedRequest, followedKey);
  const stepStart = lesson?.story.steps[lesson.step]?.from ?? 0;
  // Ignore a request from an earlier lesson step, unless it is selected.
  const request =
    inFocus && (inFocus.request === selectedRequest || inFocus.startedAt >= stepStart) ? inFocus : undefined;
  const namedKey = followedKey ?? (hidesUserText ? undefined : request?.key);
  // Without a selection, the cards keep the last request's key through beats that name none, such as a crash.
  const needsKey = frame.sides.length > 0 || (beat !== undefined && beat.topic !== 'ring');
  const shownKey = namedKey ?? (needsKey && lesson === undefined ? lastRequestSince(view, 0)?.key : undefined);

  const step = lesson && currentScene(lesson);
  const followed = request?.closedAt === undefined || beat?.request === request.request ? request : undefined;
  const parts = participantsOf(request);
  const hidesBeliefs = isPlain || frame.layout.size === 'heat' || step?.hide?.includes('gossip') === true;
  const isNamed = !hidesUserText || namedKey !== undefined;
  const key =
    shownKey === undefined ? undefined : { ...selectedKeyScene(frame, shownKey, request, view, lesson), isNamed };
  const highlights = step?.highlight ?? [];
  const layoutDots = highlights.includes('load') ? layoutOwnedKeyDots : layoutKeyDots;

  return {
    highlights,
    links: linksToShow(frame.layout, frame.points, view, focus, frame.sides),
    suspicions: hidesBeliefs ? [] : visibleSuspicionLines(frame, view, focus),
    heat: frame.layout.size === 'heat' ? computeHeatSlices(frame.ring, view) : undefined,
    dots: isPlain || frame.layout.size === 'heat' || !frame.hasBand ? [] : layoutDots(frame, view),
    beat,
    request: followed,
    timed: lesson === undefined ? followed : (request ?? lastRequestSince(view, stepStart)),
    parts,
    // Between a lesson's movements, emphasis could give away which node to choose.
    active: new Set(lesson && lesson.phase !== 'playing' ? [] : (beat?.nodes ?? (followed && parts.keys()))),
    transfers: view.transfers.size === 0 ? undefined : transferStyle(view, ringBeat, step),
    joined:
      ringBeat?.kind === 'ring-changed'
        ? ringBeat.nodes.find((node) => frame.arcs.some((arc) => arc.node === node))
        : undefined,
    hidesUserText,
    controls: !hasControls(step) ? 'none' : isSimplified || !isShown ? 'power' : 'all',
    slots: cardSlots(frame, view, selectedNode, key?.replicas),
    quorums: highlights.includes('quorum') ? latestQuorums(view, shownKey) : [],
    selectedKey: key,
  };
}

const lastRequestSince = ({ requests }: ClusterView, from: number): RequestView | undefined =>
  [...requests.recent.values()].findLast(({ request, startedAt }) => startedAt >= from && !isLoadRequest(request));

/** If not all cards fit, the selected node, the key's replicas, hint holders and stopped nodes have them. */
function cardSlots(frame: RingFrame, view: ClusterView, selected: NodeId | undefined, replicas?: KeyReplicas) {
  const { cards, hosts, layout, points } = frame;
  if (cards === undefined) return new Map<NodeId, Box>();
  const wanted = [
    selected,
    ...(replicas?.home ?? []),
    ...(replicas?.fallbacks ?? []),
    ...hosts.filter((node) => view.nodes.get(node)?.state !== 'live' || view.nodes.get(node)?.paused),
    ...hosts.filter((node) => view.nodes.get(node)?.hintsHeld),
    // Rows have their room in any case.
    ...(cards.kind === 'rows' ? hosts : []),
  ];
  return placeCards(cards, layout, nodesWithCards(hosts, wanted, cards.capacity), points);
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

/** On a ring with few numbers, the keys of one number are spread over the gap before it, so that each can be seen. */
function layoutOwnedKeyDots({ ring, layout }: RingFrame, view: ClusterView): readonly KeyDot[] {
  if (view.versions.size > MAX_KEY_DOTS) return [];
  const gap = ring.tokenRange === undefined ? 0 : TURN / (ring.tokenRange[1] - ring.tokenRange[0] + 1);
  const keys = listStoredKeys(view).map((held) => ({ ...held, token: ring.tokenOf(held.key) }));

  return keys.map(({ key, siblings, token }) => {
    const equal = keys.filter((other) => other.token === token);
    const offset = (gap * (equal.findIndex((other) => other.key === key) + 0.5)) / equal.length;
    const at = pointAtAngle(layout.centre, layout.inner - 7, angleOf(ring.placeOf(token)) - offset);
    return { key, siblings, at, owner: ring.preference(token, 1)[0] };
  });
}

function selectedKeyScene(
  frame: RingFrame,
  name: string,
  request: RequestView | undefined,
  view: ClusterView,
  lesson: ActiveLesson | undefined,
): Omit<SelectedKeyScene, 'isNamed'> {
  const token = frame.ring.tokenOf(name);
  const order = frame.ring.walk(token);
  const fallbacks = [...view.hints.held.values()].filter((hint) => hint.key === name).map((hint) => hint.holder);
  const involvedNodes = new Set<NodeId>([
    ...(request?.key === name ? request.targets.map((target) => target.node) : []),
    ...fallbacks,
  ]);
  const farthest = order.reduce((last, node, i) => (involvedNodes.has(node) ? i + 1 : last), 0);
  // During a question or task about a key that is not stored yet, hide its replicas, which may be the answer.
  const isOpen = lesson?.phase === 'asking' || lesson?.story.steps[lesson.step]?.task !== undefined;
  const stops =
    isOpen && frame.hasBand && !view.versions.has(name)
      ? 0
      : Math.max(frame.copies, Math.min(farthest, frame.copies + MAX_FALLBACK_BADGES));
  const walk = walkPreferenceList(frame.ring.tokens, frame.ring.placeOf(token), order.slice(0, stops));
  const hidden = (lesson && currentScene(lesson).hide) ?? [];
  return {
    name,
    token: hidden.includes('hash') ? '' : tokenText(frame.ring, token),
    replicas: { home: order.slice(0, Math.min(stops, frame.copies)), fallbacks },
    marks: frame.hasBand && !frame.isCompact ? layoutKeyMarks(frame.layout, walk) : undefined,
  };
}

/** Formats the key's token, or its remainder under `modulo` placement. */
const tokenText = (ring: Ring, token: bigint): string =>
  ring.slotOf === undefined
    ? tokenLabel(ring, token)
    : `${ring.tokenRange === undefined ? '' : `${token} `}mod ${ring.tokens.length} = ${ring.slotOf(token)}`;

/** The longest name of a partition side. */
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
