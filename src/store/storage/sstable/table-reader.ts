// Reads an SSTable (leveldb doc/table_format.md, table/table.cc). The index and Bloom filters stay in memory. Data
// blocks are read only when a filter matches, and are verified before use.

import { assert } from '#base/assert.ts';
import { compareBytes, utf8 } from '#base/bytes.ts';
import { countWhile } from '#base/collections.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { ByteReader } from '../format/byte-reader';
import {
  BLOCK_BYTES,
  BLOCK_TRAILER_BYTES,
  FILTER_BLOCK_NAME,
  FOOTER_BYTES,
  FOOTER_HANDLES_BYTES,
  MAX_GAP_SHARE,
  TABLE_CHUNK_BYTES,
  TABLE_MAGIC_HIGH,
  TABLE_MAGIC_LOW,
} from '../format/constants';
import { CorruptionError, corruptionError } from '../format/corruption';
import { compareInternalKeys, seekKey, typeOf, userKeyOf } from '../format/internal-key';
import type { KeyRange } from '../format/key-range';
import type { TableMeta } from '../format/version-edit';
import type { TableProbe } from '../storage-event';
import type { BlockCache } from './block-cache';
import { type BlockHandle, decodeBlock, readHandle } from './block-handle';
import { type BlockEntry, BlockReader } from './block-reader';
import { FilterBlockReader } from './filter-block';

/** `up` is internal key order. `down` is its exact reverse, so a key's oldest version comes first. */
export type Direction = 'up' | 'down';

export interface SourceOptions {
  /**
   * If set, a scan uses full read-ahead from the start. Otherwise it begins with one block and reads more each time.
   */
  readonly ahead?: 'all' | undefined;
  /** If set, corrupt blocks and tables are skipped and reported here instead of thrown. */
  readonly onDamage?: ((error: CorruptionError) => void) | undefined;
}

/** Reads `length` bytes of a table at `offset`. A short read throws a LabError. */
export type ReadTableBytes = (offset: number, length: number) => MaybePromise<Uint8Array>;

export interface TableLookup {
  probe: TableProbe;
  /** Absent when the table does not hold the key; `value: undefined` is a tombstone. */
  entry?: { value: Uint8Array | undefined };
}

/** Maximum size of one disk read during a scan. */
const MAX_READ_AHEAD_BYTES = 256 * 1024;

interface DataBlock {
  /** The index separator: >= every key in this block and < every key in the next. */
  limit: Uint8Array;
  handle: BlockHandle;
}

export class TableReader {
  private constructor(
    private readonly table: number,
    private readonly read: ReadTableBytes,
    private readonly cache: BlockCache,
    private readonly dataBlocks: readonly DataBlock[],
    private readonly filter: FilterBlockReader | undefined,
  ) {}

  /**
   * Reads a table's footer, index and filter. Throws a LabError if the file is incomplete or its first key does not
   * match the MANIFEST.
   */
  static *open(
    { table, bytes: sizeBytes, smallest }: TableMeta,
    read: ReadTableBytes,
    cache: BlockCache,
  ): Steps<TableReader> {
    const what = `table ${table}`;
    if (sizeBytes < FOOTER_BYTES) throw corruptionError(what, 'footer-size');
    const footerBytes = yield* wait(read(sizeBytes - FOOTER_BYTES, FOOTER_BYTES));
    const footer = new ByteReader(footerBytes, `the footer of ${what}`);
    const metaindexHandle = readHandle(footer);
    const indexHandle = readHandle(footer);
    footer.offset = FOOTER_HANDLES_BYTES;
    if (footer.fixed32() !== TABLE_MAGIC_LOW || footer.fixed32() !== TABLE_MAGIC_HIGH)
      throw corruptionError(what, 'table-magic');
    const isInsideFile = ({ offset, size }: BlockHandle): boolean => offset + size + BLOCK_TRAILER_BYTES <= sizeBytes;
    const readSection = function* (handle: BlockHandle, name: string): Steps<Uint8Array> {
      const whole = `the ${name} of ${what}`;
      if (!isInsideFile(handle)) throw corruptionError(whole, 'section-bounds');
      return decodeBlock(yield* wait(read(handle.offset, handle.size + BLOCK_TRAILER_BYTES)), whole);
    };
    const index = new BlockReader(yield* readSection(indexHandle, 'index'), `the index of ${what}`);
    const metaindex = new BlockReader(yield* readSection(metaindexHandle, 'metaindex'), `the metaindex of ${what}`);
    const filterHandle = findHandle(metaindex, utf8(FILTER_BLOCK_NAME));
    const filter =
      filterHandle && new FilterBlockReader(yield* readSection(filterHandle, 'filter'), `the filter of ${what}`);
    const dataBlocks = Array.from(index.entries(), parseIndexEntry);
    for (const { handle } of dataBlocks) if (!isInsideFile(handle)) throw corruptionError(what, 'block-bounds');
    const reader = new TableReader(table, read, cache, dataBlocks, filter);
    const first = yield* reader.firstKey();
    if (first && compareInternalKeys(first, smallest) !== 0) throw corruptionError(what, 'foreign-table');
    return reader;
  }

