// Positions up to six nodes in two columns, each with its membership table on the outer side. Lengths are in px at the
// default font size.
import type { NodeId } from '../../../base/ids';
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
}

/** The room below a small node for a word such as "isolated". */
const CONDITION_HEIGHT = 16;

const tableHeight = (count: number): number => count * TABLE_ROW + 2 * TABLE_PADDING;

export const minNetworkHeight = (count: number): number =>
  Math.ceil(count / 2) * (Math.max(72 + CONDITION_HEIGHT, tableHeight(count)) + TABLE_GAP);

/**
 * Nodes go clockwise from the top left, in the places that they have in the main picture. `minScale` is above 1 in
 * projector mode, and yields to a narrow space.
 */
export function layOutNetwork(nodes: readonly NodeId[], size: Size, minScale: number): NetworkLayout {
  const fitting = Math.min(MAX_SCALE, size.width / FULL_WIDTH, size.height / minNetworkHeight(nodes.length));
  const scale = Math.max(fitting, Math.min(minScale, size.width / 350));
  const width = size.width / scale;
  const height = size.height / scale;
  const table = { width: Math.min(160, Math.max(102, width * 0.24)), height: tableHeight(nodes.length) };
  const radius = Math.min(nodes.length > 4 ? 26 : 34, Math.max(17, width * 0.05));
  const gap = radius / 4;
  const reach = Math.min(270, width / 2 - table.width - gap - radius - 1);
  const rise = Math.min(190, (height - Math.max(table.height, 2 * (radius + CONDITION_HEIGHT))) / 2 - 2);
  const right = nodes.slice(1, 1 + Math.ceil(nodes.length / 2));
  const left = [...nodes.slice(0, 1), ...nodes.slice(1 + right.length).reverse()];
  const placeColumn = (column: readonly NodeId[], side: number) =>
    column.map((node, i) => {
      const level = right.length <= 1 ? 0 : (2 * i) / (right.length - 1) - 1;
      // With three in a column, the outer two move inwards so that their link passes the middle one.
      const inset = nodes.length > 4 && level !== 0 ? Math.max(0, Math.min(110, reach - 100)) : 0;
      const isBelowMiddle = level === 1 && left.length < right.length;
      const x = width / 2 + (isBelowMiddle ? 0 : side * (reach - inset));
      const y = height / 2 + level * rise;
      const corner = { x: side < 0 ? x - radius - gap - table.width : x + radius + gap, y: y - table.height / 2 };
      return [node, { x, y, table: corner }] as const;
    });
  return { width, height, scale, radius, table, places: new Map([...placeColumn(left, -1), ...placeColumn(right, 1)]) };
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
