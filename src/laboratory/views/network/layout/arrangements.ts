// Arranges equal boxes in an area. Each function returns their centres, or undefined if they do not fit.

import { MIN_FONT_PX } from '../../picture/card-text';
import type { Box } from '../../picture/geometry/label-placement';
import { distance, interpolatePoint, type Point, TURN } from '../../picture/geometry/ring-geometry';
import type { CardSize } from './card-sizes';

const ORIGIN = { x: 0, y: 0 };
const OVAL_SAMPLES = 240;
/** Ovals of ever squarer shape. More boxes need more of the area's corners. */
const OUTLINES = [1, 0.8, 0.6].map((roundness) => {
  const bulge = (value: number) => Math.sign(value) * Math.abs(value) ** roundness;
  const angles = Array.from({ length: OVAL_SAMPLES + 1 }, (_, i) => (i * TURN) / OVAL_SAMPLES);
  return angles.map((angle) => ({ x: bulge(Math.sin(angle)), y: -bulge(Math.cos(angle)) }));
});
/** A few boxes in a large area stay this close, to be seen together. */
const SPAN_EM = { least: 16, perBox: 5 };
/** The top two of five cards span this share of the oval. So do two alone, which a partition then leaves in place. */
const TOP_PAIR_SPAN = 0.8;
/** The middle row of five cards is this far down, which leaves room for the links to the lowest. */
const MIDDLE_ROW = 0.53;
/** A link from the top row to the lowest card passes the middle row at this distance. */
const LINK_CLEARANCE_PX = 8;
/** Wider cards stand below their clients, at the edges. */
const MAX_PAIRED_EM = 16;
/** Rounding must not make boxes that just fit collide. */
const TOLERANCE_PX = 0.5;

export const areApart = (centres: readonly Point[], { width, height, gap }: CardSize): boolean =>
  centres.every((a, i) =>
    centres
      .slice(i + 1)
      .every(
        (b) =>
          Math.abs(a.x - b.x) + TOLERANCE_PX >= width + gap.width ||
          Math.abs(a.y - b.y) + TOLERANCE_PX >= height + gap.height,
      ),
  );

/**
 * Spaces boxes clockwise on an oval, on which no link between two of them runs along another. The first two are side by
 * side at the top or, if `startsAtTop`, the first is there alone.
 */
export function onOval(count: number, area: Box, size: CardSize, startsAtTop = false): readonly Point[] | undefined {
  const pitch = { x: size.width + size.gap.width, y: size.height + size.gap.height };
  const reach = (SPAN_EM.least + count * SPAN_EM.perBox) * Math.max(size.fontPx, MIN_FONT_PX);
  const span = { x: Math.min(area.width - size.width, reach), y: Math.min(area.height - size.height, reach) };
  if (count > 2 * (span.x / pitch.x + span.y / pitch.y + 1)) return undefined;

  // On a flat oval, three boxes would stand in a line.
  if (span.x < 0 || span.y < 0 || (count > 2 && (span.x < size.width || span.y < 0.7 * size.height))) return undefined;

  const outline = OUTLINES[count <= 9 ? 0 : count <= 12 ? 1 : 2] ?? [];

  // Boxes need the same distance in units of their own size, so wide ones are further apart at the top than at the side.
  const weight = count <= 5 ? { x: 1, y: 1 } : { x: span.x / pitch.x, y: span.y / pitch.y };
  let length = 0;
  const lengths = outline.map((point, i) => {
    const before = outline[i - 1] ?? point;
    length += Math.max(Math.abs(point.x - before.x) * weight.x, Math.abs(point.y - before.y) * weight.y);
    return length;
  });
  const spots = Array.from({ length: count }, (_, i) => {
    const wanted = (((i - (startsAtTop ? 0 : 0.5) + count) % count) / count) * length;
    const next = Math.max(
      1,
      lengths.findIndex((each) => each >= wanted),
    );
    const [from = 0, to = 0] = lengths.slice(next - 1, next + 1);
    const [a = ORIGIN, b = ORIGIN] = outline.slice(next - 1, next + 1);
    return interpolatePoint(a, b, (wanted - from) / (to - from || 1));
  });

  const stretch = (axis: 'x' | 'y') => {
    const values = spots.map((spot) => spot[axis]);
    const low = Math.min(...values);
    const range = Math.max(...values) - low;
    return values.map((value) => (range < 0.3 ? 0 : ((value - low) / range - 0.5) * span[axis]));
  };
  const isPentagon = count === 5 && !startsAtTop && size.lines > 0;
  const ys = stretch('y').map((y, i) => (isPentagon && (i === 2 || i === 4) ? (MIDDLE_ROW - 0.5) * span.y : y));
  const xs = stretch('x');
  const centresAt = (offsets: readonly number[]) =>
    offsets.map((x, i) => ({ x: area.x + area.width / 2 + x, y: area.y + area.height / 2 + (ys[i] ?? 0) }));

  const hasTopPair = isPentagon || (count === 2 && size.lines > 0 && size.width < MAX_PAIRED_EM * size.fontPx);
  const reachedAtMiddleRow = MIDDLE_ROW - size.height / 2 / span.y;
  const clearOffset = ((span.x - size.width) / 2 - LINK_CLEARANCE_PX) / (1 - reachedAtMiddleRow);
  const topOffset = Math.min((TOP_PAIR_SPAN * span.x) / 2, isPentagon ? Math.max(clearOffset, pitch.x / 2) : span.x);
  const paired = xs.map((x, i) => (hasTopPair && i < 2 ? Math.sign(x) * topOffset : x));
  return [paired, xs].map(centresAt).find((centres) => areApart(centres, size));
}

