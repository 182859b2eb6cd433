import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { isBoxInside } from '../picture/geometry/label-placement';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { layOutGossip } from './network-layout';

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
