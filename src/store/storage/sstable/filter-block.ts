// All Bloom filters of a table in one block: filter i covers the data blocks that start in the i-th 2 KiB of the table
// (leveldb doc/table_format.md "filter" Meta Block, table/filter_block.cc).

import { ByteWriter } from '#base/byte-writer.ts';
import { ByteReader } from '../format/byte-reader';
import { FILTER_BASE_LOG } from '../format/constants';
import { corruptionError } from '../format/corruption';
import { bloomHash, bloomMayContain, buildBloomFilter } from './bloom-filter';

export class FilterBlockBuilder {
  private readonly out = new ByteWriter(256);
  private readonly offsets: number[] = [];
  private hashes: number[] = [];

  /** Starts a data block at `offset`. Subsequent keys belong to it. */
  startBlock(offset: number): void {
    while (this.offsets.length < Math.floor(offset / 2 ** FILTER_BASE_LOG)) this.closeFilter();
  }

  /** Adds the user key, which is the first `length` bytes of `key`. */
  add(key: Uint8Array, length: number): void {
    this.hashes.push(bloomHash(key, length));
  }

  finish(): Uint8Array {
    if (this.hashes.length > 0) this.closeFilter();
    const offsetsStart = this.out.length;
    for (const offset of this.offsets) this.out.fixed32(offset);
    return this.out.fixed32(offsetsStart).byte(FILTER_BASE_LOG).view();
  }

  private closeFilter(): void {
    this.offsets.push(this.out.length);
    if (this.hashes.length > 0) this.out.raw(buildBloomFilter(this.hashes));
    this.hashes = [];
  }
}

export class FilterBlockReader {
  private readonly offsetsStart: number;
  private readonly baseLog: number;
  private readonly count: number;

  constructor(
    private readonly bytes: Uint8Array,
    private readonly what: string,
  ) {
    if (bytes.length < 5) throw corruptionError(what, 'filter-size');
    const reader = new ByteReader(bytes, what, bytes.length - 5);
    this.offsetsStart = reader.fixed32();
    this.baseLog = reader.byte();
    this.count = (bytes.length - 5 - this.offsetsStart) / 4;
    if (this.count < 0 || !Number.isInteger(this.count)) throw corruptionError(what, 'filter-offsets');
  }

  /** False only when the data block at `blockOffset` does not hold the key. */
  mayContain(blockOffset: number, userKey: Uint8Array): boolean {
    const range = this.filterRangeOf(blockOffset);
    if (!range) return true;
    const [start, end] = range;
    return start < end && bloomMayContain(this.bytes, bloomHash(userKey), start, end);
  }

  /** Returns the filter of the data block at `blockOffset`; undefined if it is missing or empty. */
  filterOf(blockOffset: number): Uint8Array | undefined {
    const range = this.filterRangeOf(blockOffset);
    return range && range[1] - range[0] > 1 ? this.bytes.subarray(...range) : undefined;
  }

  private filterRangeOf(blockOffset: number): [start: number, end: number] | undefined {
    const index = Math.floor(blockOffset / 2 ** this.baseLog);
    if (index >= this.count) return undefined;
    const reader = new ByteReader(this.bytes, this.what, this.offsetsStart + 4 * index);
    const start = reader.fixed32();
    const end = reader.fixed32();
    return start > end || end > this.offsetsStart ? undefined : [start, end];
  }
}
