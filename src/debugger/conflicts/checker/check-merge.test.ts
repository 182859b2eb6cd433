import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { prepareReplay, replaySync } from '#simulator/lab/runs/replay-sync.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import { type MergeCheckInput, parseMergeCheck } from './check-input';
import { runMergeCheck } from './check-merge';

const readCase = (file: string) => JSON.parse(readFileSync(fixturePath('merging', file), 'utf8'));
const check = (input: MergeCheckInput) => runMergeCheck({ conflicts: 100, ...input });
const COUNTER = {
  base: 10,
  siblings: [7, 12],
  mergeFunction: '(base, [a, b]) => a + b - base',
  model: { fields: { $: 'counter' } },
} as const;

describe('regression cases', { tags: 'long' }, () => {
  /** The field type to specify for cases in which the data alone does not show that a number is a counter. */
  const AMBIGUOUS: Record<string, string> = {
    'thousand-decimals.json': 'counter',
    'thousand-crdt.json': 'per-client-counter',
  };
  const cases: { file: string; lost: boolean }[] = readCase('expected-verdicts.json');

  it.each(cases)('$file gets its expected verdict', async ({ file, lost }) => {
    const type = AMBIGUOUS[file];
    if (type !== undefined)
      expect((await check(readCase(file))).text).toMatch(/\n\nInconclusive.*\nSpecify the type of/s);
    const { verdict, text } = await check({ ...readCase(file), model: type && { fields: { $: type } } });
    expect(verdict, text).toBe(lost ? 'counterexample' : 'passed');
  });
});

it.each<[RegExp, Partial<MergeCheckInput>]>([
  [/\n\nPassed.*Not checked: deletion of the key/s, {}],
  [/\n\nCounterexample.*\(deleted\)/s, { model: { ...COUNTER.model, deletes: true } }],
  [/\n\nCounterexample.*base +\(none\)/s, { model: { ...COUNTER.model, missingBase: true } }],
  [/\n\nCounterexample.*console +got \[7,12\]/s, { mergeFunction: '(base, all) => (console.log("got", all), base)' }],
  [/\n\nPassed.*Called merge\(base, local, remote\)/s, { mergeFunction: '(o, a, b) => a + b - o' }],
  [
    /\n\nPassed/,
    { mergeFunction: '(o: number, a: number, b: number) => a + b - o', signature: '(base, ours, theirs)' },
  ],
  [
    /\n\nPassed/,
    { mergeFunction: 'let calls = 0;\nfunction merge(base, [a, b]) { return calls++ > 400 ? 0 : a + b - base; }' },
  ],
  [
    /\n\nInconclusive.*\nNo concurrent change was tested/s,
    { siblings: [10, 10], model: { fields: { $: 'constant' } } },
  ],
  [/\n\nInconclusive.\nSupply model.invariant/s, { model: { edits: { add: (n) => n + 1 } } }],
  [/\n\nInconclusive.\nNever tested: the edit "idle"/s, { model: { ...COUNTER.model, edits: { idle: (n) => n } } }],
  [/\n\nCounterexample.*overdrawn/, { model: { ...COUNTER.model, invariant: (n) => n >= 0 || 'overdrawn' } }],
])('the checker’s report on a counter merge matches %s', { tags: 'long' }, async (expected, input) => {
  expect((await check({ ...COUNTER, ...input })).text).toMatch(expected);
});

describe('a merge function for a number of unknown type', () => {
  const MASK = { base: 5, siblings: [7, 4], mergeFunction: '(o, [a, b]) => (a & b) | ((a | b) & ~o)' };

  it('gets an inconclusive verdict if it matches no built-in field type', async () => {
    expect((await check(MASK)).text).toMatch(/\n\nInconclusive.*\nSpecify the type of the value.*model.edits/s);
  });

  it('gets a counterexample if it loses a non-conflicting edit', async () => {
    const { verdict, counterexample } = await check({ ...MASK, mergeFunction: '(o, [a, b]) => a | b' });
    expect([verdict, counterexample?.siblings]).toEqual(['counterexample', [4, 5]]);
  });
});

it('the report lists the kinds of value that the checker did not generate, such as null', {
  tags: 'long',
}, async () => {
  const { notChecked } = await check({
    base: { owner: 'ann', due: 'May', low: -1, high: 3 },
    siblings: [
      { owner: 'bo', due: null, low: -3, high: 3 },
      { owner: 'ann', due: 'May', low: -1, high: 4 },
    ],
    model: { fields: { low: 'min', high: 'max' } },
    mergeFunction: '(base) => base',
  });
  expect(notChecked.filter((line) => line.includes('values'))).toEqual([
    'null or missing values of owner',
    'values lower than your data in high',
    'values higher than your data in low',
  ]);
});

it.each<[string, object]>([
  ['at least 2', { siblings: [1] }],
  ['at most 16000', { base: 'x'.repeat(20_000) }],
  ['syntax error', { mergeFunction: '(base) => {' }],
  ['"total", which is not in the data', { model: { fields: { total: 'counter' } } }],
  ['a sibling lowered it', { model: { fields: { $: 'max' } } }],
  ['no option "key"', { model: { fields: { $: { type: 'counter', key: 'id' } } } }],
  ['The edit "bad" failed', { model: { edits: { bad: '(n) => n.a.b' } } }],
])('the checker rejects bad input: %s', async (message, input) => {
  await expect(check({ ...COUNTER, ...input })).rejects.toThrow(message);
});

it('an invalid version has the name that the input gives it', () => {
  const deep = JSON.parse('['.repeat(40) + ']'.repeat(40));
  expect(() => parseMergeCheck({ local: deep, remote: 2 })).toThrow('Invalid local: must be nested at most 32 levels');
  expect(() => parseMergeCheck({ local: 1, remote: deep })).toThrow('Invalid remote:');
  expect(() => parseMergeCheck({ siblings: [1, deep] })).toThrow('Invalid siblings.1:');
});

it('replaying the counterexample of a non-commutative merge gives a different result for each sibling order', {
  tags: 'long',
}, async () => {
  const { counterexample } = await check({
    base: 1,
    siblings: [2, 1],
    model: { fields: { $: 'register' } },
    mergeFunction: (base, [a, b]) => (a === base ? b : a),
  });
  expect(counterexample?.law).toBe('commutativity');
  const run = parseRun(counterexample?.runFile ?? '');
  await prepareReplay(run.settings);
  const merges = replaySync({ ...run, until: run.until ?? expect.unreachable() }).filter(
    (event) => event.kind === 'SiblingsMerged',
  );
  expect(Object.fromEntries(merges.map(({ key, value }) => [key, Number(value?.preview)]))).toEqual({
    conflict: counterexample?.merged,
    'conflict-reordered': counterexample?.siblings[1],
  });
});
