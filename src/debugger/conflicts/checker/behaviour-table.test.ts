// Tests the behaviour table, what excuses its rows, and the evidence that a pass needs.
// @module-tag long
import { describe, expect, it } from 'vitest';
import type { MergeCheckInput } from './check-input';
import { runMergeCheck } from './check-merge';
import { reportText } from './report';

type Trip = { readonly stops: readonly string[] };
type Fields = Readonly<Record<string, string | number>>;

const check = (input: MergeCheckInput, module?: object) => runMergeCheck({ conflicts: 100, ...input }, { module });
const mergeSet = (o: readonly string[], a: readonly string[], b: readonly string[]) =>
  [...new Set([...a, ...b])].filter((x) => !o.includes(x) || (a.includes(x) && b.includes(x))).sort();

const TRIP = {
  base: { stops: ['Lyon'] },
  siblings: [{ stops: ['Lyon', 'Nice'] }, { stops: ['Lyon', 'Pau'] }],
  model: { fields: { stops: 'set' } },
} as const;
const EMPTIED = 'stops: local empties it, remote adds an item';
const mergeTrip = (base: Trip, local: Trip, remote: Trip) => ({
  stops: base.stops.length > 0 && local.stops.length === 0 ? [] : mergeSet(base.stops, local.stops, remote.stops),
});

describe('a row marked as intended', () => {
  it('leads the table until it is marked, and is then named by the pass', async () => {
    const first = await check(TRIP, mergeTrip);
    expect(first.text).toMatch(/\n\nCounterexample\. mergeTrip loses data in 1 of \d+ situations\.\n/);
    expect(first.table[0]).toMatchObject({
      situation: EMPTIED,
      outcomes: ['kept', 'lost'],
      problem: '"Pau" is missing',
      example: { base: ['Lyon', 'Nice'], siblings: [[], ['Lyon', 'Nice', 'Pau']], merged: [] },
    });
    const marked = await check({ ...TRIP, model: { ...TRIP.model, intended: [EMPTIED] } }, mergeTrip);
    expect(marked.text).toMatch(
      /\n\nPassed.*excuses a loss in 1 of.*local empties it, remote adds an item +kept +lost +intended/s,
    );
  });

  it('does not excuse the same loss on the other side', async () => {
    const module = (base: Trip, local: Trip, remote: Trip) =>
      remote.stops.length === 0 ? mergeTrip(base, remote, local) : mergeTrip(base, local, remote);
    const { verdict, table } = await check({ ...TRIP, model: { ...TRIP.model, intended: [EMPTIED] } }, module);
    expect([verdict, table[0]?.situation]).toEqual(['counterexample', 'stops: local adds an item, remote empties it']);
  });

  it.each(['stops', `**${EMPTIED}**`, `${EMPTIED}.`])('must be the title of a row, unlike %s', async (title) => {
    await expect(check({ ...TRIP, model: { intended: [title] } }, mergeTrip)).rejects.toThrow('title of a row');
  });

  it('may be copied with the spaces that follow it in the report', async () => {
    const { verdict } = await check({ ...TRIP, model: { ...TRIP.model, intended: [`${EMPTIED}  `] } }, mergeTrip);
    expect(verdict).toBe('passed');
  });
});

it('an inferred last-write-wins design passes only after its losses are accepted, and every pass names them', async () => {
  const note = (value: number, ts: number) => ({ value, ts: 1_770_000_000_000 + ts });
  const input = { base: note(1, 0), siblings: [note(5, 1), note(7, 2)] };
  type Note = typeof input.base;
  const module = (a: Note, b: Note) => ((a.ts - b.ts || a.value - b.value) > 0 ? a : b);
  const first = await check(input, module);
  expect(first.text).toMatch(
    /\n\nInconclusive.*\nThe suggested model would allow: value: the later side wins.*taken whole from the later side/s,
  );
  expect((await check({ ...input, ...first.suggestion }, module)).text).toMatch(
    /\n\nPassed.*value: the later side wins/s,
  );
});

