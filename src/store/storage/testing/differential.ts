// Differential test: runs the same random operations on the engine and on the real LevelDB and compares the results.

import { ClassicLevel } from 'classic-level';
import { hexOf, utf8 } from '#base/bytes.ts';
import { randomStream } from '#base/random.ts';
import { memoryDisk } from '../disk/memory-disk';
import { type Engine, type EngineOptions, openEngine } from '../engine/engine';
import type { RangeOptions } from '../engine/range-path';
import type { KeyValue } from '../iterators/engine-iterator';
import type { BatchEntry } from '../log/write-batch';
import { filesOf, inDirectory } from './level-files';

const KEYS = 5_000;
/** Half are writes and half are reads. Both databases are restarted every few hundred rounds. */
const OPERATIONS_PER_ROUND = 100;

type Level = ClassicLevel<Uint8Array, Uint8Array>;

const openLevel = async (path: string): Promise<Level> => {
  const level: Level = new ClassicLevel(path, { keyEncoding: 'view', valueEncoding: 'view' });
  await level.open();
  return level;
};

/** Runs random operations on both databases and throws at the first difference. Returns counts of what was compared. */
export async function compareWithLevel(
  seed: number,
  operations: number,
  options: Partial<EngineOptions>,
): Promise<{ reads: number; entries: number; compactions: number; finalKeys: number }> {
  return inDirectory([], async (path) => {
    const random = randomStream(seed, 'differential');
    const disk = memoryDisk();
    const openOurs = async (): Promise<Engine> => openEngine(disk, { onEvent: () => undefined, ...options });
    let ours = await openOurs();
    let level = await openLevel(path);
    const counts = { reads: 0, entries: 0, compactions: 0, finalKeys: 0 };
    const key = (): Uint8Array => utf8(`${random.integer(0, 9)}/${random.integer(0, KEYS / 10)}`);

    for (let done = 0; done < operations;) {
      const batch: BatchEntry[] = [];
      for (; batch.length < OPERATIONS_PER_ROUND / 2; done++) {
        const value = random.chance(0.25)
          ? undefined
          : new Uint8Array(random.integer(0, 120)).fill(random.integer(0, 255));
        batch.push({ key: key(), value });
        await ours.append(batch.slice(-1));
      }
      await ours.commit();
      await level.batch(
        batch.map((one) =>
          one.value ? { type: 'put', key: one.key, value: one.value } : { type: 'del', key: one.key },
        ),
      );

      const readKeys = Array.from({ length: OPERATIONS_PER_ROUND / 2 }, key);
      done += readKeys.length;
      counts.reads += readKeys.length;
      const theirs = await level.getMany(readKeys);
      for (const [i, one] of readKeys.entries()) assertSame(await ours.get(one), theirs[i]);
      if (random.chance(0.3))
        counts.entries += await compareRange(ours, level, rangeAt(key, random.integer(0, 7), random.integer(1, 200)));

      if (random.chance(0.003)) {
        counts.compactions += ours.stats().written.compactions;
        await Promise.all([ours.close(), level.close()]);
        [ours, level] = [await openOurs(), await openLevel(path)];
      }
    }

    const everything = await ours.scan(new Uint8Array(0));
    assertSamePairs(everything, await level.iterator().all());
    counts.compactions += ours.stats().written.compactions;
    counts.finalKeys = everything.length;
    await Promise.all([ours.close(), level.close()]);

    await inDirectory(filesOf(disk), async (exported) => {
      const reader = await openLevel(exported);
      assertSamePairs(everything, await reader.iterator().all());
      await reader.close();
    });
    return counts;
  });
}

/** Builds a random range. The three bits of `shape` enable a lower bound, an upper bound and reverse order. */
function rangeAt(key: () => Uint8Array, shape: number, limit: number): RangeOptions {
  return {
    ...(shape & 1 ? { gte: key() } : {}),
    ...(shape & 2 ? { lt: key() } : {}),
    reverse: (shape & 4) !== 0,
    limit,
  };
}

async function compareRange(ours: Engine, level: Level, range: RangeOptions): Promise<number> {
  const iterator = await ours.iterator(range);
  const found = await iterator.next(Number.POSITIVE_INFINITY);
  iterator.close();
  const { gte, lt, reverse = false, limit = -1 } = range;
  assertSamePairs(found, await level.iterator({ ...(gte && { gte }), ...(lt && { lt }), reverse, limit }).all());
  return found.length;
}

function assertSamePairs(ours: readonly KeyValue[], theirs: readonly KeyValue[]): void {
  if (ours.length !== theirs.length) throw new Error(`${ours.length} entries here, ${theirs.length} in LevelDB`);
  for (const [i, [key, value]] of ours.entries()) {
    assertSame(key, theirs[i]?.[0]);
    assertSame(value, theirs[i]?.[1]);
  }
}

function assertSame(ours: Uint8Array | undefined, theirs: Uint8Array | undefined): void {
  const here = ours && hexOf(ours);
  const there = theirs && hexOf(theirs);
  if (here !== there) throw new Error(`${here} here, ${there} in LevelDB`);
}
