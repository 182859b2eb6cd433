// Flips a bit in one of the disk's tables, and asserts that a full scan reports the corruption.
import { expect, it } from 'vitest';
import { runSteps } from '#base/maybe-promise.ts';
import type { Disk } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import { CorruptionError } from '../format/corruption';
import { expectSync, openEngineSync, put, scanText } from '../testing/engine-helpers';
import { diskOf } from '../testing/level-files';
import { reopen } from '../testing/small-database';
import { flipBitOnDisk } from './flip-bit';

function expectFound(disk: Disk): void {
  expect(expectSync(runSteps(flipBitOnDisk(disk, 'sst', 0)))).toMatch(/\.ldb$/);
  expect(() => scanText(openEngineSync(disk), '')).toThrow(CorruptionError);
}

it('an injected bit flip corrupts a live table, not the newer output of an interrupted compaction', () => {
  const engine = openEngineSync(memoryDisk(), { memtableBytes: 1_000 });
  for (let n = 0; n < 400; n++) {
    expectSync(engine.append([put(`key-${(n * 37) % 500}`, 'v'.repeat(700))]));
    expectSync(engine.commit());
    const files = expectSync(engine.exportFiles());
    const recovered = reopen(diskOf(files)).events.at(-1);
    if (recovered?.kind === 'EngineRecovered' && recovered.orphans > 0) return expectFound(diskOf(files));
  }
  expect.fail('no merge was cut short');
});

it('an injected bit flip corrupts a block, never the padding between blocks', () => {
  for (let entries = 20; entries < 60; entries++) {
    const disk = memoryDisk();
    const engine = openEngineSync(disk, { memtableBytes: entries * 1_200 });
    for (let n = 0; n < entries; n++) expectSync(engine.append([put(`key-${n}`, 'v'.repeat(1_200))]));
    for (const key of ['y', 'z']) expectSync(engine.append([put(key, '')]));
    expectSync(engine.close());
    expectFound(disk);
  }
});
