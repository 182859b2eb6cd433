// What a tombstone, a move and a missing base do to the verdict, the search and the draft of a test.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { Json } from '#store/protocol/value.ts';
import { draftExpected } from '../copied-test/draft';
import type { Conflict } from '../model/field';
import type { FieldSpec, ModelSpec } from '../model/model-spec';
import { runMergeCheck, runOwnCheck } from './check-merge';
import { checkOwnConflict } from './own-check';
import { ownReportText } from './report';

function verdictOn(conflict: Conflict, value: Json, model: ModelSpec = {}, expected?: Json): string {
  const result = { value };
  const context = { model, expected, readsJson: false };
  const { tone, text } = checkOwnConflict({ conflict, results: [result, result] }, context).verdict;
  return `${tone}: ${text}`;
}

const draftOf = (conflict: Conflict, value: Json, model: ModelSpec = {}) =>
  draftExpected({ conflict, result: { value }, model, json: undefined }).expected;

const read = (name: string) => readFileSync(fixturePath('merging', 'items', name), 'utf8');
const inputOf = (conflict: string, merge: string) => ({
  ...JSON.parse(read(`${conflict}.json`)),
  mergeFunction: read(`${merge}.mjs`),
  conflicts: 100,
});

it.each([
  ['marker-declared', 'marker-bug', 'bad', /^3 edits, 1 brought back: remote removed tasks\["a"\]/],
  ['marker-declared', 'marker-fix', 'good', /^3 edits, none lost/],
  [
    'marker-no-base',
    'marker-fix',
    'neutral',
    /lacks tasks\["a"\], which may have been removed: remote has deletedIds.a/,
  ],
  ['marker-no-base', 'marker-bug', 'neutral', /has tasks\["a"\], but it may have been removed/],
  ['move-edit', 'move-fix', 'good', /^2 edits, none lost/],
  ['move-edit', 'move-bug', 'bad', /to folders.garden, but the result has it in both places/],
  ['count', 'count', 'bad', /^1 edit, none lost, but 2 unchanged values are missing/],
])('%s with %s is %s', { tags: 'long' }, async (conflict, merge, tone, text) => {
  const report = await runOwnCheck(inputOf(conflict, merge));
  expect([report.own.verdict.tone, ownReportText(report)]).toEqual([tone, expect.stringMatching(text)]);
  expect(ownReportText(report)).not.toMatch(/waive|swapped +local added/);
});

describe('a declared tombstone', () => {
  const task = (id: string, day = 1) => ({ id, updatedAt: `2026-03-0${day}T09:00:00Z` });
  const version = (tasks: Json[], gone: Json = {}) => ({ tasks: [...tasks, task('z')], gone });
  const modelWith = (options: Partial<FieldSpec> = {}): ModelSpec => ({
    fields: { tasks: { type: 'keyed-list', key: 'id', tombstones: 'gone', ...options } },
  });
  const TIMED = { a: '2026-03-05T09:00:00Z' };
  const conflictOf = (day: number, gone: Json) => ({
    base: version([]),
    siblings: [version([task('a', day)]), version([], gone)],
  });

  it.each<[FieldSpec['conflict'], number, Json, string, string]>([
    [undefined, 1, TIMED, 'good', 'bad'],
    [undefined, 9, TIMED, 'warning', 'warning'],
    ['remove-wins', 9, TIMED, 'warning', 'bad'],
    ['update-wins', 1, TIMED, 'good', 'bad'],
    ['update-wins', 9, TIMED, 'bad', 'warning'],
    ['update-wins', 1, { a: true }, 'bad', 'warning'],
  ])(
    'under %s, with an item of day %i and the tombstones %j, absence is %s and presence %s',
    (conflict, day, gone, ...tones) => {
      const results = [version([], gone), version([task('a', day)], gone)];
      const verdicts = results.map((result) => verdictOn(conflictOf(day, gone), result, modelWith({ conflict })));
      expect(verdicts.map((text) => text.split(':')[0])).toEqual(tones);
    },
  );

  it('removes an item that its side leaves in the list', () => {
    const conflict = { base: version([task('a')]), siblings: [version([task('a')], TIMED), version([task('a')])] };
    expect(verdictOn(conflict, version([], TIMED), modelWith())).toMatch(/^good/);
    expect(verdictOn(conflict, version([task('a')], TIMED), modelWith())).toMatch(/^good/);
  });

  it('counts against Expected, among three siblings, and in the draft', () => {
    const { base, siblings } = conflictOf(1, TIMED);
    const back = version([task('a')], TIMED);
    expect(verdictOn({ base, siblings }, back, modelWith(), back)).toMatch(/^bad: As expected, but/);
    expect(verdictOn({ base, siblings: [base, ...siblings] }, back, modelWith())).toMatch(/^bad.*sibling 3 removed/);
    expect(draftOf({ base, siblings }, back, modelWith())).toEqual(version([], TIMED));
  });

  it('gives the search a counterexample', { tags: 'long' }, async () => {
    const { counterexample } = await runMergeCheck(inputOf('marker-declared', 'marker-bug'));
    expect(counterexample?.message).toContain('tasks["a"] is back, although a sibling added its tombstone');
  });
});

