// The journal persists a cluster's initial settings, latest snapshot and every command (docs/formats.md). It uses its
// own disk, which is as durable as a node's disk and likewise rejects writes from an earlier session. journal-pages.ts
// reads it.
import { concatBytes, utf8 } from '#base/bytes.ts';
import type { LabTime } from '#base/ids.ts';
import type { LabError } from '#base/lab-error.ts';
import type { MaybePromise, Steps } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { type DiskSession, type DiskWrite, type FileStore, MAX_CHUNK_BYTES } from '#store/storage/disk/disk.ts';
import type { ExecutorName } from '../../wire/executor';
import type { LoggedCommand } from '../commands/command';
import type { ClusterSnapshot } from './cluster-snapshot';
import { encodeCommandLine, encodeSessionStart, type SessionStart } from './log-lines';
import type { RetryingWriter } from './retrying-writer';

/** The immutable parameters of a cluster. */
export interface Cluster {
  readonly settings: Settings;
  readonly seed: number;
  readonly executor: ExecutorName;
}

export interface ClusterPage extends Cluster {
  /** Creation time in epoch milliseconds; distinguishes clusters with the same name. */
  readonly created: number;
}

/** The journal's format version. Format 1 used local storage. */
export const FORMAT = 2;

/**
 * File numbers of the cluster parameters and the snapshot in the journal disk's `manifest` store. The `wal` store has
 * one log file per session, and the `sst` store holds copies of node disks.
 */
export const CLUSTER_PAGE = 1;
export const SNAPSHOT_PAGE = 2;

/** The `meta` key of the journal's head record (JournalHead), which every flush of new data rewrites. */
export const HEAD_KEY = 'NOW';

/** The `meta` key of the record in pending-disks.ts. It is empty or missing unless a rewind was interrupted. */
export const PENDING_DISKS_KEY = 'RESTORE';

export interface JournalHead {
  readonly at: LabTime;
  /** The snapshot's length in bytes; its file may be longer. */
  readonly standingBytes: number;
  /** The first session in the log. Defaults to 1. */
  readonly from?: number;
  /** Log size over all sessions, including disk copies. */
  readonly logBytes: number;
  /** False once a command or fault is missing from the log. The run continues but cannot be replayed. */
  readonly isLogging: boolean;
  /** Number of stored disk files: imported images and initial disk copies. */
  readonly imports: number;
}

export const MAX_LOG_BYTES = 64 * 1024 * 1024;

type PutChunk = Extract<DiskWrite, { kind: 'PutChunk' }>;
type PutMeta = Extract<DiskWrite, { kind: 'PutMeta' }>;

export class Journal {
  readonly #clusterPage: ClusterPage;
  readonly #writer: RetryingWriter;
  readonly #maxLogBytes: number;
  #head: JournalHead;
  #sentHead: JournalHead;
  #snapshot = '';
  #sentSnapshot = '';
  /** This session's unwritten log lines. They will be written to chunk `#nextChunk` of file `#file`. */
  #lines: Uint8Array[] = [];
  #file = 0;
  #nextChunk = 0;

  /** Why this session's commands are not logged; undefined if they are. */
  readonly noLogError: LabError | undefined;

  /** `head` is the head record currently on disk. */
  constructor(
    first: ClusterPage,
    head: JournalHead,
    writer: RetryingWriter,
    noLogError?: LabError,
    maxLogBytes = MAX_LOG_BYTES,
  ) {
    this.#clusterPage = first;
    this.noLogError = noLogError;
    this.#head = head;
    this.#sentHead = head;
    this.#writer = writer;
    this.#maxLogBytes = maxLogBytes;
  }

  /** The error message of the last write; undefined if it succeeded. */
  get writeError(): string | undefined {
    return this.#writer.lastError?.message;
  }

  get logBytes(): number {
    return this.#head.logBytes;
  }

