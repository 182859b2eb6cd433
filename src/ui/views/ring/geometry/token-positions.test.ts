import { expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { nodesInside } from './link-hits';
import { regionsOf } from './region-geometry';
import { angleOf, layoutRing, nodePoints, TURN } from './ring-geometry';
import { nodeAnglesAtTokens } from './token-positions';

/** Places one node at each given fraction of the way around the ring. */
function placed(fractions: readonly number[]) {
  const tokens = fractions.map((at, i) => ({ node: nodeId(`n${i + 1}`), token: BigInt((at - 0.5) * 2 ** 64) }));
  const nodes = tokens.map(({ node }) => node);
  const layout = layoutRing(600, 600, 1.5 * nodes.length);
  const angles = nodeAnglesAtTokens(layout, nodes, { tokens, nodes });
  return { tokens, nodes, layout, angles, points: nodePoints(layout, nodes, angles) };
}

it('each node is drawn at its token’s position on the ring', () => {
  const { tokens, angles } = placed([0.1, 0.3, 0.55, 0.9]);
  for (const { node, token } of tokens) expect(angles.get(node)).toBeCloseTo(angleOf(token));
});

it('nodes with close tokens are spread apart, even across the top of the ring, and others stay in place', () => {
  const { layout, angles, points } = placed([0.001, 0.002, 0.5, 0.998, 0.999]);
  expect(angles.get(nodeId('n3'))).toBeCloseTo(TURN / 2);
  for (const a of points.values())
    for (const b of points.values())
      if (a !== b) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2.4 * layout.nodeRadius);
});

it('a partition side is drawn as several regions if its nodes are not adjacent', () => {
  const { nodes, layout, angles, points } = placed([0.01, 0.02, 0.4, 0.7, 0.99]);
  const side = (name: string, members: readonly number[]) => ({
    name,
    shortName: name,
    nodes: nodes.filter((_, i) => members.includes(i + 1)),
  });
  const regions = regionsOf(layout, angles, [side('A', [1, 3, 5]), side('B', [2, 4])], true);
  expect(regions.map(({ group, outline }) => `${group.name} ${nodesInside(outline, points)}`)).toEqual([
    'A n3',
    'A n1,n5',
    'B n2',
    'B n4',
  ]);
});
