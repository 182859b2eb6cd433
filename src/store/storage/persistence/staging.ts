// Buffers the engine's writes since the last commit, to be sent as one disk transaction.
import { assert } from '#base/assert.ts';
import { ByteWriter } from '#base/byte-writer.ts';
import { append, getOrInsert } from '#base/collections.ts';
import { chunkWrites, type DiskWrite, type FileStore, MAX_CHUNK_BYTES } from '../disk/disk';
import { crc32c } from '../format/crc32c';
import { encodeLogEnd, encodeManifestSum, LOG_END, type LogEnd, MANIFEST_SUM, MARK } from '../format/integrity-records';
import type { LogWriter } from '../log/log-writer';

/** Limit on the log and MANIFEST bytes in one transaction. A larger transaction would overflow a disk's queue. */
const MAX_APPENDED_BYTES = 256 * 1024 * 1024;

interface GrowingFile {
  store: FileStore;
  file: number;
  nextChunk: number;
  /** The data appended since the last transaction. */
  readonly tail: ByteWriter;
  /** The file's length, including staged bytes. */
  bytes: number;
  /** For a MANIFEST: the CRC-32C of all bytes that `takeWrites` has returned so far. */
  crc: number;
}

export class Staging {
  private readonly growing: Readonly<Record<FileStore, Map<number, GrowingFile>>> = {
    manifest: new Map(),
    wal: new Map(),
    sst: new Map(),
  };
  private writes: DiskWrite[] = [];
  private staged = 0;
  /** The staged bytes that belong to logs and the MANIFEST. */
  private appended = 0;
  /** Opaque metadata from the caller of `Engine.commit`, written with the next non-empty transaction. */
  mark: Uint8Array | undefined;

  /** Size of the next transaction. */
  get bytes(): number {
    return this.staged;
  }

  get isEmpty(): boolean {
    return this.staged === 0 && this.writes.length === 0;
  }

  /** Continues appending to an existing file after its last chunk. */
  resumeFile(file: Omit<GrowingFile, 'tail' | 'crc'> & { readonly crc?: number }): void {
    this.growing[file.store].set(file.file, { crc: 0, ...file, tail: new ByteWriter() });
  }

  /** Appends a record to a log or MANIFEST and returns the number of bytes added. */
  append(store: FileStore, file: number, record: Uint8Array, writer: LogWriter): number {
    // Check before changing anything, so that a rejected append leaves the state intact.
    assert(
      this.appended + record.length <= MAX_APPENDED_BYTES,
      'appended data must be committed before it exceeds the limit',
    );
    const emptyFile = (): GrowingFile => ({ store, file, nextChunk: 0, tail: new ByteWriter(), bytes: 0, crc: 0 });
    const target = getOrInsert(this.growing[store], file, emptyFile);
    const added = writer.write(record, target.tail);
    target.bytes += added;
    this.staged += added;
    this.appended += added;
    return added;
  }

  /** Stages a table in equal-sized chunks, so that readers can compute the chunk for any offset. */
  putTable(table: number, bytes: Uint8Array, chunkBytes: number): void {
    append(this.writes, chunkWrites('sst', table, bytes, chunkBytes));
    this.staged += bytes.length;
  }

  putMeta(name: string, value: Uint8Array): void {
    this.writes.push({ kind: 'PutMeta', name, value });
    this.staged += value.length;
  }

  /** Stages a file's deletion. REQUIRES: nothing is appended to the file afterwards. */
  deleteFile(store: FileStore, file: number): void {
    this.growing[store].delete(file);
    this.writes.push({ kind: 'DeleteFile', store, file });
  }

  /** Returns the staged writes as one transaction and empties the buffer. */
  takeWrites(): DiskWrite[] {
    const writes = this.writes;
    let log: LogEnd | undefined;
    for (const target of [...this.growing.manifest.values(), ...this.growing.wal.values()]) {
      const { store, file, tail } = target;
      if (tail.length > 0 && store === 'wal') log = target;
      // Copy the bytes, so that the tail buffer can be reused.
      for (let start = 0; start < tail.length; start += MAX_CHUNK_BYTES) {
        const value = tail.copyBytes(start, start + MAX_CHUNK_BYTES);
        writes.push({ kind: 'PutChunk', store, file, chunk: target.nextChunk++, value });
        if (store === 'manifest') target.crc = crc32c(value, target.crc);
      }
      if (tail.length > 0 && store === 'manifest') {
        writes.push({ kind: 'PutMeta', name: MANIFEST_SUM, value: encodeManifestSum(target) });
      }
      tail.restart();
    }
    if (log !== undefined) writes.push({ kind: 'PutMeta', name: LOG_END, value: encodeLogEnd(log) });
    if (this.mark !== undefined) writes.push({ kind: 'PutMeta', name: MARK, value: this.mark });
    this.mark = undefined;
    this.writes = [];
    this.staged = 0;
    this.appended = 0;
    return writes;
  }
}
