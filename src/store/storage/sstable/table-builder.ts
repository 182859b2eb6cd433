// Builds an SSTable from sorted entries (leveldb doc/table_format.md, table/table_builder.cc): data blocks, filter
// block, metaindex, index, footer.
//
// Uncompressed output is byte-identical to LevelDB's, unless `chunkBytes` is set. Blocks are then aligned to avoid
// chunk boundaries, so that a get reads one chunk. LevelDB ignores the padding, because it locates blocks by their
// handles.
import { assert } from '#base/assert.ts';
import { ByteWriter } from '#base/byte-writer.ts';
import { utf8 } from '#base/bytes.ts';
import type { Compression } from '../format/compression';
import {
  BLOCK_BYTES,
  BLOCK_TRAILER_BYTES,
  DATA_RESTART_INTERVAL,
  FILTER_BLOCK_NAME,
  FOOTER_HANDLES_BYTES,
  INDEX_RESTART_INTERVAL,
  KEY_TRAILER_BYTES,
  MAX_GAP_SHARE,
  TABLE_MAGIC_HIGH,
  TABLE_MAGIC_LOW,
} from '../format/constants';
import { compareInternalKeys, shortestSeparator, shortSuccessor } from '../format/internal-key';
import { BlockBuilder } from './block-builder';
import { type BlockHandle, encodeHandle, writeBlock } from './block-handle';
import { FilterBlockBuilder } from './filter-block';

/** Upper bound on an entry's overhead in a block: three lengths and a restart offset. */
const MAX_ENTRY_OVERHEAD_BYTES = 20;

export interface BuiltTable {
  bytes: Uint8Array;
  entries: number;
  /** The number of data blocks. */
  blocks: number;
  /** The table's key range, as internal keys. */
  smallest: Uint8Array;
  largest: Uint8Array;
}

export class TableBuilder {
  private readonly out: ByteWriter;
  private readonly index = new BlockBuilder(INDEX_RESTART_INTERVAL);
  private readonly filter = new FilterBlockBuilder();
  private readonly data = new BlockBuilder(DATA_RESTART_INTERVAL);
  private smallest: Uint8Array | undefined;
  private largest: Uint8Array | undefined;
  /** The last finished data block. Its index entry waits for the next key, so that a short separator can be chosen. */
  private unindexed: BlockHandle | undefined;
  private entries = 0;
  private blocks = 0;

  /** Zeros for padding to the end of a chunk. */
  private readonly padding: Uint8Array;

  /** `sizeBytes` is the expected table size, if known. */
  constructor(
    private readonly compression: Compression,
    sizeBytes = 0,
    private readonly chunkBytes?: number,
  ) {
    this.padding = new Uint8Array((chunkBytes ?? 0) * MAX_GAP_SHARE);
    this.out = new ByteWriter(sizeBytes + BLOCK_BYTES);
    this.filter.startBlock(0);
  }

  /** The approximate size of the finished table, in bytes. */
  get sizeBytes(): number {
    return this.out.length + (this.data.isEmpty ? 0 : this.data.sizeBytes);
  }

  get largestKey(): Uint8Array | undefined {
    return this.largest;
  }

  /** Appends an entry. REQUIRES: internal keys, added in order and not modified afterwards. */
  add(key: Uint8Array, value: Uint8Array): void {
    assert(
      this.largest === undefined || compareInternalKeys(this.largest, key) < 0,
      'table entries must be added in key order',
    );
    if (this.shouldCloseBlockBefore(key.length + value.length)) this.closeDataBlock();
    if (this.unindexed && this.largest) this.addIndexEntry(shortestSeparator(this.largest, key), this.unindexed);
    this.filter.add(key, key.length - KEY_TRAILER_BYTES);
    this.data.add(key, value);
    this.smallest ??= key;
    this.largest = key;
    this.entries++;
    if (this.data.sizeBytes >= BLOCK_BYTES) this.closeDataBlock();
  }

  /** Writes the filter, index and footer, and returns the table. REQUIRES: at least one entry. */
  finish(): BuiltTable {
    const { smallest, largest } = this;
    assert(smallest && largest, 'a table must have at least one entry');
    if (!this.data.isEmpty) this.closeDataBlock();
    const filter = writeBlock(this.filter.finish(), 'none', this.out);
    const metaindex = new BlockBuilder(DATA_RESTART_INTERVAL);
    metaindex.add(utf8(FILTER_BLOCK_NAME), encodeHandle(filter));
    const metaindexHandle = writeBlock(metaindex.finish(), this.compression, this.out);
    if (this.unindexed) this.addIndexEntry(shortSuccessor(largest), this.unindexed);
    this.writeFooter(metaindexHandle, writeBlock(this.index.finish(), this.compression, this.out));
    return { bytes: this.out.view(), entries: this.entries, blocks: this.blocks, smallest, largest };
  }

  private closeDataBlock(): void {
    this.unindexed = writeBlock(this.data.finish(), this.compression, this.out);
    this.data.reset();
    const room = this.roomInChunk();
    if (room <= this.padding.length) this.out.raw(this.padding.subarray(0, room));
    this.filter.startBlock(this.out.length);
    this.blocks++;
  }

  // True if the current block should be closed now, because adding this entry might push it across a chunk boundary.
  private shouldCloseBlockBefore(entryBytes: number): boolean {
    if (this.data.isEmpty) return false;
    const size = this.data.sizeBytes + BLOCK_TRAILER_BYTES;
    const room = this.roomInChunk();
    return size <= room && size + entryBytes + MAX_ENTRY_OVERHEAD_BYTES > room;
  }

  private roomInChunk(): number {
    return this.chunkBytes === undefined
      ? Number.POSITIVE_INFINITY
      : this.chunkBytes - (this.out.length % this.chunkBytes);
  }

  private addIndexEntry(key: Uint8Array, handle: BlockHandle): void {
    this.index.add(key, encodeHandle(handle));
    this.unindexed = undefined;
  }

  private writeFooter(metaindex: BlockHandle, index: BlockHandle): void {
    const handles = new Uint8Array(FOOTER_HANDLES_BYTES);
    handles.set(encodeHandle(metaindex));
    handles.set(encodeHandle(index), encodeHandle(metaindex).length);
    this.out.raw(handles).fixed32(TABLE_MAGIC_LOW).fixed32(TABLE_MAGIC_HIGH);
  }
}
