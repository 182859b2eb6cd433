// Verifies that KillChecker can fail, by constructing each kind of data loss.
import { describe, expect, it } from 'vitest';
import { KillChecker } from './testing/kill-checker';
import { type Contents, TARGETS, type Target, transactionOf, withWrites } from './testing/kill-workload';

const SEED = 7;

const contentsAfter = (
  target: Target,
  generation: number,
  numbers: readonly number[],
  before: Contents = {},
): Contents =>
  numbers.reduce((contents, n) => withWrites(contents, transactionOf(SEED, target, generation, n)), before);

const upTo = (n: number): number[] => Array.from({ length: n }, (_, i) => i + 1);

/** Returns a checker whose first writer opened an empty database and made `acknowledged` commits. */
function checkerOf(target: Target, acknowledged: number): KillChecker {
  const checker = new KillChecker(SEED, target);
  checker.opened(1, {});
  checker.acknowledged(1, acknowledged);
  return checker;
}

describe.each(TARGETS)("KillChecker for the target '%s' (rules 34, 36)", (target) => {
  it('passes if all acknowledged transactions were recovered, with or without in-flight ones', () => {
    for (const landed of [20, 21, 28]) {
      expect(checkerOf(target, 20).opened(2, contentsAfter(target, 1, upTo(landed)))).toBeUndefined();
    }
  });

  it('fails when an acknowledged transaction is missing', () => {
    expect(checkerOf(target, 20).opened(2, contentsAfter(target, 1, upTo(19)))).toContain('transaction 20 is gone');
    expect(checkerOf(target, 20).opened(2, {})).toContain('transaction 1 is gone');
  });

  it('fails when a transaction is torn or skipped', () => {
    const [first, ...others] = transactionOf(SEED, target, 1, 21);
    expect(first).toBeDefined();
    expect(checkerOf(target, 20).opened(2, withWrites(contentsAfter(target, 1, upTo(20)), others))).toContain(
      'transaction 21',
    );
    expect(checkerOf(target, 20).opened(2, contentsAfter(target, 1, [...upTo(20), 22]))).toContain('transaction 22');
  });

  it('fails when a terminated writer kept writing', () => {
    const checker = checkerOf(target, 20);
    const found = contentsAfter(target, 1, upTo(20));
    expect(checker.opened(2, found)).toBeUndefined();
    checker.acknowledged(2, 30);
    const zombie = withWrites(
      contentsAfter(target, 2, upTo(30), found),
      transactionOf(SEED, target, 1, 21).slice(0, 1),
    );
    expect(checker.opened(3, zombie)).toContain('generation 2');
    expect(checker.opened(3, contentsAfter(target, 1, [21], found))).toContain('overwritten long ago');
  });

  it('uses the contents that each new writer recovered at start-up as the baseline for the next check', () => {
    const checker = checkerOf(target, 3);
    const found = contentsAfter(target, 1, upTo(5));
    expect(checker.opened(2, found)).toBeUndefined();
    checker.acknowledged(1, 9); // a late acknowledgement from a dead writer is ignored
    expect(checker.opened(3, found)).toBeUndefined();
    checker.acknowledged(3, 2);
    expect(checker.opened(4, contentsAfter(target, 3, upTo(2), found))).toBeUndefined();
    expect(checker.tally).toEqual({ acknowledged: 5, landed: 7 });
  });
});
