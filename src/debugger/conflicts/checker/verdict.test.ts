// Tests that the debugger's verdict is green only for a result that shows every edit.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Json } from '#store/protocol/value.ts';
import { type Conflict, isArray, isObject, propertyOf, textOf } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import { checkOwnConflict } from './own-check';
import { asQuestion, decideVerdict, type Ground } from './verdict';

/** Returns a function from the results in both argument orders to their verdict. */
function checkerOf(conflict: Conflict, model: ModelSpec = {}) {
  return (value: Json, swapped = value) =>
    checkOwnConflict({ conflict, results: [{ value }, { value: swapped }] }, { model, readsJson: true }).verdict;
}

/** The base, local, remote and the correct result. */
type Merge = readonly [Json, Json, Json, Json];

/** In ascending order, because a merge may sort a list: a swap that happened to sort one would be no corruption. */
const words = (count: number) =>
  fc
    .uniqueArray(fc.stringMatching(/^[a-z]{3,6}$/), { minLength: count, maxLength: count })
    .map((all) => all.toSorted());
const row = (id: string, qty: number) => ({ id, qty });

const fieldMerges: fc.Arbitrary<Merge> = fc.oneof(
  words(2).map(([a = '', b = '']): Merge => [a, b, a, b]),
  words(1).map(([a = '']): Merge => [a, a, a, a]),
  fc.boolean().map((flag): Merge => [flag, flag, !flag, !flag]),
  fc.nat(99).map((n): Merge => [n, n + 2, n + 5, n + 7]),
  words(5).map(
    ([a, b, c, d, e]): Merge => [`${a} ${b} ${c}`, `${d} ${b} ${c}`, `${a} ${b} ${c} ${e}`, `${d} ${b} ${c} ${e}`],
  ),
  words(4).map(
    ([a = '', b = '', c = '', d = '']): Merge => [
      [a, b, c],
      [b, c],
      [a, b, c, d],
      [b, c, d],
    ],
  ),
  words(2).map(([a = '', b = '']): Merge => [[], [], [a, b], [a, b]]),
  words(3).map(
    ([a = '', b = '', c = '']): Merge => [
      [row(a, 1), row(b, 2)],
      [row(a, 3), row(b, 2)],
      [row(a, 1), row(b, 2), row(c, 4)],
      [row(a, 3), row(b, 2), row(c, 4)],
    ],
  ),
);

const recordOf = (fields: readonly Merge[]): Merge => {
  const version = (i: number) => Object.fromEntries(fields.map((field, n) => [`f${n}`, field[i] ?? null]));
  return [version(0), version(1), version(2), version(3)];
};
const records = (field: fc.Arbitrary<Merge>) => fc.array(field, { minLength: 1, maxLength: 3 }).map(recordOf);
const merges = records(fc.oneof(fieldMerges, records(fieldMerges))).filter(
  ([base, , , merged]) => textOf(base) !== textOf(merged),
);

function retyped(value: Json): readonly Json[] {
  if (isArray(value)) return [{ ...value } as unknown as Json, value.join(), [value]];
  if (isObject(value)) return [Object.values(value), JSON.stringify(value)];
  return [typeof value === 'string' ? [value] : String(value), { value }, null];
}

/** Every way to drop, retype or swap one part of the value. */
function corruptions(value: Json): readonly Json[] {
  if (typeof value === 'string') {
    const parts = value.split(' ');
    return [...retyped(value), parts.slice(1).join(' '), parts.slice(0, -1).join(' '), parts.toReversed().join(' ')];
  }
  if (typeof value !== 'object' || value === null)
    return [...retyped(value), typeof value === 'number' ? value + 1 : !value];

  const entries = Object.entries(value);
  const rebuild = (changed: typeof entries): Json =>
    isArray(value) ? changed.map(([, part]) => part) : Object.fromEntries(changed);
  const changes = entries.flatMap(([name, part], i) => [
    entries.toSpliced(i, 1),
    ...corruptions(part).map((corrupt) => entries.with(i, [name, corrupt])),
    ...entries.slice(0, i).map(([otherName, other], j) => entries.with(i, [name, other]).with(j, [otherName, part])),
  ]);
  return [...retyped(value), ...changes.map(rebuild)];
}