  evictBlocks(): void {
    this.cache.evictTable(this.table, this.dataBlocks.length);
  }

  /**
   * Finds the newest version, up to `sequence` if given. Checks the Bloom filter, then at most one data block. Fails
   * with a LabError if that block is corrupt.
   */
  get(userKey: Uint8Array, sequence?: number): MaybePromise<TableLookup> {
    const target = seekKey(userKey, sequence);
    const blockIndex = this.blockIndexFor(target);
    const block = this.dataBlocks[blockIndex];
    const probe: TableProbe = { table: this.table, bloom: 'no', found: false };
    if (!block || this.filter?.mayContain(block.handle.offset, userKey) === false) return { probe };
    probe.bloom = 'maybe';
    probe.block = blockIndex;
    const cached = this.cache.get(this.table, blockIndex);
    probe.cache = cached ? 'hit' : 'miss';
    return cached ? lookUpInBlock(cached, target, probe) : runSteps(this.getFromDisk(blockIndex, target, probe));
  }

  /** The data block that a get of this key would need, and that block's Bloom filter. */
  locateBlockAndFilter(userKey: Uint8Array): { block: number; blocks: number; filter: Uint8Array | undefined } {
    const block = this.blockIndexFor(seekKey(userKey));
    const handle = this.dataBlocks[block]?.handle;
    return { block, blocks: this.dataBlocks.length, filter: handle && this.filter?.filterOf(handle.offset) };
  }

  private *getFromDisk(blockIndex: number, target: Uint8Array, probe: TableProbe): Steps<TableLookup> {
    return lookUpInBlock(yield* this.readBlock(blockIndex), target, probe);
  }

  /**
   * Yields all versions of the keys in a range, one batch per disk read. Reads start at one block and grow, unless
   * `ahead` is 'all'.
   */
  *entryBatches(
    { start, end }: KeyRange,
    direction: Direction,
    { ahead, onDamage }: SourceOptions,
  ): Generator<Steps<readonly BlockEntry[]>> {
    const first = start ? this.blockIndexFor(seekKey(start)) : 0;
    const last = Math.min(
      end ? this.blockIndexFor(seekKey(end)) : Number.POSITIVE_INFINITY,
      this.dataBlocks.length - 1,
    );
    let from = first;
    let to = last;
    for (
      let bytes = ahead ? MAX_READ_AHEAD_BYTES : 0;
      from <= to;
      bytes = Math.min(2 * bytes + BLOCK_BYTES, MAX_READ_AHEAD_BYTES)
    ) {
      const edge = this.lastBlockOfRead(direction, from, to, bytes);
      yield this.readBatch(direction === 'up' ? [from, edge] : [edge, to], { start, end }, direction, onDamage);
      if (direction === 'up') from = edge + 1;
      else to = edge - 1;
    }
  }

  // Chooses the extent of the next disk read: one block, plus as many adjacent blocks as fit in `bytes`. Returns the
  // index of the last block in scan order.
  private lastBlockOfRead(direction: Direction, from: number, to: number, bytes: number): number {
    const step = direction === 'up' ? 1 : -1;
    let blockIndex = direction === 'up' ? from : to;
    let size = 0;
    while (blockIndex + step >= from && blockIndex + step <= to) {
      size += this.dataBlocks[blockIndex + step]?.handle.size ?? 0;
      if (size > bytes || !this.isAdjacentToNextBlock(Math.min(blockIndex, blockIndex + step))) break;
      blockIndex += step;
    }
    return blockIndex;
  }

  // True if the padding between this block and the next is small enough to fetch both in one disk read.
  private isAdjacentToNextBlock(blockIndex: number): boolean {
    const block = this.dataBlocks[blockIndex]?.handle;
    const next = this.dataBlocks[blockIndex + 1]?.handle;
    if (block === undefined || next === undefined) return false;
    const gap = next.offset - (block.offset + block.size + BLOCK_TRAILER_BYTES);
    return gap >= 0 && gap <= MAX_GAP_SHARE * TABLE_CHUNK_BYTES;
  }

  private *readBatch(
    [first, last]: [number, number],
    range: KeyRange,
    direction: Direction,
    onDamage: SourceOptions['onDamage'],
  ): Steps<readonly BlockEntry[]> {
    const blocks = onDamage ? this.readBlocksSkippingCorrupt(first, last, onDamage) : this.readBlocks(first, last);
    const entries = entriesWithin(range, yield* blocks);
    return direction === 'up' ? entries : entries.reverse();
  }

