// What the debugger claims about metadata, unresolved conflicts, text, tuples, time zones and calls that were not made.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '../base/testing/fixtures';
import { runOwnCheck } from '../conflicts/checker/check-merge';
import { ownReportText } from '../conflicts/checker/report';
import { draftExpected } from '../conflicts/copied-test/draft';

const call = 'merge(base, local, remote)';

function readCase(name: string) {
  const textOf = (file: string) => readFileSync(fixturePath('merge-claims', `${name}/${file}`), 'utf8');
  return { ...JSON.parse(textOf('conflict.json')), mergeFunction: textOf('merge.mjs'), call };
}

const MERGED = { title: 'Weekend', items: ['jam', 'oil'] };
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
