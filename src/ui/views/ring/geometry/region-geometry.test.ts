import { expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { distanceToSegment, nodesInside } from './link-hits';
import { orderByGroup } from './node-groups';
import { regionsOf } from './region-geometry';
import { evenAngles, layoutRing, nodePoints } from './ring-geometry';

/** Splits nodes into partition sides. Each letter of `pattern` gives one node's side, as in 'ABBA'. */
function split(pattern: string) {
  const nodes = [...pattern].map((_, i) => nodeId(`n${i + 1}`));
  const groups = [...new Set(pattern)].map((name) => ({
    name,
    shortName: name,
    nodes: nodes.filter((_, i) => pattern[i] === name),
  }));
  return { nodes, groups, order: orderByGroup(nodes, groups) };
}

const SIZES = [
  { width: 630, height: 470 },
  { width: 380, height: 560 },
  { width: 380, height: 380 },
  { width: 900, height: 260 },
];

it('a partition reorders the nodes on the ring only if one side’s nodes are not adjacent', () => {
  expect(split('ABBCA').order).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
  expect(split('ABABB').order).toEqual(['n1', 'n3', 'n2', 'n4', 'n5']);
});

it.each(['AB', 'ABABB', 'ABCAC', 'ABCDE', 'AAAAAAAAAAAB', 'ABABBCABCCAB'])(
  'each partition region encloses only its own nodes: %s',
  (pattern) => {
    const { nodes, groups, order } = split(pattern);
    for (const size of SIZES) {
      const layout = layoutRing(size.width, size.height, nodes.length);
      const points = nodePoints(layout, nodes, evenAngles(order));
      for (const { group, outline, border } of regionsOf(layout, evenAngles(order), groups)) {
        expect(nodesInside(outline, points)).toEqual(group.nodes);
        for (const at of points.values())
          expect(distanceToSegment(at, ...border).distance).toBeGreaterThan(layout.nodeRadius);
      }
    }
  },
);