  /** Stops logging commands. Call it when the log can no longer reproduce the run. */
  abandonLog(): void {
    if (this.#head.isLogging) this.#head = { ...this.#head, isLogging: false };
  }

  /** REQUIRES: the lines of any earlier session have been flushed. */
  logSessionStart(beginning: SessionStart): void {
    this.#file = beginning.session;
    this.#nextChunk = 0;
    this.#writeLineWithDisks((put) => encodeSessionStart(beginning, put));
  }

  logCommand(logged: LoggedCommand): void {
    this.#writeLineWithDisks((put) => encodeCommandLine(logged, put));
    this.#head = { ...this.#head, at: logged.at };
  }

  /** Sets the snapshot that the next flush saves. */
  setSnapshot({ at, ...snapshot }: ClusterSnapshot): void {
    this.#snapshot = JSON.stringify(snapshot);
    this.#head = { ...this.#head, at };
  }

  /** Resolves when all earlier writes are durable, or when `writeError` explains why they are not. */
  flush(): MaybePromise<void> {
    if (this.#writer.hasDroppedLog) this.abandonLog();
    if (this.#head !== this.#sentHead) this.#queuePendingWrites();
    return this.#writer.flush();
  }

  /** Runs `read` on the journal's disk. Returns undefined if the disk is not open. */
  read<T>(read: (session: DiskSession) => Steps<T>): MaybePromise<T | undefined> {
    return this.#writer.read(read);
  }

  close(): MaybePromise<void> {
    return this.#writer.close();
  }

  /**
   * Logs the line that `lineWith` builds. Its `put` argument saves a disk image separately and returns the file number.
   */
  #writeLineWithDisks(lineWith: (put: (disk: Uint8Array) => number) => string): void {
    const imported: Uint8Array[] = [];
    let { imports } = this.#head;
    const line = lineWith((disk) => imports + imported.push(disk));
    const bytes = utf8(`${line}\n`);
    const logBytes = [bytes, ...imported].reduce((sum, { length }) => sum + length, this.#head.logBytes);
    if (!this.#head.isLogging || this.#writer.hasDroppedLog || logBytes > this.#maxLogBytes) {
      this.#head = { ...this.#head, isLogging: false };
      return;
    }
    this.#lines.push(bytes);
    for (const zip of imported) this.#writer.queueWrites(chunkWrites('sst', ++imports, 0, zip));
    this.#head = { ...this.#head, logBytes, imports };
  }

  #queuePendingWrites(): void {
    const log = chunkWrites('wal', this.#file, this.#nextChunk, concatBytes(this.#lines));
    this.#lines = [];
    this.#nextChunk += log.length;
    this.#writer.queueWrites(log);
    // Write the cluster parameters on the first flush, because a cluster migrated from format 1 lacks them. Write them
    // again after an error, because the browser may have cleared the disk.
    const isIntact = this.#sentSnapshot !== '' && this.writeError === undefined;
    if (!isIntact) this.#writer.queueWrites(clusterParameterWrites(this.#clusterPage));
    if (!isIntact || this.#snapshot !== this.#sentSnapshot) {
      const bytes = utf8(this.#snapshot);
      this.#writer.queueWrites(chunkWrites('manifest', SNAPSHOT_PAGE, 0, bytes));
      this.#head = { ...this.#head, standingBytes: bytes.length };
      this.#sentSnapshot = this.#snapshot;
    }
    this.#writer.queueWrites([headWrite(this.#head)]);
    this.#sentHead = this.#head;
  }
}

export const clusterParameterWrites = (first: ClusterPage): PutChunk[] =>
  chunkWrites('manifest', CLUSTER_PAGE, 0, utf8(JSON.stringify({ format: FORMAT, ...first })));

export const headWrite = (head: JournalHead): PutMeta => ({
  kind: 'PutMeta',
  name: HEAD_KEY,
  value: utf8(JSON.stringify(head)),
});

/** Returns the writes that store `bytes` in a file, starting at chunk `first`. */
function chunkWrites(store: FileStore, file: number, first: number, bytes: Uint8Array): PutChunk[] {
  return Array.from({ length: Math.ceil(bytes.length / MAX_CHUNK_BYTES) }, (_, i) => {
    const value = bytes.subarray(i * MAX_CHUNK_BYTES, (i + 1) * MAX_CHUNK_BYTES);
    return { kind: 'PutChunk', store, file, chunk: first + i, value };
  });
}
