// Ring geometry, as pure functions of container size and tokens. Angles are radians clockwise from twelve o'clock, as
// in d3. The smallest token is at the top.

import { countWhile } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface RingLayout {
  /** The size of the whole picture. */
  readonly width: number;
  readonly height: number;
  readonly centre: Point;
  /** The radii of the token band in px. Both are 0 if it is not drawn. */
  readonly outer: number;
  readonly inner: number;
}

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

/** A ring with a smaller radius, in px, is not drawn. */
const MIN_RADIUS = 18;
/** A ring with a smaller radius, in px, has no text inside it, and its labels do not grow. */
export const SMALL_RING_PX = 78;
const HALF_TOKENS = 1n << 63n;
const ALL_TOKENS = 2 ** 64;

export const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value));

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** Fits the ring into `area`, with `margin` px around it for labels. Without an area, there is no ring. */
export function layoutRing(
  { width, height }: Pick<RingLayout, 'width' | 'height'>,
  area: (Point & Pick<RingLayout, 'width' | 'height'>) | undefined,
  margin: number,
): RingLayout {
  const outer = area === undefined ? 0 : Math.min(area.width - margin, area.height) / 2 - margin;
  if (area === undefined || outer < MIN_RADIUS)
    return { width, height, centre: { x: width / 2, y: height / 2 }, outer: 0, inner: 0 };

  const centre = { x: area.x + area.width / 2, y: area.y + area.height / 2 };
  return { width, height, centre, outer, inner: outer - clamp(outer * 0.1, 6, 14) };
}

export const angleOf = (token: bigint): number => (Number(BigInt.asUintN(64, token + HALF_TOKENS)) / ALL_TOKENS) * TURN;

/** The inverse of `angleOf`. REQUIRES: an angle from 0 to less than 2π. */
export const tokenAt = (angle: number): bigint => BigInt(Math.floor((angle / TURN) * ALL_TOKENS)) - HALF_TOKENS;

/** Returns the index of the range at an angle, which is the index of the next token clockwise. */
export function rangeAt(tokens: readonly Token[], angle: number): number {
  const place = tokenAt(angle);
  const next = countWhile(tokens, ({ token }) => token < place);
  return next === tokens.length ? 0 : next;
}

export const pointAtAngle = (centre: Point, radius: number, angle: number): Point => ({
  x: centre.x + radius * Math.sin(angle),
  y: centre.y - radius * Math.cos(angle),
});

/** Spaces the nodes evenly and clockwise. The first two stand side by side at the top, as in the network. */
export const evenAngles = (order: readonly NodeId[]): ReadonlyMap<NodeId, number> =>
  new Map(order.map((node, i) => [node, ((i - 0.5) / order.length) * TURN]));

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

export const interpolatePoint = (a: Point, b: Point, fraction: number): Point => ({
  x: a.x + (b.x - a.x) * fraction,
  y: a.y + (b.y - a.y) * fraction,
});
