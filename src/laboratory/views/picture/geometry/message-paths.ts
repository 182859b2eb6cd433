// The lines between nodes. A line that crosses the gap of a partition has its middle there, where messages are lost.
import type { NodeId } from '#base/ids.ts';
import type { MessageView } from '#simulator/trace/views/views.ts';
import { type Box, centreOf } from './label-placement';
import type { NodeGroup } from './node-groups';
import { distance, interpolatePoint, type Point } from './ring-geometry';

export interface Segment {
  readonly a: Point;
  readonly b: Point;
}

export const segmentsOf = (line: readonly Point[]): readonly Segment[] =>
  line.slice(1).map((b, i) => ({ a: line[i] ?? b, b }));

export interface Path extends Segment {
  /** The fraction of the line at which a cut is marked. */
  readonly middle: number;
}

interface Region {
  readonly group: NodeGroup;
  readonly box: Box;
}

export interface MessagePaths {
  readonly boxes: ReadonlyMap<NodeId, Box>;
  /** The line of a partition. */
  readonly gaps: readonly Segment[];
  /** Each node's region, if regions have panels. Messages between two regions share the link between their panels. */
  readonly regions: ReadonlyMap<NodeId, Region>;
  /** Paths by `from>to`, computed on demand. */
  readonly cache: Map<string, Path | undefined>;
  /** Where the canvas last drew each message, or its label, so that it can be clicked. */
  readonly drawn: Map<string, { readonly flight: MessageView; readonly box: Box }>;
}

const EDGE_PX = 2;
/** The two directions of a link are this far from its line, in px. */
const SIDE_PX = 2.5;

/** Returns the part of the line between two boxes' centres that is `margin` outside both, or undefined if none is. */
export function linkSegment(from: Box, to: Box, marginX = EDGE_PX, marginY = marginX): Segment | undefined {
  // The link between two cards in a row stays level when one of them grows.
  const [low, high] = from.height < to.height ? [from, to] : [to, from];
  const isInRow = low.height > high.height / 2 && low.y + 1 >= high.y && low.y + low.height - 1 <= high.y + high.height;
  const level = isInRow ? { y: centreOf(low).y } : {};
  const a = { ...centreOf(from), ...level };
  const b = { ...centreOf(to), ...level };
  const exit = ({ width, height }: Box) =>
    Math.min((width / 2 + marginX) / Math.abs(b.x - a.x), (height / 2 + marginY) / Math.abs(b.y - a.y));

  const start = exit(from);
  const end = 1 - exit(to);
  return start < end ? { a: interpolatePoint(a, b, start), b: interpolatePoint(a, b, end) } : undefined;
}

/** Returns the fraction of a segment at which it first crosses a gap, or undefined if it crosses none. */
export function gapCrossing({ a, b }: Segment, gaps: readonly Segment[]): number | undefined {
  const crossings = gaps.flatMap(({ a: p, b: q }) => {
    const determinant = (b.x - a.x) * (q.y - p.y) - (b.y - a.y) * (q.x - p.x);
    const onGap = ((p.x - a.x) * (b.y - a.y) - (p.y - a.y) * (b.x - a.x)) / determinant;
    return onGap >= 0 && onGap <= 1 ? ((p.x - a.x) * (q.y - p.y) - (p.y - a.y) * (q.x - p.x)) / determinant : [];
  });
  return crossings.filter((fraction) => fraction > 0 && fraction < 1).sort()[0];
}

export const createMessagePaths = (
  boxes: ReadonlyMap<NodeId, Box>,
  gaps: readonly Segment[],
  regions: readonly Region[] = [],
): MessagePaths => ({
  boxes,
  gaps,
  regions: new Map(regions.flatMap((region) => region.group.nodes.map((node) => [node, region]))),
  cache: new Map(),
  drawn: new Map(),
});

/** Names the link between two regions, such as `us>eu`. Undefined within one. */
export function regionLinkOf({ regions }: MessagePaths, from: NodeId, to: NodeId): string | undefined {
  const [a, b] = [regions.get(from), regions.get(to)];
  return a === b ? undefined : `${a?.group.name}>${b?.group.name}`;
}

/** Returns the boxes between which a message travels: its nodes', or their regions'. */
export function endsOf({ boxes, regions }: MessagePaths, from: NodeId, to: NodeId): readonly (Box | undefined)[] {
  const [a, b] = [regions.get(from), regions.get(to)];
  return a === b ? [boxes.get(from), boxes.get(to)] : [a?.box, b?.box];
}

/** Returns undefined if either node is not drawn. */
function pathBetween(paths: MessagePaths, from: NodeId, to: NodeId): Path | undefined {
  const id = `${from}>${to}`;
  if (!paths.cache.has(id)) paths.cache.set(id, computePath(paths, from, to));
  return paths.cache.get(id);
}

/** `along` is 0 at the sender, 0.5 at the path's `middle` and 1 at the receiver. */
export function pointOnPath(paths: MessagePaths, from: NodeId, to: NodeId, along: number): Point | undefined {
  const path = pathBetween(paths, from, to);
  if (path === undefined) return undefined;

  const { a, b, middle } = path;
  return interpolatePoint(a, b, along < 0.5 ? 2 * along * middle : middle + (2 * along - 1) * (1 - middle));
}

function computePath(paths: MessagePaths, from: NodeId, to: NodeId): Path | undefined {
  const [sender, receiver] = endsOf(paths, from, to);
  if (sender === undefined || receiver === undefined) return undefined;

  const { a, b } = linkSegment(sender, receiver) ?? { a: centreOf(sender), b: centreOf(receiver) };
  const shifted = shiftSideways({ a, b }, SIDE_PX);
  return { ...shifted, middle: gapCrossing(shifted, paths.gaps) ?? 0.5 };
}

/** Moves a segment to the right of its direction. */
export function shiftSideways({ a, b }: Segment, px: number): Segment {
  const length = distance(a, b) || 1;
  const dx = (-(b.y - a.y) / length) * px;
  const dy = ((b.x - a.x) / length) * px;
  return { a: { x: a.x + dx, y: a.y + dy }, b: { x: b.x + dx, y: b.y + dy } };
}
