// Places one square cell for each node, in rows, with a block of rows for each group.
import type { NodeId } from '#base/ids.ts';
import type { Size } from '../../browser/use-size';
import type { Box } from '../picture/geometry/label-placement';
import type { Point } from '../picture/geometry/ring-geometry';

export interface CellGroup {
  /** Undefined if the group has no heading. */
  readonly title: string | undefined;
  readonly nodes: readonly NodeId[];
}

export interface GridLayout extends Size {
  /** Cells touch each other. The gap between them is drawn inside each. */
  readonly cells: ReadonlyMap<NodeId, Box>;
  readonly pitch: number;
  readonly headings: readonly { readonly title: string; readonly box: Box }[];
}

const MAX_PITCH_PX = 44;
/** Below this size, cells may have a fractional pitch, because whole pixels would waste much of the area. */
const MIN_WHOLE_PITCH_PX = 6;
const FINE_STEP_PX = 0.25;

/** The grid is about this much wider than high, in a multiple of `COLUMN_STEP` columns. */
const ASPECT = 1.6;
const COLUMN_STEP = 5;

/**
 * Uses the largest cells that fit. Each title takes `headingPx` above its group. The columns depend only on the number
 * of nodes, so that a node has the same row and column in every grid.
 */
export function layoutGrid(groups: readonly CellGroup[], size: Size, headingPx: number): GridLayout {
  const count = groups.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const columns = COLUMN_STEP * Math.ceil(Math.sqrt(ASPECT * Math.max(1, count)) / COLUMN_STEP);
  const heightOf = ({ title, nodes }: CellGroup, pitch: number) =>
    (title === undefined ? 0 : headingPx) + Math.ceil(nodes.length / columns) * pitch;
  const fits = (pitch: number) =>
    columns * pitch <= size.width && groups.reduce((sum, group) => sum + heightOf(group, pitch), 0) <= size.height;

  let pitch = MAX_PITCH_PX;
  while (pitch > FINE_STEP_PX && !fits(pitch)) pitch -= pitch > MIN_WHOLE_PITCH_PX ? 1 : FINE_STEP_PX;

  const cells = new Map<NodeId, Box>();
  const headings: { title: string; box: Box }[] = [];
  let top = 0;
  for (const group of groups) {
    const { title, nodes } = group;
    if (title !== undefined) headings.push({ title, box: { x: 0, y: top, width: columns * pitch, height: headingPx } });

    const y = top + (title === undefined ? 0 : headingPx);
    for (const [i, node] of nodes.entries())
      cells.set(node, {
        x: (i % columns) * pitch,
        y: y + Math.floor(i / columns) * pitch,
        width: pitch,
        height: pitch,
      });
    top += heightOf(group, pitch);
  }
  return { ...size, cells, pitch, headings };
}

/** Returns the nodes whose cells touch the rectangle with these opposite corners. */
export function nodesBetween({ cells, pitch }: GridLayout, a: Point, b: Point): readonly NodeId[] {
  const touches = (cell: Box, axis: 'x' | 'y') =>
    cell[axis] <= Math.max(a[axis], b[axis]) && Math.min(a[axis], b[axis]) < cell[axis] + pitch;

  const nodes: NodeId[] = [];
  for (const [node, cell] of cells) if (touches(cell, 'x') && touches(cell, 'y')) nodes.push(node);
  return nodes;
}
