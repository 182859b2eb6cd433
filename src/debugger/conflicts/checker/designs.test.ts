// Checks a correct and a buggy merge for each common data design. The correct merge may pass only with the model that
// the checker suggests.
// @module-tag nightly
import { describe, expect, it } from 'vitest';
import type { MergeCheckInput } from './check-input';
import { runMergeCheck } from './check-merge';

const HELPERS = `
const text = (x) => String(JSON.stringify(x));
const greater = (x, y) => (text(x) > text(y) ? x : y);
const later = (s, t, x, y) => (s > t ? x : s < t ? y : greater(x, y));
const register = (o, a, b) => (text(a) === text(o) ? b : text(b) === text(o) ? a : greater(a, b));
const union = (x, y) => [...new Set([...x, ...y])].sort();
const byKey = (key, items, pick) => {
  const all = new Map();
  for (const item of items) all.set(key(item), all.has(key(item)) ? pick(all.get(key(item)), item) : item);
  return [...all.values()];
};
const newer = (x, y) => later(x.updatedAt, y.updatedAt, x, y);
`;

interface Design {
  readonly values: readonly [base: unknown, ...siblings: unknown[]];
  /** The merge, as an expression over the base `o` and the siblings `a` and `b`. */
  readonly merge: string;
  /** Text that the checker's suggested model must contain. Omitted if the inferred model is already right. */
  readonly suggests?: string;
  readonly bug: readonly [correct: string, wrong: string];
}

const T = 1_770_000_000_000;
const addresses = (...clocks: readonly [unknown, unknown, unknown]): Design['values'] => [
  { street: 'Mill', city: 'Leeds', zz: clocks[0] },
  { street: 'Kiln', city: 'Leeds', zz: clocks[1] },
  { street: 'Mill', city: 'York', zz: clocks[2] },
];
const note = (id: string, title: string, age: number) => ({ id, title, updatedAt: T + age });

