import { expect, it } from 'vitest';
import { describeValueChanges, markDifferences } from './value-change';

function of(value: unknown) {
  const preview = JSON.stringify(value);
  return { type: 'json', preview, sizeBytes: preview.length, digest: preview } as const;
}

it.each([
  [['pen', 'cup'], [['pen', 'ink']], ['+ cup', '− ink']],
  [['pen', 'pen'], [['pen']], ['+ pen']],
  [['a'], [['a']], ['same value']],
  [{ cart: { pen: 2 }, note: 'a' }, [{ cart: { pen: 1 }, note: 'a' }], ['cart.pen: 2']],
  [[{ sku: 'pen', count: 2 }], [[{ sku: 'pen', count: 1 }]], ['pen.count: 2']],
  [['a', 'c'], [['a', 'b'], ['c']], ['− b']],
  [['a', 'c'], [['a'], ['c']], []],
  [12, [10], []],
  [{ a: 1 }, [['a']], []],
])('lists what the value %j changed in its parents %j', (value, parents, expected) => {
  expect(describeValueChanges(of(value), parents.map(of))).toEqual(expected);
});

it.each([
  ['sold, ben, 95', { a: 'sold', b: 'ben', c: 95 }, [{ a: 'sold', b: 'ana', c: 80 }], 'sold, [ben], [95]'],
  ['1, 1', { a: 1, b: 1 }, [{ a: 1, b: 2 }], '1, [1]'],
  ['b: 1, …', { a: 1, b: 1 }, [{ a: 1, b: 2 }], '[b: 1], …'],
  ['pen, ink, cup', ['pen', 'ink', 'cup'], [['pen'], ['cup']], 'pen, [ink], cup'],
  ['pen, ink', ['pen', 'ink'], [], 'pen, ink'],
])('marks in “%s” the parts that the other values lack', (label, value, others, expected) => {
  const pieces = markDifferences(label, of(value), others.map(of));
  expect(pieces.map(({ text, isMarked }) => (isMarked ? `[${text}]` : text)).join('')).toBe(expected);
});
