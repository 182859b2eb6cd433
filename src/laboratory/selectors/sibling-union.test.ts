import { describe, expect, it } from 'vitest';
import { unionOf } from './sibling-union';

describe('the proposed merge of siblings', () => {
  it('is the union of arrays, each item once', () => {
    expect(
      unionOf([
        ['pen', 'ink'],
        ['ink', 'cup'],
      ]),
    ).toEqual(['pen', 'ink', 'cup']);
  });

  it('merges objects field by field', () => {
    expect(
      unionOf([
        { items: ['pen'], by: 'a' },
        { items: ['ink'], by: 'a', note: 1 },
      ]),
    ).toEqual({
      items: ['pen', 'ink'],
      by: 'a',
      note: 1,
    });
  });

  it('matches objects in arrays by their id field', () => {
    const pen = { sku: 'pen', qty: 1 };
    const gift = { sku: 'pen', gift: true };
    const cup = { sku: 'cup', qty: 1 };
    expect(unionOf([[pen], [gift, cup]])).toEqual([{ sku: 'pen', qty: 1, gift: true }, cup]);
    expect(unionOf([[pen], [{ sku: 'pen', qty: 2 }]])).toBeUndefined();
  });

  it('is undefined when scalar values conflict', () => {
    expect(unionOf(['a', 'b'])).toBeUndefined();
    expect(unionOf([{ name: 'a' }, { name: 'b' }])).toBeUndefined();
    expect(unionOf([])).toBeUndefined();
  });
});
