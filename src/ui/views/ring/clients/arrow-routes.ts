// Routes a client's arrow to a node. Its segments are level or upright, which tells it apart from the links.
import { pairs, sum } from 'd3';
import { type Box, boxesOverlap, centreOf, insetBox, isBoxInside } from '../geometry/label-placement';
import { clamp, distance, interpolatePoint, type Point } from '../geometry/ring-geometry';

/** The corners of an arrow, from the client's edge to the node's. */
export type Route = readonly Point[];

export interface RouteSpace {
  readonly bounds: Box;
  /** What an arrow must not cross, apart from its own ends. */
  readonly obstacles: readonly Box[];
  /** The segments of other arrows, which it crosses only if it must. */
  readonly arrows: readonly Box[];
}

const CLEARANCE_PX = 3;
/** A segment has room for a rounded corner or the arrowhead. */
const MIN_SEGMENT_PX = 12;
/** The distance at which an arrow passes a card. */
const CHANNEL_PX = 15;
/** An arrow that clears a card by less seems to touch it. */
const GRAZE_PX = 6;
const CORNER_RADIUS_PX = 14;
/** As px of length. */
const COSTS = { bend: 50, offCentre: 0.5, crossing: 220, stub: 30, graze: 70 };
/** A shorter last segment is hardly more than its arrowhead. */
const STUB_PX = 18;

export const boxesOnRoute = (route: Route): readonly Box[] =>
  pairs(route, (a, b) => {
    const box = {
      x: Math.min(a.x, b.x),
      y: Math.min(a.y, b.y),
      width: Math.abs(a.x - b.x),
      height: Math.abs(a.y - b.y),
    };
    return insetBox(box, -CLEARANCE_PX, -CLEARANCE_PX);
  });

const flipPoint = ({ x, y }: Point): Point => ({ x: y, y: x });
const flipBox = ({ x, y, width, height }: Box): Box => ({ x: y, y: x, width: height, height: width });

/** Returns the edge of a span that faces `to`, or undefined if `to` is within the span. */
function facingEdge(start: number, length: number, to: number): number | undefined {
  if (to < start - CLEARANCE_PX) return start;
  return to > start + length + CLEARANCE_PX ? start + length : undefined;
}

/** Yields the routes with at most two bends that enter `target` from the left or the right. */
function* levelRoutes(source: Box, target: Box): Iterable<Route> {
  const from = centreOf(source);
  const to = centreOf(target);
  const corner = Math.min(target.width / 4, target.height / 4, CORNER_RADIUS_PX);
  const nearest = clamp(from.y, target.y + corner, target.y + target.height - corner);
  const channels = [target.x - CHANNEL_PX, target.x + target.width + CHANNEL_PX];

  for (const y of new Set([to.y, nearest, target.y + corner, target.y + target.height - corner])) {
    const entry = facingEdge(target.x, target.width, from.x);
    const side = facingEdge(source.x, source.width, to.x);
    const exit = facingEdge(source.y, source.height, y);
    if (entry !== undefined && side !== undefined && y === from.y)
      yield [
        { x: side, y },
        { x: entry, y },
      ];
    if (entry !== undefined && exit !== undefined)
      yield [
        { x: from.x, y: exit },
        { x: from.x, y },
        { x: entry, y },
      ];

    for (const x of channels) {
      const start = facingEdge(source.x, source.width, x);
      const end = clamp(x, target.x, target.x + target.width);
      if (start !== undefined)
        yield [
          { x: start, y: from.y },
          { x, y: from.y },
          { x, y },
          { x: end, y },
        ];
    }
  }
}

/** Returns the cheapest route that costs less than `limit`, or undefined if all of those are blocked. */
export function routeArrow(source: Box, target: Box, { bounds, obstacles, arrows }: RouteSpace, limit: number) {
  const upright = [...levelRoutes(flipBox(source), flipBox(target))].map((route) => route.map(flipPoint));
  const centre = centreOf(target);
  let best: { readonly route: Route; readonly cost: number } | undefined;

  for (const route of [...levelRoutes(source, target), ...upright]) {
    const lengths = pairs(route, distance);
    const last = lengths.at(-1) ?? 0;
    const [bend = centre, end = centre] = route.slice(-2);
    const offset = Math.abs(bend.y === end.y ? end.y - centre.y : end.x - centre.x);
    const shapeCost = COSTS.bend * (lengths.length - 1) + COSTS.offCentre * offset + (last < STUB_PX ? COSTS.stub : 0);
    if (Math.min(...lengths) < MIN_SEGMENT_PX || sum(lengths) + shapeCost >= (best?.cost ?? limit)) continue;

    const segments = boxesOnRoute(route);
    const isCrossed = (box: Box) => segments.some((segment) => boxesOverlap(segment, box));
    const crossesEnd =
      segments.slice(0, -1).some((segment) => boxesOverlap(segment, target)) ||
      segments.slice(1).some((segment) => boxesOverlap(segment, source));
    if (crossesEnd || obstacles.some(isCrossed) || !segments.every((segment) => isBoxInside(segment, bounds))) continue;

    const grazed = obstacles.filter((box) => isCrossed(insetBox(box, -GRAZE_PX, -GRAZE_PX))).length;
    const cost = sum(lengths) + shapeCost + COSTS.graze * grazed + COSTS.crossing * arrows.filter(isCrossed).length;
    if (cost < (best?.cost ?? limit)) best = { route, cost };
  }
  return best;
}

/** Returns SVG path data, with rounded corners. */
export function routePath(route: Route): string {
  const steps = route.map((point, i) => {
    const [before, after] = [route[i - 1], route[i + 1]];
    if (before === undefined || after === undefined) return `${point.x} ${point.y}`;

    const radius = Math.min(CORNER_RADIUS_PX, distance(before, point) / 2, distance(point, after) / 2);
    const towards = (other: Point) => interpolatePoint(point, other, radius / (distance(point, other) || 1));
    const [start, end] = [towards(before), towards(after)];
    return `${start.x} ${start.y}Q${point.x} ${point.y} ${end.x} ${end.y}`;
  });
  return `M${steps.join('L')}`;
}
