// Selects the links to draw and computes their geometry and state.
import { isLargeCluster } from '#base/cluster-size.ts';
import type { NodeId } from '#base/ids.ts';
import type { ClusterView, LinksView } from '#simulator/trace/views/views.ts';
import { type Box, distanceToBox } from '../../picture/geometry/label-placement';
import type { LinkLine } from '../../picture/geometry/link-hits';
import { gapCrossing, linkSegment, type MessagePaths } from '../../picture/geometry/message-paths';
import { inDifferentGroups, type NodeGroup, type Side } from '../../picture/geometry/node-groups';
import { distance, interpolatePoint, MAX_NODES_WITH_LINKS, type Point } from '../../picture/geometry/ring-geometry';
import { sideColours } from './partition-sides';

export interface ShownLink extends LinkLine {
  readonly id: string;
  readonly cut: 'no' | 'both' | 'forth' | 'back';
  /**
   * Whether the link joins two sides of a partition. Such a link has no cut marker, because the gap shows the cut.
   */
  readonly crossesPartition: boolean;
  /** Whether it joins a node that plays no part for the selected key. */
  readonly isIdle?: boolean;
  /** Whether it is left undrawn, because it is intact but one of its nodes is down. A slice still cuts it. */
  readonly isDormant?: boolean;
  /** The colour of the partition's side that it is within. */
  readonly colour?: string | undefined;
  /** Latency, loss and duplication, if the link's defaults were overridden. */
  readonly label: string | undefined;
  /** Position of the cut marker: the midpoint unless it is obstructed. */
  readonly mark: Point;
}

interface LinkOptions {
  readonly focus?: NodeId | undefined;
  /** The nodes that play a part for the selected key. */
  readonly involved?: readonly NodeId[];
  /** The sides of a partition, if a gap separates them. */
  readonly sides?: readonly Side[];
  readonly datacenters?: readonly NodeGroup[];
  /** Regions have one link for each pair of them, and their nodes stand too close for any but the faulty ones. */
  readonly hasRegions?: boolean;
  /** Areas that the cuts' markers keep off, besides the nodes. */
  readonly reserved?: readonly Box[];
}

/**
 * Small clusters show all links, except those between datacenters. Any cluster shows the `focus` node's links and,
 * except on a heat map, the cut or modified ones.
 */
export function linksToShow(
  { boxes, gaps }: Pick<MessagePaths, 'boxes' | 'gaps'>,
  view: ClusterView,
  { focus, involved = [], sides = [], datacenters = [], hasRegions, reserved = [] }: LinkOptions,
): readonly ShownLink[] {
  const nodes = [...boxes.keys()];
  const linked = nodes.length <= MAX_NODES_WITH_LINKS ? nodes : [];
  const usual = linked
    .flatMap((from, i) => linked.slice(i + 1).map((to) => [from, to] as const))
    .filter(([from, to]) => !inDifferentGroups(datacenters, from, to));
  const pairs = nodePairsToDraw(
    nodes,
    usual,
    isLargeCluster(nodes.length) ? NO_LINKS : view.links,
    nodes.length > MAX_NODES_FOR_FOCUS_LINKS ? undefined : focus,
  );

  const shown = pairs.flatMap(([from, to]) => {
    const cut = cutDirection(view.links, from, to);
    const bothLive = view.nodes.get(from)?.state === 'live' && view.nodes.get(to)?.state === 'live';
    const label = linkOverrideLabel(view.links, from, to);
    const a = boxes.get(from);
    const b = boxes.get(to);
    if (a === undefined || b === undefined) return [];
    if (hasRegions && (inDifferentGroups(datacenters, from, to) || (cut === 'no' && label === undefined))) return [];

    const segment = linkSegment(a, b);
    const crossesPartition = cut === 'both' && inDifferentGroups(sides, from, to);
    const isIdle = from !== focus && to !== focus && !(involved.includes(from) && involved.includes(to));
    if (segment === undefined) return [];

    const isDormant = !bothLive && cut === 'no' && label === undefined;
    const side = sides.find(({ nodes }) => nodes.includes(from));
    const colour = side && sideColours(side).ink;
    return { id: `${from}-${to}`, from, to, ...segment, cut, crossesPartition, isIdle, isDormant, colour, label };
  });
  const isCrowded = shown.filter((link) => link.crossesPartition).length > MAX_LINKS_ACROSS_PARTITION;
  const kept = shown.filter(
    (link) => !(isCrowded && link.crossesPartition) || link.from === focus || link.to === focus,
  );

  const marks: Point[] = [];
  return kept.map((link) => {
    if (link.cut === 'no' || link.crossesPartition)
      return { ...link, mark: interpolatePoint(link.a, link.b, gapCrossing(link, gaps) ?? 0.5) };

    const mark = findMarkerPosition(link.a, link.b, marks, [...boxes.values(), ...reserved]);
    marks.push(mark);
    return { ...link, mark };
  });
}

