// A short differential test of the engine against LevelDB. `npm run differential` runs a million operations.
import { describe, expect, it } from 'vitest';
import { compareWithLevel } from '../testing/differential';

describe.each([
  [1, { memtableBytes: 4_000, compaction: 'levelled' }],
  [2, { memtableBytes: 4_000, compaction: 'size-tiered', compression: 'snappy' }],
  [3, { memtableBytes: 60_000, cacheBytes: 5_000 }],
] as const)('the engine with seed %i and %j', (seed, options) => {
  const tags = seed === 2 ? [] : ['long'];
  it('returns the same results as LevelDB for random operations', { tags }, async () => {
    const { reads, entries, compactions, finalKeys } = await compareWithLevel(seed, 10_000, options);
    expect(reads).toBe(5_000);
    expect(entries).toBeGreaterThan(500);
    expect(compactions).toBeGreaterThan(0);
    expect(finalKeys).toBeGreaterThan(1_000);
  });
});
