// Provides table readers. A table is read from memory until it is committed, so reads never depend on commit timing.
import { assert } from '#base/assert.ts';
import { concatBytes } from '#base/bytes.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import type { DiskSession, StoredFile } from '../disk/disk';
import { FLUSHED_CHUNK_BYTES, TABLE_CHUNK_BYTES } from '../format/constants';
import { corruptionError } from '../format/corruption';
import type { TableMeta } from '../format/version-edit';
import type { BlockCache } from '../sstable/block-cache';
import { type ReadTableBytes, type TableLookup, TableReader } from '../sstable/table-reader';
import type { Staging } from './staging';

type ReadChunks = (first: number, last: number) => Steps<readonly Uint8Array[]>;

export class TableStore {
  /** In-memory copies of tables that may not be committed yet. */
  private readonly uncommitted = new Map<number, Uint8Array>();
  /** Open readers, with index and filters in memory; at most one for each table that is live or in use. */
  private readonly readers = new Map<number, TableReader>();
  /** Number of open iterators that pin each table. */
  private readonly pins = new Map<number, number>();
  /** Obsolete tables that are still pinned. They are deleted when the last pin is released. */
  private readonly retired = new Set<number>();
  /** Chunk count of each table, as recovered or written. */
  private readonly chunks: Map<number, number>;

  constructor(
    readonly session: DiskSession,
    private readonly staging: Staging,
    readonly cache: BlockCache,
    stored: readonly StoredFile[],
  ) {
    this.chunks = new Map(stored.map(({ file, nextChunk }) => [file, nextChunk]));
  }

  add(table: number, bytes: Uint8Array, chunkBytes: typeof TABLE_CHUNK_BYTES | typeof FLUSHED_CHUNK_BYTES): void {
    this.staging.putTable(table, bytes, chunkBytes);
    this.chunks.set(table, Math.ceil(bytes.length / chunkBytes));
    this.uncommitted.set(table, bytes);
  }

  deleteWhenUnpinned(table: number): void {
    if (this.pins.has(table)) this.retired.add(table);
    else this.remove(table);
  }

  /** Pins the tables. Returns a function that releases them, to be called once. */
  pin(metas: readonly TableMeta[]): () => void {
    for (const { table } of metas) this.pins.set(table, (this.pins.get(table) ?? 0) + 1);
    return () => {
      for (const { table } of metas) this.unpin(table);
    };
  }

  /** The tables that the next transaction will make durable. */
  uncommittedTables(): number[] {
    return [...this.uncommitted.keys()];
  }

  markCommitted(tables: readonly number[]): void {
    for (const table of tables) this.uncommitted.delete(table);
  }

  lookUp(meta: TableMeta, key: Uint8Array, sequence?: number): MaybePromise<TableLookup> {
    return this.readers.get(meta.table)?.get(key, sequence) ?? runSteps(this.openAndLookUp(meta, key, sequence));
  }

  private *openAndLookUp(meta: TableMeta, key: Uint8Array, sequence?: number): Steps<TableLookup> {
    const reader = yield* this.openReader(meta);
    return yield* wait(reader.get(key, sequence));
  }

  *openReader(meta: TableMeta): Steps<TableReader> {
    const known = this.readers.get(meta.table);
    if (known) return known;
    const read = this.byteReaderFor(meta, (first, last) =>
      wait(this.session.readChunks('sst', meta.table, first, last)),
    );
    const reader = yield* TableReader.open(meta, read, this.cache);
    if (this.chunks.has(meta.table)) this.readers.set(meta.table, reader); // do not cache the reader of a deleted table
    return reader;
  }

  /** Returns a reader of table bytes. It reads from memory until the table is committed, and then uses `readChunks`. */
  byteReaderFor(meta: TableMeta, readChunks: ReadChunks): ReadTableBytes {
    return (offset, length) =>
      this.uncommitted.get(meta.table)?.subarray(offset, offset + length) ??
      runSteps(this.readFromDisk(meta, offset, length, readChunks));
  }

  private unpin(table: number): void {
    const left = (this.pins.get(table) ?? 0) - 1;
    assert(left >= 0, 'a table must not be released more often than it was acquired');
    if (left > 0) {
      this.pins.set(table, left);
      return;
    }
    this.pins.delete(table);
    if (this.retired.delete(table)) this.remove(table);
  }

  private remove(table: number): void {
    this.readers.get(table)?.evictBlocks();
    this.readers.delete(table);
    this.uncommitted.delete(table);
    this.chunks.delete(table);
    this.staging.deleteFile('sst', table);
  }

  // Infers a table's chunk size from its chunk count; flushed tables use larger chunks than compacted ones. The guess
  // is wrong only if the final chunks are missing. The footer is then missing too, so the table is reported as corrupt.
  private chunkBytesOf({ table, bytes }: TableMeta): number {
    const chunks = this.chunks.get(table) ?? 0;
    return chunks <= Math.ceil(bytes / FLUSHED_CHUNK_BYTES) ? FLUSHED_CHUNK_BYTES : TABLE_CHUNK_BYTES;
  }

  private *readFromDisk(meta: TableMeta, offset: number, length: number, readChunks: ReadChunks): Steps<Uint8Array> {
    const { table } = meta;
    const chunkBytes = this.chunkBytesOf(meta);
    const first = Math.floor(offset / chunkBytes);
    const last = Math.floor((offset + length - 1) / chunkBytes);
    const chunks = yield* readChunks(first, last);
    const only = chunks.length === 1 ? chunks[0] : undefined;
    const start = offset - first * chunkBytes;
    const bytes = (only ?? concatBytes(chunks)).subarray(start, start + length);
    if (chunks.length !== last - first + 1 || bytes.length !== length) {
      throw corruptionError(`table ${table}`, 'bytes-missing', offset, offset + length - 1);
    }
    return bytes;
  }
}
