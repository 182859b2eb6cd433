// One node's LSM engine (rules 34 to 37; leveldb doc/impl.md): commit log, memtable, immutable memtable and SSTables.
//
// Its events and bytes depend only on the order of calls, never on commit timing or disk speed: calls are serialised,
// only appends and `flush` trigger flushes, and commits only make data durable.
import { LabError } from '#base/lab-error.ts';
import { isPromise, type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { spaceAmplification } from '#base/space-amplification.ts';
import type { CompactionStyle } from '../compaction/compaction-plan';
import { Compactor, type MajorCompactionResult } from '../compaction/compactor';
import { type Disk, type DiskSession, isDiskFull } from '../disk/disk';
import type { Compression } from '../format/compression';
import { prefixBounds, type RangeBounds } from '../format/key-range';
import { type ExportedFile, readFiles } from '../import-export/export-files';
import { reportCorruptionInRead, reportCorruptionInSteps } from '../iterators/corruption-report';
import type { EngineIterator, KeyValue } from '../iterators/engine-iterator';
import { type Snapshot, SnapshotList } from '../iterators/snapshots';
import type { BatchEntry } from '../log/write-batch';
import { CommitQueue } from '../persistence/commit-queue';
import { recover } from '../persistence/recovery';
import { summariseTable } from '../sstable/table-summary';
import type { StorageEvent, TableSummary } from '../storage-event';
import { openRange, type RangeOptions } from './range-path';
import { type ReadResult, readFromMemtables, readFromTables } from './read-path';
import { SerialQueue } from './serial-queue';
import { WritePath } from './write-path';

/**
 * Smaller than LevelDB's 4 MiB, with which a lab of small values would never flush and 10,000 nodes would need 40 GB. A
 * 256 KiB log also replays in milliseconds.
 */
const DEFAULT_MEMTABLE_BYTES = 256 * 1024;

/** Maximum number of keys in one range deletion. More would make a batch of many megabytes. */
const MAX_RANGE_DELETE_KEYS = 100_000;

const DEFAULT_CACHE_BYTES = 1024 * 1024;

export interface EngineOptions {
  /** Bytes of keys and values at which the memtable rotates. The default is 256 KiB. */
  memtableBytes?: number;
  /** The default is levelled. */
  compaction?: CompactionStyle;
  /** Size of the block cache used by gets. The default is 1 MiB. */
  cacheBytes?: number;
  /** Block compression for new tables. The default is none. Existing tables are readable either way. */
  compression?: Compression;
  /**
   * If set, the writes made by recovery wait for the caller's first commit, so that the caller can record any data loss
   * in the same transaction. By default, opening commits them.
   */
  commitsRecovery?: 'by-caller';
  /** Called for each get; false suppresses its ReadServed event. */
  tracesReads?: () => boolean;
  onEvent(event: StorageEvent): void;
}

export interface Engine {
  /**
   * Returns the newest value, or the one visible to `snapshot`. Fails with LabError 'corrupt' if it needs a corrupt
   * block. The caller must not modify the bytes.
   */
  get(key: Uint8Array, snapshot?: Snapshot): MaybePromise<Uint8Array | undefined>;
  /**
   * Writes a batch that is visible immediately and durable after the next commit. The caller must not modify the bytes
   * afterwards.
   *
   * After a failed commit, appends fail too; after 'disk-quota' they work again once a commit succeeds. If the append
   * fails during compaction, the batch is already in the log and the next commit makes it durable.
   */
  append(batch: readonly BatchEntry[]): MaybePromise<void>;
  /**
   * Deletes all keys in a range and returns their count. LevelDB's format has no range tombstones, so this writes one
   * atomic batch of deletions. Above 100,000 keys it fails with LabError 'range-too-large' and deletes nothing.
   */
  deleteRange(options: RangeOptions): MaybePromise<number>;
  /**
   * Writes the memtables to SSTables, and returns false if they are empty. Like the next two calls, it is durable after
   * the next commit.
   */
  flush(): MaybePromise<boolean>;
  /** Completes the running compaction, if there is one. */
  finishCompaction(): MaybePromise<void>;
  /** Merges all SSTables into one sorted run. It does not flush. */
  compactAll(): MaybePromise<MajorCompactionResult>;
  /**
   * Resolves when all earlier appends are durable. Calls made while a transaction is in flight share the next one.
   *
   * `mark` is caller metadata stored with the commit, replacing the previous mark (inspect-disk.ts reads it). After
   * LabError 'disk-quota', a retry once space is freed loses nothing.
   */
  commit(mark?: Uint8Array): MaybePromise<void>;
  /** The size of the last commit if it failed with 'disk-quota', else 0. */
  readonly refusedBytes: number;
  /** Fails with LabError 'disk-quota' unless a commit of this size would fit. Stores nothing. */
  checkSpace(bytes: number): MaybePromise<void>;
  /** Returns the current value of every key that starts with `prefix`, in key order. */
  scan(prefix: Uint8Array): MaybePromise<KeyValue[]>;
  /** Returns a range's first `count` entries without using the block cache or emitting an event. */
  peek(bounds: RangeBounds, count: number): MaybePromise<KeyValue[]>;
  /** Runs a read-only inspection (engine-contents.ts) while no append or commit is in progress. */
  inspect<T>(read: (state: Pick<WritePath, 'parts' | 'immutable'>) => Steps<T>): MaybePromise<T>;
  /** Opens an iterator over a key range in either direction, as of this call or of a snapshot. */
  iterator(options: RangeOptions): MaybePromise<EngineIterator>;
  /** Pins the current state for later reads. */
  snapshot(): MaybePromise<Snapshot>;
  /** Returns the durable data as the files of a LevelDB directory. */
  exportFiles(): MaybePromise<ExportedFile[]>;
  stats(): EngineStats;
  /** Commits and releases the disk. Repeated calls resolve when the first has finished. */
  close(): MaybePromise<void>;
}

/** Opens the disk and recovers its contents. Throws or rejects with a LabError if either step fails. */
export function openEngine(disk: Disk, options: EngineOptions): MaybePromise<Engine> {
  return runSteps(runOpen(disk, options));
}

function* runOpen(disk: Disk, options: EngineOptions): Steps<Engine> {
  const { memtableBytes = DEFAULT_MEMTABLE_BYTES, compaction: style = 'levelled', onEvent } = options;
  const { cacheBytes = DEFAULT_CACHE_BYTES, compression = 'none' } = options;
  const session = yield* wait(disk.open());
  try {
    const parts = yield* reportCorruptionInSteps(
      recover(session, { memtableLimitBytes: memtableBytes, cacheBytes, compression }, onEvent),
      onEvent,
    );
    const snapshots = new SnapshotList();
    const compactor = new Compactor(parts, snapshots, { style, tableBytes: memtableBytes }, onEvent);
    const path = new WritePath(parts, snapshots, compactor, memtableBytes, onEvent);
    const commits = new CommitQueue(session, parts.staging, parts.tables, (bytes) => path.buildPendingTable(bytes));
    const { tracesReads = () => true } = options;
    const engine = new LsmEngine({ session, path, snapshots, commits, onEvent, tracesReads });
    if (options.commitsRecovery !== 'by-caller') yield* commitUnlessFull(engine);
    return engine;
  } catch (thrown) {
    yield* wait(session.close());
    throw thrown;
  }
}

// Commits recovery's writes. On a full disk they stay pending, and the engine opens read-only.
function* commitUnlessFull(engine: Engine): Steps<void> {
  try {
    yield* wait(engine.commit());
  } catch (thrown) {
    if (!isDiskFull(thrown)) throw thrown;
  }
}

interface EngineComponents {
  session: DiskSession;
  path: WritePath;
  snapshots: SnapshotList;
  commits: CommitQueue;
  onEvent(event: StorageEvent): void;
  tracesReads(): boolean;
}

class LsmEngine implements Engine {
  private readonly calls = new SerialQueue();
  private closed = false;
  private closing: MaybePromise<void> = undefined;

  constructor(private readonly components: EngineComponents) {}

  append(batch: readonly BatchEntry[]): MaybePromise<void> {
    return this.write((path) => {
      if (batch.length > 0) return path.append(batch);
    });
  }

  flush(): MaybePromise<boolean> {
    return this.write((path) => path.flushNow());
  }

  finishCompaction(): MaybePromise<void> {
    return this.write(({ compactor }) => runSteps(compactor.finishRunningJob()));
  }

  compactAll(): MaybePromise<MajorCompactionResult> {
    return this.write(({ compactor }) => runSteps(compactor.compactAll()));
  }

  deleteRange(options: RangeOptions): MaybePromise<number> {
    return this.serialise(() => runSteps(this.runDeleteRange(options)));
  }

  get(key: Uint8Array, snapshot?: Snapshot): MaybePromise<Uint8Array | undefined> {
    this.assertOpen();
    const { calls } = this;
    const sequence = snapshot?.sequence;
    return calls.isIdle
      ? calls.blockQueueUntil(this.getNow(key, sequence))
      : calls.run(() => this.getNow(key, sequence));
  }

  scan(prefix: Uint8Array): MaybePromise<KeyValue[]> {
    return this.serialise(() => runSteps(this.runScan(prefix)));
  }

  peek(bounds: RangeBounds, count: number): MaybePromise<KeyValue[]> {
    return this.serialise(() => runSteps(this.readRangeEntries(bounds, count, () => undefined)));
  }

  inspect<T>(read: (state: WritePath) => Steps<T>): MaybePromise<T> {
    const { commits, path } = this.components;
    return this.serialise(() => commits.runExclusive(() => read(path)));
  }

  iterator(options: RangeOptions): MaybePromise<EngineIterator> {
    return this.serialise(() => openRange(this.components.path, options, this.components.onEvent));
  }

  snapshot(): MaybePromise<Snapshot> {
    const { snapshots, path } = this.components;
    return this.serialise(() => snapshots.take(path.parts.manifest.lastSequence));
  }

  commit(mark?: Uint8Array): MaybePromise<void> {
    this.assertOpen();
    return this.calls.runWithoutBlocking(() => {
      if (mark !== undefined) this.components.path.parts.staging.mark = mark;
      return this.components.commits.commit();
    });
  }

  get refusedBytes(): number {
    return this.components.commits.refusedBytes;
  }

  checkSpace(bytes: number): MaybePromise<void> {
    return this.serialise(() => this.components.commits.checkSpace(bytes));
  }

  exportFiles(): MaybePromise<ExportedFile[]> {
    this.assertOpen();
    const { commits, session } = this.components;
    return commits.runExclusive(() => readFiles(session));
  }

  close(): MaybePromise<void> {
    if (!this.closed) {
      this.closed = true;
      this.closing = this.calls.run(() => runSteps(this.runClose()));
    }
    return this.closing;
  }

  stats(): EngineStats {
    return statsOf(this.components.path);
  }

  private serialise<T>(call: () => MaybePromise<T>): MaybePromise<T> {
    this.assertOpen();
    return this.calls.run(call);
  }

  private write<T>(call: (path: WritePath) => MaybePromise<T>): MaybePromise<T> {
    return this.serialise(() => {
      this.components.commits.throwIfFailed();
      return call(this.components.path);
    });
  }

  private getNow(key: Uint8Array, sequence: number | undefined): MaybePromise<Uint8Array | undefined> {
    const { path, onEvent } = this.components;
    const known = readFromMemtables(path, key, sequence);
    if (known) return this.reportRead(known);
    const result = reportCorruptionInRead(() => readFromTables(path, key, sequence), onEvent);
    return isPromise(result) ? result.then((late) => this.reportRead(late)) : this.reportRead(result);
  }

  private reportRead(result: ReadResult): Uint8Array | undefined {
    if (this.components.tracesReads()) this.components.onEvent(result.toEvent());
    return result.value;
  }

  private *runDeleteRange(options: RangeOptions): Steps<number> {
    this.components.commits.throwIfFailed();
    const entries = yield* this.readRangeEntries(options, MAX_RANGE_DELETE_KEYS + 1);
    if (entries.length > MAX_RANGE_DELETE_KEYS) {
      const message = `The range holds more than ${MAX_RANGE_DELETE_KEYS} keys, too many for one batch. Delete it in smaller ranges.`;
      throw new LabError('range-too-large', message);
    }
    if (entries.length > 0)
      yield* wait(this.components.path.append(entries.map(([key]) => ({ key, value: undefined }))));
    return entries.length;
  }

  private *runScan(prefix: Uint8Array): Steps<KeyValue[]> {
    const entries = yield* this.readRangeEntries(prefixBounds(prefix), Number.POSITIVE_INFINITY);
    // Copy the values, so that they do not retain the whole chunks they were read from.
    return entries.map(([key, value]) => [key, value.slice()]);
  }

  private *readRangeEntries(
    options: RangeOptions,
    count: number,
    onEvent = this.components.onEvent,
  ): Steps<KeyValue[]> {
    const iterator = openRange(this.components.path, options, onEvent);
    try {
      return yield* wait(iterator.next(count));
    } finally {
      iterator.close();
    }
  }

  private *runClose(): Steps<void> {
    const { commits, session, path } = this.components;
    try {
      path.compactor.abandon();
      yield* wait(commits.commit());
    } finally {
      yield* wait(session.close());
    }
  }

  private assertOpen(): void {
    if (this.closed) throw new LabError('engine-closed', 'This engine is closed. Open it again.');
  }
}

interface EngineStats {
  memtable: { entries: number; bytes: number; limitBytes: number };
  /** The full memtable that is waiting to be flushed. A small one is flushed at the next append, a large one later. */
  immutable: { entries: number; bytes: number } | undefined;
  log: { file: number; bytes: number };
  /** Bytes appended but not yet sent to the disk. */
  uncommittedBytes: number;
  lastSequence: number;
  /** The live tables, in the order that reads check them. Keys are printable text. */
  tables: TableSummary[];
  /** Write and compaction totals since the engine was opened. */
  written: { logBytes: number; flushBytes: number; compactionBytes: number; compactions: number; moves: number };
  cache: { bytes: number; limitBytes: number; hits: number; misses: number };
  /** Write amplification: bytes written to the log and tables per byte appended. */
  writeAmplification: number;
  /** An upper bound on space amplification, assuming that all versions of a key have the same size. */
  spaceAmplification: number;
}

function statsOf({ parts, immutable, memtableLimitBytes, compactor, totals }: WritePath): EngineStats {
  const { memtable, log, manifest, staging } = parts;
  const frozen = immutable?.memtable;
  const { compactions, moves, writtenBytes: compactionBytes } = compactor.totals;
  const { logBytes, flushBytes } = totals;
  const tables = manifest.tables.map(summariseTable);
  return {
    memtable: { entries: memtable.entries, bytes: memtable.bytes, limitBytes: memtableLimitBytes },
    immutable: frozen && { entries: frozen.entries, bytes: frozen.bytes },
    log: { file: log.file, bytes: log.writer.bytes },
    uncommittedBytes: staging.bytes,
    lastSequence: manifest.lastSequence,
    tables,
    written: { logBytes, flushBytes, compactionBytes, compactions, moves },
    cache: parts.tables.cache.stats,
    writeAmplification: ratioOrOne(logBytes + flushBytes + compactionBytes, logBytes),
    spaceAmplification: spaceAmplification(tables),
  };
}

const ratioOrOne = (whole: number, part: number): number => (part === 0 ? 1 : whole / part);
