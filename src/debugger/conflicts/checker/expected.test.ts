// Tests the verdicts on a written call, an expected value and data that is not JSON.
// @module-tag long
// biome-ignore-all lint/style/noRestrictedGlobals: tests that the clock stands still
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { readLiteral } from '#simulator/interop/data/read-literal.ts';
import { type MergeCheckOptions, runMergeCheck } from './check-merge';

const readCase = (name: string) => JSON.parse(readFileSync(fixturePath('merging/pasted-code', `${name}.json`), 'utf8'));
const check = (input: object, options?: MergeCheckOptions) => runMergeCheck({ conflicts: 100, ...input }, options);

const STOCK = { base: 10, siblings: [7, 12], mergeFunction: 'const most = (a, b) => Math.max(a, b);' };

it.each([
  ['class-method', /\n\nPassed.*Called new Bookings\(\).merge/s],
  ['dates-ignored', /\n\nCounterexample.*updatedAt is \{\}, and no longer a Date/],
  ['derived-total', /\n\nInconclusive.*Should visitCount be ignored\? The function recomputes it/s],
  [
    'swapped-only-loss',
    /^Two devices would end up different.*3 edits, none lost.*\n {2}swapped +remote set version to 4/,
  ],
])('the case %s gives %s', async (name, text) => {
  expect((await check(readCase(name))).text).toMatch(text);
});

it('the expected value decides the verdict, and a model is checked as well', async () => {
  const verdictOn = async (input: object) => (await check({ ...STOCK, call: 'most(local, remote)', ...input })).verdict;

  expect(await verdictOn({ expected: 9 })).toBe('counterexample');
  expect(await verdictOn({ expected: null })).toBe('counterexample');
  expect(await verdictOn({ expected: 12 })).toBe('passed');
  expect(await verdictOn({ expected: 12, model: { fields: { $: 'counter' } } })).toBe('counterexample');
  expect(await verdictOn({ expected: 12, call: 'require("./most")(local, remote)' })).toBe('inconclusive');
});

it('a module sees one time in every call, and the clock runs again afterwards', async () => {
  const RealDate = Date;
  const times = new Set<number>();
  const module = async (local: number, remote: number) => {
    await Promise.resolve();
    times.add(Date.now()).add(Date.parse(new Date().toJSON()));
    return new Date(0).constructor === Date ? Math.max(local, remote) : undefined;
  };
  const input = { base: 1, local: 2, remote: 1 };

  const reports = await Promise.all([check(input, { module }), check(input, { module })]);
  expect(reports.map(({ own }) => own.verdict.text)).toEqual(['1 edit, none lost.', '1 edit, none lost.']);
  expect([...times]).toEqual([Date.parse('2030-01-01')]);
  expect([Date, new Date().constructor]).toEqual([RealDate, RealDate]);
});

it('a call in the input never runs outside the sandbox', async () => {
  const calls: number[] = [];
  const module = { record: (value: number) => calls.push(value) };

  await expect(check({ ...STOCK, call: 'record(local)' }, { module })).rejects.toThrow('runs only in the sandbox');
  await check({ ...STOCK, call: 'record(local)' }, { module, call: 'local' });
  expect(calls).toEqual([]);
});

it('generated conflicts keep the sets and maps of the data, also for a long source', { tags: 'nightly' }, async () => {
  const data = readLiteral(
    `{ base: Map { 1 => Set { 'a' } }, siblings: [Map { 1 => Set { 'a', 'b' } }, Map { 1 => Set { 'a', 'c' } }] }`,
    'the data',
  ) as object;
  const input = {
    ...data,
    model: { fields: { $: 'record', 1: { type: 'set', growOnly: true } } },
    mergeFunction: `${'// padding\n'.repeat(3000)}const union = (a, b) => new Set([...a.keys(), ...b.keys()]);`,
  };
  const textOf = async (value: string) => (await check({ ...input, call: `new Map(local).set(1, ${value})` })).text;

  expect(await textOf('union(local.get(1), remote.get(1))')).toMatch(/\n\nPassed/);
  expect(await textOf('[...union(local.get(1), remote.get(1))]')).toMatch(/\n\nCounterexample.*no longer a Set/s);
});

it('a function that declines the user’s conflict for want of a parameter does not pass', async () => {
  const { text } = await check({
    base: { room: 'A', host: 'Ann' },
    siblings: [
      { room: 'B', host: 'Ann' },
      { room: 'C', host: 'Ann' },
    ],
    model: { declines: true },
    signature: '(base, local, remote) => { merged }',
    mergeFunction: `(base, local, remote, choose) => {
      const merged = { ...base };
      const conflicts = [];
      for (const key in base) {
        if (local[key] === base[key] || local[key] === remote[key]) merged[key] = remote[key];
        else if (remote[key] === base[key]) merged[key] = local[key];
        else if (choose) merged[key] = choose(local[key], remote[key]);
        else conflicts.push(key);
      }
      return { merged, conflicts };
    }`,
  });
  expect(text).toMatch(/^Cannot judge.*\n\nInconclusive.*does not merge your own conflict.*leaves out choose/s);
});

it('a new NaN is a failure, and a statement that could not run is named', async () => {
  const { text } = await check({
    base: { n: 1 },
    siblings: [{ n: 2 }, { n: 3 }],
    model: { fields: { n: 'max' }, extraFields: true },
    mergeFunction: 'require("./setup")();\n(base, [a, b]) => ({ n: Math.max(a.n, b.n), mean: a.sum / a.n });',
  });
  expect(text).toMatch(/\n\nCounterexample.*mean has become NaN.*Skipped while loading: line 1: the import/s);
});