describe('without a base', () => {
  const item = { id: 'n7', text: 'water the plants', createdAt: 1_770_000_000_000 };
  const conflictWith = (remote: object): Conflict => ({
    base: undefined,
    siblings: [{ notes: [item] }, { notes: [], ...remote }],
  });

  it.each<[object, string]>([
    [{ graveyard: ['n7'] }, 'neutral'],
    [{ log: [{ op: 'delete', target: 'n7' }] }, 'neutral'],
    [{ clearedAt: item.createdAt + 1 }, 'neutral'],
    [{ clearedAt: item.createdAt - 1 }, 'bad'],
    [{ graveyard: ['n8'] }, 'bad'],
    [{}, 'bad'],
  ])('an item that is missing beside remote’s %j is %s', (remote, tone) => {
    expect(verdictOn(conflictWith(remote), { notes: [], ...remote })).toMatch(new RegExp(`^${tone}`));
  });

  it('a possible removal excuses nothing for a new key, against Expected, or if one side is ignored', async () => {
    const conflict = conflictWith({ deleted: ['n7'] });
    const merged = { notes: [], deleted: ['n7'] };
    expect(verdictOn(conflict, merged, { missingBase: true })).toMatch(/^bad/);
    expect(verdictOn(conflict, merged, {}, { ...merged, notes: [item] })).toMatch(/^bad/);

    for (const siblings of [conflict.siblings, conflict.siblings.toReversed()]) {
      const { own } = await runOwnCheck({ siblings, mergeFunction: '(local) => local', call: 'merge(local)' });
      expect(own.verdict.tone).toBe('bad');
    }
  });
});

describe('a moved item', () => {
  const card = (changes = {}) => ({ id: 7, title: 'Renew the passport', votes: 1, ...changes });
  const other = { id: 8, title: 'Call the bank', votes: 0 };
  const board = (todo: Json[], done: Json[], later: Json[] = []) => ({ todo: [...todo, other], done, later });
  const base = board([card()], []);
  const conflict = { base, siblings: [board([], [card({ votes: 2 })]), board([card({ votes: 4 })], [])] };
  const both = board([card({ votes: 4 })], [card({ votes: 2 })]);

  it('has its content judged by the declared types', () => {
    const model = {
      fields: { todo: { type: 'keyed-list', conflict: 'update-wins' }, 'done[].votes': 'counter' },
    } as const;
    expect(verdictOn(conflict, board([], [card({ votes: 5 })]), model)).toMatch(/^good: 3 edits, none lost/);
    expect(verdictOn(conflict, board([], [card({ votes: 4 })]), model)).toMatch(/^bad.*as a counter it must be 5/);
  });

  it('is named if the result has it in both places, and the draft has it once', () => {
    const edited = { base, siblings: [board([], [card()]), board([card({ votes: 4 })], [])] };
    expect(verdictOn(conflict, both)).toContain('local moved todo[id=7] to done, but the result has it in both places');
    for (const wrong of [board([card({ votes: 4 })], [card()]), board([], []), base])
      expect(draftOf(edited, wrong)).toEqual(board([], [card({ votes: 4 })]));
  });

  it('is followed into a new collection', () => {
    const siblings = [{ todo: [other], done: [card()] }, { todo: [card({ votes: 4 }), other] }];
    const merged = { todo: [other], done: [card({ votes: 4 })] };
    expect(verdictOn({ base: { todo: [card(), other] }, siblings }, merged)).toMatch(/^good/);
  });

  it.each([
    ['is in two other lists', board([], [card()], [card()])],
    ['has other content', board([], [card({ title: 'Buy stamps' })])],
  ])('is not guessed if the item %s', (_, local) => {
    const verdict = verdictOn({ base, siblings: [local, board([card({ votes: 4 })], [])] }, local);
    expect(verdict).toMatch(/^warning.*1 overruled: remote set todo/);
  });

  it('is no counterexample if the merge follows it, and is not excused if the merge does not', {
    tags: 'long',
  }, async () => {
    const { counterexample, conflict: own } = await runMergeCheck(inputOf('move-edit', 'move-fix'));
    expect(counterexample?.siblings).not.toEqual(own.siblings);

    const model = { waive: ['commutativity', 'associativity'] };
    expect((await runOwnCheck({ ...inputOf('move-edit', 'move-bug'), model })).own.verdict.tone).toBe('bad');
  });
});
