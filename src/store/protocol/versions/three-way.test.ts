import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../value';
import { canonicalText, mergeThreeWay, type OptionalJson } from './three-way';

const merged = (base: OptionalJson, ours: OptionalJson, theirs: OptionalJson): OptionalJson => {
  const { value, disagreements } = mergeThreeWay(base, ours, theirs);
  expect(disagreements).toEqual([]);
  return value;
};
const conflicts = (base: OptionalJson, ours: OptionalJson, theirs: OptionalJson): string[] =>
  mergeThreeWay(base, ours, theirs).disagreements.map(({ path }) => path);

describe('three-way merge', () => {
  it('combines changes to different fields', () => {
    const base = { a: 1, b: { c: 'x', d: true }, gone: 0 };
    expect(merged(base, { a: 1, b: { c: 'y', d: true }, gone: 0 }, { a: 1, b: { c: 'x', d: false } })).toEqual({
      a: 1,
      b: { c: 'y', d: false },
    });
  });

  it('adds the increments of both sides, even if they are equal', () => {
    expect(merged(10, 12, 11)).toBe(13);
    expect(merged(10, 11, 11)).toBe(12);
    expect(merged({ n: 10 }, { n: 7 }, { n: 12 })).toEqual({ n: 9 });
    expect(merged({ n: 10 }, { n: 11 }, { n: 11 })).toEqual({ n: 12 });
    expect(merged([{ id: 1, n: 10 }], [{ id: 1, n: 11 }], [{ id: 1, n: 11 }])).toEqual([{ id: 1, n: 12 }]);
  });

  it('treats arrays as sets and applies the removals and additions of both sides', () => {
    expect(merged(['a', 'b'], ['a', 'c'], ['b', 'a', 'c', 'd'])).toEqual(['a', 'c', 'd']);
    expect(merged([{ x: 1, y: 2 }], [{ y: 2, x: 1 }, 1], [{ x: 1, y: 2 }, 2])).toEqual([{ x: 1, y: 2 }, 1, 2]);
  });

  it('matches array items by their ID field and merges them field by field', () => {
    const base = {
      cart: [
        { sku: 'pen', qty: 1 },
        { sku: 'cup', qty: 1, gift: false },
        { sku: 'ink', qty: 1 },
      ],
    };
    const ours = {
      cart: [
        { sku: 'pen', qty: 3 },
        { sku: 'cup', qty: 1, gift: true },
        { sku: 'a4', qty: 1 },
      ],
    };
    const theirs = {
      cart: [
        { sku: 'ink', qty: 1 },
        { sku: 'cup', qty: 2, gift: false },
        { sku: 'pen', qty: 2 },
      ],
    };
    expect(merged(base, ours, theirs)).toEqual({
      cart: [
        { sku: 'pen', qty: 4 },
        { sku: 'cup', qty: 2, gift: true },
        { sku: 'a4', qty: 1 },
      ],
    });
    const listWithId = (field: string, colour: string): Json => [{ [field]: 7, colour }];
    for (const field of ['id', 'SKU', 'name', '_id']) {
      expect(conflicts(listWithId(field, 'red'), listWithId(field, 'blue'), listWithId(field, 'green'))).toEqual([
        `[${field}=7].colour`,
      ]);
    }
  });

  it('reports a conflict if one side edits an item that the other removes, or both add it differently', () => {
    const cart = (qty: number): Json => [{ sku: 'pen', qty, colour: `${qty}` }];
    expect(conflicts({ cart: cart(1) }, { cart: cart(2) }, { cart: [] })).toEqual(['cart[sku=pen]']);
    expect(conflicts({}, { cart: cart(2) }, { cart: cart(3) })).toEqual(['cart[sku=pen].colour', 'cart[sku=pen].qty']);
  });

  it('reports a conflict if two edits of an item without an ID would become two items', () => {
    const line = (qty: number): Json => ({ product: 'pen', qty });
    expect(conflicts({ cart: [line(1)] }, { cart: [line(2)] }, { cart: [line(3)] })).toEqual(['cart']);
    expect(conflicts([['pen', 1]], [['pen', 2]], [['pen', 3]])).toEqual(['']);
    expect(conflicts([line(1)], [line(2)], [])).toEqual(['']);
    // An ID field must be present in every item and be unique.
    const listWithDuplicateIds = (qty: number): Json => [
      { sku: 'pen', qty: 0 },
      { sku: 'pen', qty },
    ];
    expect(conflicts(listWithDuplicateIds(1), listWithDuplicateIds(2), listWithDuplicateIds(3))).toEqual(['']);
    // There is no ambiguity if only one side changed an existing item.
    const cup: Json = { product: 'cup', qty: 1 };
    expect(merged([line(1)], [line(2)], [line(1), cup])).toEqual([cup, line(2)]);
    expect(merged([line(1), cup], [cup], [line(1)])).toEqual([]);
    expect(merged([line(1), cup], [line(2)], [line(2), cup])).toEqual([line(2)]);
  });

  it('merges objects and arrays that both sides created, even though there is no base value', () => {
    expect(merged(undefined, { a: 1 }, { b: 2 })).toEqual({ a: 1, b: 2 });
    expect(merged({}, { list: [1] }, { list: [2] })).toEqual({ list: [1, 2] });
    expect(conflicts({}, { n: 1 }, { n: 2 })).toEqual(['n']); // a counter needs a base value
  });

  it('reports every path that both sides changed differently', () => {
    const base = { a: 'x', b: { c: 'x', d: 'x' }, e: 1 };
    expect(conflicts(base, { a: 'y', b: { c: 'y', d: 'x' } }, { a: 'z', b: { c: 'z', d: 'y' }, e: 2 })).toEqual([
      'a',
      'b.c',
      'e',
    ]);
    expect(conflicts([1], [1, 2], 'text')).toEqual(['']);
    expect(conflicts(1, 1e308, 1.5e308)).toEqual(['']); // the sum overflows
  });

  it('treats __proto__ and constructor as ordinary fields', () => {
    const base = JSON.parse('{"__proto__": 1, "constructor": 1}') as Json;
    const ours = JSON.parse('{"__proto__": 2, "constructor": 1}') as Json;
    const theirs = JSON.parse('{"__proto__": 1, "constructor": 3, "toString": 4}') as Json;
    expect(JSON.stringify(merged(base, ours, theirs))).toBe('{"__proto__":2,"constructor":3,"toString":4}');
  });

  const json = fc.jsonValue({ maxDepth: 3, noUnicodeString: true } as never) as fc.Arbitrary<Json>;
  const small = fc.letrec<{ part: Json }>((tie) => ({
    part: fc.oneof(
      { depthSize: 'small', withCrossShrink: true },
      fc.integer({ min: 0, max: 3 }),
      fc.constantFrom('x', 'y', true, null),
      fc.uniqueArray(fc.integer({ min: 0, max: 3 }), { maxLength: 3 }),
      fc.array(fc.dictionary(fc.constantFrom('a', 'b', 'id', 'name'), tie('part'), { maxKeys: 3 }), { maxLength: 3 }),
      fc.dictionary(fc.constantFrom('a', 'b', 'c'), tie('part'), { maxKeys: 3 }),
    ),
  })).part;
  const textOf = (part: OptionalJson): string => (part === undefined ? 'absent' : canonicalText(part));

  it('gives the same result if the two sides are swapped', async () => {
    await fc.assert(
      fc.property(small, small, small, (base, ours, theirs) => {
        const one = mergeThreeWay(base, ours, theirs);
        const other = mergeThreeWay(base, theirs, ours);
        expect(textOf(one.value)).toBe(textOf(other.value));
        expect(one.disagreements.map(({ path }) => path)).toEqual(other.disagreements.map(({ path }) => path));
      }),
    );
  });

  // Three random edits of one cart are merged pairwise.
  const cart = fc
    .uniqueArray(fc.constantFrom('pen', 'cup', 'ink', 'a4'), { maxLength: 4 })
    .chain((skus) =>
      fc.tuple(...skus.map((sku) => fc.record({ sku: fc.constant(sku), qty: fc.nat(5), gift: fc.boolean() }))),
    );

  it('produces the same cart in any merge order, without duplicate items', async () => {
    await fc.assert(
      fc.property(cart, cart, cart, cart, (base, a, b, c) => {
        const merge = (one: OptionalJson, other: OptionalJson): OptionalJson => {
          if (one === undefined || other === undefined) return undefined;
          const { value, disagreements } = mergeThreeWay(base, one, other);
          return disagreements.length === 0 ? value : undefined;
        };
        const left = merge(merge(a, b), c);
        const right = merge(a, merge(b, c));
        if (left !== undefined && right !== undefined) expect(textOf(left)).toBe(textOf(right));
        const skus = ((left ?? []) as readonly { sku: string }[]).map(({ sku }) => sku);
        expect(new Set(skus).size).toBe(skus.length);
      }),
    );
  });

  it('needs no merging if only one side changed the value, or if both sides created the same value', async () => {
    await fc.assert(
      fc.property(fc.oneof(json, small), fc.oneof(json, small), (base, changed) => {
        expect(textOf(merged(base, base, changed))).toBe(textOf(changed));
        expect(textOf(merged(base, changed, base))).toBe(textOf(changed));
        expect(textOf(merged(undefined, changed, changed))).toBe(textOf(changed));
      }),
    );
  });
});
