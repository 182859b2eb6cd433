// A record that is marked as deleted is a removed record.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { draftExpected } from '../copied-test/draft';
import type { Conflict } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import { runOwnCheck } from './check-merge';
import { checkOwnConflict } from './own-check';
import type { MergeOutcome } from './own-conflict';

function verdictOf(conflict: Conflict, result: MergeOutcome, model: ModelSpec = {}): string {
  const { tone, text } = checkOwnConflict({ conflict, results: [result, result] }, { model, readsJson: false }).verdict;
  return `${tone}: ${text}`;
}

const read = (name: string) => readFileSync(fixturePath('merging', 'deletes-and-order', name), 'utf8');

it.each([
  ['later-wins', 'remote marked the record as deleted with deletedAt, but the result keeps the edited record.'],
  ['delete-wins', 'local edited the record, but the result has it marked as deleted with deletedAt.'],
  ['leaks-delete', 'local edited the record, but that edit is in a record that is marked as deleted with deletedAt.'],
])('%s overrules one side', { tags: 'long' }, async (name, finding) => {
  const { own } = await runOwnCheck({ ...JSON.parse(read('soft-delete.json')), mergeFunction: read(`${name}.mjs`) });
  expect(own.verdict).toMatchObject({ tone: 'warning', text: `2 edits, 1 overruled: ${finding}` });
});

const TIME = 1_760_000_000_000;
const OLD = { id: 'a', title: 'tea', votes: 1, updatedAt: TIME };
const EDITED = { ...OLD, title: 'jam', votes: 2, updatedAt: TIME + 9 };
const MARKED = { ...OLD, updatedAt: TIME + 5, deletedAt: TIME + 5 };
const CONFLICT = { base: OLD, siblings: [EDITED, MARKED] };

it.each<[string, Json, ModelSpec, RegExp]>([
  ['clears the mark with null', { ...EDITED, deletedAt: null }, {}, /^warning.*1 overruled: remote marked/],
  ['loses a part of the winning edit', { ...EDITED, votes: 1 }, {}, /^bad.*local set votes to 2/],
  ['lets the delete win over a declared field', MARKED, { fields: { votes: 'counter' } }, /^warning/],
  ['clears a mark that is declared a maximum', EDITED, { fields: { deletedAt: 'max' } }, /^bad/],
  [
    'breaks the record’s policy',
    MARKED,
    { fields: { $: { type: 'record', deletedFlag: 'deletedAt', conflict: 'update-wins' } } },
    /^bad/,
  ],
])('judges a result that %s', (_, value, model, verdict) => {
  expect(verdictOf(CONFLICT, { value }, model)).toMatch(verdict);
});

it.each<[string, Json, ModelSpec, string]>([
  ['deletedCount', 1, {}, 'good'],
  ['lastRemovedItem', 'oil', {}, 'good'],
  ['archived', true, {}, 'good'],
  ['archived', true, { fields: { $: { type: 'record', deletedFlag: 'archived' } } }, 'warning'],
])('with %s set to %j under the model %j, a result with both edits is %s', (name, mark, model, tone) => {
  const conflict = { base: OLD, siblings: [EDITED, { ...OLD, [name]: mark }] };
  expect(verdictOf(conflict, { value: { ...EDITED, [name]: mark } }, model).split(':')[0]).toBe(tone);
});

it('without a base, only a later edit competes with the mark', () => {
  const verdictWith = (live: Json) => verdictOf({ base: undefined, siblings: [live, MARKED] }, { value: live });
  expect([verdictWith(EDITED), verdictWith(OLD)]).toEqual([
    expect.stringMatching(/^warning/),
    expect.stringMatching(/^bad/),
  ]);
});

it('a function may leave a mark against an edit unresolved', () => {
  const conflict = {
    base: OLD,
    siblings: [
      { ...OLD, title: 'jam' },
      { ...OLD, deleted: true },
    ],
  };
  expect(verdictOf(conflict, { error: 'it returns null', declinedWith: null })).toMatch(/^warning/);
});

