// What declarations, calls with all siblings and repeated changes do to the verdict, the list, the draft and the test.
import { expect, it } from 'vitest';
import type { Json } from '#store/protocol/value.ts';
import { draftExpected } from '../copied-test/draft';
import { writeTest } from '../copied-test/test-source';
import type { Conflict } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import { runMergeCheck, runOwnCheck } from './check-merge';
import { findOffers, groupVerdicts, listWarning } from './conflict-list';
import { judgeList } from './judge-list';
import { checkOwnConflict } from './own-check';
import { ownReportText } from './report';
import { passes } from './verdict';

function verdictOn(conflict: Conflict, value: Json, model: ModelSpec, swapped = value, expected?: Json): string {
  const run = { conflict, results: [{ value }, { value: swapped }] } as const;
  const { tone, text } = checkOwnConflict(run, { model, expected, readsJson: false }).verdict;
  return `${tone}: ${text}`;
}

const conflictOf = (base: Json, ...siblings: Json[]): Conflict => ({ base, siblings });
const EDITED = conflictOf({ a: 0, b: 0 }, { a: 1, b: 0 }, { a: 0, b: 1 });
const FLOORS = conflictOf({ floor: 1 }, { floor: 3 }, { floor: 4 });
const SAME = conflictOf({ minutes: 0 }, { minutes: 15 }, { minutes: 15 });
const LEAVES = conflictOf([], ['drain'], ['seal'], ['test']);
const FIRST_TWO = 'export const resolve = (base, leaves) => [...new Set([...leaves[0], ...leaves[1]])].sort();';
const CODE = { bindings: [], fileName: 'merge.mjs', source: '' };

it('a type counts only if it is declared', () => {
  expect(verdictOn(FLOORS, { floor: 6 }, {})).toMatch(/^good/);
  expect(verdictOn(FLOORS, { floor: 6 }, { fields: { floor: 'register' } })).toMatch(/^bad.*must be 3 or 4/);
  const likes = conflictOf({ likes: 1, t: 'a' }, { likes: 3, t: 'a' }, { likes: 4, t: 'b' });
  expect(verdictOn(likes, { likes: 4, t: 'b' }, { fields: { t: 'register' } })).toMatch(/^warning/);
});

it('a declaration also counts beside a winner, an expected value, and data that contradicts it', () => {
  const fields = { floor: 'register' } as const;
  expect(verdictOn(FLOORS, { floor: 3 }, { fields, winner: 'remote' })).toMatch(/^bad.*must be 4/);
  expect(verdictOn(FLOORS, { floor: 6 }, { fields }, undefined, { floor: 6 })).toMatch(/^bad: As expected, but/);
  expect(verdictOn(FLOORS, { floor: 6 }, { fields: { floor: 'min' } })).toMatch(
    /^neutral.*does not fit floor: a sibling raised it/,
  );
});

it('an ignored field is never the reason for a verdict', () => {
  const model = { fields: { revs: 'ignore' } } as const;
  const merged = (revs: Json) => ({ a: 1, b: 1, revs });
  expect(verdictOn(EDITED, merged(['x']), {})).toMatch(/^neutral.*give it the type "ignore"/);
  expect(verdictOn(EDITED, merged(['x', 'y']), model, merged(['y', 'x']))).toMatch(/^good/);
  expect(verdictOn(EDITED, merged(['x']), model, undefined, merged(['y', 'z']))).toMatch(/^good: As expected/);
  expect(verdictOn(conflictOf({ revs: 0 }, { revs: 1 }, { revs: 2 }), { revs: 'x' }, model)).toMatch(/^good/);
});

it('the search accepts an ignored field that only the function writes', { tags: 'long' }, async () => {
  const mergeFunction = '(base, a, b) => ({ n: a.n + b.n - base.n, revs: [a.n, b.n] })';
  const model = { fields: { n: 'counter', revs: 'ignore' } };
  const report = await runMergeCheck({
    ...conflictOf({ n: 0 }, { n: 1 }, { n: 2 }),
    mergeFunction,
    model,
    conflicts: 100,
  });
  expect([report.verdict, report.own.verdict.tone]).toEqual(['passed', 'good']);
});

it('a numeric id cannot be read as an index, but `at` keeps its notation', () => {
  const conflict = conflictOf({ l: [{ id: 1, n: 'a' }] }, { l: [{ id: 1, n: 'b' }] }, { l: [{ id: 1, n: 'a' }] });
  const result = { value: conflict.base };
  const [finding] = checkOwnConflict({ conflict, results: [result, result] }, { model: {}, readsJson: false }).findings;
  expect(finding).toMatchObject({ at: 'l[1].n', path: 'l[].n', text: expect.stringContaining('l[id=1].n') });
});

it.each([
  [{ call: 'resolve(base, siblings)' }, /^3 edits, 1 lost: sibling 3 added.*Called resolve\(base, siblings\)/s],
  [{ call: 'resolve(base, [local, remote])' }, /^3 edits, none lost\. The 3 siblings were merged in pairs/],
  [{ signature: '(base, siblings)' }, /^3 edits, none lost\. The 3 siblings were merged in pairs/],
  [{}, /^Cannot judge: 2 calls fit.*resolve\(base, siblings\) gives \["drain","seal"\]/s],
  [{ mergeFunction: '(base, [a, b]) => [...a, ...b].sort()' }, /^Cannot judge: 2 calls fit/],
  [
    { mergeFunction: '(base, leaves) => { const [winner, loser] = leaves; return [...winner, ...loser].sort(); }' },
    /^Cannot judge: 2 calls fit/,
  ],
  [{ mergeFunction: '(base, all) => all.flat().sort()' }, /^3 edits, none lost.*in pairs/],
  [
    { mergeFunction: '({ siblings: [a, b] }) => [...a, ...b].sort()', call: 'merge({ siblings: [local, remote] })' },
    /none lost.*in pairs/,
  ],
])('three leaves with %j', async (changes, text) => {
  expect(ownReportText(await runOwnCheck({ ...LEAVES, mergeFunction: FIRST_TWO, ...changes }))).toMatch(text);
});

