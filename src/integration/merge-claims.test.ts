// What the debugger claims about metadata, unresolved conflicts, text, tuples, time zones and calls that were not made.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { parseMergeCheck } from '#debugger/conflicts/checker/check-input.ts';
import { runOwnCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { ownReportText } from '#debugger/conflicts/checker/report.ts';
import { draftExpected } from '#debugger/conflicts/copied-test/draft.ts';
import { findJsonStrings } from '#debugger/conflicts/model/json-strings.ts';
import { readConflictExport } from '#simulator/interop/data/database-export.ts';

const call = 'merge(base, local, remote)';

function readCase(name: string) {
  const textOf = (file: string) => readFileSync(fixturePath('merge-claims', `${name}/${file}`), 'utf8');
  return { ...JSON.parse(textOf('conflict.json')), mergeFunction: textOf('merge.mjs'), call };
}

const MERGED = { title: 'Weekend', items: ['jam', 'oil'] };
const DOUBLING = '(base, a, b) => ({ qty: a.qty + b.qty, updatedAt: [a.updatedAt, b.updatedAt].sort()[1] })';
const ALL_MARKED = String.raw`(base, a, b) => '<<<<<<< a\n' + a + '=======\n' + b + '>>>>>>> b\n'`;

it.each<[string, object, RegExp]>([
  ['revisions', {}, /^good: 3 edits, none lost/],
  ['revisions', { expected: MERGED }, /^good: As expected\.$/],
  ['revisions', { expected: { ...MERGED, _id: 'other' } }, /^bad.*_id/],
  ['revisions-body-only', {}, /^good: 3 edits, none lost/],
  ['no-base', {}, /^good.*removals were not checked/],
  ['declines', {}, /^warning: 2 edits, left unresolved/],
  ['declines', { model: { declines: false }, conflicts: 100 }, /^bad/],
  ['declines', { expected: { $js: 'undefined' } }, /^good/],
  ['declines', { call: undefined }, /^warning/],
  ['declines', { expected: 'merged' }, /^bad/],
  ['declines-allowed', { conflicts: 100 }, /^warning/],
  ['declines-expected', {}, /^good/],
  ['delete-versus-edit', {}, /^warning: 2 edits, 1 overruled: local removed/],
  ['markers', {}, /^warning: 3 edits, 2 left unresolved/],
  ['markers', { mergeFunction: ALL_MARKED }, /^warning: 3 edits, 3 left unresolved/],
  ['pair', {}, /^bad.*remote changed 10 to 124 in progress/],
  ['pair', { mergeFunction: '() => {}' }, /^bad/],
  ['pair-larger-wins', {}, /^warning: 2 edits, 1 overruled/],
  ['counter-lost-base', {}, /^neutral.*qty is 43, but without the base/],
  ['counter-lost-base', { mergeFunction: DOUBLING }, /^neutral.*qty is 88/],
  ['counter-lost-base', { mergeFunction: DOUBLING, model: {} }, /^neutral.*qty is 88/],
  ['unknown-editor', {}, /^warning.*remote has "555-0195" for phone.*unknown which side/],
  ['writer', { model: {} }, /^warning.*overruled: local set updatedBy/],
  ['writer', {}, /^good.*Declared: updatedBy \(writer\)\.$/],
  ['writer', { model: { fields: { updatedBy: 'ignore' } } }, /^good.*updatedBy \(ignore\)/],
  [
    'writer',
    { call: `({ ...${call}, updatedBy: 'nobody' })` },
    /^bad.*updatedBy is "nobody", but as a writer it must be/,
  ],
  ['writer', { call: `({ ...${call}, title: base.title })` }, /^bad.*local set title/],
  ['model-hides-order', {}, /^warning: Two devices.*tags/],
  ['model-hides-order', { model: { fields: { tags: 'set' } } }, /^good/],
])('the verdict on %s with %j', { tags: 'long' }, async (name, changes, expected) => {
  const { verdict } = (await runOwnCheck({ ...readCase(name), ...changes })).own;
  expect(`${verdict.tone}: ${verdict.text}`).toMatch(expected);
});

it('the draft keeps conflict markers, unless the user resolves them', async () => {
  const file = readCase('markers');
  const value = (await runOwnCheck(file)).own.result;
  const input = {
    conflict: { base: file.base, siblings: [file.local, file.remote] },
    result: { value },
    model: {},
    json: undefined,
  };
  const { expected, choices } = draftExpected(input);
  expect(expected).toBe(value);
  expect(draftExpected(input, new Map(choices.map(({ place }) => [place, 'resolve']))).expected).not.toContain('<<<');
});

it.each([
  ['2026-05-04 10:30:00', true],
  ['2026-05-04T10:30', true],
  ['2026-05-04T10:30:00+03:00', false],
  ['2026-05-04', false],
])('parsing %s depends on the time zone: %s', async (at, depends) => {
  // biome-ignore lint/style/noRestrictedGlobals: parses given times and does not read the clock
  const merge = (_: unknown, a: { at: string }, b: { at: string }) => (Date.parse(a.at) > Date.parse(b.at) ? a : b);
  const input = { local: { at }, remote: { at: '2026-05-04T10:00:00Z' }, mergeFunction: String(merge) };
  for (const module of [undefined, { merge }])
    expect((await runOwnCheck(input, { module, call })).own.verdict.text.includes('time zone')).toBe(depends);
});

it('a report names no call that the database does not make', async () => {
  const input = { base: { n: 1 }, siblings: [undefined, { n: 2 }] };
  const text = ownReportText(await runOwnCheck(input, { module: { merge: () => 0 }, call: 'pouchdb(merge)' }));
  expect(text).toContain('without calling the function');
  expect(text).not.toContain('Called');
});

async function draftOf(file: object) {
  const { base, siblings, model } = parseMergeCheck(file);
  const conflict = { base, siblings, isBaseUnknown: base === undefined };
  const result = { value: (await runOwnCheck(file)).own.result };
  return draftExpected({ conflict, result, model, json: findJsonStrings(conflict, model) }).expected;
}

it.each<[string, object, unknown]>([
  ['counter-lost-base', {}, expect.objectContaining({ qty: 43 })],
  ['markers-apart', {}, 'Oil the new chain\nCheck both brakes'],
  ['final-newline', {}, '{\n  "theme": "dark",\n  "font": "mono"\n}\n'],
  [
    'final-newline',
    { call: String.raw`${call}.replaceAll('\n', '\r\n')` },
    '{\r\n  "theme": "dark",\r\n  "font": "mono"\r\n}\r\n',
  ],
  ['final-newline', { call: `JSON.stringify(JSON.parse(${call}))` }, '{"theme":"dark","font":"mono"}'],
])('the draft for %s with %j is what the fixed function returns', async (name, changes, expected) => {
  expect(await draftOf({ ...readCase(name), ...changes })).toEqual(expected);
});

it.each([{}, { expected: { qty: 72 } }, { call: '({ qty: 82 })', model: { fields: { qty: 'counter' } } }])(
  'a branch that was merged before is neither green nor red, with %j',
  async (changes) => {
    const text = readFileSync(fixturePath('merge-claims', 'second-round/conflict.json'), 'utf8');
    const { base, siblings } = readConflictExport(text)?.conflicts[0] ?? {};
    const { mergeFunction } = readCase('second-round');
    const { verdict } = (await runOwnCheck({ base, siblings, mergeFunction, call, ...changes })).own;
    expect(`${verdict.tone}: ${verdict.text}`).toMatch(/^neutral.*deleted after 2-b2, and may have been merged before/);
  },
);

it.each([undefined, ['pen']])('a delete among three siblings is overruled, with the base %j', async (base) => {
  const input = { base, siblings: [undefined, ['cup', 'pen'], ['ink', 'pen']], call };
  const verdictOn = async (mergeFunction: string) => (await runOwnCheck({ ...input, mergeFunction })).own.verdict.text;
  expect(await verdictOn('(base, a = [], b = []) => [...new Set([...a, ...b])].sort()')).toMatch(
    /^3 edits, 1 overruled: local removed the value/,
  );
  expect(await verdictOn('(base, a, b) => a ?? b')).toMatch(/1 lost, 1 overruled.*sibling 3 \w+ item "ink"/);
});
