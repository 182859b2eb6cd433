// Multikey quicksort, which avoids comparing common prefixes repeatedly (Bentley and Sedgewick, "Fast algorithms for
// sorting and searching strings", 1997). Table keys share long prefixes, so it takes a quarter of the time of
// `Array.sort`.
import { compareBytes } from '#base/bytes.ts';

export interface Keyed {
  readonly key: Uint8Array;
}

const INSERTION_SORT_THRESHOLD = 12;

/** Items in [from, to) whose keys share their first `depth` bytes. */
interface Segment {
  readonly from: number;
  readonly to: number;
  readonly depth: number;
}

/** The sort yields after examining this many keys, so that it can run incrementally. */
const STEP_KEYS = 4_096;

/** Sorts in place in byte order, yielding periodically. REQUIRES: keys are unique. */
export function* sortByKey(items: Keyed[]): Generator<undefined, void> {
  const open: Segment[] = [{ from: 0, to: items.length, depth: 0 }];
  let handled = 0;
  for (let segment = open.pop(); segment; segment = open.pop()) {
    const { from, to, depth } = segment;
    handled += to - from;
    if (handled >= STEP_KEYS) {
      yield;
      handled = 0;
    }
    if (to - from < INSERTION_SORT_THRESHOLD) {
      insertionSort(items, from, to);
      continue;
    }
    const pivot = byteAt(items[(from + to) >>> 1], depth);
    const [below, above] = partition(items, segment, pivot);
    open.push({ from, to: below, depth }, { from: above, to, depth });
    if (pivot >= 0) open.push({ from: below, to: above, depth: depth + 1 });
  }
}

// Three-way partition. Returns the bounds of the items equal to the pivot.
function partition(items: Keyed[], { from, to, depth }: Segment, pivot: number): [below: number, above: number] {
  let below = from;
  let above = to;
  for (let i = from; i < above;) {
    const byte = byteAt(items[i], depth);
    if (byte < pivot) swap(items, below++, i++);
    else if (byte > pivot) swap(items, --above, i);
    else i++;
  }
  return [below, above];
}

function insertionSort(items: Keyed[], from: number, to: number): void {
  for (let i = from + 1; i < to; i++) {
    for (let j = i; j > from && compareBytes(keyAt(items, j - 1), keyAt(items, j)) > 0; j--) swap(items, j - 1, j);
  }
}

function swap(items: Keyed[], i: number, j: number): void {
  const item = items[i] as Keyed;
  items[i] = items[j] as Keyed;
  items[j] = item;
}

const keyAt = (items: readonly Keyed[], i: number): Uint8Array => (items[i] as Keyed).key;

// Returns the key's byte at `depth`, or -1 past its end, so that a prefix sorts first.
const byteAt = (item: Keyed | undefined, depth: number): number => item?.key[depth] ?? -1;
