// Functions that lose data in ways that a model or an inference could hide, and reports that could misstate them.
// @module-tag long
import { describe, expect, it } from 'vitest';
import type { MergeCheckInput } from './check-input';
import { runMergeCheck } from './check-merge';

const T = 1_770_000_000_000;
const check = (input: MergeCheckInput, module: object) => runMergeCheck({ conflicts: 100, ...input }, { module });
const text = (value: unknown) => JSON.stringify(value) ?? '';
const register = <V>(o: V, a: V, b: V): V =>
  text(a) === text(o) ? b : text(b) === text(o) || text(a) > text(b) ? a : b;
const union = (a: readonly string[], b: readonly string[]) => [...new Set([...a, ...b])].sort();
const mergeSet = (o: readonly string[], a: readonly string[], b: readonly string[]) =>
  union(a, b).filter((x) => !o.includes(x) || (a.includes(x) && b.includes(x)));

it.each([null, 0])('two edits that the function replaces with %s are lost, not combined', async (blank) => {
  const item = (name: string) => ({ name, price: 5 });
  type Item = ReturnType<typeof item>;
  const { table } = await check(
    { base: item('tea'), siblings: [item('jam'), item('tea')] },
    (o: Item, a: Item, b: Item) => ({
      name: register(o.name, a.name, b.name),
      price: new Set([o.price, a.price, b.price]).size > 2 ? blank : register(o.price, a.price, b.price),
    }),
  );
  expect(table.flatMap(({ outcomes }) => outcomes)).not.toContain('combined');
  expect(table.find(({ situation }) => situation.startsWith('price: both change it'))?.outcomes).toEqual([
    'lost',
    'lost',
  ]);
});

it('a text without a base must keep one of the two texts', async () => {
  const input = { siblings: ['buy oat milk', 'call the bank'], model: { fields: { $: 'text' } } } as const;
  const { counterexample } = await check(input, (base: string | undefined, a: string, b: string) =>
    base === undefined && a !== b ? '' : register(base, a, b),
  );
  expect(counterexample).toMatchObject({ law: 'model', siblings: input.siblings, merged: '' });
});

it('an update that wins over a soft deletion must survive', async () => {
  const note = (title: string, deleted = false) => ({ title, deleted });
  type Note = ReturnType<typeof note>;
  const input = {
    base: note('tea'),
    siblings: [note('tea', true), note('jam')],
    model: { fields: { $: { type: 'record', deletedFlag: 'deleted', conflict: 'update-wins' } } },
  } as const;
  const merge = (undoes: boolean) => (o: Note, a: Note, b: Note) => {
    const isUpdated = [a, b].some((one) => !one.deleted && one.title !== o.title);
    const isDeleted = a.deleted || b.deleted;
    return note(undoes && isDeleted ? o.title : register(o.title, a.title, b.title), isDeleted && !isUpdated);
  };
  const model = { ...input.model, waive: ['associativity', 'idempotence'] } as const;
  expect((await check({ ...input, model }, merge(false))).verdict).toBe('passed');
  expect((await check({ ...input, model }, merge(true))).text).toMatch(
    /\n\nCounterexample.*title is "tea" but should be "jam"/s,
  );
});

it('an intended loss does not excuse a loss in another field of the same conflict', async () => {
  const post = (title: string, ...tags: string[]) => ({ tags, title });
  type Post = ReturnType<typeof post>;
  const input = {
    base: post('Draft', 'a', 'b'),
    siblings: [post('Draft', 'b'), post('Trip', 'a', 'b')],
    model: {
      fields: { tags: 'set' },
      intended: ['removes an item', 'empties it'].map((edit) => `tags: only local ${edit} (or vice versa)`),
    },
  } as const;
  const merge = (isLossy: boolean) => (o: Post, a: Post, b: Post) => {
    const hasRemoval = mergeSet(o.tags, a.tags, b.tags).length < union(a.tags, b.tags).length;
    return post(isLossy && hasRemoval ? o.title : register(o.title, a.title, b.title), ...union(a.tags, b.tags));
  };
  expect((await check(input, merge(false))).verdict).toBe('passed');
  expect((await check(input, merge(true))).text).toMatch(/\n\nCounterexample.*title is "Draft" but should be "Trip"/);
});

