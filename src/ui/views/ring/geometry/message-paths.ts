// The paths that messages follow between nodes. The two directions are offset to opposite sides of the link.
import type { NodeId } from '../../../../base/ids';
import { interpolatePoint, linkSegment, type Point } from './ring-geometry';

export interface MessagePaths {
  readonly points: ReadonlyMap<NodeId, Point>;
  readonly radius: number;
  /** Paths by `from>to`, computed on demand. */
  readonly cache: Map<string, { readonly a: Point; readonly b: Point } | undefined>;
}

const SIDE = 2.5;

export const createMessagePaths = (points: ReadonlyMap<NodeId, Point>, radius: number): MessagePaths => ({
  points,
  radius,
  cache: new Map(),
});

/** `along` runs from 0 at the sender to 1 at the receiver. Returns undefined if either node is not on the ring. */
export function pointOnPath(paths: MessagePaths, from: NodeId, to: NodeId, along: number): Point | undefined {
  const id = `${from}>${to}`;
  if (!paths.cache.has(id)) paths.cache.set(id, computePath(paths, from, to));
  const path = paths.cache.get(id);
  return path === undefined ? undefined : interpolatePoint(path.a, path.b, along);
}

function computePath({ points, radius }: MessagePaths, from: NodeId, to: NodeId) {
  const a = points.get(from);
  const b = points.get(to);
  if (a === undefined || b === undefined) return undefined;
  const segment = linkSegment(a, b, radius) ?? { a, b };
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const dx = (-(b.y - a.y) / length) * SIDE;
  const dy = ((b.x - a.x) / length) * SIDE;
  return { a: { x: segment.a.x + dx, y: segment.a.y + dy }, b: { x: segment.b.x + dx, y: segment.b.y + dy } };
}
