// Positions up to six nodes in two columns, each with its membership table on the outer side. Lengths are in px at the
// default font size.
import type { NodeId } from '../../../base/ids';
import type { Sides } from '../../../trace/facts/partition';
import type { Size } from '../../browser/use-size';

export const MAX_DRAWN_NODES = 6;
export const TABLE_ROW = 18;
const TABLE_PADDING = 4;
const TABLE_GAP = 8;
/** The width at which the tables, the nodes and the links between them have their full size. */
const FULL_WIDTH = 640;
const MAX_SCALE = 1.7;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface NetworkLayout extends Size {
  readonly scale: number;
  readonly radius: number;
  readonly table: Size;
  /** Each node's centre, and the top left corner of its table. */
  readonly places: ReadonlyMap<NodeId, Point & { readonly table: Point }>;
  /** The lines between the sides of a partition. */
  readonly gaps: readonly { readonly a: Point; readonly b: Point }[];
}

/** The room below a small node for a word such as "isolated". */
const CONDITION_HEIGHT = 16;

const tableHeight = (count: number): number => count * TABLE_ROW + 2 * TABLE_PADDING;

export const minNetworkHeight = (count: number): number =>
  Math.ceil(count / 2) * (Math.max(72 + CONDITION_HEIGHT, tableHeight(count)) + TABLE_GAP);

/** A place in the two columns. `column` is -1 on the left and 1 on the right. */
interface Cell {
  readonly column: number;
  readonly row: number;
}

interface Seat extends Cell {
  /** With an odd number of nodes, one cell stays empty. */
  readonly node: NodeId | undefined;
  /** The index of the partition's side that the cell belongs to. */
  readonly side: number;
}

/**
 * Nodes go clockwise from the top left, in the places that they have in the main picture. During a partition, the nodes
 * of each side stand together. `minScale` is above 1 in projector mode, and yields to a narrow space.
 */
export function layOutNetwork(nodes: readonly NodeId[], sides: Sides, size: Size, minScale: number): NetworkLayout {
  const fitting = Math.min(MAX_SCALE, size.width / FULL_WIDTH, size.height / minNetworkHeight(nodes.length));
  const scale = Math.max(fitting, Math.min(minScale, size.width / 350));
  const width = size.width / scale;
  const height = size.height / scale;

  const table = { width: Math.min(160, Math.max(102, width * 0.24)), height: tableHeight(nodes.length) };
  const radius = Math.min(nodes.length > 4 ? 26 : 34, Math.max(17, width * 0.05));
  const toTable = 1.25 * radius;
  const reach = Math.min(270, width / 2 - table.width - toTable - 1);
  const rise = Math.min(190, (height - Math.max(table.height, 2 * (radius + CONDITION_HEIGHT))) / 2 - 2);

  const lastRow = Math.ceil(nodes.length / 2) - 1;
  const rowY = (row: number) => height / 2 + (lastRow === 0 ? 0 : (2 * row) / lastRow - 1) * rise;
  const seats = sides.length > 1 ? seatsBySide(usualSeats(nodes), sides) : usualSeats(nodes);

  const places = seats.flatMap(({ node, column, row, side }) => {
    if (node === undefined) return [];

    // With three in a column, the outer two move inwards so that their link passes the middle one.
    const inset = lastRow === 2 && row !== 1 ? Math.max(0, Math.min(110, reach - 100)) : 0;
    const hasOwnRow = seats.some((other) => other.node === undefined && other.row === row && other.side === side);
    const x = width / 2 + (hasOwnRow && (row === 0 || row === lastRow) ? 0 : column * (reach - inset));
    const y = rowY(row);
    const corner = { x: column < 0 ? x - toTable - table.width : x + toTable, y: y - table.height / 2 };
    return [[node, { x, y, table: corner }] as const];
  });

  const rowTop = (row: number) => (row === 0 ? 0 : row > lastRow ? height : rowY(row - 0.5));
  const gaps = bordersOf(seats).map(({ column, row, isVertical }) => ({
    a: { x: width / 2, y: rowTop(row) },
    b: isVertical ? { x: width / 2, y: rowTop(row + 1) } : { x: column < 0 ? 0 : width, y: rowTop(row) },
  }));
  return { width, height, scale, radius, table, places: new Map(places), gaps };
}

