import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import { decodeSet, encodeSet } from '../records';
import { type Json, unwrapValue, valueFrom } from '../value';
import { type Clock, dotText, EMPTY_CLOCK } from './clock';
import { mergeSiblings, type SiblingMerge } from './merged-siblings';
import { createVersionWithAncestors, mergeWithAncestors } from './superseded';
import { EMPTY_SET, sameSets, type VersionSet } from './version-set';

const LIMIT = 10;
let time = 0;

function put(
  stored: VersionSet,
  actor: string,
  given: unknown,
  context: Clock = EMPTY_CLOCK,
  request?: string,
): VersionSet {
  const value = given === undefined ? undefined : valueFrom(given);
  const write = { context, value, actor, timeMs: ++time, writtenUs: 0 };
  return createVersionWithAncestors(stored, request === undefined ? write : { ...write, request: requestId(request) })
    .set;
}

const valueIn = (merge: SiblingMerge | undefined): unknown =>
  merge?.outcome === 'merged' ? merge.value && unwrapValue(merge.value) : merge?.outcome;
const ancestorsOf = (merge: SiblingMerge | undefined): string => (merge?.ancestors ?? []).map(dotText).join(' ');
const merge = (...sets: readonly VersionSet[]): SiblingMerge | undefined =>
  mergeSiblings(sets.reduce(mergeWithAncestors, EMPTY_SET), LIMIT);

