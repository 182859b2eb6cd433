// Holds recent writes in memory until they are flushed (leveldb db/memtable.cc). It is a hash table that is sorted
// lazily for flushes and scans, because keeping it sorted would dominate the cost of a write. Overwritten versions are
// kept only if a snapshot needs them.

import { compareBytes } from '#base/bytes.ts';
import { countWhile } from '#base/collections.ts';
import { bloomHash } from '../sstable/bloom-filter';
import { sortByKey } from './key-sort';

export interface MemtableEntry {
  readonly sequence: number;
  /** The value; `undefined` for a tombstone. */
  readonly value: Uint8Array | undefined;
  /** The previous version, if a snapshot may still need it. */
  readonly older: MemtableEntry | undefined;
}

/** A key and its versions at one point in time. */
export interface MemtableKey {
  readonly key: Uint8Array;
  readonly newest: MemtableEntry;
}

interface Slot {
  readonly key: Uint8Array;
  readonly hash: number;
  newest: MemtableEntry;
  /** True while the slot is in the `unordered` list, which holds the keys written since the last sort. */
  isUnordered: boolean;
  /** The next slot of the same bucket. */
  next: Slot | undefined;
}

/** Added to each entry's size, so that even empty values fill the memtable. */
const ENTRY_OVERHEAD_BYTES = 8;

const INITIAL_BUCKETS = 64;

export class Memtable {
  /** Hash buckets; their number is always a power of two. */
  private buckets: (Slot | undefined)[] = emptyBuckets(INITIAL_BUCKETS);
  private slots = 0;
  /** All keys in byte order as of the last sort. Never mutated, because each MemtableView shares it. */
  private ordered: readonly MemtableKey[] = [];
  /** Slots written since the last sort. */
  private unordered: Slot[] = [];
  private written = 0;

  /** Total bytes written, including overwritten versions, so that the memtable's limit also bounds its commit log. */
  get bytes(): number {
    return this.written;
  }

  /** Number of distinct keys. */
  get entries(): number {
    return this.slots;
  }

  /** Returns the newest version at or below `sequence`, if any. */
  get(key: Uint8Array, sequence = Number.POSITIVE_INFINITY): MemtableEntry | undefined {
    let entry = this.find(key, bloomHash(key))?.newest;
    while (entry && entry.sequence > sequence) entry = entry.older;
    return entry;
  }

  /** Adds a key's newest version without copying `key` or `value`. Keeps older versions that a snapshot can see. */
  put(sequence: number, key: Uint8Array, value: Uint8Array | undefined, newestSnapshot: number): void {
    this.written += key.length + (value?.length ?? 0) + ENTRY_OVERHEAD_BYTES;
    const hash = bloomHash(key);
    const slot = this.find(key, hash);
    if (!slot) {
      this.add(key, hash, { sequence, value, older: undefined });
      return;
    }
    const before = newestSnapshot > 0 ? slot.newest : undefined;
    const older = before && before.sequence > newestSnapshot ? before.older : before;
    slot.newest = { sequence, value, older };
    if (slot.isUnordered) return;
    slot.isUnordered = true;
    this.unordered.push(slot);
  }

  /** Returns a sorted view that later writes do not affect. */
  view(): MemtableView {
    for (const _ of this.sortIncrementally());
    return new MemtableView(this.ordered);
  }

  /** Sorts incrementally in preparation for `view`. REQUIRES: no puts until it finishes. */
  *sortIncrementally(): Generator<undefined, void> {
    if (this.unordered.length === 0) return;
    const written = this.unordered.map(({ key, newest }) => ({ key, newest }));
    yield* sortByKey(written);
    if (this.unordered.length === 0) return; // a call to `view` completed the sort while this generator was paused
    this.ordered = mergeSorted(this.ordered, written);
    for (const slot of this.unordered) slot.isUnordered = false;
    this.unordered = [];
  }

  private find(key: Uint8Array, hash: number): Slot | undefined {
    let slot = this.buckets[hash & (this.buckets.length - 1)];
    while (slot && (slot.hash !== hash || compareBytes(slot.key, key) !== 0)) slot = slot.next;
    return slot;
  }

  private add(key: Uint8Array, hash: number, newest: MemtableEntry): void {
    if (this.slots++ === this.buckets.length) this.growBuckets();
    const bucket = hash & (this.buckets.length - 1);
    const slot = { key, hash, newest, isUnordered: true, next: this.buckets[bucket] };
    this.buckets[bucket] = slot;
    this.unordered.push(slot);
  }

  private growBuckets(): void {
    const larger = emptyBuckets(4 * this.buckets.length);
    for (let slot of this.buckets) {
      while (slot) {
        const { next } = slot;
        const bucket = slot.hash & (larger.length - 1);
        slot.next = larger[bucket];
        larger[bucket] = slot;
        slot = next;
      }
    }
    this.buckets = larger;
  }
}

export class MemtableView {
  constructor(private readonly keys: readonly MemtableKey[]) {}

  /** Iterates in byte order from `start`, inclusive. */
  *forward(start?: Uint8Array): IterableIterator<MemtableKey> {
    for (let i = start ? lowerBound(this.keys, start) : 0; i < this.keys.length; i++) yield this.keys[i] as MemtableKey;
  }

  /** Iterates in reverse from just below `end`, or from the last key. */
  *backward(end?: Uint8Array): IterableIterator<MemtableKey> {
    for (let i = end ? lowerBound(this.keys, end) : this.keys.length; i > 0; i--) yield this.keys[i - 1] as MemtableKey;
  }
}

const emptyBuckets = (count: number): (Slot | undefined)[] => new Array<Slot | undefined>(count).fill(undefined);

// Merges two sorted lists; `newer` wins on equal keys.
function mergeSorted(older: readonly MemtableKey[], newer: readonly MemtableKey[]): readonly MemtableKey[] {
  if (older.length === 0) return newer;
  const all: MemtableKey[] = [];
  let done = 0;
  for (const item of newer) {
    const index = lowerBound(older, item.key, done);
    while (done < index) all.push(older[done++] as MemtableKey);
    all.push(item);
    const same = older[done];
    if (same && compareBytes(same.key, item.key) === 0) done++;
  }
  while (done < older.length) all.push(older[done++] as MemtableKey);
  return all;
}

// The index, at or after `from`, of the first key that is not below `key`.
const lowerBound = (keys: readonly MemtableKey[], key: Uint8Array, from = 0): number =>
  countWhile(keys, (entry) => compareBytes(entry.key, key) < 0, from);