/** If more links than this cross the partition, only the focused node's are drawn. */
const MAX_LINKS_ACROSS_PARTITION = 10;
/** Above this many nodes, the focused node's links are hidden too, because they would fill the whole circle. */
const MAX_NODES_FOR_FOCUS_LINKS = 1000;
const NO_LINKS: LinksView = { cut: new Map(), changed: new Map() };

function nodePairsToDraw(
  nodes: readonly NodeId[],
  usual: readonly (readonly [NodeId, NodeId])[],
  links: LinksView,
  focus: NodeId | undefined,
): readonly (readonly [NodeId, NodeId])[] {
  const order = new Map(nodes.map((node, i) => [node, i]));
  const pairs = new Map<string, readonly [NodeId, NodeId]>();
  const addPair = (one: NodeId, other: NodeId) => {
    const pair = (order.get(one) ?? 0) < (order.get(other) ?? 0) ? ([one, other] as const) : ([other, one] as const);
    pairs.set(pair.join('-'), pair);
  };
  for (const [from, to] of usual) addPair(from, to);
  for (const { from, to } of links.cut.values()) addPair(from, to);
  for (const { from, to } of links.changed.values()) addPair(from, to);
  if (focus !== undefined) for (const node of nodes) if (node !== focus) addPair(focus, node);
  return [...pairs.values()];
}

export function cutDirection(
  links: { readonly cut: Pick<LinksView['cut'], 'has'> },
  from: NodeId,
  to: NodeId,
): ShownLink['cut'] {
  const forth = links.cut.has(`${from}>${to}`);
  const back = links.cut.has(`${to}>${from}`);
  if (forth && back) return 'both';
  if (forth) return 'forth';
  return back ? 'back' : 'no';
}

function linkOverrideLabel(links: LinksView, from: NodeId, to: NodeId): string | undefined {
  const changed = links.changed.get(`${from}>${to}`) ?? links.changed.get(`${to}>${from}`);
  if (changed === undefined) return undefined;
  const { latency, loss, duplicate } = changed.link;
  const range = latency.minMs === latency.maxMs ? `${latency.minMs} ms` : `${latency.minMs}–${latency.maxMs} ms`;
  const parts = [
    range,
    ...(loss > 0 ? [`−${percent(loss)}`] : []),
    ...(duplicate > 0 ? [`×2 ${percent(duplicate)}`] : []),
  ];
  return parts.join(' ');
}

const percent = (probability: number): string => `${Math.round(probability * 100)}%`;

/** The places along a link to try for a label, as fractions of it. */
export const LINK_SPOTS = [0.5, 0.4, 0.6, 0.33, 0.67, 0.27, 0.73];
/** A cut's marker has a few more, which help if a node covers the middle. */
const MARK_SPOTS = [...LINK_SPOTS, 0.2, 0.8, 0.15, 0.85];
const MARK_GAP = 22;
const MARK_RADIUS = 8.5;

/** Returns a point on the link that is clear of nodes and other markers, or else the best available point. */
function findMarkerPosition(a: Point, b: Point, taken: readonly Point[], nodes: readonly Box[]): Point {
  const clearance = (spot: Point) => Math.min(...nodes.map((box) => distanceToBox(box, spot)));
  const spots = MARK_SPOTS.map((fraction) => interpolatePoint(a, b, fraction));
  const clear = spots.filter((spot) => clearance(spot) >= MARK_RADIUS);
  const free = clear.find((spot) => taken.every((other) => distance(other, spot) >= MARK_GAP)) ?? clear[0];
  return free ?? spots.reduce((best, spot) => (clearance(spot) > clearance(best) ? spot : best));
}
