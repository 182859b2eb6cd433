// The write path (rule 34; leveldb db/db_impl.cc). A batch goes to the commit log and memtable; a full memtable becomes
// immutable and is then flushed to a table. Only appends and flush requests trigger these steps, so they are
// deterministic.
import { assert } from '#base/assert.ts';
import type { MaybePromise } from '#base/maybe-promise.ts';
import type { Compactor } from '../compaction/compactor';
import type { SnapshotList } from '../iterators/snapshots';
import { LogWriter } from '../log/log-writer';
import { type BatchEntry, encodeBatch } from '../log/write-batch';
import { Memtable } from '../memtable/memtable';
import { TableDraft } from '../memtable/table-draft';
import { flushMemtable } from '../persistence/flush';
import type { EngineParts, OpenLog } from '../persistence/recovery';
import type { StorageEvent } from '../storage-event';

/** A memtable up to this size takes milliseconds to flush, and is flushed at the first append after its rotation. */
const PROMPT_FLUSH_BYTES = 256 * 1024;
/**
 * Delays the flush of a larger memtable, to leave time to build its table incrementally. It is flushed once new writes
 * total this fraction of (memtable limit − PROMPT_FLUSH_BYTES).
 */
const FLUSH_DELAY_FRACTION = 0.75;
/** Bytes of the next SSTable to build per byte committed. This rate finishes the table before its flush. */
const DRAFT_FACTOR = 2;

/** A full memtable, its log and its partly built table. */
interface Immutable {
  readonly memtable: Memtable;
  readonly log: OpenLog;
  readonly draft: TableDraft;
}

/** Extra fields for the events of a flush. */
type FlushCause = { requested?: true };

const REQUESTED: FlushCause = { requested: true };

export class WritePath {
  /** The full memtable, from its rotation until its flush. */
  immutable: Immutable | undefined;
  /** Bytes written to the log and by flushes since the engine was opened. */
  readonly totals = { logBytes: 0, flushBytes: 0 };
  /** The immutable memtable is flushed when the active one reaches this size. */
  private readonly flushAtBytes: number;

  constructor(
    readonly parts: EngineParts,
    private readonly snapshots: SnapshotList,
    readonly compactor: Compactor,
    readonly memtableLimitBytes: number,
    private readonly onEvent: (event: StorageEvent) => void,
  ) {
    this.flushAtBytes = FLUSH_DELAY_FRACTION * Math.max(0, memtableLimitBytes - PROMPT_FLUSH_BYTES);
  }

  append(batch: readonly BatchEntry[]): MaybePromise<void> {
    if (this.immutable && this.parts.memtable.bytes >= this.flushAtBytes) this.flush(this.immutable);
    if (this.parts.memtable.bytes >= this.memtableLimitBytes) this.rotateMemtable();
    const { log, memtable, manifest, staging } = this.parts;
    const bytes = staging.append('wal', log.file, encodeBatch(manifest.lastSequence + 1, batch), log.writer);
    const newestSnapshot = this.snapshots.newestSequence();
    for (const { key, value } of batch) memtable.put(++manifest.lastSequence, key, value, newestSnapshot);
    this.onEvent({
      kind: 'LogAppended',
      log: log.file,
      records: batch.length,
      bytes,
      logBytes: log.writer.bytes,
      memtableBytes: memtable.bytes,
      memtableLimitBytes: this.memtableLimitBytes,
    });
    this.totals.logBytes += bytes;
    return this.compactor.afterAppend(bytes);
  }

  /** Flushes the immutable memtable and then the active one. Returns false if neither has an entry. */
  flushNow(): boolean {
    const { immutable } = this;
    if (immutable) this.flush(immutable, REQUESTED);
    if (this.parts.memtable.entries === 0) return immutable !== undefined;

    this.flush(this.rotateMemtable(REQUESTED), REQUESTED);
    return true;
  }

  /** Builds part of the immutable memtable's SSTable during a commit of `bytes`, to spread out the flush's work. */
  buildPendingTable(bytes: number): void {
    this.immutable?.draft.advanceByBytes(DRAFT_FACTOR * bytes);
  }

  private rotateMemtable(cause?: FlushCause): Immutable {
    assert(this.immutable === undefined, 'a memtable must be flushed before the next one is rotated (rule 34)');

    const { memtable, log, manifest } = this.parts;
    const newLog = manifest.newFileNumber();
    this.immutable = { memtable, log, draft: new TableDraft(memtable, this.parts.compression) };
    this.parts.memtable = new Memtable();
    this.parts.log = { file: newLog, writer: new LogWriter() };
    this.onEvent({
      kind: 'MemtableRotated',
      entries: memtable.entries,
      bytes: memtable.bytes,
      oldLog: log.file,
      newLog,
      ...cause,
    });
    return this.immutable;
  }

  private flush({ draft, log }: Immutable, cause?: FlushCause): void {
    const written = flushMemtable(this.parts, draft, log.file, this.parts.log.file);
    this.totals.flushBytes += written.bytes;
    this.onEvent({ ...written, ...cause });
    this.immutable = undefined;
  }
}
