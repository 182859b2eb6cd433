// A half-open range of user keys, [start, end). Either bound is optional.
import { compareBytes, concatBytes } from '#base/bytes.ts';

export interface KeyRange {
  readonly start?: Uint8Array | undefined;
  readonly end?: Uint8Array | undefined;
}

/** Bounds as passed by callers. If both bounds on one side are set, the tighter one applies. */
export interface RangeBounds {
  gt?: Uint8Array | undefined;
  gte?: Uint8Array | undefined;
  lt?: Uint8Array | undefined;
  lte?: Uint8Array | undefined;
}

export const EVERY_KEY: KeyRange = {};

/** Returns the smallest key that sorts after `key`. */
const keyAfter = (key: Uint8Array): Uint8Array => concatBytes([key, Uint8Array.of(0)]);

export function rangeOf({ gt, gte, lt, lte }: RangeBounds): KeyRange {
  const range = intersect(gte ? { start: gte } : EVERY_KEY, { end: lt });
  return intersect(range, { start: gt && keyAfter(gt), end: lte && keyAfter(lte) });
}

/** Returns bounds that cover all keys with this prefix. */
export function prefixBounds(prefix: Uint8Array): RangeBounds {
  const raised = prefix.findLastIndex((byte) => byte !== 0xff);
  if (raised < 0) return { gte: prefix };
  const end = prefix.slice(0, raised + 1);
  end[raised] = (end[raised] ?? 0) + 1;
  return { gte: prefix, lt: end };
}

/** The part of `range` from `key` onwards in the iteration direction. */
export const seekRange = (range: KeyRange, key: Uint8Array, reverse: boolean): KeyRange =>
  intersect(range, reverse ? { end: keyAfter(key) } : { start: key });

/** Whether the range overlaps a table whose user keys run from `smallest` to `largest`. */
export const overlaps = ({ start, end }: KeyRange, smallest: Uint8Array, largest: Uint8Array): boolean =>
  (end === undefined || compareBytes(smallest, end) < 0) && (start === undefined || compareBytes(start, largest) <= 0);

function intersect(a: KeyRange, b: KeyRange): KeyRange {
  const start = a.start && b.start ? maxKey(a.start, b.start) : (a.start ?? b.start);
  const end = a.end && b.end ? minKey(a.end, b.end) : (a.end ?? b.end);
  return { start, end };
}

const maxKey = (a: Uint8Array, b: Uint8Array): Uint8Array => (compareBytes(a, b) < 0 ? b : a);
const minKey = (a: Uint8Array, b: Uint8Array): Uint8Array => (compareBytes(a, b) < 0 ? a : b);
