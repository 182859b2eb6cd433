// The interface between the engine and its storage backend. A disk holds one node's files as chunks and guarantees
// atomic, durable transactions. Every implementation must pass disk-contract.ts.

import { assert } from '#base/assert.ts';
import { LabError } from '#base/lab-error.ts';
import { type MaybePromise, type Steps, wait } from '#base/maybe-promise.ts';

/** Stays below 64 KiB: Chromium stores larger IndexedDB values in separate files that relaxed commits don't sync. */
export const MAX_CHUNK_BYTES = 60 * 1024;

/**
 * The three stores of numbered files: MANIFESTs, commit logs and SSTables. Each file is stored as chunks 0, 1, 2…,
 * keyed by [file number, chunk number].
 */
export const FILE_STORES = ['manifest', 'wal', 'sst'] as const;
export type FileStore = (typeof FILE_STORES)[number];

export type DiskWrite =
  | { kind: 'PutMeta'; name: string; value: Uint8Array }
  | { kind: 'PutChunk'; store: FileStore; file: number; chunk: number; value: Uint8Array }
  /** Removes all chunks of a file that were there before this transaction or come earlier in it. */
  | { kind: 'DeleteFile'; store: FileStore; file: number };

export const totalWriteBytes = (writes: readonly DiskWrite[]): number =>
  writes.reduce((sum, write) => sum + (write.kind === 'DeleteFile' ? 0 : write.value.length), 0);

/** Returns the writes that store a whole file in chunks of `size` bytes. The chunks are views into `bytes`. */
export function chunkWrites(store: FileStore, file: number, bytes: Uint8Array, size: number): DiskWrite[] {
  const writes: DiskWrite[] = [];
  for (let start = 0; start < bytes.length; start += size)
    writes.push({ kind: 'PutChunk', store, file, chunk: writes.length, value: bytes.subarray(start, start + size) });
  return writes;
}

export function assertChunkSizes(writes: readonly DiskWrite[]): void {
  const fits = (write: DiskWrite): boolean => write.kind === 'DeleteFile' || write.value.length <= MAX_CHUNK_BYTES;
  assert(writes.every(fits), 'a chunk must not exceed MAX_CHUNK_BYTES');
}

/** A stored file's chunk counts. `chunks < nextChunk` means that a chunk is missing. */
export interface StoredFile {
  file: number;
  chunks: number;
  /** One above the highest stored chunk number. */
  nextChunk: number;
}

/** One node's disk. Only committed data outlives a session. */
export interface Disk {
  /**
   * Opens an exclusive session. Once it resolves, no commit from an earlier session can take effect. Rejects with a
   * LabError instead of hanging.
   */
  open(): MaybePromise<DiskSession>;
  /** Deletes all data and ends the open session. The next `open` finds an empty disk. */
  destroy(): MaybePromise<void>;
}

/** Exclusive access to a disk, until `close` or the next `open`. Later calls fail with a LabError. */
export interface DiskSession {
  readMeta(name: string): MaybePromise<Uint8Array | undefined>;
  /** The stored chunks with numbers `first` to `last`, both included, in order. The caller must not change the bytes. */
  readChunks(store: FileStore, file: number, first: number, last: number): MaybePromise<readonly Uint8Array[]>;
  /** Like `readChunks`, but does not trigger an injected read failure. Only fault-injecting disks need it. */
  peekChunks?: DiskSession['readChunks'];
  /** All files of a store, lowest number first. */
  listFiles(store: FileStore): MaybePromise<readonly StoredFile[]>;
  /**
   * Applies the writes atomically and in order; resolves when they are durable. REQUIRES: values are at most
   * MAX_CHUNK_BYTES and are not modified afterwards.
   */
  commit(writes: readonly DiskWrite[]): MaybePromise<void>;
  close(): MaybePromise<void>;
}

export function* writesToDeleteAllFiles(session: DiskSession, stores: readonly FileStore[]): Steps<DiskWrite[]> {
  const writes: DiskWrite[] = [];
  for (const store of stores)
    for (const { file } of yield* wait(session.listFiles(store))) writes.push({ kind: 'DeleteFile', store, file });
  return writes;
}

/** Reads chunks without triggering an injected read failure, so that an inspection does not change the run. */
export const peekChunks = (session: DiskSession, ...range: Parameters<DiskSession['readChunks']>) =>
  session.peekChunks ? session.peekChunks(...range) : session.readChunks(...range);

/** The error code of a commit to a full disk. The whole transaction is rejected, and existing data stays readable. */
export const DISK_FULL = 'disk-quota';

export const isDiskFull = (thrown: unknown): thrown is LabError =>
  thrown instanceof LabError && thrown.code === DISK_FULL;

/** Arrays up to this size are always copied, because their first `.buffer` access allocates and is slower. */
const SMALL_BYTES = 64;

/** Copies `value` if it is a view into a larger buffer, because storing the view would retain the whole buffer. */
export const standaloneBytes = (value: Uint8Array): Uint8Array =>
  value.length > SMALL_BYTES && value.length === value.buffer.byteLength ? value : value.slice();

/** Opens a session for the duration of `work`. REQUIRES: no engine has the disk open. */
export function* withSession<T>(disk: Disk, work: (session: DiskSession) => Steps<T>): Steps<T> {
  const session = yield* wait(disk.open());
  try {
    return yield* work(session);
  } finally {
    yield* wait(session.close());
  }
}