describe('a row marked as intended', () => {
  const intended = ['removes an item', 'empties it'].map((edit) => `$: only local ${edit} (or vice versa)`);
  const input = {
    base: ['a', 'b', 'c'],
    siblings: [
      ['b', 'c'],
      ['b', 'c', 'd'],
    ],
    model: { fields: { $: 'set' }, intended },
  } as const;
  const crash = () => {
    throw new TypeError('no such item');
  };

  it('does not excuse a crash if the row is a loss', async () => {
    const { text } = await check(input, (base: string[], a: string[], b: string[]) =>
      a.join() !== b.join() && base.some((x) => !a.includes(x) && !b.includes(x)) && a.length + b.length > 4
        ? crash()
        : union(a, b),
    );
    expect(text).toMatch(/\n\nCounterexample.*no such item/);
  });

  it('excuses a crash if the row is that crash', async () => {
    const model = {
      ...input.model,
      intended: ['$: only local empties it', '$: local empties it, remote adds an item'].map(
        (one) => `${one} (or vice versa)`,
      ),
    };
    const { verdict, text } = await check({ ...input, model }, (base: string[], a: string[], b: string[]) =>
      base.length > 0 && a.length * b.length === 0 ? crash() : mergeSet(base, a, b),
    );
    expect(verdict, text).toBe('passed');
  });

  it('does not excuse a violation of the invariant', async () => {
    const invariant =
      '(merged, base, sides) => !merged.includes("a") || !base.includes("a") || sides.every((side) => side.includes("a"))';
    const model = { ...input.model, invariant };
    const siblings = [
      ['b', 'c'],
      ['a', 'b', 'c', 'd'],
    ];
    expect((await check({ ...input, siblings }, union)).verdict).toBe('passed');
    expect((await check({ ...input, siblings, model }, union)).counterexample?.law).toBe('invariant');
  });
});

describe('a field that looks like metadata', () => {
  it('is not set by the function if it is a sum that is as large as a Unix time', async () => {
    const input = { base: { used: 5e9 }, siblings: [{ used: 6e9 }, { used: 7e9 }] };
    type Disk = typeof input.base;
    const { selfSet, table } = await check(input, (o: Disk, a: Disk, b: Disk) => ({
      used: Math.max(a.used, b.used, a.used + b.used - o.used),
    }));
    expect(selfSet).toEqual([]);
    expect(table[0]?.situation).toMatch(/^used: only local lowers it/);
  });

  it('is compared if the model gives its type', async () => {
    const task = (due: number) => ({ due: T + due });
    const { verdict, text } = await check(
      { base: task(0), siblings: [task(1), task(0)], model: { fields: { due: 'register' } } },
      (a: object, b: object) => (JSON.stringify(a) === JSON.stringify(b) ? a : task(99)),
    );
    expect([verdict, text]).toEqual(['counterexample', expect.not.stringContaining('Not compared')]);
  });

  it('has its losses named if only its values suggest a timestamp', async () => {
    const task = (title: string, due: string) => ({ title, due });
    type Task = ReturnType<typeof task>;
    const { text } = await check(
      { base: task('tea', '2026-03-01'), siblings: [task('jam', '2026-03-04'), task('tea', '2026-03-09')] },
      (o: Task, a: Task, b: Task) => task(register(o.title, a.title, b.title), [a.due, b.due].sort()[1] ?? ''),
    );
    expect(text).toMatch(/due: only local lowers it.* lacks the local edit/);
  });

  it('has its losses named if its name may also be that of content', async () => {
    const bill = (client: string, age: number) => ({ client, note: 'due', updatedAt: T + age });
    type Bill = ReturnType<typeof bill>;
    const { text } = await check(
      { base: bill('Acme', 0), siblings: [bill('Zeta', 1), { ...bill('Acme', 2), note: 'paid' }] },
      (o: Bill, a: Bill, b: Bill) => ({
        client: [a.client, b.client].sort()[0],
        note: register(o.note, a.note, b.note),
        updatedAt: Math.max(a.updatedAt, b.updatedAt),
      }),
    );
    expect(text).toMatch(/client: only local changes it.* lacks the local edit/);
  });
});

describe('JSON inside a string', () => {
  type Row = { readonly tags: string };

  it('must be text in the result too', async () => {
    const input = { base: { tags: '["a"]' }, siblings: [{ tags: '["a","b"]' }, { tags: '[]' }] };
    const { verdict, text } = await check(input, (o: Row, a: Row, b: Row) => ({
      tags: a.tags === b.tags ? a.tags : mergeSet(JSON.parse(o.tags), JSON.parse(a.tags), JSON.parse(b.tags)),
    }));
    expect([verdict, text]).toEqual(['counterexample', expect.stringContaining('JSON text')]);
  });

  it('reaches the function unchanged if it has a key with the name of its field', async () => {
    const row = (...tags: string[]) => ({ tags: JSON.stringify({ tags }) });
    const input = { base: row('a'), siblings: [row('a', 'b'), row()] };
    const tagsOf = ({ tags }: Row) => JSON.parse(tags).tags;
    const { verdict, conflict } = await check(input, (o: Row, a: Row, b: Row) =>
      row(...mergeSet(tagsOf(o), tagsOf(a), tagsOf(b))),
    );
    expect([verdict, conflict]).toMatchObject(['passed', { ...input, merged: row('b') }]);
  });
});
