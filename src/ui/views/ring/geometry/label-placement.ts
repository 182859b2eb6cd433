// Positions labels and menus within given bounds while avoiding obstacles.
import type { Size } from '../../../browser/use-size';
import { clamp, type Point, pointAtAngle, type RingLayout, TURN } from './ring-geometry';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Obstacles {
  readonly boxes: readonly Box[];
  readonly band: Pick<RingLayout, 'centre' | 'inner' | 'outer'> | undefined;
}

export const boxAround = (centre: Point, width: number, height: number): Box => ({
  x: centre.x - width / 2,
  y: centre.y - height / 2,
  width,
  height,
});

export const diagramBounds = ({ width, height }: RingLayout, margin = 2): Box => ({
  x: margin,
  y: margin,
  width: width - 2 * margin,
  height: height - 2 * margin,
});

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

export function countCollisions(box: Box, obstacles: Obstacles): number {
  const band = obstacles.band;
  const overBand =
    band !== undefined &&
    distanceToBox(box, band.centre) < band.outer &&
    distanceToFarthestCorner(box, band.centre) > band.inner;
  return obstacles.boxes.filter((other) => boxesOverlap(box, other)).length + (overBand ? 1 : 0);
}

/** Returns the first in-bounds candidate with the fewest collisions, or undefined if none is in bounds. */
export function choosePosition<Candidate extends { readonly box: Box }>(
  candidates: readonly Candidate[],
  obstacles: Obstacles,
  bounds: Box,
): Candidate | undefined {
  let best: Candidate | undefined;
  let fewest = Number.POSITIVE_INFINITY;
  for (const candidate of candidates) {
    if (!isBoxInside(candidate.box, bounds)) continue;
    const touched = countCollisions(candidate.box, obstacles);
    if (touched === 0) return candidate;
    if (touched < fewest) {
      best = candidate;
      fewest = touched;
    }
  }
  return best;
}

/** Returns candidate boxes around an area of size `clear` at a point, nearest first, in the order below, above, right, left, diagonal. */
export function candidateBoxesAround(
  point: Point,
  clear: Size,
  width: number,
  height: number,
): readonly { readonly box: Box }[] {
  return [0, 16, 36, 64, 100].flatMap((further) => {
    const dx = clear.width / 2 + further + width / 2;
    const dy = clear.height / 2 + further + height / 2;
    const around: readonly (readonly [number, number])[] = [
      [0, dy],
      [0, -dy],
      [dx, 0],
      [-dx, 0],
      [dx, dy],
      [-dx, dy],
      [dx, -dy],
      [-dx, -dy],
      [width / 2, dy],
      [-width / 2, dy],
      [width / 2, -dy],
      [-width / 2, -dy],
    ];
    return around.map(([x, y]) => ({ box: boxAround({ x: point.x + x, y: point.y + y }, width, height) }));
  });
}

/** Returns the first box that is inside the diagram and covers no obstacle. */
export const firstFreeBox = (boxes: readonly Box[], obstacles: Obstacles, layout: RingLayout): Box | undefined =>
  boxes.find((box) => isBoxInside(box, diagramBounds(layout)) && countCollisions(box, obstacles) === 0);

/**
 * Returns a function that places one label after another. Each gets the first of its boxes that is within `bounds` and
 * covers neither an obstacle nor an earlier label, or undefined if it has no such box.
 */
export function labelPlacer(bounds: Box, obstacles: readonly Box[]) {
  const taken = [...obstacles];
  return (boxes: readonly Box[]): Box | undefined => {
    const free = boxes.find((box) => isBoxInside(box, bounds) && !taken.some((other) => boxesOverlap(box, other)));
    if (free !== undefined) taken.push(free);
    return free;
  };
}

/** Returns boxes within `reach` of a point, nearest first. */
export const boxesNear = (at: Point, { width, height }: Size, reach: number): readonly Box[] =>
  Array.from({ length: Math.ceil(reach / 8) * 24 }, (_, i) =>
    boxAround(pointAtAngle(at, 8 * Math.floor(i / 24), (i * TURN) / 24), width, height),
  );

/** Returns boxes beside the token band: outside it and close to `angle` or, if `isFar`, inside it and further along. */
export function boxesNearBand(
  { centre, inner, outer }: RingLayout,
  angle: number,
  { width, height }: Size,
  isFar: boolean,
): Box[] {
  const boxesAt = (turns: readonly number[], gaps: readonly number[]) =>
    gaps.flatMap((gap) =>
      turns.map((turn) => {
        const half = (Math.abs(Math.sin(angle + turn)) * width + Math.abs(Math.cos(angle + turn)) * height) / 2;
        const radius = gap > 0 ? outer + gap + half : inner + gap - half;
        return boxAround(pointAtAngle(centre, radius, angle + turn), width, height);
      }),
    );
  return isFar
    ? [
        ...boxesAt([-0.3, 0.3], [4, 17]),
        ...boxesAt([0, -0.1, 0.1], [-12, -22]),
        ...boxesAt([-0.45, 0.45, -0.65, 0.65, -0.9, 0.9], [2, 8, 27]),
      ]
    : boxesAt([0, -0.07, 0.07, -0.14, 0.14, -0.21, 0.21], [8, 17, 27, 4]);
}
