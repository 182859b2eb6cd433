import { expect, it } from 'vitest';
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { changesText } from '../resolve/sibling-text';
import { alternativeProposal, describeProposal, findResurrected, proposeMerge, safeMergeValue } from './merge-proposal';

const ancestryOf = (base: PlainValue, together: PlainValue | undefined) => ({
  base,
  together,
  order: { first: undefined, rest: [] },
});
const CARTS = [['ink'], ['pen', 'ink', 'cup']];

it('proposeMerge prefers the three-way merge, and also offers the union, naming the items that it resurrects', () => {
  const proposal = proposeMerge(CARTS, ancestryOf(['pen', 'ink'], ['ink', 'cup']));
  expect(safeMergeValue(proposal)).toEqual(['ink', 'cup']);
  expect(alternativeProposal(proposal)).toEqual({
    words: 'Use the union, which resurrects "pen"',
    value: ['ink', 'pen', 'cup'],
  });
});

it('a proposed union that resurrects items comes with a warning and is never applied automatically', () => {
  const penItem = (qty: number) => ({ sku: 'pen', qty });
  const proposal = proposeMerge(
    [{ items: [] }, { items: [penItem(1), { sku: 'cup', qty: 1 }] }],
    ancestryOf({ items: [penItem(2)] }, undefined),
  );
  expect(describeProposal(proposal)).toContain('This resurrects pen');
  expect(safeMergeValue(proposal)).toBeUndefined();
  expect(safeMergeValue(proposeMerge(CARTS, undefined))).toEqual(['ink', 'pen', 'cup']);
});

it('findResurrected lists the removed items that a merge result brings back', () => {
  const base = { items: ['pen', 'ink'], city: 'Rome' };
  const siblings = [{ items: ['ink'], city: 'Rome' }, { items: ['pen', 'ink'] }];
  expect(findResurrected(base, siblings, { items: ['ink', 'pen'], city: 'Rome' })).toEqual(['"pen"', 'city']);
  expect(findResurrected(base, siblings, { items: ['ink'] })).toEqual([]);
});

it('a sibling’s changes from the common ancestor are described in words', () => {
  expect(changesText(['pen', 'ink'], ['ink', 'cup'])).toBe('adds "cup", removes "pen"');
  expect(changesText({ qty: 1, city: 'Rome' }, { qty: 2, city: 'Rome' })).toBe('changes qty');
  expect(changesText([{ id: 1, n: 1 }], [{ id: 1, n: 2 }])).toBe('changes 1.n');
  expect(changesText(10, 12)).toBe('changes 10 to 12');
  expect([changesText(undefined, 1), changesText([1], [1])]).toEqual([undefined, undefined]);
});
