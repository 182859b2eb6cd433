// Merges sorted sources into one sorted sequence that includes every version of every key (leveldb table/merger.cc).
import type { Steps } from '#base/maybe-promise.ts';
import { compareInternalKeys } from '../format/internal-key';
import type { BlockEntry } from '../sstable/block-reader';
import type { Direction } from '../sstable/table-reader';
import type { EntrySource } from './entry-source';

/** One source and its current batch. */
interface Head {
  readonly source: EntrySource;
  entries: readonly BlockEntry[];
  place: number;
  /** The current entry, `entries[place]`. */
  entry: BlockEntry;
}

export class MergingIterator {
  /** The sources that are not exhausted, unordered. */
  private readonly heads: Head[] = [];
  /**
   * The sources with the smallest and second-smallest current entries. Consecutive entries usually come from one
   * source, so most steps need only one comparison, with `second`.
   */
  private first: Head | undefined;
  private second: Head | undefined;
  private readonly sign: 1 | -1;

  private constructor(direction: Direction) {
    this.sign = direction === 'up' ? 1 : -1;
  }

  /** Creates an iterator positioned at the first entry. REQUIRES: no internal key appears in two sources. */
  static *create(sources: readonly EntrySource[], direction: Direction): Steps<MergingIterator> {
    const merge = new MergingIterator(direction);
    for (const source of sources) {
      const entries = yield* nextNonEmptyBatch(source);
      if (entries?.[0]) merge.heads.push({ source, entries, place: 0, entry: entries[0] });
    }
    merge.selectFirstTwoHeads();
    return merge;
  }

  /** The current entry; undefined at the end. */
  get current(): BlockEntry | undefined {
    return this.first?.entry;
  }

  /** Moves to the next entry. If a source needs refilling, returns steps that must be run before reading `current`. */
  advance(): Steps<void> | undefined {
    const head = this.first;
    if (!head) return undefined;
    const entry = head.entries[++head.place];
    if (!entry) return this.refill(head);
    head.entry = entry;
    if (this.second && this.compare(this.second, head) < 0) this.selectFirstTwoHeads();
    return undefined;
  }

  private *refill(head: Head): Steps<void> {
    const entries = yield* nextNonEmptyBatch(head.source);
    if (entries?.[0]) Object.assign(head, { entries, place: 0, entry: entries[0] });
    else this.heads.splice(this.heads.indexOf(head), 1);
    this.selectFirstTwoHeads();
  }

  private selectFirstTwoHeads(): void {
    this.first = undefined;
    this.second = undefined;
    for (const head of this.heads) {
      if (!this.first || this.compare(head, this.first) < 0) {
        this.second = this.first;
        this.first = head;
      } else if (!this.second || this.compare(head, this.second) < 0) this.second = head;
    }
  }

  private compare(a: Head, b: Head): number {
    return this.sign * compareInternalKeys(a.entry.key, b.entry.key);
  }
}

function* nextNonEmptyBatch(source: EntrySource): Steps<readonly BlockEntry[] | undefined> {
  for (let next = source.next(); !next.done; next = source.next()) {
    const entries = yield* next.value;
    if (entries.length > 0) return entries;
  }
  return undefined;
}