/** Returns every cell, clockwise from the top left. An empty cell is at the bottom left. */
function usualSeats(nodes: readonly NodeId[]): readonly Seat[] {
  const rows = Math.ceil(nodes.length / 2);
  const order: (NodeId | undefined)[] = [...nodes];
  if (nodes.length % 2 === 1) order.splice(rows + 1, 0, undefined);

  return order.map((node, i) => {
    const cell = i >= 1 && i <= rows ? { column: 1, row: i - 1 } : { column: -1, row: (2 * rows - i) % (2 * rows) };
    return { ...cell, node, side: 0 };
  });
}

/**
 * Gives each side neighbouring cells, with the first side at the top left. It prefers straight gaps, and then the
 * arrangement that moves the nodes least.
 */
function seatsBySide(usual: readonly Seat[], sides: Sides): readonly Seat[] {
  const sideOf = (node: NodeId) => sides.findIndex((side) => side.includes(node));
  const members = usual.flatMap(({ node }) => (node === undefined ? [] : { node, side: sideOf(node) }));

  const arrangements = rotations(members).flatMap((turned) => {
    const order: Omit<Seat, keyof Cell>[] = turned.toSorted((a, b) => a.side - b.side);
    const filled =
      order.length === usual.length
        ? [order]
        : order.flatMap(({ side }, i) => [i, i + 1].map((at) => order.toSpliced(at, 0, { node: undefined, side })));
    return filled.flatMap(rotations).map((occupants) => usual.map((cell, i) => ({ ...cell, ...occupants[i] })));
  });

  const lineCount = (seats: readonly Seat[]) =>
    new Set(bordersOf(seats).map(({ row, isVertical }) => (isVertical ? 'middle' : row))).size;
  const travel = (seats: readonly Seat[]) =>
    seats.reduce((sum, { node, column, row }) => {
      const home = node && usual.find((seat) => seat.node === node);
      return home ? sum + Math.hypot(home.column - column, home.row - row) : sum;
    }, 0);

  const scored = arrangements
    .filter(([topLeft]) => topLeft?.side === 0)
    .map((seats) => ({ seats, lines: lineCount(seats), travel: travel(seats) }));
  return scored.toSorted((a, b) => a.lines - b.lines || a.travel - b.travel)[0]?.seats ?? usual;
}

const rotations = <T>(items: readonly T[]): T[][] => items.map((_, i) => [...items.slice(i), ...items.slice(0, i)]);

/** Returns the cells that have another side to their left (`isVertical`) or above them. */
function bordersOf(seats: readonly Seat[]) {
  return seats.flatMap(({ column, row, side }) =>
    seats
      .filter((other) => other.side !== side)
      .filter((other) => (other.row === row ? other.column < column : other.column === column && other.row === row - 1))
      .map((other) => ({ column, row, isVertical: other.row === row })),
  );
}

export interface LinkPath {
  readonly d: string;
  readonly length: number;
  /** Returns the point at a share of the way, from 0 at the sender's edge to 1 at the receiver's. */
  readonly at: (share: number) => Point;
}

/** A link that would cross another node curves towards the centre. */
export function linkPath({ places, radius, width }: NetworkLayout, from: NodeId, to: NodeId): LinkPath | undefined {
  const a = places.get(from);
  const b = places.get(to);
  if (a === undefined || b === undefined) return undefined;
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const isBlocked = [...places.values()].some(
    (other) => other !== a && other !== b && Math.hypot(other.x - middle.x, other.y - middle.y) < radius + 8,
  );
  const control = { x: middle.x + (isBlocked ? Math.sign(width / 2 - middle.x) * 3.5 * radius : 0), y: middle.y };
  const edgeOf = ({ x, y }: Point): Point => {
    const share = (radius + 2) / Math.hypot(control.x - x, control.y - y);
    return { x: x + share * (control.x - x), y: y + share * (control.y - y) };
  };
  const start = edgeOf(a);
  const end = edgeOf(b);
  const along = (t: number, axis: keyof Point) =>
    (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * control[axis] + t ** 2 * end[axis];
  return {
    d: `M${start.x} ${start.y}Q${control.x} ${control.y} ${end.x} ${end.y}`,
    length: Math.hypot(end.x - start.x, end.y - start.y),
    at: (share) => ({ x: along(share, 'x'), y: along(share, 'y') }),
  };
}
