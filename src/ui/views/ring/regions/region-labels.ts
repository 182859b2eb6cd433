// Where the labels of the links between regions stand. The links draw them, and the messages keep clear of them.
import { type Box, boxAround } from '../geometry/label-placement';
import { linkSegment, type Segment } from '../geometry/message-paths';
import { distance, interpolatePoint, type Point } from '../geometry/ring-geometry';
import type { Panel } from '../layout/network-layout';

/** The label stands this far beside or above its link, in em, to leave the line to the messages. */
const OFFSET_EM = { x: 5.5, y: 1.9 };
const SIZE_EM = { width: 7.5, height: 1.7 };
const LONG_LINK_EM = 9;

/** `count` is the number of regions. */
export function linkLabelPoint(a: Panel, b: Panel, segment: Segment, count: number): Point {
  const fontPx = a.region?.fontPx ?? 0;
  const [dx, dy] = [Math.abs(segment.b.x - segment.a.x), Math.abs(segment.b.y - segment.a.y)];
  const isSlanted = Math.min(dx, dy) > fontPx;

  // The diagonals of four or five regions cross in the middle, so their labels move away from it.
  const isDiagonal = count > 3 && isSlanted && distance(segment.a, segment.b) > LONG_LINK_EM * fontPx;
  const on = interpolatePoint(segment.a, segment.b, isDiagonal ? 0.25 : 0.5);

  const [upper, lower] = a.box.y < b.box.y ? [a.box, b.box] : [b.box, a.box];
  const isCompact = a.region?.footer.height === 0;
  if (count === 3 && upper.y !== lower.y && !isCompact)
    return { ...on, x: on.x + Math.sign(upper.x - lower.x) * Math.min(OFFSET_EM.x * fontPx, upper.width / 3) };

  const isAbove = count <= 3 && !isSlanted && dx > LONG_LINK_EM * fontPx;
  return isAbove ? { ...on, y: on.y - OFFSET_EM.y * fontPx } : on;
}

/** Returns the areas of the regions' headings, footers and link labels. */
export const regionTextBoxes = (panels: readonly Panel[]): readonly Box[] =>
  panels.flatMap((a, i) => {
    if (a.region === undefined) return [];

    const { footer, fontPx } = a.region;
    const labels = panels.slice(i + 1).flatMap((b) => {
      const segment = linkSegment(a.box, b.box, 0);
      const at = segment && linkLabelPoint(a, b, segment, panels.length);
      return at === undefined ? [] : boxAround(at, SIZE_EM.width * fontPx, SIZE_EM.height * fontPx);
    });
    return [a.heading, footer, ...labels];
  });