const columnsIn = (width: number, size: CardSize): number =>
  Math.floor((width + size.gap.width + TOLERANCE_PX) / (size.width + size.gap.width));

/** The height of the rows that `count` boxes need. Infinite if a box is wider than `width`. */
export function rowsHeight(count: number, width: number, size: CardSize): number {
  if (count === 0) return 0;
  return Math.ceil(count / Math.max(0, columnsIn(width, size))) * (size.height + size.gap.height) - size.gap.height;
}

/** Fills rows of similar length. `spread` is the most that a gap may grow, in px, to use spare room. */
export function inRows(count: number, area: Box, size: CardSize, spread: number): readonly Point[] | undefined {
  if (count === 0) return [];
  if (rowsHeight(count, area.width, size) > area.height + TOLERANCE_PX) return undefined;

  const rows = Math.ceil(count / columnsIn(area.width, size));
  const columns = Math.ceil(count / rows);
  const pitchOf = (room: number, side: number, gap: number, cells: number) =>
    Math.min(side + gap + spread, (room - side) / Math.max(1, cells - 1));
  const pitchX = pitchOf(area.width, size.width, size.gap.width, columns);
  const pitchY = pitchOf(area.height, size.height, size.gap.height, rows);

  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / columns);
    const inRow = size.lines === 0 ? columns : Math.min(columns, count - row * columns);
    return {
      x: area.x + area.width / 2 + ((i % columns) - (inRow - 1) / 2) * pitchX,
      y: area.y + area.height / 2 + (row - (rows - 1) / 2) * pitchY,
    };
  });
}

/** Returns the oval, turned either way, on which the boxes are nearest to where they were: `homes`, in the same order. */
export function onNearestOval(homes: readonly Point[], area: Box, size: CardSize): readonly Point[] | undefined {
  const turns = [false, true].flatMap((startsAtTop) => {
    const centres = onOval(homes.length, area, size, startsAtTop) ?? [];
    return centres.map((_, turn) => [...centres.slice(turn), ...centres.slice(0, turn)]);
  });

  const travel = (centres: readonly Point[]) =>
    centres.reduce((sum, centre, i) => sum + distance(centre, homes[i] ?? centre) ** 2, 0);

  // Rounding errors must not break a tie, or two nodes would swap places when the area changes slightly.
  return turns.toSorted((a, b) => Math.round(travel(a) - travel(b)))[0];
}
