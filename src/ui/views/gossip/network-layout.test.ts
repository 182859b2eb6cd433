import { expect, it } from 'vitest';
import { type NodeId, nodeId } from '../../../base/ids';
import { layOutNetwork, MAX_DRAWN_NODES, minNetworkHeight, type Point } from './network-layout';

const nodesUpTo = (count: number) => Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));

function layoutOf(sides: NodeId[][], width = 700) {
  const nodes = sides.flat().sort();
  return layOutNetwork(nodes, sides.length > 1 ? sides : [], { width, height: minNetworkHeight(nodes.length) }, 1);
}

/** Every way to divide the nodes into sides, including the one that keeps them together. */
function divisions([first, ...rest]: NodeId[]): NodeId[][][] {
  if (first === undefined) return [[]];
  return divisions(rest).flatMap((sides) => [
    [[first], ...sides],
    ...sides.map((side, i) => sides.with(i, [first, ...side])),
  ]);
}

const ALL_DIVISIONS = nodesUpTo(MAX_DRAWN_NODES).flatMap((_, i) => divisions(nodesUpTo(i + 1)));

it.each([326, 700, 1600])('the tables of up to six nodes fit %i px without overlapping, in any partition', (width) => {
  for (const sides of ALL_DIVISIONS) {
    const { table, places, ...size } = layoutOf(sides, width);
    const corners = [...places.values()].map((place) => place.table);
    expect(corners).toHaveLength(sides.flat().length);

    for (const { x, y } of corners) {
      const margin = Math.min(x, y, size.width - x - table.width, size.height - y - table.height);
      const overlapping = corners.filter((to) => Math.abs(to.x - x) < table.width && Math.abs(to.y - y) < table.height);
      expect(margin).toBeGreaterThanOrEqual(0);
      expect(overlapping).toHaveLength(1);
    }
  }
});

it('puts a gap between any two nodes on different sides, and none in a connected cluster', () => {
  const turn = (a: Point, b: Point, c: Point) => Math.round((b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x));
  const straddles = (a: Point, b: Point, c: Point, d: Point) => turn(a, b, c) * turn(a, b, d) <= 0;

  for (const sides of ALL_DIVISIONS) {
    const { places, gaps } = layoutOf(sides);
    expect(gaps.length > 0).toBe(sides.length > 1);

    for (const [one, from] of places)
      for (const [other, to] of places) {
        if (sides.some((side) => side.includes(one) && side.includes(other))) continue;
        const crosses = gaps.some(({ a, b }) => straddles(a, b, from, to) && straddles(from, to, a, b));
        expect(crosses, `${one} and ${other} in ${sides.join(' | ')}`).toBe(true);
      }
  }
});

it('moves no node if a straight gap already separates the sides', () => {
  const nodes = nodesUpTo(5);
  expect(layoutOf([nodes.slice(0, 2), nodes.slice(2)]).places).toEqual(layoutOf([nodes]).places);
});
