// Gives the same resolvers and conflicts to three databases and to the debugger, which imitates how they call a resolver.
// @module-tag long
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { runMergeCheck, runOwnCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { installLibraries, LIBRARIES, type Trial } from './libraries';

type Library = keyof typeof LIBRARIES;

const HELPERS = `const union = (a, b) => [...new Set([...a.tags, ...b.tags])].sort();
const isEqual = (a, b) => String([a.title, a.tags, !a._deleted]) === String([b.title, b.tags, !b._deleted]);
const resolve = ({ assumedMasterState: base, newDocumentState: a, realMasterState: b }) => ({
  ...b,
  title: a.title === base.title ? b.title : a.title,
  tags: union(a, b).filter((tag) => !base.tags.includes(tag) || (a.tags.includes(tag) && b.tags.includes(tag))),
});`;

const UNION = '(a, b) => ({ ...a, tags: union(a, b) })';
const UNION_ON_TIE = '(a, b) => (parseInt(a._rev) === parseInt(b._rev) ? { ...a, tags: union(a, b) } : b)';

/** A PouchDB resolver gets no base, so it can be right only if the sides just add tags. */
const RESOLVERS: readonly (readonly [Library, 'right' | 'wrong', 'additions' | 'any edits', string])[] = [
  ['pouchdb', 'right', 'additions', UNION],
  ['pouchdb', 'right', 'additions', 'async (a, b) => ({ ...b, tags: union(a, b) })'],
  ['pouchdb', 'right', 'additions', '(a, b) => (b._conflicts.includes(a._rev) ? { ...b, tags: union(a, b) } : b)'],
  ['pouchdb', 'wrong', 'any edits', UNION],
  ['pouchdb', 'wrong', 'additions', UNION_ON_TIE],
  ['pouchdb', 'wrong', 'additions', '(a, b) => b'],
  ['pouchdb', 'wrong', 'additions', '() => undefined'],
  ['pouchdb', 'wrong', 'additions', '({ _rev, ...a }, b) => ({ ...a, tags: union(a, b) })'],
  ['pouchdb', 'wrong', 'additions', '(a, b) => ({ ...a, tags: union(a, b), _merged: true })'],
  ['rxdb', 'right', 'any edits', '{ isEqual, resolve: async (input) => resolve(input) }'],
  ['rxdb', 'wrong', 'any edits', '{ isEqual, resolve: (input) => input.realMasterState }'],
  ['rxdb', 'wrong', 'any edits', '{ isEqual, resolve: (input) => input.newDocumentState }'],
  [
    'rxdb',
    'wrong',
    'any edits',
    '{ isEqual, resolve: (input) => Object.assign(input.realMasterState, resolve(input)) }',
  ],
  ['rxdb', 'wrong', 'any edits', '{ isEqual: (a, b) => a.title === b.title, resolve }'],
  ['rxdb', 'wrong', 'any edits', '{ isEqual: (a, b) => String(a.tags) === String(b.tags), resolve }'],
  ['rxdb', 'wrong', 'any edits', '{ isEqual: async (a, b) => isEqual(a, b), resolve }'],
  ['watermelondb', 'right', 'any edits', '(table, local, remote, resolved) => resolved'],
  ['watermelondb', 'right', 'any edits', '(table, local, remote, { id, title, tags }) => ({ id, title, tags })'],
  ['watermelondb', 'wrong', 'any edits', '(table, local, remote) => ({ ...local, ...remote })'],
  ['watermelondb', 'wrong', 'any edits', '(table, local) => local'],
  ['watermelondb', 'wrong', 'any edits', 'async (table, local, remote, resolved) => resolved'],
  ['watermelondb', 'wrong', 'any edits', '(table, local, remote, { id, ...columns }) => columns'],
  ['watermelondb', 'wrong', 'any edits', '(table, local, remote, resolved) => ({ ...resolved, _status: "synced" })'],
  ['watermelondb', 'wrong', 'any edits', '(table, local, remote, resolved) => ({ ...resolved, _status: "deleted" })'],
];

const BASE = { id: 'note', title: 'Shopping', tags: ['jam', 'tea'] };
type Note = typeof BASE;

const EDITS = {
  none: (note: Note) => note,
  addOil: (note: Note) => ({ ...note, tags: [...note.tags, 'oil'].sort() }),
  addRice: (note: Note) => ({ ...note, tags: [...note.tags, 'rice'].sort() }),
  removeTea: (note: Note) => ({ ...note, tags: note.tags.filter((tag) => tag !== 'tea') }),
  rename: (note: Note) => ({ ...note, title: 'Weekend' }),
};

/** The sides' edits never compete, so there is one correct result. WatermelonDB merges only whole columns of text. */
async function trialsFor(
  library: Library,
  onlyAdds: boolean,
): Promise<readonly (Trial & { readonly expected: object })[]> {
  const hasColumns = library === 'watermelondb';
  const { none, addOil, addRice, removeTea, rename } = EDITS;
  const edits = [
    none,
    addOil,
    ...(hasColumns ? [] : [addRice]),
    ...(onlyAdds ? [] : [rename]),
    ...(onlyAdds || hasColumns ? [] : [removeTea]),
  ];
  const asStored = (note: Note) => (hasColumns ? { ...note, tags: note.tags.join() } : note);
  const saveCount = fc.integer({ min: 1, max: 3 });
  const choices = fc.tuple(fc.shuffledSubarray(edits, { minLength: 2, maxLength: 2 }), fc.tuple(saveCount, saveCount));

  return (await fc.sample(fc.noBias(choices), { seed: 1, numRuns: 16 })).map(
    ([[ours = none, theirs = none], saves]) => ({
      base: asStored(BASE),
      local: asStored(ours(BASE)),
      remote: asStored(theirs(BASE)),
      expected: asStored(ours(theirs(BASE))),
      saves,
    }),
  );
}

const sourceOf = (resolver: string) => `${HELPERS}\nconst resolver = ${resolver};`;
const moduleOf = (resolver: string) => new Function(`${sourceOf(resolver)} return { resolver };`)();

beforeAll(installLibraries);

it.each(RESOLVERS)('%s agrees on a %s resolver, given %s: %s', async (library, kind, edits, source) => {
  const module = moduleOf(source);
  const call = `${library}(resolver)`;
  let losses = 0;

  for (const [i, trial] of (await trialsFor(library, edits === 'additions')).entries()) {
    const { base, local, remote, expected } = trial;
    const { stored, leaves } = await LIBRARIES[library](trial, module.resolver);
    const isKept =
      stored.length > 0 &&
      stored.every((one) => isDeepStrictEqual({ id: one?.id, title: one?.title, tags: one?.tags }, expected));
    losses += Number(!isKept);

    const reports = [
      await runOwnCheck({ base, local, remote }, { module, call }),
      await runOwnCheck({ base, local, remote, expected }, { module, call }),
      ...(leaves ? [await runOwnCheck({ base, siblings: leaves }, { module, call })] : []),
      ...(i < 2 ? [await runOwnCheck({ base, local, remote, call, mergeFunction: sourceOf(source) })] : []),
    ];
    for (const { own } of reports) {
      const account = `${own.verdict.text} ${JSON.stringify({ local, remote, stored })}`;
      if (!isKept) expect(own.verdict.tone, account).not.toBe('good');
      if (kind === 'right') expect(own.verdict.tone, account).toBe('good');
    }
  }
  expect(losses > 0).toBe(kind === 'wrong');
});

it.each([
  [UNION, 'passed'],
  [UNION_ON_TIE, 'counterexample'],
])('the search tries unequal generations on %s', async (source, verdict) => {
  const siblings = ['b', 'c'].map((tag) => ({ _id: 'note', _rev: `2-${tag}`, tags: ['a', tag] }));
  const input = {
    base: { tags: ['a'] },
    siblings,
    model: { fields: { tags: { type: 'set', growOnly: true } } },
    conflicts: 100,
  };
  expect((await runMergeCheck(input, { module: moduleOf(source), call: 'pouchdb(resolver)' })).verdict).toBe(verdict);
});
