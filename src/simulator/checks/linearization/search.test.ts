// Tests the search against brute force, on histories that are linearizable by construction, and at its step limit.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkKeyHistory } from '../guarantees/linearizability';
import { linearizableByDefinition, operation, outcomeOf } from '../testing/histories';
import type { Operation } from './history';
import { searchLinearization } from './search';
import { windowBefore } from './window';
import { searchWithWindows } from './windowed-search';

describe('the linearization search', () => {
  const VALUES = ['a', 'b', '-'];
  const text = fc.oneof(
    fc.constantFrom(...VALUES).map((value) => `put ${value}`),
    fc.constantFrom(...VALUES).map((value) => `get ${value}`),
    fc
      .tuple(fc.constantFrom(...VALUES), fc.constantFrom(...VALUES), fc.constantFrom('ok', 'no'))
      .map(([expected, value, end]) => `cas ${expected} ${value} ${end}`),
  );
  const withTimes = (texts: fc.Arbitrary<string>) =>
    fc
      .tuple(texts, fc.integer({ min: 0, max: 12 }), fc.integer({ min: 0, max: 6 }), fc.integer({ min: 0, max: 3 }))
      .map(([words, at, length, open]) =>
        open === 0 && !words.startsWith('get') ? operation(words, at) : operation(words, at, at + length),
      );

  // Without compare-and-set, the search prunes more.
  const OPERATIONS = [
    ['with', withTimes(text)],
    ['without', withTimes(fc.constantFrom('put a', 'put b', 'put c', 'put d', 'put -', 'get a', 'get b', 'get -'))],
  ] as const;

  it.for(OPERATIONS)(
    'agrees with brute force on small histories %s compare-and-set',
    { tags: 'long' },
    async ([, anyOperation]) => {
      let refused = 0;
      await fc.assert(
        fc.property(fc.array(anyOperation, { maxLength: 7 }), (history) => {
          const expected = linearizableByDefinition(history);
          if (!expected) refused++;
          expect(outcomeOf(history) ?? 'linearizable').toBe(expected ? 'linearizable' : 'not-linearizable');
        }),
        { numRuns: 5000, seed: 16 },
      );
      expect(refused).toBeGreaterThan(500);
    },
  );

  it.for(OPERATIONS)(
    'reports when a history %s compare-and-set stops being linearizable',
    { tags: 'long' },
    async ([, anyOperation]) => {
      await fc.assert(
        fc.property(fc.array(anyOperation, { maxLength: 6 }), (history) => {
          const at = checkKeyHistory('k', history)?.at;
          if (at === undefined) return;
          expect(linearizableByDefinition(knownAt(history, at))).toBe(false);
          expect(linearizableByDefinition(knownAt(history, at - 1))).toBe(true);
        }),
        { numRuns: 2000, seed: 17 },
      );
    },
  );

  // Random operations for the next test, which runs them one by one on a register. `before` and `after` stretch each
  // call and return around its execution time, so that operations overlap.
  const executed = fc.array(
    fc.record({
      words: fc.constantFrom('put', 'put', 'get', 'get', 'get', 'cas'),
      value: fc.constantFrom('a', 'b', 'c', '-'),
      expected: fc.constantFrom('a', 'b', 'c', '-'),
      before: fc.integer({ min: 0, max: 60 }),
      after: fc.integer({ min: 0, max: 60 }),
      unknown: fc.integer({ min: 0, max: 9 }),
    }),
    { maxLength: 120 },
  );

  it('accepts histories generated from a real register, even with overlapping operations and unknown outcomes', {
    tags: 'long',
  }, async () => {
    await fc.assert(
      fc.property(executed, (steps) => {
        let held = '-';
        const history = steps.flatMap(({ words, value, expected, before, after, unknown }, i) => {
          const called = i * 10 - before;
          const returned = unknown === 0 ? undefined : i * 10 + after;
          if (words === 'get') return returned === undefined ? [] : operation(`get ${held}`, called, returned);
          const swaps = words === 'put' || held === expected;
          if (swaps) held = value;
          if (words === 'put') return operation(`put ${value}`, called, returned);
          return operation(`cas ${expected} ${value} ${swaps ? 'ok' : 'no'}`, called, returned);
        });
        expect(outcomeOf(history) ?? 'linearizable').toBe('linearizable');
        // Every excerpt that `windowBefore` takes from a linearizable history must also be linearizable.
        history.sort((a, b) => a.calledAt - b.calledAt);
        for (const last of history.filter(({ returnedAt }) => returnedAt !== undefined))
          for (const size of [0, 1, 3])
            expect(outcomeOf([...windowBefore(history, last, size).keys()])).toBe('linearizable');
      }),
      { numRuns: 500, seed: 18 },
    );
  });

  it('decides a history with a hundred writes of unknown outcome within 5,000 steps', () => {
    const open = Array.from({ length: 100 }, (_, i) => operation(`put v${i}`, i));
    const reads = ['-', 'v7', 'v3', 'v99'].map((value, i) => operation(`get ${value}`, 200 + 2 * i, 201 + 2 * i));
    expect(outcomeOf([...open, ...reads], 5000)).toBe('linearizable');
    expect(outcomeOf([...open, ...reads, operation('get v7', 300, 301)], 5000)).toBe('not-linearizable');
  });

  it('decides a burst of a hundred concurrent puts within 50,000 steps', () => {
    const puts = Array.from({ length: 100 }, (_, i) => operation(`put v${i}`, i, 100));
    const reads = puts.map((_, i) => operation(`get v${i}`, i, 100));
    const history = [operation('put old', -2, -1), ...puts, ...reads];
    expect(outcomeOf([...history, operation('get v3', 200, 201)], 50_000)).toBe('linearizable');
    expect(outcomeOf([...history, operation('get old', 200, 201)], 50_000)).toBe('not-linearizable');
  });

  it('finds a stale read late in a long history without backtracking through all of it', { tags: 'long' }, () => {
    const puts = Array.from({ length: 1600 }, (_, i) => operation(`put v${i % 8}`, (i >> 3) * 2, (i >> 3) * 2 + 1));
    const stale = operation('get v1', 502, 503);
    const reads = puts.slice(0, 8).map((_, i) => operation(`get v${i}`, 600, 601));
    const history = [...puts, operation('put new', 500, 501), stale, ...reads];
    expect(searchLinearization(history, 100_000).outcome).toBe('undecided');
    expect(searchWithWindows(history, 100_000)).toEqual({ outcome: 'not-linearizable', blocked: stale });
  });

  it("returns 'undecided' when it reaches the step limit", () => {
    const puts = Array.from({ length: 30 }, (_, i) => operation(`put v${i}`, i, 100));
    const reads = puts.map((_, i) => operation(`get v${i}`, 200, 201));
    const violation = checkKeyHistory('k', [...puts, ...reads], 20_000);
    expect(violation?.undecided).toBe(true);
    expect(violation?.message).toContain('undecided: the 60 operations of k (0 of unknown outcome)');
  });
});

/** Returns the history as known at time `at`: unfinished reads are dropped, unfinished writes lose their result. */
const knownAt = (history: readonly Operation[], at: number): Operation[] =>
  history.flatMap((one) => {
    if (one.calledAt > at) return [];
    if (one.returnedAt === undefined || one.returnedAt <= at) return one;
    const looks = one.output?.kind === 'found' || (one.output?.kind === 'compared' && !one.output.swapped);
    return looks ? [] : { ...one, returnedAt: undefined, output: undefined };
  });
