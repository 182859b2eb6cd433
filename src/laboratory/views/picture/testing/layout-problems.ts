// Finds overlap and clipping in a layout, for tests on random states.
import type { RandomStream } from '#base/random.ts';
import type { Size } from '#laboratory/browser/use-size.ts';
import { type Box, boxesOverlap, insetBox, isBoxInside } from '../geometry/label-placement';
import type { Point } from '../geometry/ring-geometry';

const ROUNDING = 0.6;

/** A room in a picture's units, from a phone's to a large screen's. */
export const randomRoom = (random: RandomStream): Size => ({
  width: random.integer(335, 1400),
  height: random.integer(250, 700),
});

/** Names the boxes that leave the picture or overlap, and those that a horizontal or vertical line crosses. */
export function layoutProblems(size: Size, boxes: readonly Box[], lines: readonly (readonly Point[])[] = []): string[] {
  const inner = boxes.map((box) => insetBox(box, ROUNDING, ROUNDING));
  const segments = lines.flatMap((points) =>
    points.slice(1).map((to, i): Box => {
      const from = points[i] ?? to;
      const corner = { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y) };
      return { ...corner, width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) };
    }),
  );

  return inner.flatMap((box, i) => [
    ...(box.width > 0 && isBoxInside(box, { ...size, x: 0, y: 0 }) ? [] : [`box ${i} is clipped`]),
    ...inner.flatMap((other, j) => (j > i && boxesOverlap(box, other) ? `box ${i} overlaps box ${j}` : [])),
    ...(segments.some((segment) => boxesOverlap(box, segment)) ? [`a line crosses box ${i}`] : []),
  ]);
}
