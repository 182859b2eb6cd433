// A client's arrow to its entry node: a curve that bends around the cards, which tells it apart from the links.
import { pairs, range, sort, sum } from 'd3';
import { type Box, boxAround, centreOf, distanceToBox, nearestOnEdge } from '../geometry/label-placement';
import { distance, type Point } from '../geometry/ring-geometry';

/** Points along an arrow, from the client's edge to the node's. The last segment is the arrowhead. */
export type Route = readonly Point[];

const ARROWHEAD_PX = 10;
const CLEARANCE_PX = 5;
const SHORT_PX = 30;
const LINK_DETOUR_PX = 250;
/** The points are less than twice the clearance apart, so that no corner of a card fits between two. */
const STEP_PX = 6;
/** How far a curve heads straight out of a box, as shares of the distance between its ends. */
const PULLS = [0.45, 0.15, 0.75, 1.05];

export const boxesOnRoute = (route: Route): readonly Box[] => route.map((at) => boxAround(at, STEP_PX, STEP_PX));

export const routePath = (route: Route): string =>
  `M${route.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;

/** Where a curve may meet a box, and in which direction: in the middle of each edge, or in line with `other`. */
function portsOf(box: Box, other: Box) {
  const { x, y } = centreOf(box);
  const facing = nearestOnEdge(box, centreOf(other));
  const side = (at: number, start: number, length: number) => Number(at === start + length) - Number(at === start);
  return [
    { x: box.x, y, dx: -1, dy: 0 },
    { x, y: box.y, dx: 0, dy: -1 },
    { x: box.x + box.width, y, dx: 1, dy: 0 },
    { x, y: box.y + box.height, dx: 0, dy: 1 },
    { ...facing, dx: side(facing.x, box.x, box.width), dy: side(facing.y, box.y, box.height) },
  ];
}

const outside = ({ x, y, dx, dy }: ReturnType<typeof portsOf>[number], by: number): Point => ({
  x: x + by * dx,
  y: y + by * dy,
});

function sampleBezier([a, b, c, d]: readonly [Point, Point, Point, Point], count: number): readonly Point[] {
  return range(count + 1).map((i) => {
    const [t, s] = [i / count, 1 - i / count];
    const along = (axis: 'x' | 'y') => s ** 3 * a[axis] + 3 * s * t * (s * b[axis] + t * c[axis]) + t ** 3 * d[axis];
    return { x: along('x'), y: along('y') };
  });
}

/** Returns the shortest curve that stays inside `bounds` and off the obstacles, or undefined if none does. */
export function curveAround(
  pill: Box,
  card: Box,
  obstacles: readonly Box[],
  bounds: Box,
  linkEnds: readonly Point[] = [],
): Route | undefined {
  const curves = portsOf(pill, card).flatMap((from) =>
    portsOf(card, pill).flatMap((to) => {
      const neck = outside(to, ARROWHEAD_PX);
      const span = distance(from, neck);
      // An arrow that ends on a link would seem to come from the link's other node.
      const detour = linkEnds.some((end) => distance(end, to) < 2 * ARROWHEAD_PX) ? LINK_DETOUR_PX : 0;
      return PULLS.flatMap((first) =>
        PULLS.map((last) => {
          const controls = [from, outside(from, first * span), outside(to, ARROWHEAD_PX + last * span), neck] as const;
          const length = sum(pairs(sampleBezier(controls, 8), distance));
          // A gentle bend is worth a slightly longer way, and a short curve must not twist.
          const bends = [first, last].filter((pull) => pull !== PULLS[0]).length;
          const twist = distance(outside(from, span), neck) + distance(outside(to, ARROWHEAD_PX + span), from);
          const cost = length * (1 + 0.1 * bends) + (span < SHORT_PX ? (SHORT_PX * twist) / (span || 1) : 0.3 * twist);
          return { controls, length, cost: cost + detour, tip: { x: to.x, y: to.y } };
        }),
      );
    }),
  );
  const isBlocked = (at: Point) =>
    distanceToBox(bounds, at) > 0 ||
    distanceToBox(pill, at) === 0 ||
    distanceToBox(card, at) === 0 ||
    obstacles.some((box) => distanceToBox(box, at) < CLEARANCE_PX);

  for (const { controls, length, tip } of sort(curves, ({ cost }) => cost)) {
    const points = sampleBezier(controls, Math.ceil(length / STEP_PX) + 1);
    if (!points.slice(1).some(isBlocked)) return [...points, tip];
  }
  return undefined;
}
