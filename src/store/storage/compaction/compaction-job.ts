// One compaction, run in bounded steps (leveldb db/db_impl.cc, DoCompactionWork). It drops versions that no snapshot
// can see, and tombstones for which no deeper level can hold an older version.

import { assert } from '#base/assert.ts';
import { groupBy } from '#base/collections.ts';
import type { Steps } from '#base/maybe-promise.ts';
import type { Compression } from '../format/compression';
import { TABLE_CHUNK_BYTES, TYPE_DELETION } from '../format/constants';
import { compareInternalKeys, sameUserKey, sequenceOf, typeOf, userKeyOf } from '../format/internal-key';
import { EVERY_KEY } from '../format/key-range';
import type { TableMeta } from '../format/version-edit';
import { type EntrySource, tablesSource } from '../iterators/entry-source';
import { MergingIterator } from '../iterators/merging-iterator';
import { type Levels, tablesCoveringKey } from '../persistence/levels';
import type { Manifest } from '../persistence/manifest';
import type { TableStore } from '../persistence/table-store';
import { TableBuilder } from '../sstable/table-builder';
import { type CompactionPlan, GRANDPARENT_TABLES } from './compaction-plan';

interface MergedTable extends TableMeta {
  entries: number;
}

interface JobContext {
  manifest: Manifest;
  tables: TableStore;
  compression: Compression;
  /** The size at which an output table is closed. */
  tableBytes: number;
  /** The oldest snapshot's sequence number. No reader can see a version that was overwritten at or before it. */
  oldestSnapshot: number;
}

export class CompactionJob {
  readonly outputs: MergedTable[] = [];
  readonly dropped = { versions: 0, tombstones: 0 };
  private entriesRead = 0;
  private merge: MergingIterator | undefined;
  private builder: TableBuilder | undefined;
  /** The previous entry's key and sequence number. */
  private last: { key: Uint8Array; sequence: number } | undefined;
  /**
   * Overlap with the grandparent level (the one below the output level). `tables` counts its tables that end before the
   * current key; `bytes` is how much of it the current output table overlaps.
   */
  private readonly grandparentOverlap = { tables: 0, bytes: 0 };
  /** The levels that may hold versions older than the inputs. */
  private readonly deeper: Levels;
  /**
   * File number for the output of a compaction within level 0. Level 0 is ordered by file number, so reserving it up
   * front makes the output newer than its inputs but older than tables flushed during the compaction.
   */
  private readonly level0Number: number | undefined;

  constructor(
    readonly plan: CompactionPlan,
    private readonly context: JobContext,
  ) {
    const { manifest } = context;
    this.deeper = manifest.levels.slice(plan.outputLevel + 1);
    if (plan.outputLevel > 0) return;
    const others = (manifest.levels[0] ?? []).filter((table) => !plan.inputs.includes(table));
    this.deeper = [others, ...this.deeper];
    this.level0Number = manifest.newFileNumber();
  }

  /** Compacts at least `bytes` of input. Returns the bytes processed, which are fewer only if the job has finished. */
  *advance(bytes: number): Steps<number> {
    const { tables } = this.context;
    this.merge ??= yield* MergingIterator.create(sourcesOf(this.plan.inputs, tables), 'up');
    let handled = 0;
    while (handled < bytes) {
      const entry = this.merge.current;
      if (!entry) {
        this.closeOutput();
        break;
      }
      this.entriesRead++;
      handled += entry.key.length + entry.value.length;
      if (this.mustKeepEntry(entry.key)) this.writeEntry(entry.key, entry.value);
      const more = this.merge.advance();
      if (more) yield* more;
    }
    return handled;
  }

  private mustKeepEntry(key: Uint8Array): boolean {
    const { oldestSnapshot } = this.context;
    const newer = this.last && sameUserKey(this.last.key, key) ? this.last.sequence : undefined;
    const sequence = sequenceOf(key);
    this.last = { key, sequence };
    const isTombstone = typeOf(key) === TYPE_DELETION;
    const isHidden = newer !== undefined && newer <= oldestSnapshot;
    // Drop a tombstone if no deeper table can hold its key. The older versions among the inputs are dropped too.
    const isObsoleteTombstone =
      isTombstone && sequence <= oldestSnapshot && tablesCoveringKey(this.deeper, userKeyOf(key)).length === 0;
    if (!isHidden && !isObsoleteTombstone) return true;
    this.dropped.versions++;
    if (isTombstone) this.dropped.tombstones++;
    return false;
  }

  private writeEntry(key: Uint8Array, value: Uint8Array): void {
    if (this.builder && this.shouldCloseOutputBefore(this.builder, key)) this.closeOutput();
    if (!this.builder) {
      this.builder = new TableBuilder(this.context.compression, 0, TABLE_CHUNK_BYTES);
      if (this.level0Number === undefined) this.updateGrandparentOverlap(key);
      this.grandparentOverlap.bytes = 0; // tables that end before this output starts do not overlap it
    }
    this.builder.add(key, value);
  }

  // True if the output table should be closed before key `next`. It is never closed between two versions of one key.
  private shouldCloseOutputBefore(builder: TableBuilder, next: Uint8Array): boolean {
    if (this.level0Number !== undefined) return false;
    if (builder.largestKey && sameUserKey(builder.largestKey, next)) return false;
    this.updateGrandparentOverlap(next);
    const { tableBytes } = this.context;
    return builder.sizeBytes >= tableBytes || this.grandparentOverlap.bytes > GRANDPARENT_TABLES * tableBytes;
  }

  // Accumulates the output's overlap with the level below it (leveldb db/version_set.cc, ShouldStopBefore).
  private updateGrandparentOverlap(next: Uint8Array): void {
    const grandparents = this.deeper[0] ?? [];
    for (;;) {
      const table = grandparents[this.grandparentOverlap.tables];
      if (!table || compareInternalKeys(next, table.largest) <= 0) break;
      this.grandparentOverlap.tables++;
      this.grandparentOverlap.bytes += table.bytes;
    }
  }

  /** Call this before the inputs are deleted. */
  assertComplete(): void {
    const written = this.outputs.reduce((sum, { entries }) => sum + entries, 0);

    assert(this.merge !== undefined && !this.merge.current, 'a compaction must read all of its inputs (rule 36)');
    assert(
      written + this.dropped.versions === this.entriesRead,
      'a compaction must write every entry that it does not drop (rule 36)',
    );
  }

  private closeOutput(): void {
    if (!this.builder) return;
    const { bytes, entries, smallest, largest } = this.builder.finish();
    this.builder = undefined;
    const table = this.level0Number ?? this.context.manifest.newFileNumber();
    this.context.tables.add(table, bytes, TABLE_CHUNK_BYTES);
    this.outputs.push({ table, level: this.plan.outputLevel, bytes: bytes.length, smallest, largest, entries });
  }
}

// Level-0 tables overlap, so each needs its own source. Each deeper level forms one sorted run.
function sourcesOf(inputs: readonly TableMeta[], tables: TableStore): EntrySource[] {
  const runs = groupBy(inputs, ({ level, table }) => (level === 0 ? `table ${table}` : `level ${level}`));
  return Array.from(runs.values(), (run) => tablesSource(run, tables, EVERY_KEY, 'up', { ahead: 'all' }));
}
