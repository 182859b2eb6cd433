// Iterates over a key range at one sequence number, returning the newest visible version of each key and skipping
// deleted keys (leveldb db/db_iter.cc). Blocks are read lazily.
import { LabError } from '#base/lab-error.ts';
import { type MaybePromise, runSteps, type Steps } from '#base/maybe-promise.ts';
import { TYPE_VALUE } from '../format/constants';
import { sameUserKey, sequenceOf, typeOf, userKeyOf } from '../format/internal-key';
import { type KeyRange, seekRange } from '../format/key-range';
import type { BlockEntry } from '../sstable/block-reader';
import type { Direction } from '../sstable/table-reader';
import type { StorageEvent } from '../storage-event';
import { reportCorruptionInSteps } from './corruption-report';
import type { EntrySource } from './entry-source';
import { MergingIterator } from './merging-iterator';

export type KeyValue = [key: Uint8Array, value: Uint8Array];

/** An iterator over a key range. REQUIRES: one call at a time. */
export interface EngineIterator {
  /** Returns up to `count` entries in order, or none at the end. Fails with LabError 'corrupt' at a corrupt block. */
  next(count: number): MaybePromise<KeyValue[]>;
  /** Moves to `key`, or to the next key in the iterator's direction, within the range. */
  seek(key: Uint8Array): void;
  /** Must be called to release the tables that the iterator has pinned. */
  close(): void;
}

/** The data visible to an iterator. */
export interface IteratorView {
  readonly range: KeyRange;
  readonly direction: Direction;
  readonly sequence: number;
  readonly limit: number;
  sources(range: KeyRange): readonly EntrySource[];
  onEvent(event: StorageEvent): void;
  onClose(): void;
}

export class RangeIterator implements EngineIterator {
  private merge: MergingIterator | undefined;
  private range: KeyRange;
  private remaining: number;
  /**
   * Iterating forwards: the last entry chosen, so that older versions of its key are skipped. Iterating backwards: the
   * newest visible version of the current key seen so far.
   */
  private held: BlockEntry | undefined;
  private closed = false;
  /** The last read error. It is rethrown until the next seek, so that a corrupt block is never skipped silently. */
  private failure: { reason: unknown } | undefined;

  constructor(private readonly view: IteratorView) {
    this.range = view.range;
    this.remaining = view.limit;
  }

  next(count: number): MaybePromise<KeyValue[]> {
    if (this.closed) throw new LabError('iterator-closed', 'This iterator is closed. Open another one.');
    return runSteps(this.readNext(count));
  }

  seek(key: Uint8Array): void {
    this.range = seekRange(this.view.range, key, this.view.direction === 'down');
    this.merge = undefined;
    this.held = undefined;
    this.failure = undefined;
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.view.onClose();
  }

  private *readNext(count: number): Steps<KeyValue[]> {
    if (this.failure) throw this.failure.reason;
    try {
      return yield* reportCorruptionInSteps(this.collectVisibleEntries(count), this.view.onEvent);
    } catch (reason) {
      this.failure = { reason };
      throw reason;
    }
  }

  private *collectVisibleEntries(count: number): Steps<KeyValue[]> {
    this.merge ??= yield* MergingIterator.create(this.view.sources(this.range), this.view.direction);
    const { merge } = this;
    const found: KeyValue[] = [];
    const wanted = Math.min(count, this.remaining);
    while (found.length < wanted) {
      const entry = merge.current;
      const visible = this.view.direction === 'up' ? this.stepForward(entry) : this.stepBackward(entry);
      if (visible && typeOf(visible.key) === TYPE_VALUE) found.push([userKeyOf(visible.key), visible.value]);
      if (!entry) break;
      const more = merge.advance();
      if (more) yield* more;
    }
    this.remaining -= found.length;
    return found;
  }

  // Going forwards, a key's first visible version is its newest.
  private stepForward(entry: BlockEntry | undefined): BlockEntry | undefined {
    if (!entry || sequenceOf(entry.key) > this.view.sequence) return undefined;
    if (this.held && sameUserKey(this.held.key, entry.key)) return undefined;
    this.held = entry;
    return entry;
  }

  // Going backwards, a key's newest version comes last, so it is returned when the next key is reached.
  private stepBackward(entry: BlockEntry | undefined): BlockEntry | undefined {
    if (entry && sequenceOf(entry.key) > this.view.sequence) return undefined;
    const before = this.held;
    this.held = entry;
    return before && entry && sameUserKey(before.key, entry.key) ? undefined : before;
  }
}
