// Runs abstract-level's test suite with a tiny memtable, so that flushes and compactions happen constantly.
import suite from 'abstract-level/test';
import { afterAll, describe, expect } from 'vitest';
import type { Disk } from '../disk/disk';
import { EngineLevel } from './engine-level';
import { counted, test } from './tape-adapter';

/** Fewer assertions than this would mean that part of the suite did not run. */
const MIN_ASSERTIONS = 4_500;

export function describeLevel(name: string, freshDisk: () => Disk): void {
  describe(`abstract-level's suite: ${name}`, () => {
    suite({
      test,
      factory: (options?: Record<string, unknown>) => new EngineLevel(freshDisk(), { memtableBytes: 100 }, options),
    });
    afterAll(() => {
      // biome-ignore lint/suspicious/noConsole: the assertion count shows how much of the suite ran
      console.log(`abstract-level's suite, ${name}: ${counted.assertions} assertions`);
      expect(counted.assertions).toBeGreaterThan(MIN_ASSERTIONS);
    });
  });
}
