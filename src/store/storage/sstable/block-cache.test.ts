import { describe, expect, it } from 'vitest';
import { randomStream } from '#base/random.ts';
import type { Disk } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import type { StorageEvent } from '../storage-event';
import { expectSync, getText, openEngineSync, put } from '../testing/engine-helpers';
import { diskOf, filesOf } from '../testing/level-files';
import { BlockBuilder } from './block-builder';
import { BlockCache } from './block-cache';
import { BlockReader } from './block-reader';

function blockOf(bytes: number): BlockReader {
  const builder = new BlockBuilder(16);
  builder.add(new Uint8Array(1), new Uint8Array(bytes - 12));
  return new BlockReader(builder.finish(), 'a block');
}

describe('the block cache', () => {
  it('stays within its size limit by evicting the least recently used block', () => {
    const cache = new BlockCache(1_000);
    const block = blockOf(300);
    for (const place of [0, 1, 2]) cache.add(1, place, block);
    expect(cache.get(1, 0)).toBe(block);
    cache.add(1, 3, block);
    expect([0, 1, 2, 3].map((place) => cache.get(1, place) !== undefined)).toEqual([true, false, true, true]);
    cache.add(2, 0, blockOf(1_500));
    expect(cache.get(2, 0)).toBeUndefined();
    expect(cache.stats).toEqual({ bytes: 3 * block.sizeBytes, limitBytes: 1_000, hits: 4, misses: 2 });
    cache.evictTable(1, 4);
    expect(cache.stats.bytes).toBe(0);
  });

  it('keeps its byte count correct when the same block is added repeatedly', () => {
    const cache = new BlockCache(1_000);
    const random = randomStream(1, 'cache');
    for (let n = 0; n < 2_000; n++)
      cache.add(random.integer(0, 3), random.integer(0, 9), blockOf(random.integer(50, 400)));
    expect(cache.stats.bytes).toBeLessThanOrEqual(1_000);
    for (let table = 0; table < 4; table++) cache.evictTable(table, 10);
    expect(cache.stats.bytes).toBe(0);
  });
});

describe('an engine with a block cache (rule 35)', () => {
  const populatedDisk = (disk = memoryDisk()): Disk => {
    const engine = openEngineSync(disk, { memtableBytes: 20_000 });
    for (let n = 0; n < 210; n++)
      expectSync(engine.append([put(`key-${String(n).padStart(3, '0')}`, 'v'.repeat(100))]));
    expectSync(engine.close());
    return disk;
  };

  it('reads a block from disk only once until it is evicted, and reports each hit and miss', () => {
    const events: StorageEvent[] = [];
    const engine = openEngineSync(populatedDisk(), { cacheBytes: 10_000, onEvent: (event) => events.push(event) });
    const cacheOf = (key: string): unknown => {
      getText(engine, key);
      const event = events.at(-1);
      return event?.kind === 'ReadServed' ? event.tables[0]?.cache : undefined;
    };
    expect(['key-000', 'key-001', 'key-050', 'key-002'].map(cacheOf)).toEqual(['miss', 'hit', 'miss', 'hit']);
    expect(['key-100', 'key-130', 'key-002'].map(cacheOf)).toEqual(['miss', 'miss', 'miss']);
    expect(engine.stats().cache).toMatchObject({ limitBytes: 10_000, hits: 2, misses: 5 });
    expect(engine.stats().cache.bytes).toBeLessThanOrEqual(10_000);
  });

  it('never caches a corrupt block (rule 37)', () => {
    const files = filesOf(populatedDisk()).map(([name, bytes]): [string, Uint8Array] => [
      name,
      name.endsWith('.ldb') ? bytes.map((byte, i) => (i === 100 ? byte ^ 1 : byte)) : bytes,
    ]);
    const engine = openEngineSync(diskOf(files));
    for (let n = 0; n < 2; n++) expect(() => getText(engine, 'key-000')).toThrow('block 0 of table 4 does not match');
    expect(engine.stats().cache).toMatchObject({ bytes: 0, hits: 0 });
  });
});
