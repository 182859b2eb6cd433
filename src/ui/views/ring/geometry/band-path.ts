// SVG path data for arcs and annular sectors centred on the origin.
import { arc } from 'd3';

interface Span {
  readonly start: number;
  readonly end: number;
}

const draw = arc();

export const bandPath = (innerRadius: number, outerRadius: number, { start, end }: Span): string =>
  draw({ innerRadius, outerRadius, startAngle: start, endAngle: end }) ?? '';

/** An arc without thickness. Strips the return segment that d3 adds to close the shape. */
export const arcPath = (radius: number, span: Span): string => bandPath(radius, radius, span).split('L')[0] ?? '';