  // If a multi-block read hits corruption, retries block by block and skips the corrupt ones.
  private *readBlocksSkippingCorrupt(
    first: number,
    last: number,
    onDamage: (error: CorruptionError) => void,
  ): Steps<BlockEntry[]> {
    try {
      return yield* this.readBlocks(first, last);
    } catch (thrown) {
      if (!(thrown instanceof CorruptionError)) throw thrown;
      if (first === last) {
        onDamage(thrown);
        return [];
      }
    }
    const entries: BlockEntry[] = [];
    for (let blockIndex = first; blockIndex <= last; blockIndex++) {
      entries.push(...(yield* this.readBlocksSkippingCorrupt(blockIndex, blockIndex, onDamage)));
    }
    return entries;
  }

  private *readBlocks(first: number, last: number): Steps<BlockEntry[]> {
    const head = this.dataBlocks[first]?.handle;
    const tail = this.dataBlocks[last]?.handle;
    assert(head && tail, 'the blocks to read must be in the index');
    const length = tail.offset + tail.size + BLOCK_TRAILER_BYTES - head.offset;
    const bytes = yield* wait(this.read(head.offset, length));
    const entries: BlockEntry[] = [];
    for (let blockIndex = first; blockIndex <= last; blockIndex++) {
      const handle = this.dataBlocks[blockIndex]?.handle;
      assert(handle, 'the blocks to read must be in the index');
      const start = handle.offset - head.offset;
      const stored = bytes.subarray(start, start + handle.size + BLOCK_TRAILER_BYTES);
      for (const entry of this.parseBlock(blockIndex, (what) => decodeBlock(stored, what)).entries())
        entries.push(entry);
    }
    return entries;
  }

  // Returns undefined if the first block is corrupt, so that the rest of the table stays readable.
  private *firstKey(): Steps<Uint8Array | undefined> {
    try {
      return (yield* this.readBlocks(0, 0))[0]?.key;
    } catch (thrown) {
      if (thrown instanceof CorruptionError) return undefined;
      throw thrown;
    }
  }

  private parseBlock(blockIndex: number, contents: (what: string) => Uint8Array): BlockReader {
    const what = `block ${blockIndex} of table ${this.table}`;
    const block = new BlockReader(contents(what), what);
    const before = this.dataBlocks[blockIndex - 1]?.limit;
    const limit = this.dataBlocks[blockIndex]?.limit;
    const { first, lastRestart } = block.firstAndLastRestartKeys();
    // Detects a block with a valid checksum at the wrong position.
    if ((before && compareInternalKeys(first, before) <= 0) || (limit && compareInternalKeys(lastRestart, limit) > 0)) {
      throw corruptionError(what, 'foreign-block');
    }
    return block;
  }

  // Reads and caches a block. The bytes are copied, because a subarray would keep the whole disk chunk in memory.
  private *readBlock(blockIndex: number): Steps<BlockReader> {
    const handle = this.dataBlocks[blockIndex]?.handle;
    assert(handle, 'the block to read must be in the index');
    const stored = yield* wait(this.read(handle.offset, handle.size + BLOCK_TRAILER_BYTES));
    const block = this.parseBlock(blockIndex, (what) => decodeBlock(stored, what).slice());
    this.cache.add(this.table, blockIndex, block);
    return block;
  }

  // Finds the only block that can hold the key: the first whose index separator is at or after the key.
  private blockIndexFor(key: Uint8Array): number {
    return countWhile(this.dataBlocks, ({ limit }) => compareInternalKeys(limit, key) < 0);
  }
}

function lookUpInBlock(block: BlockReader, target: Uint8Array, probe: TableProbe): TableLookup {
  const entry = block.findVersion(target);
  if (!entry) return { probe };
  probe.found = true;
  return { probe, entry };
}

// Also validates every key: `typeOf` throws if a key's type byte is corrupt.
function entriesWithin({ start, end }: KeyRange, entries: BlockEntry[]): BlockEntry[] {
  for (const { key } of entries) typeOf(key);
  const first = start ? entries.findIndex(({ key }) => compareBytes(userKeyOf(key), start) >= 0) : 0;
  if (first < 0) return [];
  const last = end ? entries.findLastIndex(({ key }) => compareBytes(userKeyOf(key), end) < 0) : entries.length - 1;
  return first === 0 && last === entries.length - 1 ? entries : entries.slice(first, last + 1);
}

const parseIndexEntry = ({ key, value }: BlockEntry): DataBlock => {
  typeOf(key);
  return { limit: key, handle: readHandle(new ByteReader(value, 'an index entry')) };
};

function findHandle(metaindex: BlockReader, name: Uint8Array): BlockHandle | undefined {
  const entry = metaindex.entries().find(({ key }) => compareBytes(key, name) === 0);
  return entry && readHandle(new ByteReader(entry.value, 'the metaindex'));
}