it('a list asks for the call of a conflict with three leaves, even after one with two', async () => {
  const conflicts = [
    { key: 'two', ...conflictOf([], ['a'], ['b']) },
    { key: 'three', ...LEAVES },
  ];
  expect(await judgeList({ conflicts, mergeFunction: FIRST_TWO })).toMatchObject([
    { key: 'three', tone: 'neutral', call: 'resolve(base, [local, remote])' },
    { key: 'two', tone: 'good' },
  ]);
});

it('a copied test passes all leaves at once, or in pairs with the base written once', () => {
  const test = { conflict: { ...LEAVES, base: ['old'] }, expected: [], model: {} };
  expect(writeTest(test, { ...CODE, call: 'merge(base, siblings)' }).text).toMatch(
    /siblings = \[\s*\['drain'\],\s*\['seal'\],\s*\['test'\],\s*\];/,
  );
  expect(writeTest(test, { ...CODE, call: 'merge(base, local, remote)' }).text.match(/'old'/g)).toHaveLength(1);
});

it('a test about the order is named after it', () => {
  const conflict = conflictOf(['b', 'a'], ['b', 'a', 'c'], ['b', 'a']);
  const test = { conflict, expected: ['b', 'a', 'c'], result: { value: ['c', 'a', 'b'] }, model: {} };
  expect(writeTest(test, { ...CODE, call: 'merge(local, remote)' }).text).toContain("test('gets the order right'");
});

it('the same change to a number is a question that passes, and the draft offers the sum', async () => {
  const { verdict } = (await runOwnCheck({ ...SAME, mergeFunction: '(base, local, remote) => local' })).own;
  expect([verdict.tone, passes(verdict), verdict.text]).toEqual([
    'neutral',
    true,
    expect.stringContaining('Is it a counter?'),
  ]);
  expect(verdictOn(SAME, { minutes: 15 }, { fields: { minutes: 'register' } })).toMatch(/^good/);

  const input = { conflict: SAME, result: { value: { minutes: 15 } }, model: {}, json: undefined };
  expect(draftExpected(input, new Map([['minutes', 'sum of both changes']])).expected).toEqual({ minutes: 30 });
});

it('a divergence does not claim that the same change to a number lost no edit', () => {
  const conflict = conflictOf({ minutes: 0, l: [] }, { minutes: 15, l: ['a'] }, { minutes: 15, l: ['b'] });
  const verdictWith = (model: ModelSpec) =>
    verdictOn(conflict, { minutes: 15, l: ['a', 'b'] }, model, { minutes: 15, l: ['b', 'a'] });

  expect(verdictWith({})).toMatch(/^warning: Two devices would end up different.*Is it a counter\? .* must be 30/);
  expect(verdictWith({})).not.toContain('none lost');
  expect(verdictWith({ fields: { minutes: 'register' } })).toMatch(/^warning: Two devices.*none lost/);
});

it('the draft satisfies the declarations', () => {
  const conflict = conflictOf({ n: 0, l: ['x', 'b'] }, { n: 9, l: ['x', 'd', 'b'] }, { n: 2, l: ['x', 'b', 'a'] });
  const model = { fields: { n: 'max', l: 'ordered-list' } } as const;
  const { expected } = draftExpected({
    conflict,
    result: { value: { n: 2, l: ['a', 'b', 'd', 'x'] } },
    model,
    json: undefined,
  });
  expect(expected).toEqual({ n: 9, l: ['x', 'd', 'b', 'a'] });
});

it('a list asks about counters, offers writer for no time or declared field, and warns of a misspelt path', async () => {
  const version = (minutes: number, by: string, hour: number) => ({
    minutes,
    by,
    updatedAt: `2026-11-01T0${hour}:00:00Z`,
  });
  const conflicts = [...'abcde'].map((key) => ({
    key,
    ...conflictOf(version(0, 'x', 1), version(15, 'y', 2), version(15, 'z', 3)),
  }));
  const judge = async (model: ModelSpec) => {
    const verdicts = await judgeList({
      conflicts,
      mergeFunction: '(a, b) => (a.by < b.by ? a : b)',
      call: 'merge(local, remote)',
      model,
    });
    const groups = groupVerdicts(verdicts);
    const offers = findOffers(verdicts, groups).map(({ path, types }) => `${path}: ${types[0]}`);
    return { offers, warning: listWarning(verdicts), text: JSON.stringify(groups) };
  };

  expect(await judge({})).toEqual({
    offers: ['by: writer', 'minutes: counter'],
    warning: '',
    text: expect.stringContaining('goes back to'),
  });
  expect(await judge({ fields: { by: 'register', minute: 'counter' } })).toMatchObject({
    offers: ['minutes: counter'],
    warning: expect.stringContaining('"minute", which no document has'),
  });
});

it('a group’s example has the fewest problems, and then the fewest leaves', async () => {
  const conflicts = [
    { key: 'two problems', ...conflictOf([1, 2].map(String), [], ['1', '2']) },
    { key: 'three leaves', ...conflictOf(['1'], [], ['1'], ['1']) },
    { key: 'simple but long', ...conflictOf(['a long item'], [], ['a long item']) },
  ];
  const [group] = groupVerdicts(await judgeList({ conflicts, mergeFunction: '(base) => base', call: 'merge(base)' }));
  expect(group?.documents.map(({ key }) => key)).toEqual(['simple but long', 'three leaves', 'two problems']);
});
