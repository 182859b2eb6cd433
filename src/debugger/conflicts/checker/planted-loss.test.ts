// Plants one kind of loss into the correct merge of a generated shape. The table must show it, and no accepted
// suggestion may pass without naming it.
// @module-tag nightly
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Json } from '#store/protocol/value.ts';
import { runMergeCheck } from './check-merge';
import { isLoss } from './observations';
import { type MergeReport, tableRows } from './report';

type Value = Json | undefined;
type Merge = (base: Value, a: Value, b: Value) => Value;
type Entries = Map<string, Json>;
type Kind = 'register' | 'counter' | 'set' | 'list' | 'map';

/** A field with its name, its base and sibling values, and its correct merge. */
interface Shape {
  readonly name: string;
  readonly kind: Kind;
  readonly values: readonly [Json, Json, Json];
  readonly merge: Merge;
}

const text = (value: Value) => JSON.stringify(value) ?? '';
const register: Merge = (o, a, b) => (text(a) === text(o) ? b : text(b) === text(o) || text(a) > text(b) ? a : b);
const fieldsOf = (value: Value): Entries => new Map(Object.entries(value ?? {}));

function entriesOf(kind: Kind, value: Value): Entries {
  if (kind === 'map') return fieldsOf(value);
  return new Map(
    [...fieldsOf(value).values()].map((item) => [text(kind === 'set' ? item : fieldsOf(item).get('id')), item]),
  );
}

/** A three-way merge in which a removal wins over an update. */
const collection =
  (kind: Kind): Merge =>
  (...values) => {
    const [o, a, b] = values.map((value) => entriesOf(kind, value)) as [Entries, Entries, Entries];
    const ids = [...new Set([...a.keys(), ...b.keys()])].filter((id) => !o.has(id) || (a.has(id) && b.has(id))).sort();
    const entries = ids.map((id) => [id, register(o.get(id), a.get(id), b.get(id)) ?? null] as const);
    return kind === 'map' ? Object.fromEntries(entries) : entries.map(([, item]) => item);
  };

const sizeOf = (value: Value) => fieldsOf(value).size;
const COLLECTIONS: readonly Kind[] = ['set', 'list', 'map'];

const LOSSES: Record<string, { kinds: readonly Kind[]; action: RegExp; plant: (merge: Merge) => Merge }> = {
  'ignores the remote side': {
    kinds: ['register', 'counter', ...COLLECTIONS],
    action: /only remote (changes|adds)/,
    plant: () => (_, a) => a,
  },
  'undoes a change to an empty value': {
    kinds: ['register', 'counter'],
    action: /only local clears it/,
    plant: (merge) => (o, a, b) => merge(o, a || o, b || o),
  },
  'keeps one of two changes': { kinds: ['counter'], action: /both change it/, plant: () => register },
  'brings removed items back': {
    kinds: COLLECTIONS,
    action: /only local removes/,
    plant: (merge) => (_, a, b) => merge(undefined, a, b),
  },
  'drops additions if the other side is empty': {
    kinds: COLLECTIONS,
    action: /local empties it, remote adds/,
    plant: (merge) => (o, a, b) => (sizeOf(o) > 0 && sizeOf(a) === 0 ? a : merge(o, a, b)),
  },
  'undoes the emptying of a collection': {
    kinds: COLLECTIONS,
    action: /only remote empties it/,
    plant: (merge) => (o, a, b) => merge(o, a, sizeOf(b) === 0 ? o : b),
  },
  'drops one of two additions': {
    kinds: COLLECTIONS,
    action: /both add a different (item|key)/,
    plant: (merge) => (o, a, b) => (sizeOf(a) > sizeOf(o) && sizeOf(b) > sizeOf(o) ? a : merge(o, a, b)),
  },
};

const WORDS = ['tea', 'jam', 'oil', 'rye', 'oat milk', 'fig'];

