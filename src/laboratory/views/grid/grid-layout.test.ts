import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { findNodes } from './find-nodes';
import { layoutGrid, nodesBetween } from './grid-layout';

const named = (count: number) => Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));

it.each([65, 1000, 10_000])('gives each of %i nodes its own cell on a phone', (count) => {
  const groups = [named(2), named(count).slice(2)].map((nodes) => ({ title: 'Side', nodes }));
  const cells = [...layoutGrid(groups, { width: 370, height: 160 }, 24).cells.values()];

  expect(new Set(cells.map(({ x, y }) => `${x} ${y}`)).size).toBe(count);
  expect(cells.filter(({ x, y, width }) => x + width > 370 || y + width > 160)).toEqual([]);
});

it('selects the cells under a drag in any direction', () => {
  const layout = layoutGrid([{ title: undefined, nodes: named(100) }], { width: 150, height: 100 }, 24);
  expect(nodesBetween(layout, { x: 25, y: 5 }, { x: 15, y: 15 })).toEqual(['n2', 'n3', 'n17', 'n18']);
});

it('gives a node the same row and column in a large grid and a small one', () => {
  const placeIn = (width: number, height: number) => {
    const { cells, pitch } = layoutGrid([{ title: undefined, nodes: named(1000) }], { width, height }, 24);
    const { x = 0, y = 0 } = cells.get(nodeId('n912')) ?? {};
    return [y / pitch, x / pitch];
  };
  expect([placeIn(600, 300), placeIn(240, 180)]).toEqual([
    [22, 31],
    [22, 31],
  ]);
});

it.each([
  [' N7 ', 'n7'],
  ['7', 'n7'],
  ['n9-n11', 'n9,n10,n11'],
  ['11 to 10', 'n10,n11'],
  ['n7-', ''],
  ['n101', ''],
  ['', ''],
])('the search for “%s” finds “%s”', (typed, found) => {
  expect(findNodes(named(100), typed).join()).toBe(found);
});