describe('mergeSiblings', () => {
  it('uses the most recent common ancestor as the merge base', () => {
    const first = put(EMPTY_SET, 'a', { n: 1 });
    const second = put(first, 'a', { n: 5 }, first.clock);
    const ours = put(second, 'a', { n: 7 }, second.clock);
    const theirs = put(second, 'b', { n: 6 }, second.clock);
    const found = merge(ours, theirs);
    expect([ancestorsOf(found), valueIn(found)]).toEqual(['a:2', { n: 8 }]);
  });

  it('uses the point of divergence as the base, however far one side has advanced', () => {
    const base = put(EMPTY_SET, 'a', { n: 1, who: 'x' });
    const left = put(base, 'b', { n: 11, who: 'x' }, base.clock);
    let right = base;
    for (let i = 0; i < 5; i++) right = put(right, 'a', { n: 2 + i, who: 'y' }, right.clock);
    expect(valueIn(merge(left, right))).toEqual({ n: 16, who: 'y' });
  });

  // A criss-cross merge: two clients merge the same two versions differently, and their results are then merged.
  it('first merges multiple most recent common ancestors into one base, as Git does', () => {
    const base = put(EMPTY_SET, 'a', { n: 10 });
    const both = mergeWithAncestors(put(base, 'a', { n: 11 }, base.clock), put(base, 'b', { n: 12 }, base.clock));
    expect(valueIn(mergeSiblings(both, LIMIT))).toEqual({ n: 13 });
    const ours = put(both, 'a', { n: 14 }, both.clock);
    const theirs = put(both, 'b', { n: 113 }, both.clock);
    const found = merge(ours, theirs);
    expect([ancestorsOf(found), valueIn(found)]).toEqual(['a:2 b:1', { n: 114 }]);
  });

  it('merges two edits of a cart item if it has an ID field, and otherwise keeps the siblings', () => {
    const edited = (field: string): unknown => {
      const cart = (qty: number, gift: boolean) => ({ cart: [{ [field]: 'pen', qty, gift }] });
      const base = put(EMPTY_SET, 'a', cart(1, false));
      return valueIn(merge(put(base, 'a', cart(2, false), base.clock), put(base, 'b', cart(1, true), base.clock)));
    };
    expect(edited('sku')).toEqual({ cart: [{ sku: 'pen', qty: 2, gift: true }] });
    expect(edited('what')).toBe('conflict');
  });

  it('reports a conflict, with the field’s path, if two siblings changed the same field differently', () => {
    const base = put(EMPTY_SET, 'a', { colour: 'red' });
    const found = merge(
      put(base, 'a', { colour: 'blue' }, base.clock),
      put(base, 'b', { colour: 'green' }, base.clock),
    );
    expect(found).toMatchObject({
      outcome: 'conflict',
      disagreements: [{ path: 'colour', ours: 'blue', theirs: 'green' }],
    });
  });

  it('preserves a conflict between ancestors unless both sides resolved it the same way', () => {
    const base = put(EMPTY_SET, 'a', { colour: 'red', n: 0 });
    const both = mergeWithAncestors(
      put(base, 'a', { colour: 'blue', n: 0 }, base.clock),
      put(base, 'b', { colour: 'green', n: 0 }, base.clock),
    );
    const resolved = (left: Json, right: Json): unknown =>
      valueIn(merge(put(both, 'a', left, both.clock), put(both, 'b', right, both.clock)));
    expect(resolved({ colour: 'blue', n: 1 }, { colour: 'blue', n: 2 })).toEqual({ colour: 'blue', n: 3 });
    expect(resolved({ colour: 'blue', n: 1 }, { colour: 'green', n: 0 })).toBe('conflict');
  });

  it('merges versions without a common ancestor against an empty base', () => {
    const found = merge(put(EMPTY_SET, 'a', { pen: 1 }), put(EMPTY_SET, 'b', { ink: 2 }));
    expect([ancestorsOf(found), valueIn(found)]).toEqual(['', { pen: 1, ink: 2 }]);
  });

  it('lets a delete win over an unchanged value, but not over a changed one', () => {
    const base = put(EMPTY_SET, 'a', { n: 1 });
    const deleted = put(base, 'a', undefined, base.clock);
    expect(merge(deleted, put(base, 'b', { n: 1 }, base.clock))).toMatchObject({ outcome: 'merged', value: undefined });
    expect(merge(deleted, put(base, 'b', { n: 2 }, base.clock))).toMatchObject({ outcome: 'conflict' });
  });

  it('treats a binary value as indivisible, and reports a conflict if both siblings changed it', () => {
    const bytes = (byte: number) => Uint8Array.of(1, 2, byte);
    const base = put(EMPTY_SET, 'a', bytes(1));
    const same = put(base, 'a', bytes(1), base.clock);
    expect(valueIn(merge(same, put(base, 'b', bytes(2), base.clock)))).toEqual(bytes(2));
    expect(valueIn(merge(put(base, 'a', bytes(3), base.clock), put(base, 'b', bytes(2), base.clock)))).toBe('conflict');
    expect(valueIn(merge(put(base, 'a', 'text', base.clock), put(base, 'b', bytes(2), base.clock)))).toBe('conflict');
  });

  it('counts an increment once even if forwarding made two coordinators store the same write', () => {
    const base = put(EMPTY_SET, 'a', { n: 10 });
    const one = put(base, 'b', { n: 11 }, base.clock, 'r2');
    const other = put(base, 'c', { n: 11 }, base.clock, 'r2');
    expect(valueIn(merge(one, other))).toEqual({ n: 11 });
    const upon = put(one, 'a', { n: 12 }, one.clock, 'r3');
    expect(valueIn(merge(upon, other))).toEqual({ n: 12 });
    const both = mergeWithAncestors(one, other);
    const left = put(both, 'a', { n: 12 }, both.clock);
    const right = put(both, 'b', { n: 13 }, both.clock);
    expect(valueIn(merge(left, right))).toEqual({ n: 14 });
  });

  it('does not merge more than 32 siblings', () => {
    let set = EMPTY_SET;
    for (let i = 0; i < 32; i++) set = put(set, `n${i % 3}`, { [`f${i}`]: i });
    expect(Object.keys(valueIn(mergeSiblings(set, LIMIT)) as object)).toHaveLength(32);
    expect(valueIn(mergeSiblings(put(set, 'n0', { one: 'more' }), LIMIT))).toBe('too-many');
  });

  it('reports a conflict if the merged value would be too large to store', () => {
    const halfLimitValue = (letter: string) => ({ [letter]: letter.repeat(600_000) });
    expect(merge(put(EMPTY_SET, 'a', halfLimitValue('a')), put(EMPTY_SET, 'b', halfLimitValue('b')))).toMatchObject({
      outcome: 'conflict',
    });
  });
});

