// Hit testing on the ring: the link under the pointer, the links a stroke crosses and the nodes a lasso encloses.
import type { NodeId } from '#base/ids.ts';
import { distance, type Point } from './ring-geometry';

/** The line segment between two nodes, from `a` on the edge of `from` to `b` on the edge of `to`. */
export interface LinkLine {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly a: Point;
  readonly b: Point;
  /** Points between `a` and `b`, if the link is curved. */
  readonly bends?: readonly Point[];
}

const segmentsOf = ({ a, b, bends = [] }: LinkLine) => [...bends, b].map((end, i) => [bends[i - 1] ?? a, end] as const);

export interface LinkHit {
  readonly line: LinkLine;
  /** Position on the link, from 0 at `from` to 1 at `to`. */
  readonly along: number;
}

/** A click within this many px of a node selects only the direction towards that node. */
const ARROWHEAD_REACH = 30;

export function distanceToSegment(
  point: Point,
  a: Point,
  b: Point,
): { readonly distance: number; readonly along: number } {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const squared = dx * dx + dy * dy;
  const along = squared === 0 ? 0 : Math.min(1, Math.max(0, ((point.x - a.x) * dx + (point.y - a.y) * dy) / squared));
  return { distance: Math.hypot(point.x - (a.x + along * dx), point.y - (a.y + along * dy)), along };
}

/** Returns the nearest item within `reach`, or the last of several equally near ones. */
export function nearestItem<Item>(
  items: readonly Item[],
  distanceOf: (item: Item) => number,
  reach: number,
): Item | undefined {
  let best: Item | undefined;
  let shortest = reach;
  for (const item of items) {
    const away = distanceOf(item);
    if (away <= shortest) {
      best = item;
      shortest = away;
    }
  }
  return best;
}

export function nearestLink(point: Point, lines: readonly LinkLine[], tolerance: number): LinkHit | undefined {
  const distanceTo = (each: LinkLine) =>
    Math.min(...segmentsOf(each).map(([a, b]) => distanceToSegment(point, a, b).distance));
  const line = nearestItem(lines, distanceTo, tolerance);
  return line && { line, along: distanceToSegment(point, line.a, line.b).along };
}

/**
 * Returns 'both', unless the click is near an end or `oneWay` is set. Then the direction is towards the nearer node.
 */
export function clickedDirection(hit: LinkHit, oneWay: boolean): 'both' | 'forth' | 'back' {
  const { a, b } = hit.line;
  const length = distance(a, b);
  const reach = Math.min(ARROWHEAD_REACH, length / 4);
  if ((1 - hit.along) * length <= reach) return 'forth';
  if (hit.along * length <= reach) return 'back';
  if (!oneWay) return 'both';
  return hit.along >= 0.5 ? 'forth' : 'back';
}

const orientation = (p: Point, q: Point, r: Point): number => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);

const segmentsCross = (p: Point, q: Point, a: Point, b: Point): boolean =>
  orientation(p, q, a) * orientation(p, q, b) < 0 && orientation(a, b, p) * orientation(a, b, q) < 0;

export function linksCrossed(path: readonly Point[], lines: readonly LinkLine[]): readonly LinkLine[] {
  return lines.filter((line) =>
    path.some((point, i) => {
      const before = path[i - 1];
      return before !== undefined && segmentsOf(line).some(([a, b]) => segmentsCross(before, point, a, b));
    }),
  );
}

export function isInsidePolygon(point: Point, polygon: readonly Point[]): boolean {
  let inside = false;
  polygon.forEach((here, i) => {
    const before = polygon.at(i - 1);
    if (before === undefined || here.y > point.y === before.y > point.y) return;
    if (point.x < ((before.x - here.x) * (point.y - here.y)) / (before.y - here.y) + here.x) inside = !inside;
  });
  return inside;
}

export const nodesInside = (path: readonly Point[], points: ReadonlyMap<NodeId, Point>): readonly NodeId[] =>
  [...points].filter(([, point]) => isInsidePolygon(point, path)).map(([node]) => node);

/** Whether a dragged path ends near its start. Such a path acts as a lasso even if Shift is not held. */
export function isLoop(path: readonly Point[]): boolean {
  const first = path[0];
  const last = path.at(-1);
  if (first === undefined || last === undefined) return false;
  const length = path.reduce((sum, point, i) => sum + distance(point, path[i - 1] ?? point), 0);
  return length > 160 && distance(first, last) < Math.max(28, length * 0.12);
}