it.each([
  [['ann', 'bob', 'cy', 'dee'], 'lost'],
  [['wordsRead', 'quizzesTaken', 'tasksDone', 'daysActive'], 'note'],
])('dropping a new key among the numbers %j has the status %s', async (keys, status) => {
  const numbers = (n: number) => Object.fromEntries(keys.map((key) => [key, n]));
  const module = (a: Fields, b: Fields) =>
    Object.fromEntries(keys.map((key) => [key, Math.max(Number(a[key] ?? 0), Number(b[key] ?? 0))]));
  const { table } = await check({ base: numbers(1), siblings: [numbers(2), numbers(3)] }, module);
  expect(table.find(({ situation }) => situation.startsWith('$: only local adds a key'))?.status).toBe(status);
});

it('a counterexample does not ask a function that merges field by field to drop an edit', async () => {
  const day = (wordCount: number, quizCount: number) => ({ day: { wordCount, quizCount } });
  type Day = ReturnType<typeof day>;
  const { model, table } = await check(
    { base: day(10, 4), siblings: [day(15, 4), day(12, 5)] },
    (one: Day, other: Day) =>
      day(Math.max(one.day.wordCount, other.day.wordCount), Math.max(one.day.quizCount, other.day.quizCount)),
  );
  expect(model.find(({ path }) => path === 'day')?.spec).toEqual({ type: 'record' });
  expect(table.map(({ status }) => status)).not.toContain('failed');
});

it('a loss that depends on the timestamps says so, for every field', async () => {
  const task = (done: boolean, tag: string, age: number) => ({ done, tags: [tag], updatedAt: 1_770_000_000_000 + age });
  const input = { base: task(false, 'a', 0), siblings: [task(true, 'a', 5), task(false, 'b', 9)] };
  const { table } = await check(input, (local: typeof input.base, remote: typeof input.base) =>
    local.updatedAt > remote.updatedAt ? local : remote,
  );
  const losses = table.filter(({ status }) => status === 'lost').map(({ situation }) => situation);
  expect(losses).toContain('done, tags: local changes it, remote changes another field (remote later, or vice versa)');
  expect(losses.filter((situation) => !/later|same time/.test(situation))).toEqual([]);
});

it('the report on a wide record with many losses has at most 40 lines', { tags: 'nightly' }, async () => {
  const fields = Array.from({ length: 12 }, (_, i) => [
    `${'abcdefghijkl'[i]}Field`,
    [['x'], 'text', 3, { k1: 'v' }][i % 4],
  ]);
  const base = Object.fromEntries(fields);
  const report = await check({
    base,
    siblings: [
      { ...base, bField: 'other' },
      { ...base, aField: [] },
    ],
    mergeFunction: '(base, [a, b]) => { for (let i = 0; i < 20; i++) console.log("a\\nb"); return base; }',
  });
  expect(reportText(report, true).split('\n').length).toBeGreaterThan(60);
  expect(report.text.split('\n').length).toBeLessThan(40);
});

describe('a pass needs evidence', () => {
  const STOCK = { base: 10, siblings: [7, 12], model: { fields: { $: 'counter' }, declines: true } } as const;

  it('so a function that throws in most conflicts is inconclusive', async () => {
    const module = (base: number, a: number, b: number) => {
      if ((a + b) % 4 !== 0) throw new Error('cannot merge');
      return a + b - base;
    };
    expect((await check(STOCK, module)).text).toMatch(/\n\nInconclusive.*declined or threw in \d+ of \d+ conflicts/s);
  });

  it('which a text merge has if it declines only overlapping edits', async () => {
    const module = (base: string, ours: string, theirs: string) => {
      const [o = [], a = [], b = []] = [base, ours, theirs].map((text) => text.split('\n'));
      if (ours === base || theirs === base) return ours === base ? theirs : ours;
      const isClash =
        a.length !== o.length || b.length !== o.length || o.some((line, i) => new Set([line, a[i], b[i]]).size > 2);
      return isClash ? undefined : o.map((line, i) => (a[i] === line ? b[i] : a[i])).join('\n');
    };
    const model = { fields: { $: { type: 'text', inPlace: true } }, declines: true } as const;
    const { verdict, situations, text } = await check(
      { base: 'a\nb\nc\nd', siblings: ['A\nb\nc\nd', 'a\nb\nc\nD'], model },
      module,
    );
    expect(situations['left unresolved']).toBeGreaterThan(50);
    expect(verdict, text).toBe('passed');
  });

  it('so a call without a required argument is inconclusive, unless the signature gives it', async () => {
    const module = (base: number, local: number, remote: number, limit: number) =>
      local + remote - base > limit ? 0 : local + remote - base;
    expect((await check(STOCK, module)).text).toMatch(/\n\nInconclusive.*leaves out limit\./s);
    expect((await check({ ...STOCK, signature: '(base, local, remote, 20)' }, module)).verdict).toBe('counterexample');
    const optional = (base: number, local: number, remote: number, log?: () => void) =>
      log?.() ?? local + remote - base;
    expect((await check(STOCK, optional)).verdict).toBe('passed');
  });
});