it('a correct result is green, and no result with a dropped, retyped or swapped part is', {
  tags: 'long',
}, async () => {
  const property = fc.property(merges, ([base, local, remote, merged]) => {
    const verdictOn = checkerOf({ base, siblings: [local, remote] });
    expect(verdictOn(merged).tone).toBe('good');

    const wrong = corruptions(merged).filter((value) => textOf(value) !== textOf(merged));
    expect(wrong.length).toBeGreaterThan(3);
    expect(wrong.filter((value) => verdictOn(value).tone === 'good')).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

/** A conflict about one item, with its correct result and results that bring back, duplicate or lose that item. */
interface ItemMerge {
  readonly base: Json;
  readonly siblings: readonly Json[];
  readonly right: Json;
  readonly wrong: readonly Json[];
  readonly model: ModelSpec;
}

const note = (id: string, text = `note about ${id}`) => ({ id, text });
type Note = ReturnType<typeof note>;

const collectionOf = (isMap: boolean, notes: readonly Note[]): Json =>
  isMap ? Object.fromEntries(notes.map(({ id, text }) => [id, { text }])) : notes;

const TOMBSTONE_FORMS: readonly ((ids: readonly string[]) => Json)[] = [
  (ids) => ids,
  (ids) => ids.map((id) => ({ noteId: id, by: 'phone' })),
  (ids) => Object.fromEntries(ids.map((id) => [id, '2026-03-01T09:00:00Z'])),
];

const markerMerges = fc
  .record({
    ids: words(3),
    isMap: fc.boolean(),
    form: fc.constantFrom(...TOMBSTONE_FORMS),
    edit: fc.constantFrom('removes an old item', 'removes a new item', 'restores an item'),
  })
  .map(({ ids: [a = '', b = '', c = ''], isMap, form, edit }): ItemMerge => {
    const version = (ids: string[], gone: string[]) => ({
      notes: collectionOf(
        isMap,
        ids.map((id) => note(id)),
      ),
      gone: form(gone),
    });
    const model = { fields: { notes: { type: isMap ? 'map' : 'keyed-list', tombstones: 'gone' } } } as const;
    if (edit === 'restores an item') {
      const siblings = [version([a, b], []), version([b, c], [a])];
      const wrong = [version([b, c], [a]), version([b, c], []), version([a, b, c], [a])];
      return { base: version([b], [a]), siblings, right: version([a, b, c], []), wrong, model };
    }

    const base = version(edit === 'removes an old item' ? [a, b] : [b], []);
    const siblings = [version([b], [a]), version([a, b, c], [])];
    const wrong = [version([a, b, c], [a]), version([a, b, c], []), version([b, c], []), version([b], [a])];
    return { base, siblings, right: version([b, c], [a]), wrong, model };
  });

const moveMerges = fc
  .record({ ids: words(3), isMap: fc.boolean(), isNested: fc.boolean(), isEdited: fc.boolean() })
  .map(({ ids: [a = '', b = '', c = ''], isMap, isNested, isEdited }): ItemMerge => {
    const version = (inbox: Note[], archive: Note[]): Json => {
      const first = collectionOf(isMap, [...inbox, note(b)]);
      const second = collectionOf(isMap, [...archive, note(c)]);
      const columns = [first, second].map((notes, id) => ({ id, notes }));
      return isNested ? { columns } : { inbox: first, archive: second };
    };
    const old = note(a);
    const edited = isEdited ? note(a, 'rewritten') : old;
    const wrong = [version([edited], [old]), version([edited], []), version([], [])];
    return {
      base: version([old], []),
      siblings: [version([], [old]), version([edited], [])],
      right: version([], [edited]),
      wrong: isEdited ? [...wrong, version([], [old])] : wrong,
      model: {},
    };
  });

it('a merge that follows an item to its tombstone or new place ranks above one that does not', {
  tags: 'long',
}, async () => {
  const drawn = fc.record({
    merge: fc.oneof(markerMerges, moveMerges),
    hasBase: fc.boolean(),
    isSwapped: fc.boolean(),
  });
  const property = fc.property(drawn, ({ merge: { base, siblings, right, wrong, model }, hasBase, isSwapped }) => {
    const conflict = { base: hasBase ? base : undefined, siblings: isSwapped ? siblings.toReversed() : siblings };
    const verdictOn = checkerOf(conflict, model);
    const toneOf = (value: Json) => verdictOn(value).tone;
    const isRestoration = textOf(propertyOf(base, 'gone')).length > '[]'.length;

    // Without a base, a restoration looks like the other side's removal, and a move like two additions.
    if (!hasBase && isRestoration) return;
    if (!hasBase && model.fields === undefined) expect(toneOf(wrong[0] ?? null)).not.toBe('good');
    else expect([right, ...wrong].map(toneOf)).toEqual(['good', ...wrong.map(() => 'bad')]);
  });
  await fc.assert(property, { seed: 1, numRuns: 150 });
});

it.each<[Json, Json[], Json, string, string]>([
  [
    { n: 1, sum: 1 },
    [
      { n: 2, sum: 1 },
      { n: 1, sum: 1 },
    ],
    { n: 2, sum: 2 },
    'neutral',
    'sum is 2, which no side wrote. Fill in Expected',
  ],
  ['a', ['b', 'c'], 'conflict', 'neutral', 'Cannot judge'],
  [1, [1, 1], 1, 'neutral', 'neither side edited anything'],
  ['a', ['b', 'c'], 'c', 'warning', '1 overruled'],
  [{ n: 1 }, [{ n: 2 }, { n: 1 }], { n: '2' }, 'bad', 'n was a number, and has become a string'],
  [{ n: '[1,2]' }, [{ n: '[1]' }, { n: '[1,2,3]' }], { n: '[1, 3]' }, 'good', 'none lost'],
  [{ n: '[1,2]' }, [{ n: '[1]' }, { n: '[1,2,3]' }], { n: [1, 3] }, 'bad', 'in place of JSON text'],
  [
    { updatedAt: 1, tags: ['a'] },
    [
      { updatedAt: 1, tags: ['a'] },
      { updatedAt: 2, tags: [] },
    ],
    { updatedAt: 1, tags: ['b'] },
    'bad',
    '1 lost, and 1 other value is unexplained. The most serious: remote set updatedAt',
  ],
  [
    { updatedAt: 1, steps: ['a', 'b'] },
    [
      { updatedAt: 1, steps: ['a', 'b'] },
      { updatedAt: 2, steps: ['b', 'a'] },
    ],
    { updatedAt: 1, steps: ['a', 'b'] },
    'bad',
    ': remote set the order of steps',
  ],
])('base %j, siblings %j and result %j are %s', (base, siblings, merged, tone, text) => {
  expect(checkerOf({ base, siblings })(merged)).toMatchObject({ tone, text: expect.stringContaining(text) });
});

const RECIPE = 'boil water\nadd rice\nwait\n';
const SALTED = 'boil salted water\nadd rice\nwait\n';

it.each([
  ['boil water\nadd rice\n', 'boil salted water\nadd rice', 'good', 'none lost'],
  ['boil water\nadd rice\n', SALTED, 'bad', 'remote removed "wait" in line 3, but the result still has it'],
  ['boil water now\nadd rice\nwait\n', SALTED, 'bad', 'remote added "now" in line 1'],
  ['boil water\n  add rice\nwait\n', SALTED, 'bad', 'remote added "  " in line 2'],
  ['boil water\n  add rice\nwait\n', 'boil salted water\n  add rice\nwait\n', 'good', 'none lost'],
  ['stir\n', 'stir\n', 'warning', 'overruled'],
  [`${RECIPE}eat\n`, 'boil salted water\nwait\neat\n', 'bad', 'the word "add" is missing'],
  [`${RECIPE}eat\n`, `${SALTED}eat\neat\n`, 'bad', 'the line "eat" is repeated'],
  [`${RECIPE}eat\n`, `${SALTED}eat\nmerged by a robot\n`, 'neutral', 'not certain'],
  [`${RECIPE}eat\n`, 'boil salted water\nadd  rice\nwait\neat\n', 'neutral', 'not certain'],
  [`${RECIPE}eat\n`, `<<<<<<<\n${SALTED}=======\n${RECIPE}eat\n>>>>>>>`, 'warning', 'left unresolved'],
  [`${RECIPE}eat\n`, `<<<<<<<\n${SALTED}=======\n${RECIPE}>>>>>>>`, 'bad', 'remote added "eat"'],
])('with the remote text %j, the result %j is %s', (remote, merged, tone, text) => {
  const verdict = checkerOf({ base: RECIPE, siblings: [SALTED, remote] })(merged);
  expect(verdict).toMatchObject({ tone, text: expect.stringContaining(text) });
});

it('the edits of separate lines are green together, and red if either is missing', { tags: 'long' }, async () => {
  const line = fc.array(fc.constantFrom('a', 'bb', 'ab', '-'), { maxLength: 3 }).map((parts) => parts.join(' '));
  const block = fc.array(line, { maxLength: 3 });
  const property = fc.property(block, block, block, block, (top, newTop, end, newEnd) => {
    fc.pre(textOf(top) !== textOf(newTop) && textOf(end) !== textOf(newEnd));
    const join = (above: string[], below: string[]) =>
      [...above, 'one', 'two', 'three', 'four', ...below, 'end'].join('\n');
    const [local, remote] = [join(newTop, end), join(top, newEnd)];
    const verdictOn = checkerOf({ base: join(top, end), siblings: [local, remote] });

    expect([join(newTop, newEnd), local, remote].map((text) => verdictOn(text).tone)).toEqual(['good', 'bad', 'bad']);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

it('conflict markers that the user expects are green, although each device puts its own text first', () => {
  const marked = (...texts: string[]) => ({ value: `<<<<<<<\n${texts.join('\n=======\n')}\n>>>>>>>` });
  const run = { conflict: { base: 'a', siblings: ['b', 'c'] }, results: [marked('b', 'c'), marked('c', 'b')] } as const;
  const { verdict } = checkOwnConflict(run, { model: {}, expected: marked('b', 'c').value, readsJson: false });
  expect(verdict).toMatchObject({ tone: 'good', text: 'As expected.' });
});

const NOW_MS = 1_770_000_060_000;
const TASK = { name: 'mop', room: null, dueAt: 1_760_000_000_000, updatedAt: 1_760_000_000_000 };
const MOVED = { ...TASK, dueAt: 1_770_000_000_000, updatedAt: 1_765_000_000_000 };
const RENAMED = { ...TASK, name: 'dust', updatedAt: 1_766_000_000_000 };
const MERGED = { ...RENAMED, dueAt: MOVED.dueAt };

it.each<[object, string]>([
  [{ room: undefined, owner: null, photo: { $js: 'undefined', value: null } }, 'good'],
  [{ name: 'dust\n' }, 'good'],
  [{ updatedAt: '2026-02-02T02:41:00.000Z' }, 'good'],
  [{ name: 'mop\n', updatedAt: NOW_MS, owner: null }, 'bad'],
  [{ name: null }, 'bad'],
  [{ name: 'dust\n\n' }, 'not good'],
  [{ owner: '' }, 'not good'],
  [{ mergedAt: NOW_MS + 1 }, 'not good'],
  [{ dueAt: NOW_MS }, 'not good'],
  [{ deletedAt: NOW_MS }, 'not good'],
])('a result with %j is %s, also against an expected value', (change, tone) => {
  const result = { value: JSON.parse(JSON.stringify({ ...MERGED, ...change })), nowMs: NOW_MS };
  const run = { conflict: { base: TASK, siblings: [MOVED, RENAMED] }, results: [result, result] } as const;
  const [alone, compared] = [undefined, MERGED].map((expected) =>
    checkOwnConflict(run, { model: {}, expected, readsJson: true }),
  );

  expect(alone?.verdict.tone).toMatch(tone === 'not good' ? /bad|neutral/ : tone);
  expect(compared?.verdict.tone).toBe(tone === 'good' ? 'good' : 'bad');
  if (tone === 'good') expect([alone?.notes.length, compared?.notes.length]).not.toContain(0);
});

it('a result that depends on the argument order is not green, unless the roles are declared', () => {
  const conflict = { base: [], siblings: [['a'], ['b']] };
  const results = [
    ['a', 'b'],
    ['b', 'a'],
  ] as const;

  expect(checkerOf(conflict)(...results)).toMatchObject({
    tone: 'warning',
    text: expect.stringMatching(/^Two devices would end up different/),
  });
  expect(checkerOf(conflict, { winner: 'local' })(...results).tone).toBe('good');
});

it('the strongest ground decides, whichever source gave it first', () => {
  const ground = (kind: Ground['kind']): Ground => ({ kind, text: kind });
  const outcomeOf = (...grounds: Ground[]) => {
    expect(decideVerdict(grounds.toReversed())).toEqual(decideVerdict(grounds));
    return decideVerdict(grounds).outcome;
  };

  expect(outcomeOf(ground('kept'), ground('violation'))).toBe('counterexample');
  expect(outcomeOf(asQuestion('Is it a counter?'), ground('violation'))).toBe('inconclusive');
  expect(outcomeOf(ground('expected'), ground('violation'))).toBe('passed');
  expect(outcomeOf(ground('uncertain-call'), ground('unexpected'))).toBe('inconclusive');
  expect(outcomeOf(ground('loss'), ground('excused'))).toBe('passed');
});

const card = { id: 'k1', name: 'tax' };
const board = (todo: Json[], doing: Json[], done: Json[]) => ({ todo, doing, done });
const [TODO, DOING, DONE, EMPTY] = [
  board([card], [], []),
  board([], [card], []),
  board([], [], [card]),
  board([], [], []),
];

it.each<[Json, Json[], Json, string, string]>([
  ['a\nthe end', ['a\nthe very end', 'b\nthe very end'], 'b\nthe very end', 'good', 'none lost'],
  ['a\nthe end', ['a\nthe very end', 'b\nthe very end'], 'b\nthe very very end', 'bad', 'inserted "very"'],
  ['a\nthe end', ['a\nthe very end', 'a\none very end'], 'a\none very very end', 'bad', 'inserted "very"'],
  ['a\nb\nc', ['a\nx\nb\nc', 'a\nx\nb\nd'], 'a\nx\nx\nb\nd', 'bad', 'inserted "x"'],
  ['a\nb\nc', ['a\nx\nb\nc', 'a\nx\nb\nd'], 'a\nx\nb\nx\nd', 'neutral', 'not certain'],
  ['明日は東京で会議', ['今日は東京で会議', '明日は大阪で会議'], '今日は大阪で会議', 'good', 'none lost'],
  ['明日は東京で会議', ['今日は東京で会議', '明日は大阪で会議'], '今日は東京で会議', 'bad', 'changed "東京" to "大阪"'],
  [
    { t: '<b>a</b><i>b</i>' },
    [{ t: '<b>x</b><i>b</i>' }, { t: '<b>a</b><i>y</i>' }],
    { t: '<b>x</b><i>y</i>' },
    'good',
    'none lost',
  ],
  ['costs 3.5 now', ['costs 4.5 now', 'costs 3.7 now'], 'costs 4.7 now', 'neutral', 'no side wrote'],
  [TODO, [DOING, DONE], board([], [card], [card]), 'warning', 'but the result has both'],
  [TODO, [DOING, DONE], DONE, 'warning', 'follows only remote'],
  [TODO, [DOING, DONE], EMPTY, 'bad', '2 lost'],
  [TODO, [DONE, DONE], DONE, 'good', 'none lost'],
  [TODO, [DONE, TODO], EMPTY, 'bad', '1 lost'],
  [TODO, [DONE, EMPTY], EMPTY, 'warning', 'follows only remote'],
  [TODO, [DONE, EMPTY], DONE, 'warning', 'follows only local'],
  [
    { a: [card] },
    [
      { a: [], b: [card] },
      { a: [], c: [card] },
    ],
    { a: [], b: [card], c: [card] },
    'warning',
    'has both',
  ],
  [
    { a: { '.': { b: 1 } } },
    [{ a: { '.': { b: 2 } } }, { a: { '.': { b: 1 } } }],
    { a: { '.': { b: 1 } } },
    'bad',
    'a["."].b',
  ],
])('with the base %j and the sides %j, the result %j is %s', (base, siblings, merged, tone, text) => {
  expect(checkerOf({ base, siblings })(merged)).toMatchObject({ tone, text: expect.stringContaining(text) });
});

function headlineOn(conflict: Conflict, expected: Json, value: Json, model: ModelSpec = {}): string {
  const result = { value, nowMs: NOW_MS };
  return checkOwnConflict({ conflict, results: [result, result] }, { model, expected, readsJson: true }).verdict.text;
}

it('the headline names what it tolerates, and a time from the base or from a new item is required', () => {
  const conflict = { base: TASK, siblings: [MOVED, RENAMED] };
  const stamped = { ...MERGED, updatedAt: NOW_MS };
  expect(headlineOn(conflict, MERGED, { ...stamped, owner: null })).toBe('As expected, except updatedAt and owner.');
  expect(headlineOn(conflict, { ...MERGED, updatedAt: TASK.updatedAt }, stamped)).toMatch(
    /^Not as expected: updatedAt/,
  );

  const added = { base: { tasks: [] }, siblings: [{ tasks: [MERGED] }, { tasks: [] }] };
  const model = { fields: { 'tasks[].updatedAt': { type: 'version', stamped: true } } } as const;
  expect(headlineOn(added, { tasks: [MERGED] }, { tasks: [stamped] })).toMatch(/^Not as expected/);
  expect(headlineOn(added, { tasks: [MERGED] }, { tasks: [stamped] }, model)).toMatch(/^As expected, except tasks/);
});

it('the headline still names an item that came back once there is an expected value', () => {
  const [a, b] = [row('a', 1), row('b', 1)];
  const headline = headlineOn({ base: [a, b], siblings: [[a], [a, b]] }, [a], [b, a]);
  expect(headline).toMatch(/^Not as expected: local removed item "b"/);
});
