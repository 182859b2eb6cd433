// What a screen reader gets in place of a problem's figure.
import { expect, it } from 'vitest';
import { boxText } from './figure-text';

it('a problem’s box names its children, and its hashes only when it is open', () => {
  const boxes = Array.from({ length: 15 }, (_, i) => ({ name: `${i + 1}`, hashes: ['aaaa', 'bbbb'] as const }));
  const tree = { kind: 'tree', showsAllHashes: false, boxes } as const;

  expect(boxText(tree, 5, false)).toBe('Box 6, with children 12 and 13');
  expect(boxText(tree, 11, true)).toBe('Box 12, a bucket: A has aaaa, B has bbbb');
});