it('a mark competes with a move of its record', () => {
  const board = (todo: Json[], done: Json[]) => ({ todo, done });
  const siblings = [board([], [OLD]), board([MARKED], [])];
  for (const value of siblings)
    expect(verdictOf({ base: board([OLD], []), siblings }, { value })).toMatch(/^warning.*follows only/);
});

it('the draft keeps the winner, and offers the other side', () => {
  const draftOf = (value: Json, picks?: Map<string, string>) =>
    draftExpected({ conflict: CONFLICT, result: { value }, model: {}, json: undefined }, picks).expected;
  const results = [EDITED, MARKED, { ...MARKED, ...EDITED }];

  expect(results.map((value) => draftOf(value))).toEqual(results);
  expect(draftOf({ ...MARKED, ...EDITED }, new Map([['the value', 'local']]))).toEqual(EDITED);
});

it('the draft does not bring back a marked record that the merge removed', () => {
  const conflict = { base: [OLD], siblings: [[MARKED], [OLD]] };
  expect(draftExpected({ conflict, result: { value: [] }, model: {}, json: undefined }).expected).toEqual([]);
});

/** What a version does with one record. */
type State = 'unchanged' | 'edited' | 'removed';

const MARKS: readonly { readonly live: object; readonly marked: (time: number) => object }[] = [
  { live: {}, marked: (time) => ({ deletedAt: time }) },
  { live: { deleted: false }, marked: (time) => ({ deleted: true, updatedAt: time }) },
  {
    live: { removed_at: null },
    marked: (time) => ({ removed_at: `2025-10-09T09:00:${10 + (time - TIME)}Z`, title: '' }),
  },
  { live: {}, marked: (time) => ({ isDeleted: true, deletedAt: time, deletedBy: 'phone' }) },
];

const LAYOUTS = {
  list: (record: OptionalJson): OptionalJson => ({ tasks: [...(record ? [record] : []), { ...OLD, id: 'b' }] }),
  map: (record: OptionalJson): OptionalJson => ({ tasks: { ...(record !== undefined && { t1: record }), t2: OLD } }),
  key: (record: OptionalJson): OptionalJson => record,
};

it('a removal gets the same verdict whether it is real or a mark', { tags: 'long' }, async () => {
  const state = fc.constantFrom<State>('unchanged', 'edited', 'removed');
  const drawn = fc.record({
    others: fc.array(state, { minLength: 1, maxLength: 2 }),
    position: fc.nat(2),
    result: state,
    mark: fc.constantFrom(...MARKS),
    layout: fc.constantFrom('list', 'map', 'key'),
    policy: fc.constantFrom(undefined, 'remove-wins', 'update-wins'),
    isPurged: fc.boolean(),
    deletionMs: fc.constantFrom(3, 30),
  });
  const tones = new Set<string | undefined>();

  const property = fc.property(drawn, ({ others, position, result, mark, layout, policy, isPurged, deletionMs }) => {
    const sides = others.toSpliced(position, 0, 'removed');
    fc.pre(result !== 'edited' || sides.includes('edited'));
    const collection = { type: layout === 'map' ? 'map' : 'keyed-list', conflict: policy } as const;
    const model = policy && (layout === 'key' ? { deletes: policy } : { fields: { tasks: collection } });

    const toneWith = (isMark: boolean) => {
      const version = (one: State, side: number, hasMark = isMark) => {
        const record = { ...(one === 'edited' ? EDITED : OLD), ...mark.live };
        const removed = hasMark ? { ...record, ...mark.marked(TIME + deletionMs + side) } : undefined;
        return LAYOUTS[layout](one === 'removed' ? removed : record);
      };
      const conflict = { base: version('unchanged', 0), siblings: sides.map((one, side) => version(one, side)) };
      const value = version(result, sides.indexOf('removed'), isMark && !isPurged);
      return verdictOf(conflict, { value }, model).split(':')[0];
    };
    tones.add(toneWith(false));
    expect(toneWith(true)).toBe(toneWith(false));
  });
  await fc.assert(property, { seed: 1, numRuns: 600 });
  expect([...tones].sort()).toEqual(['bad', 'good', 'warning']);
});
