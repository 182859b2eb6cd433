import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { changedRanges } from './changed-ranges';

const n1 = nodeId('n1');
const n2 = nodeId('n2');
const n6 = nodeId('n6');

it('names the old and new owners of the four largest ranges that move', () => {
  const moves = [1, 5, 2, 4, 3].map((size, i) => ({ from: n1, to: i === 1 ? n2 : n6, start: i, end: i + size / 8 }));
  const ranges = changedRanges({ moves, arcs: [] }, undefined);
  expect(ranges.map(({ angle, text }) => `${Math.floor(angle)} ${text}`)).toEqual([
    '1 n1 → n2',
    '3 n1 → n6',
    '4 n1 → n6',
    '2 n1 → n6',
  ]);
});

it('names the ranges of a node that has just joined, and none otherwise', () => {
  const arcs = [n1, n6].map((node, i) => ({ node, start: i, end: i + 1 }));
  expect(changedRanges({ moves: [], arcs }, n6)).toEqual([{ angle: 1.5, text: 'n6’s range' }]);
  expect(changedRanges({ moves: [], arcs }, undefined)).toEqual([]);
});
