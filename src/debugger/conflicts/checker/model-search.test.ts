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

it.each([
  ['one item', (id: string) => id === 't27'],
  ['one item of a long list', (id: string, length: number) => id === 't27' && length > 20],
])('the search finds a merge that loses only the edits of %s', async (_, isSkipped) => {
  const tasks = Array.from({ length: 30 }, (_, i) => ({ id: `t${10 + i}`, title: `Task ${i}` }));
  const merge = (...versions: (typeof tasks)[]) => {
    const [old, ours, theirs] = versions.map((list) => new Map(list.map(({ id, title }) => [id, title])));
    return [...new Set(versions.flat().map(({ id }) => id))].sort().flatMap((id) => {
      const titles = [ours?.get(id), theirs?.get(id)].filter((title) => title !== undefined);
      if (old?.has(id) && titles.length < 2) return [];

      const changed = isSkipped(id, versions[0]?.length ?? 0) ? [] : titles.filter((title) => title !== old?.get(id));
      return { id, title: changed.sort()[0] ?? old?.get(id) ?? titles.sort()[0] };
    });
  };

  const model = { fields: { $: 'keyed-list', '[].title': 'register' } };
  const input = { base: tasks, siblings: [tasks.slice(1), tasks.slice(0, -1)], model };
  const { counterexample } = await runMergeCheck(input, { module: { merge }, call: 'merge(base, local, remote)' });
  expect(counterexample?.message).toContain('title of item "t27"');
});
