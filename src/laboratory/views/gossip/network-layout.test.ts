import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { isBoxInside } from '../picture/geometry/label-placement';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { arrowPath, layOutGossip, linkPath, MIN_ARROW_LENGTH } from './network-layout';

it('draws an arc between two cards that are too close for an arrow', () => {
  const [n2, n3] = [nodeId('n2'), nodeId('n3')];
  const layout = layOutGossip(['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId), [], { width: 1040, height: 420 });

  expect(linkPath(layout, n3, n2)?.length).toBeLessThan(MIN_ARROW_LENGTH);
  expect(arrowPath(layout, n3, n2)?.length).toBeGreaterThan(MIN_ARROW_LENGTH);
});

it('gives every node a card on its side of a partition, without overlap or clipping', { tags: 'long' }, () => {
  const random = randomStream(1, 'gossip layout');
  for (let trial = 0; trial < 1000; trial++) {
    const nodes = Array.from({ length: random.integer(1, 12) }, (_, i) => nodeId(`n${i + 1}`));
    const count = random.integer(1, Math.min(3, nodes.length));
    const shuffled = random.sample(nodes, nodes.length);
    const sides = Array.from({ length: count > 1 ? count : 0 }, (_, side) =>
      shuffled.filter((_, i) => i % count === side),
    );

    const layout = layOutGossip(nodes, sides, randomRoom(random));
    const cards = nodes.flatMap((node) => layout.cards.get(node) ?? []);
    expect(cards.filter(({ width }) => width > 100)).toHaveLength(nodes.length);
    expect(layoutProblems(layout, cards), `trial ${trial}`).toEqual([]);
    expect(layout.gaps).toHaveLength(count - 1);

    const sideOf = (i: number) => layout.sides.findIndex((side) => cards[i] && isBoxInside(cards[i], side));
    expect(nodes.map((_, i) => sideOf(i))).toEqual(nodes.map((node) => sides.findIndex((side) => side.includes(node))));
  }
});
