// The groups of a list of conflicts, and the declaration that it offers.
// @module-tag long
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { Json } from '#store/protocol/value.ts';
import type { ModelSpec } from '../model/model-spec';
import { findOffers, groupVerdicts, type ListedConflict, listSummary } from './conflict-list';
import { judgeList } from './judge-list';

type Fields = Readonly<Record<string, Json>>;

const stamp = (updatedBy: string, minute: number) => ({ updatedBy, updatedAt: `2026-11-02T08:0${minute}:00Z` });
const conflict = (key: string, base: Fields, local: Fields, remote: Fields = {}): ListedConflict => ({
  key,
  base: { ...base, ...stamp('office', 0) },
  siblings: [
    { ...base, ...local, ...stamp('ann', 1) },
    { ...base, ...remote, ...stamp('bob', 2) },
  ],
});
const rows = (length: number) => Array.from({ length }, (_, i) => ({ id: `r${i}`, point: `valve ${i}` }));

const CONFLICTS = [
  conflict('a-long', { contacts: rows(3000) }, { contacts: rows(2999) }),
  conflict('both', { contacts: rows(2), urgent: true }, { contacts: rows(1), urgent: false }),
  conflict('short', { contacts: rows(3) }, { contacts: rows(2) }),
  conflict('map-1', { vans: { v17: { fuel: 3 } } }, { vans: { v17: { fuel: 0 } } }),
  conflict('map-2', { vans: { v28: { fuel: 3 } } }, { vans: { v28: { fuel: 0 } } }),
  conflict('clash', { title: 'Pump' }, { title: 'Flue' }, { title: 'Tank' }),
  conflict('right', { qty: 9 }, { qty: 8 }, { qty: 7 }),
];
const CALL = 'resolve(base, local, remote)';
const WRITER: ModelSpec = { fields: { updatedBy: 'writer' } };

async function judge(name: 'buggy' | 'fixed', conflicts = CONFLICTS, model: ModelSpec = {}, call = CALL) {
  const mergeFunction = readFileSync(fixturePath('merge-claims', `fieldbook/${name}.mjs`), 'utf8');
  const verdicts = await judgeList({ conflicts, mergeFunction, call, model });
  const groups = groupVerdicts(verdicts);
  return {
    summary: listSummary(verdicts, model),
    groups: groups.map(({ title, documents }) => `${title}: ${documents.map(({ key }) => key).join(' ')}`),
    offer: findOffers(verdicts, groups)[0]?.path,
  };
}

it('groups conflicts by what went wrong and where, with the simplest example first', async () => {
  expect(await judge('buggy')).toEqual({
    summary: '7 conflicts: 3 bring back a removed item, 2 lose an edit, 2 overrule an edit.',
    groups: [
      'contacts[]: a removed item comes back: short a-long both',
      'vans.*.fuel: an edit is lost: map-1 map-2',
      'urgent: an edit is lost: both',
      'updatedBy: one edit overrules another: right map-1 map-2 short a-long clash both',
      'title: one edit overrules another: clash',
    ],
    offer: 'updatedBy',
  });
});

const SMALL = CONFLICTS.slice(1);

it('a declaration leaves the real clashes and the bugs', async () => {
  const { summary, offer } = await judge('fixed', SMALL, WRITER);
  expect(summary).toBe('6 conflicts: 1 overrules an edit, 5 keep every edit. Declared: updatedBy (writer).');
  expect(offer).toBeUndefined();
  expect((await judge('buggy', SMALL, WRITER)).summary).toContain('2 bring back a removed item, 2 lose an edit');
});

it('offers no declaration for a few conflicts, a red group or a quantity', async () => {
  const losesWriter = `({ ...${CALL}, ...(base.qty && { updatedBy: base.updatedBy }) })`;
  const prices = SMALL.map(({ key }) => conflict(key, { price: 1 }, { price: 2 }, { price: 3 }));

  expect((await judge('fixed', SMALL)).offer).toBe('updatedBy');
  expect((await judge('fixed', SMALL.slice(3))).offer).toBeUndefined();
  expect((await judge('fixed', SMALL, {}, losesWriter)).offer).toBeUndefined();
  expect((await judge('fixed', prices, WRITER)).offer).toBeUndefined();
});

it('tells another order from another value, and calls a document of over 1 MB too large', async () => {
  const conflicts = [
    { key: 'order', base: { tags: [] }, siblings: [{ tags: ['a'] }, { tags: ['b'] }] },
    { key: 'tie', base: { bin: 'a' }, siblings: [{ bin: 'b' }, { bin: 'c' }] },
    conflict('huge', { scan: 'x'.repeat(2 ** 20) }, { done: true }),
  ];
  expect((await judge('fixed', conflicts, WRITER)).groups).toEqual([
    'bin: the result depends on the argument order: tie',
    'bin: one edit overrules another: tie',
    'Too large to judge: huge',
    'tags: only the order of items differs: order',
  ]);
});