const DESIGNS: Record<string, Design> = {
  'last write wins on a Lamport clock': {
    values: addresses(7, 8, 9),
    merge: 'later(a.zz, b.zz, a, b)',
    suggests: '{"type":"lww","by":"zz"}',
    bug: ['a.zz, b.zz', 'text(a.zz), text(b.zz)'],
  },
  'last write wins on Postgres times': {
    values: addresses('2026-04-02 06:00:00.123456+00', '2026-04-02 09:00:00.5+02', '2026-04-02 09:30:00+02'),
    merge: 'later(...[a, b].map(({ zz }) => Date.parse(zz.replace(" ", "T") + ":00")), a, b)',
    suggests: '{"type":"lww","by":"zz"}',
    bug: ['Date.parse(zz.replace(" ", "T") + ":00")', 'zz'],
  },
  'last write wins on a hybrid logical clock': {
    values: addresses(`${T}:0:ann`, `${T}:1:bob`, `${T + 5}:0:ann`),
    merge: 'later(...[a, b].map(({ zz }) => zz.replace(/:\\d+:/, (n) => n.padStart(9))), a, b)',
    suggests: '{"type":"lww","by":"zz"}',
    bug: ['n.padStart(9)', 'n'],
  },
  'last write wins on a clock object': {
    values: addresses({ wall: T, counter: 0 }, { wall: T, counter: 1 }, { wall: T + 1, counter: 0 }),
    merge: 'later(a.zz.wall - b.zz.wall || a.zz.counter - b.zz.counter, 0, a, b)',
    suggests: '{"type":"lww","by":"zz"}',
    bug: [' || a.zz.counter - b.zz.counter', ''],
  },
  'a tie-break that does not trust the writer id': {
    values: [
      { value: 'a', ts: T, node: 'n1' },
      { value: 'b', ts: T + 1, node: 'n1' },
      { value: 'c', ts: T + 2, node: 'n2' },
    ],
    merge: 'a.ts === b.ts ? later(a.node, b.node, a, b) : a.ts > b.ts ? a : b',
    bug: ['later(a.node, b.node, a, b)', '(a.node > b.node ? a : b)'],
  },
  'a clock beside each field': {
    values: [
      { name: 'Al', nameAt: T, city: 'Ayr', cityAt: T },
      { name: 'Bo', nameAt: T + 5, city: 'Ayr', cityAt: T },
      { name: 'Al', nameAt: T, city: 'Ely', cityAt: T + 9 },
    ],
    merge:
      'Object.fromEntries(["name", "city"].flatMap((f) => [[f, later(a[f + "At"], b[f + "At"], a[f], b[f])], [f + "At", Math.max(a[f + "At"], b[f + "At"])]]))',
    bug: ['later(a[f + "At"], b[f + "At"]', 'later(a.nameAt, b.nameAt'],
  },
  'a map of field clocks': {
    values: [
      { name: 'Al', qty: 1, clocks: { name: 1, qty: 1 } },
      { name: 'Bo', qty: 1, clocks: { name: 2, qty: 1 } },
      { name: 'Al', qty: 4, clocks: { name: 1, qty: 3 } },
    ],
    merge:
      '["name", "qty"].reduce((m, f) => ({ ...m, [f]: later(a.clocks[f], b.clocks[f], a[f], b[f]), clocks: { ...m.clocks, [f]: Math.max(a.clocks[f], b.clocks[f]) } }), {})',
    suggests: '"by":"clocks.*"',
    bug: ['Math.max', 'Math.min'],
  },
  'a list with timed tombstones': {
    values: [
      { notes: [note('n1', 'tea', 0), note('n2', 'jam', 0)], gone: [] },
      { notes: [note('n1', 'tea', 0)], gone: [{ noteId: 'n2', at: T + 5 }] },
      { notes: [note('n1', 'oil', 7), note('n2', 'jam', 0)], gone: [] },
    ],
    merge: `((gone) => ({ gone, notes: byKey((n) => n.id, [...a.notes, ...b.notes], newer).filter((n) => !gone.some((g) => g.noteId === n.id && g.at >= n.updatedAt)) }))
      (byKey((g) => g.noteId, [...a.gone, ...b.gone], (x, y) => later(x.at, y.at, x, y)))`,
    bug: ['[...a.gone, ...b.gone]', 'a.gone'],
  },
  'soft deletion': {
    values: [
      [{ ...note('n1', 'tea', 0), deleted: false }],
      [{ ...note('n1', 'tea', 3), deleted: true }],
      [{ ...note('n1', 'jam', 7), deleted: false }],
    ],
    merge: 'byKey((n) => n.id, [...a, ...b], (x, y) => (x.deleted === y.deleted ? newer(x, y) : x.deleted ? x : y))',
    suggests: '"conflict":"remove-wins"',
    bug: ['x.deleted ? x : y', 'x.deleted ? y : x'],
  },
  'version = max + 1': {
    values: [
      { name: 'Al', city: 'Ayr', version: 3 },
      { name: 'Bo', city: 'Ayr', version: 4 },
      { name: 'Al', city: 'Ely', version: 4 },
    ],
    merge:
      '({ name: register(o.name, a.name, b.name), city: register(o.city, a.city, b.city), version: Math.max(a.version, b.version) + 1 })',
    suggests: '"version":"version"',
    bug: ['b.city)', 'b.city) || o.city'],
  },
  'last write wins, with a number that only rose': {
    values: [
      { title: 'Dune', page: 10, updatedAt: T },
      { title: 'Emma', page: 10, updatedAt: T + 1 },
      { title: 'Dune', page: 55, updatedAt: T + 9 },
    ],
    merge: '({ ...newer(a, b) })',
    suggests: '{"type":"lww","by":"updatedAt"}',
    bug: [' })', ', page: a.page })'],
  },
  'a nested key': {
    values: [
      [{ product: { _id: 'p1', name: 'tea' }, qty: 1 }],
      [{ product: { _id: 'p1', name: 'tea' }, qty: 3 }],
      [
        { product: { _id: 'p2', name: 'jam' }, qty: 1 },
        { product: { _id: 'p1', name: 'tea' }, qty: 1 },
      ].reverse(),
    ],
    merge: `byKey((l) => l.product._id, [...a, ...b], (x) => x).flatMap(({ product }) => {
      const [z, x, y] = [o, a, b].map((list) => list.find((l) => l.product._id === product._id));
      return z && !(x && y) ? [] : { product, qty: (x?.qty ?? 0) + (y?.qty ?? 0) - (z?.qty ?? 0) };
    })`,
    bug: ['(l) => l.product._id,', '(l) => l.product,'],
  },
  'declining to merge': {
    values: [
      { name: 'Al', city: 'Ayr' },
      { name: 'Bo', city: 'Ayr' },
      { name: 'Al', city: 'Ely' },
    ],
    merge:
      'Object.keys(o).some((f) => new Set([o[f], a[f], b[f]]).size > 2) ? null : Object.fromEntries(Object.keys(o).map((f) => [f, register(o[f], a[f], b[f])]))',
    suggests: '"declines":true',
    bug: ['register(o[f], a[f], b[f])', 'a[f]'],
  },
};

describe.each(Object.entries(DESIGNS))('%s', (_, { values: [base, ...siblings], merge, suggests, bug }) => {
  const input = (body: string): MergeCheckInput => ({
    base,
    siblings,
    conflicts: 200,
    mergeFunction: `(o, [a, b]) => { ${HELPERS} return ${body}; }`,
  });

  it('the checker passes the correct merge and finds a counterexample for the buggy one', async () => {
    const first = await runMergeCheck(input(merge));
    if (suggests === undefined) expect(first.verdict, first.text).not.toBe('counterexample');
    else
      expect([first.verdict, JSON.stringify(first.suggestion)], first.text).toEqual([
        'inconclusive',
        expect.stringContaining(suggests),
      ]);
    const accepted = await runMergeCheck({ ...input(merge), ...first.suggestion });
    expect(accepted.verdict, accepted.text).toBe('passed');
    for (const suggestion of [first.suggestion, undefined]) {
      const { verdict, text } = await runMergeCheck({ ...input(merge.replace(...bug)), ...suggestion });
      expect(verdict, text).toBe('counterexample');
    }
  });
});
