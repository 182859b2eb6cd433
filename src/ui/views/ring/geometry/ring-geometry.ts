// Ring geometry, as pure functions of container size and tokens. Angles are radians clockwise from twelve o'clock, as
// in d3. The smallest token is at the top.
import type { NodeId } from '../../../../base/ids';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface RingLayout {
  readonly width: number;
  readonly height: number;
  readonly centre: Point;
  /** Radii in px: `outer` and `inner` bound the token band, and node centres lie on `orbit`. */
  readonly outer: number;
  readonly inner: number;
  readonly orbit: number;
  readonly nodeRadius: number;
  readonly size: NodeSize;
}

/**
 * Level of detail. `name`: name inside the node. `dot`: name outside. `heat`: a heat map replaces individual nodes.
 */
export type NodeSize = 'name' | 'dot' | 'heat';

export interface RangeArc {
  readonly node: NodeId;
  readonly start: number;
  readonly end: number;
}

/** A token and its owner. Lists of tokens are in ascending order. */
export interface Token {
  readonly token: bigint;
  readonly node: NodeId;
}

export const TURN = 2 * Math.PI;
/** Larger clusters draw only cut or modified links and those of the focused node. */
export const MAX_NODES_WITH_LINKS = 12;
export const MAX_SINGLE_NODES = 64;

/** The ring's minimum width and height, in px. A smaller container clips it. */
const MIN_SIDE = 140;
const HALF_TOKENS = 1n << 63n;
const ALL_TOKENS = 2 ** 64;

export const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value));

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export interface RingStyle {
  /** Whether to draw the token band. If false, the nodes move outwards into its space. */
  readonly hasBand?: boolean;
  /** A factor for the nodes' maximum radius, so that they can grow with their labels. */
  readonly nodeScale?: number;
  /** A compact ring has no marks outside the band, and so needs no margin. */
  readonly isCompact?: boolean;
}

export function layoutRing(width: number, height: number, nodeCount: number, style: RingStyle = {}): RingLayout {
  const { hasBand = true, nodeScale = 1, isCompact = false } = style;
  const side = Math.max(MIN_SIDE, Math.min(width, height));
  const outer = side / 2 - (hasBand && !isCompact ? clamp(side * 0.06, side < 300 ? 25 : 30, 44) : 4);
  const inner = outer - (hasBand ? clamp(outer * 0.05, 7, 14) : 0);
  const gap = hasBand ? clamp(inner * 0.08, 7, 24) : clamp(inner * 0.13, 9, 34);
  const orbitFor = (radius: number): number => inner - gap - radius;
  // Leave almost one node radius between neighbours.
  const share = nodeCount > 1 ? Math.sin(Math.PI / nodeCount) / 1.45 : 1;
  const fitting = Math.max(3, (share * (inner - gap)) / (1 + share));
  const nodeRadius = Math.min(clamp(inner * (hasBand ? 0.15 : 0.2), 14, 42 * nodeScale), fitting);
  const size = levelOfDetail(nodeRadius, nodeCount);
  return {
    width,
    height,
    centre: { x: width / 2, y: height / 2 },
    outer,
    inner,
    orbit: size === 'dot' ? orbitFor(nodeRadius) - 12 : orbitFor(nodeRadius),
    nodeRadius: size === 'dot' ? nodeRadius * 0.8 : nodeRadius,
    size,
  };
}

function levelOfDetail(nodeRadius: number, nodeCount: number): NodeSize {
  if (nodeCount > MAX_SINGLE_NODES) return 'heat';
  return nodeRadius >= 11 ? 'name' : 'dot';
}

export const angleOf = (token: bigint): number => (Number(BigInt.asUintN(64, token + HALF_TOKENS)) / ALL_TOKENS) * TURN;

/** Returns the index of the range at an angle, which is the index of the next token clockwise. */
export function rangeAt(tokens: readonly Token[], angle: number): number {
  const place = BigInt(Math.floor((angle / TURN) * ALL_TOKENS)) - HALF_TOKENS;
  let low = 0;
  let high = tokens.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const at = tokens[middle];
    if (at !== undefined && at.token < place) low = middle + 1;
    else high = middle;
  }
  return low === tokens.length ? 0 : low;
}

export const pointAtAngle = (centre: Point, radius: number, angle: number): Point => ({
  x: centre.x + radius * Math.sin(angle),
  y: centre.y - radius * Math.cos(angle),
});

/** Spaces the nodes evenly, clockwise from the top. Two nodes stand side by side. */
export const evenAngles = (order: readonly NodeId[]): ReadonlyMap<NodeId, number> =>
  new Map(order.map((node, i) => [node, (i / order.length - (order.length === 2 ? 0.25 : 0)) * TURN]));

export const nodePoints = (
  { centre, orbit, inner, outer }: RingLayout,
  nodes: readonly NodeId[],
  angles = evenAngles(nodes),
): ReadonlyMap<NodeId, Point> =>
  new Map(
    nodes.map((node) => [
      node,
      pointAtAngle(centre, nodes.length === 1 && inner === outer ? 0 : orbit, angles.get(node) ?? 0),
    ]),
  );

/** Returns the owned arcs, merging adjacent ranges of one owner. The wrap-around arc starts at a negative angle. */
export function rangeArcs(tokens: readonly Token[]): readonly RangeArc[] {
  const last = tokens.at(-1);
  if (last === undefined) return [];
  const arcs: { node: NodeId; start: number; end: number }[] = [];
  let start = angleOf(last.token) - TURN;
  for (const { token, node } of tokens) {
    const end = angleOf(token);
    const before = arcs.at(-1);
    if (before?.node === node) before.end = end;
    else arcs.push({ node, start, end });
    start = end;
  }
  const first = arcs[0];
  const final = arcs.at(-1);
  if (first !== undefined && final !== undefined && arcs.length > 1 && first.node === final.node) {
    first.start = final.start - TURN;
    arcs.pop();
  }
  return arcs;
}

/** Returns the segment between the edges of two nodes, or undefined if they touch. */
export function linkSegment(
  from: Point,
  to: Point,
  radius: number,
): { readonly a: Point; readonly b: Point } | undefined {
  const length = distance(from, to);
  const inset = radius + 3;
  if (length <= 2 * inset) return undefined;
  const ux = (to.x - from.x) / length;
  const uy = (to.y - from.y) / length;
  return { a: { x: from.x + ux * inset, y: from.y + uy * inset }, b: { x: to.x - ux * inset, y: to.y - uy * inset } };
}

export const interpolatePoint = (a: Point, b: Point, fraction: number): Point => ({
  x: a.x + (b.x - a.x) * fraction,
  y: a.y + (b.y - a.y) * fraction,
});
