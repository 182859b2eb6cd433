// SVG path data for arcs and annular sectors centred on the origin. The first paint needs them, and d3's generator would
// bring all of d3-shape into the start-up scripts.
import { pointAtAngle, TURN } from './ring-geometry';

interface Span {
  readonly start: number;
  readonly end: number;
}

function pointText(radius: number, angle: number): string {
  const { x, y } = pointAtAngle({ x: 0, y: 0 }, radius, angle);
  return `${x.toFixed(2)} ${y.toFixed(2)}`;
}

/** Draws in two halves, because one SVG arc cannot be a whole circle. */
function arcThrough(radius: number, from: number, to: number): string {
  const arc = `A${radius} ${radius} 0 0 ${to > from ? 1 : 0} `;
  return pointText(radius, from) + arc + pointText(radius, (from + to) / 2) + arc + pointText(radius, to);
}

export const bandPath = (innerRadius: number, outerRadius: number, { start, end }: Span): string =>
  `M${arcThrough(outerRadius, start, end)}L${arcThrough(innerRadius, end, start)}Z`;

/** An arc without thickness, of at most one turn. */
export const arcPath = (radius: number, { start, end }: Span): string =>
  `M${arcThrough(radius, start, Math.min(end, start + TURN))}`;
