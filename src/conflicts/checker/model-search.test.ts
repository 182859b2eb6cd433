// Tests what a verdict may rest on, and what a suggestion may assume.
// @module-tag long
import { expect, it } from 'vitest';
import type { MergeCheckInput } from './check-input';
import { runMergeCheck } from './check-merge';

const check = (input: MergeCheckInput) => runMergeCheck({ conflicts: 100, ...input });
const STOCK = { base: 10, siblings: [7, 12], model: { fields: { $: 'counter' } } } as const;

it.each([
  ['({ base, local, remote, floor }) => Math.max(floor ?? 10, local + remote - base)', '({ base, local, remote })'],
  ['(base, local, remote, { floor = 10 } = {}) => Math.max(floor, local + remote - base)', '(base, local, remote)'],
])('a destructured parameter that was not supplied is a question: %s', async (mergeFunction, signature) => {
  expect(await check({ ...STOCK, mergeFunction, signature })).toMatchObject({
    verdict: 'inconclusive',
    omitted: ['floor'],
  });
});

it('an optional parameter that the user leaves out on purpose does not prevent a counterexample', async () => {
  const mergeFunction = '(base, local, remote, floor = 10) => Math.max(floor, local + remote - base)';
  expect((await check({ ...STOCK, mergeFunction, signature: '(base, local, remote, _)' })).verdict).toBe(
    'counterexample',
  );
});

it('growOnly is not assumed for a function that honours the removals of one side', async () => {
  const { verdict } = await check({
    base: ['a', 'b'],
    siblings: [
      ['a', 'b', 'c'],
      ['a', 'b', 'd'],
    ],
    signature: '(base, local, remote)',
    mergeFunction:
      '(base, local, remote) => [...new Set([...local, ...remote.filter((x) => !base.includes(x))])].sort()',
  });
  expect(verdict).toBe('counterexample');
});

it('a wrong number in which no edit is lost convicts only if the user says that it is a counter', async () => {
  const input = {
    base: { count: 10 },
    siblings: [{ count: 12 }, { count: 13 }],
    mergeFunction: `({ count: o }, [{ count: a }, { count: b }]) =>
      ({ count: a === o ? b : b === o ? a : Math.max(a, b, a + b - o) + 1 })`,
  };
  expect((await check(input)).text).toMatch(/\n\nInconclusive.*Specify the type of count: no edit is lost/s);
  expect((await check({ ...input, model: { fields: { count: 'counter' } } })).verdict).toBe('counterexample');
});

it('a row can be marked as intended by the title that the report shows', async () => {
  const input = {
    base: ['a', 'b'],
    siblings: [['b'], ['a', 'b', 'c']],
    mergeFunction: '(base, [a, b]) => [...new Set([...a, ...b])].sort()',
  };
  const intended = (await check(input)).table.flatMap(({ status, title }) => (status === 'lost' ? title : []));
  expect(intended).toContain('the value: only local removes an item (or vice versa)');
  expect((await check({ ...input, model: { intended } })).text).toMatch(
    /\n\nPassed.*allows this in your own conflict: local removed item "a"/s,
  );
});

it('an async isEqual is found in the sandbox too', async () => {
  const { text } = await check({
    base: { n: 1 },
    siblings: [{ n: 2 }, { n: 3 }],
    signature: 'rxdb',
    model: { fields: { n: 'max' } },
    mergeFunction: `export const handler = {
      isEqual: async (a, b) => a.n === b.n,
      resolve: ({ realMasterState: r, newDocumentState: l }) => ({ ...r, n: Math.max(l.n, r.n) }),
    };`,
  });
  expect(text).toMatch(/\n\nCounterexample.*isEqual must not be async/);
});
