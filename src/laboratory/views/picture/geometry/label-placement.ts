// Boxes, and the one way to place a label or a tooltip: it takes the first of its places that is free.
import type { Size } from '#laboratory/browser/use-size.ts';
import { clamp, type Point, pointAtAngle, type RingLayout, TURN } from './ring-geometry';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export type Band = Pick<RingLayout, 'centre' | 'inner' | 'outer'>;

export const boxAround = (centre: Point, width: number, height: number): Box => ({
  x: centre.x - width / 2,
  y: centre.y - height / 2,
  width,
  height,
});

const MARGIN_PX = 2;

export const diagramBounds = ({ width, height }: Size): Box =>
  insetBox({ x: 0, y: 0, width, height }, MARGIN_PX, MARGIN_PX);

export const insetBox = ({ x, y, width, height }: Box, dx: number, dy: number): Box => ({
  x: x + dx,
  y: y + dy,
  width: width - 2 * dx,
  height: height - 2 * dy,
});

export const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const boxesOverlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

export const isBoxInside = (box: Box, bounds: Box): boolean =>
  box.x >= bounds.x &&
  box.y >= bounds.y &&
  box.x + box.width <= bounds.x + bounds.width &&
  box.y + box.height <= bounds.y + bounds.height;

export function distanceToBox(box: Box, point: Point): number {
  const dx = Math.max(box.x - point.x, 0, point.x - (box.x + box.width));
  const dy = Math.max(box.y - point.y, 0, point.y - (box.y + box.height));
  return Math.sqrt(dx * dx + dy * dy); // Math.hypot is several times slower
}

/** Returns the point of a box's edge that is nearest to a point outside it, but not on a rounded corner. */
export function nearestOnEdge({ x, y, width, height }: Box, to: Point): Point {
  const corner = Math.min(width, height) / 3;
  const isBeside = Math.max(x - to.x, to.x - x - width) > Math.max(y - to.y, to.y - y - height);

  return isBeside
    ? { x: to.x < x ? x : x + width, y: clamp(to.y, y + corner, y + height - corner) }
    : { x: clamp(to.x, x + corner, x + width - corner), y: to.y < y ? y : y + height };
}

function distanceToFarthestCorner(box: Box, point: Point): number {
  const dx = Math.max(Math.abs(box.x - point.x), Math.abs(box.x + box.width - point.x));
  const dy = Math.max(Math.abs(box.y - point.y), Math.abs(box.y + box.height - point.y));
  return Math.hypot(dx, dy);
}

const coversBand = (box: Box, { centre, inner, outer }: Band): boolean =>
  distanceToBox(box, centre) < outer && distanceToFarthestCorner(box, centre) > inner;

export type LabelPlacer = (boxes: Iterable<Box>) => Box | undefined;

/**
 * Returns a function that places one label after another. Each gets the first of its boxes that is within `bounds` and
 * covers neither an obstacle, the hash ring's `band` nor an earlier label, or undefined if it has no such box.
 */
export function labelPlacer(bounds: Box, obstacles: Iterable<Box>, band?: Band): LabelPlacer {
  const taken = [...obstacles];
  return (boxes) => {
    for (const box of boxes) {
      if (!isBoxInside(box, bounds) || (band && coversBand(box, band))) continue;
      if (taken.some((other) => boxesOverlap(box, other))) continue;

      taken.push(box);
      return box;
    }
    return undefined;
  };
}

const LINE_BOXES = { count: 48, sizePx: 6 };

/** Covers a line with obstacles. `pointAt` goes along it from 0 to 1. */
export const boxesAlong = (pointAt: (fraction: number) => Point): readonly Box[] =>
  Array.from({ length: LINE_BOXES.count }, (_, i) =>
    boxAround(pointAt(i / LINE_BOXES.count), LINE_BOXES.sizePx, LINE_BOXES.sizePx),
  );

const AROUND = { directions: 24, stepPx: 8, reachPx: 200 };

/** The places within `reach` of a point, nearest first. */
export const around = (at: Point, reach = AROUND.reachPx) =>
  function* ({ width, height }: Size): Iterable<Box> {
    for (let away = 0; away < reach; away += AROUND.stepPx)
      for (let i = 0; i < AROUND.directions; i++)
        yield boxAround(pointAtAngle(at, away, (i * TURN) / AROUND.directions), width, height);
  };

/** Places a tooltip beside `subject`, if possible where it covers no node. */
export function placeOverlay(layout: Size, subject: Box, nodes: Iterable<Box>, size: Size) {
  const places = [...around(centreOf(subject))(size)];
  const bounds = diagramBounds(layout);
  return labelPlacer(bounds, [subject, ...nodes])(places) ?? labelPlacer(bounds, [subject])(places);
}

/** The radius at a distance from the band, in px. A negative distance is inside it. */
const radiusBeside = ({ inner, outer }: Band, gap: number): number => (gap > 0 ? outer : inner) + gap;

const NEAR_TURNS = [0, -0.07, 0.07, -0.14, 0.14, -0.21, 0.21];

/** The places at each of these distances from the band, at `angle` plus each of the `turns`. */
export const besideBand =
  (band: Band, angle: number, gaps: readonly number[], turns = NEAR_TURNS) =>
  ({ width, height }: Size): readonly Box[] =>
    gaps.flatMap((gap) =>
      turns.map((turn) => {
        const half = (Math.abs(Math.sin(angle + turn)) * width + Math.abs(Math.cos(angle + turn)) * height) / 2;
        const radius = radiusBeside(band, gap) + Math.sign(gap) * half;
        return boxAround(pointAtAngle(band.centre, radius, angle + turn), width, height);
      }),
    );

/** The zones for a label of something on the band: outside and close to it, or else inside or further along. */
export const alongBand = (band: Band, angle: number) => [
  besideBand(band, angle, [8, 17, 27, 4]),
  (size: Size) => [
    ...besideBand(band, angle, [4, 17], [-0.3, 0.3])(size),
    ...besideBand(band, angle, [-18, -26], [0, -0.1, 0.1])(size),
    ...besideBand(band, angle, [2, 8, 27], [-0.45, 0.45, -0.65, 0.65, -0.9, 0.9])(size),
  ],
];
