import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { checkPartitionSize } from './partition-limit';

const namesUpTo = (count: number) => Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));

it('allows any partition of 1,000 nodes', () => {
  const eachAlone = namesUpTo(1000).map((node) => [node]);
  expect(() => checkPartitionSize(1000, eachAlone)).not.toThrow();
});

it.each([
  [2000, 292],
  [10_000, 50],
])('names the largest side that can be cut off from %i nodes', (nodeCount, largest) => {
  expect(() => checkPartitionSize(nodeCount, [namesUpTo(largest)])).not.toThrow();
  expect(() => checkPartitionSize(nodeCount, [namesUpTo(largest + 1)])).toThrow(`at most ${largest} nodes`);
});