it('JSON inside a field’s string is edited as JSON, and a counterexample gives it back as text', async () => {
  const input = { base: { tags: '["a"]' }, siblings: [{ tags: '["a","b"]' }, { tags: '[]' }] };
  const { table, counterexample } = await check({
    ...input,
    mergeFunction:
      '(o, [a, b]) => ({ tags: JSON.stringify([...new Set([a, b].flatMap((x) => JSON.parse(x.tags)))].sort()) })',
  });
  expect(table[0]?.outcomes).toContain('brought back');
  expect(counterexample).toMatchObject({ ...input, merged: { tags: '["a","b"]' } });
});

it('a time that the function stamps is listed once, even if generated edits overtake it', async () => {
  const input = {
    base: { stops: ['Lyon'], updatedAt: '2026-01-01T10:00:00Z' },
    siblings: [
      { stops: ['Lyon', 'Nice'], updatedAt: '2026-01-01T11:00:00Z' },
      { stops: [], updatedAt: '2026-01-01T12:00:00Z' },
    ],
    model: TRIP.model,
  };
  const module = (o: Trip, a: Trip, b: Trip) => ({
    stops: mergeSet(o.stops, a.stops, b.stops),
    updatedAt: '2026-01-02T00:00:00Z',
  });
  const { verdict, selfSet, text } = await check({ ...input, ...(await check(input, module)).suggestion }, module);
  expect([verdict, selfSet], text).toEqual(['passed', ['updatedAt']]);
});

it('last write wins with a new stamp passes after one suggestion, and the table shows every field', async () => {
  const saved = (xp: number, name: string, age: number) => ({ xp, name, updatedAt: 1_770_000_000_000 + age });
  const input = { base: saved(10, 'Al', 0), siblings: [saved(15, 'Al', 5), saved(12, 'Bo', 9)] };
  const module = (local: typeof input.base, remote: typeof input.base) => ({
    ...saved(Math.max(local.xp, remote.xp), (local.updatedAt >= remote.updatedAt ? local : remote).name, 100),
  });
  const { verdict, text } = await check({ ...input, ...(await check(input, module)).suggestion }, module);
  expect([verdict, text]).toEqual(['passed', expect.stringMatching(/xp: only local lowers it/)]);
  const asClock = await check({ ...input, model: { fields: { xp: 'timestamp' } } }, module);
  expect(asClock.table.map(({ situation }) => situation).join()).toMatch(/xp: only local lowers it/);
});

it.each<[string, object, RegExp]>([
  [
    'watermelondb',
    (_table: string, _local: Fields, _remote: Fields, { best }: Fields) => ({ best }),
    /lacks the record’s id/,
  ],
  ['pouchdb', (a: Fields) => ({ ...a, _rev: '3-new' }), /lacks the _id and _rev/],
])(
  'a %s resolver whose result the library would not store gets a counterexample',
  async (signature, module, message) => {
    const { text } = await check({ base: { best: 1 }, siblings: [{ best: 5 }, { best: 2 }], signature }, module);
    expect(text).toMatch(new RegExp(`\n\nCounterexample.*${message.source}`));
  },
);

it.each([
  ['a.version === b.version', 'counterexample'],
  ['a.stock === b.stock', 'passed'],
])('an RxDB handler in the sandbox whose isEqual is %s gets the verdict %s', async (isEqual, expected) => {
  const { verdict, text } = await check({
    base: { stock: 10, version: 1 },
    siblings: [
      { stock: 7, version: 2 },
      { stock: 12, version: 2 },
    ],
    signature: 'rxdb',
    model: { fields: { stock: 'counter', version: 'version' } },
    mergeFunction: `export const handler = {
      isEqual: (a, b) => ${isEqual},
      resolve: ({ assumedMasterState: o, realMasterState: r, newDocumentState: l }) =>
        ({ ...r, stock: l.stock + r.stock - o.stock, version: Math.max(l.version, r.version) }),
    };`,
  });
  expect(verdict, text).toBe(expected);
});