function shapeOf(kind: Kind, name: string, size: number, removes: boolean): Shape {
  if (kind === 'register')
    return { name, kind, values: [WORDS[size] ?? '', 'ale', WORDS[size] ?? ''], merge: register };
  if (kind === 'counter')
    return {
      name,
      kind,
      values: [size + 4, size + 6, removes ? size : size + 5],
      merge: (o, a, b) => Number(a) + Number(b) - Number(o),
    };
  const pack = (indexes: readonly number[]): Json =>
    kind === 'map'
      ? Object.fromEntries(indexes.map((i) => [`k${i}`, WORDS[i] ?? '']))
      : indexes.map((i) => (kind === 'set' ? (WORDS[i] ?? '') : { id: `i${i}`, label: WORDS[i] ?? '' }));
  const base = [...Array(size).keys()];
  return {
    name,
    kind,
    values: [pack(base), pack([...base, 4]), pack([...base.slice(removes ? 1 : 0), 5])],
    merge: collection(kind),
  };
}

const NAMES: Record<Kind, string> = { register: 'Title', counter: 'Count', set: 'Tags', list: 'Items', map: 'Notes' };
const shape = (prefix: string, kinds: readonly Kind[]) =>
  fc
    .tuple(fc.constantFrom(...kinds), fc.integer({ min: 1, max: 4 }), fc.boolean())
    .map(([kind, size, removes]) => shapeOf(kind, prefix + NAMES[kind], size, removes));

/** Puts the fields into a record, and that record `depth` levels deep into others. */
function document(fields: readonly Shape[], depth: number): Pick<Shape, 'merge'> & { values: readonly Json[] } {
  const nest = (value: Json, levels: number): Json => (levels === 0 ? value : { inner: nest(value, levels - 1) });
  const unnest = (value: Value, levels: number): Value =>
    levels === 0 ? value : unnest(fieldsOf(value).get('inner'), levels - 1);
  const record = (value: (field: Shape) => Value) =>
    nest(Object.fromEntries(fields.map((field) => [field.name, value(field) ?? null])), depth);
  return {
    values: [0, 1, 2].map((i) => record(({ values }) => values[i])),
    merge: (base, local, remote) =>
      record(({ name, merge }) => {
        const [o, a, b] = [base, local, remote].map((one) => fieldsOf(unnest(one, depth)).get(name));
        return merge(o, a, b);
      }),
  };
}

it.each(Object.entries(LOSSES))(
  'the table shows that a merge %s, and no pass hides it',
  async (_, { kinds, action, plant }) => {
    const others = fc
      .subarray([0, 1])
      .chain((slots) =>
        fc.tuple(...slots.map((i) => shape(['first', 'second'][i] ?? '', Object.keys(NAMES) as Kind[]))),
      );
    await fc.assert(
      fc.property(shape('planted', kinds), others, fc.nat(2), async (target, rest, depth) => {
        const check = (merge: Merge, suggestion = {}) => {
          const {
            values: [base, ...siblings],
            merge: module,
          } = document([...rest, { ...target, merge }], depth);
          return runMergeCheck({ base, siblings, conflicts: 100, ...suggestion }, { module });
        };
        const plantedRow = ({ table }: MergeReport) =>
          table.find(
            ({ situation, outcomes }) =>
              situation.includes(target.name) && action.test(situation) && outcomes.some(isLoss),
          );
        const shownTitle = (report: MergeReport) =>
          tableRows(report).find(({ members }) => members.some((row) => row === plantedRow(report)))?.title;
        const correct = await check(target.merge);
        expect(plantedRow(correct), correct.text).toBeUndefined();

        const first = await check(plant(target.merge));
        expect(plantedRow(first)?.status, first.text).toBe('lost');
        expect(first.verdict, first.text).not.toBe('passed');
        const accepted = first.suggestion && (await check(plant(target.merge), first.suggestion));
        if (accepted?.verdict !== 'passed') return;
        const acceptances = first.text.split('\n').filter((line) => line.startsWith('The suggested model would allow'));
        expect(acceptances.join(), first.text).toContain(shownTitle(first));
        expect(plantedRow(accepted)?.status, accepted.text).toBe('intended');
        expect(accepted.text).toContain(shownTitle(accepted));
      }),
      { numRuns: 8, seed: 1, endOnFailure: true },
    );
  },
);