describe('superseded versions kept as merge ancestors', () => {
  it('are limited to the newest 16, and siblings whose ancestor was evicted are not merged', () => {
    const base = put(EMPTY_SET, 'a', { n: 1 });
    const left = put(base, 'b', { n: 2 }, base.clock);
    let right = base;
    for (let i = 0; i < 16; i++) right = put(right, 'a', { n: 3 + i }, right.clock);
    expect(right.superseded).toHaveLength(16);
    expect(valueIn(merge(left, right))).toEqual({ n: 19 });
    right = put(right, 'a', { n: 100 }, right.clock);
    const beyond = mergeWithAncestors(left, right);
    // `left` still had the common ancestor, but the merge keeps only the 16 newest superseded versions, all from
    // `right`.
    expect([beyond.superseded?.length, valueIn(mergeSiblings(beyond, LIMIT))]).toEqual([16, 'no-ancestor']);
  });

  it('are not kept if their value exceeds 4 KiB', () => {
    const base = put(EMPTY_SET, 'a', { text: 'x'.repeat(5000), n: 1 });
    const left = put(base, 'a', { n: 2 }, base.clock);
    const right = put(base, 'b', { n: 3 }, base.clock);
    expect([left.superseded, valueIn(merge(left, right))]).toEqual([[], 'no-ancestor']);
  });

  it('are not used if a clock may have been truncated (rule 14)', () => {
    const base = put(EMPTY_SET, 'a', { n: 1 });
    const both = mergeWithAncestors(put(base, 'a', { n: 2 }, base.clock), put(base, 'b', { n: 3 }, base.clock));
    expect(mergeSiblings(both, 2)).toMatchObject({ outcome: 'merged' });
    expect(mergeSiblings(both, 1)).toMatchObject({ outcome: 'no-ancestor' });
  });
});

// Each client reads from one of three replicas, increments a counter, updates a list and a cart item, and writes back
// with the context it read. Replicas merge at random. The sum reveals lost or double-counted increments.
describe('concurrent increments', () => {
  const steps = fc.array(
    fc.record({
      read: fc.nat(2),
      write: fc.nat(2),
      add: fc.integer({ min: 1, max: 9 }),
      merge: fc.boolean(),
    }),
    { maxLength: 25 },
  );
  interface Cart {
    readonly n: number;
    readonly items: readonly number[];
    readonly lines: readonly { readonly sku: string; readonly qty: number }[];
  }
  const SKUS = ['pen', 'cup', 'ink'];
  const withMore = (lines: Cart['lines'], sku: string, add: number): Cart['lines'] =>
    lines.map((line) => (line.sku === sku ? { sku, qty: line.qty + add } : line));
  const cartOf = (set: VersionSet): Cart | undefined => {
    const [only] = set.siblings;
    if (set.siblings.length === 1 && only?.value !== undefined) return unwrapValue(only.value) as unknown as Cart;
    const found = mergeSiblings(set, LIMIT);
    if (found?.outcome !== 'merged' || found.value === undefined) return undefined;
    return unwrapValue(found.value) as unknown as Cart;
  };

  it('are each counted once by the three-way merge, in any merge order', { tags: 'long' }, async () => {
    let merges = 0;
    await fc.assert(
      fc.property(steps, (history) => {
        const start = put(EMPTY_SET, 'n0', { n: 0, items: [], lines: SKUS.map((sku) => ({ sku, qty: 0 })) });
        const replicas = [start, start, start];
        let sum = 0;
        history.forEach(({ read, write, add, merge: meets }, i) => {
          const seen = replicas[read] ?? start;
          const own = replicas[write] ?? start;
          if (meets) {
            replicas[write] = mergeWithAncestors(own, seen);
            return;
          }
          const cart = cartOf(seen);
          if (cart === undefined) return;
          sum += add;
          const lines = withMore(cart.lines, SKUS[add % SKUS.length] ?? '', add);
          const next = { n: cart.n + add, items: [...cart.items, i], lines };
          replicas[write] = put(own, `n${write}`, next, seen.clock);
        });

        const [a = start, b = start, c = start] = replicas;
        const all = mergeWithAncestors(mergeWithAncestors(a, b), c);
        const other = mergeWithAncestors(c, mergeWithAncestors(b, a));
        expect(sameSets(all, other)).toBe(true);
        expect(mergeSiblings(other, LIMIT)).toEqual(mergeSiblings(all, LIMIT));
        expect(sameSets(mergeWithAncestors(all, a), all)).toBe(true);
        expect(sameSets(decodeSet(encodeSet(all).slice()), all)).toBe(true);
        expect(mergeSiblings(decodeSet(encodeSet(all).slice()), LIMIT)).toEqual(mergeSiblings(all, LIMIT));

        const cart = cartOf(all);
        if (cart === undefined) return; // an ancestor was evicted, so the siblings stay
        if (all.siblings.length > 1) merges++;
        expect(cart.n).toBe(sum);
        expect(new Set(cart.items).size).toBe(cart.items.length);
        expect(cart.lines.map(({ sku }) => sku)).toEqual(SKUS);
        expect(cart.lines.reduce((total, { qty }) => total + qty, 0)).toBe(sum);
      }),
      { numRuns: 400 },
    );
    expect(merges).toBeGreaterThan(20);
  });
});
