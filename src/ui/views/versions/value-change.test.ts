import { describe, expect, it } from 'vitest';
import { describeValueChanges, type ValueText } from './value-change';

const of = (value: unknown): ValueText => ({
  text: JSON.stringify(value),
  digest: JSON.stringify(value),
  isWhole: true,
});
const changes = (value: unknown, parents: readonly unknown[], rivals: readonly unknown[] = []) =>
  describeValueChanges(of(value), parents.map(of), rivals.map(of), 16).map(({ text }) => text);

describe('the summary of what a version changed', () => {
  it.each([
    [['pen', 'cup'], [['pen', 'ink']], ['+ "cup"', '− "ink"']],
    [['pen', 'pen'], [['pen']], ['+ "pen"']],
    [['b', 'a'], [['a', 'b']], ['reordered']],
    [['a'], [['a']], ['same value']],
    [{ cart: { pen: 2 }, note: 'a' }, [{ cart: { pen: 1 }, note: 'a' }], ['cart.pen: 2']],
    [[{ sku: 'pen', count: 2 }], [[{ sku: 'pen', count: 1 }]], ['pen.count: 2']],
    [['a', 'c'], [['a', 'b'], ['c']], ['− "b"']],
    [['a', 'c'], [['a'], ['c']], ['["a","c"]']],
    [12, [10], ['12']],
    [{ a: 1 }, [['a']], ['{"a":1}']],
  ])('describes the value %j relative to its parents %j', (value, parents, expected) => {
    expect(changes(value, parents)).toEqual(expected);
  });

  it('previews the part where two versions without a common parent differ, even if it is mid-value', () => {
    const both = [
      ['pen', 'ink', 'cup', 'hat'],
      ['pen', 'ink', 'book', 'hat'],
    ];
    expect(both.map((value) => changes(value, [], both)[0])).toEqual([
      expect.stringMatching(/^….{0,6}"cup"/),
      expect.stringMatching(/^….{0,6}"book"/),
    ]);
  });

  it('reports when the change lies beyond the truncated preview', () => {
    const cut = (digest: string) => ({ text: '["a","b…', digest, isWhole: false });
    expect(describeValueChanges(cut('new'), [cut('old')], [], 16)).toEqual([
      { kind: 'note', text: 'change not in preview' },
    ]);
  });
});
