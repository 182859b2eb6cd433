import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { centreOf } from '../picture/geometry/label-placement';
import { sideAt } from '../picture/geometry/node-groups';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { arrowPath, layOutGossip, linkPath, MIN_ARROW_LENGTH } from './network-layout';

it('draws an arc between two cards that are too close for an arrow', () => {
  const [n2, n3] = [nodeId('n2'), nodeId('n3')];
  const layout = layOutGossip(['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId), [], { width: 1040, height: 420 });

  expect(linkPath(layout, n3, n2)?.length).toBeLessThan(MIN_ARROW_LENGTH);
  expect(arrowPath(layout, n3, n2)?.length).toBeGreaterThan(MIN_ARROW_LENGTH);
});

it('moves no card if the nodes of each side are neighbours', () => {
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId);
  const sides = [nodes.slice(1, 4), [nodeId('n1'), nodeId('n5')]].map((own, number) => ({
    ...{ number, name: '', shortName: '' },
    nodes: own,
  }));
  const room = { width: 1040, height: 420 };
  const { cards, partition } = layOutGossip(nodes, sides, room);

  expect(cards).toEqual(layOutGossip(nodes, [], room).cards);
  expect(partition?.regions).toHaveLength(2);
});

it('gives every node a card on its side of a partition, without overlap or clipping', { tags: 'long' }, () => {
  const random = randomStream(1, 'gossip layout');
  for (let trial = 0; trial < 1000; trial++) {
    const nodes = Array.from({ length: random.integer(1, 12) }, (_, i) => nodeId(`n${i + 1}`));
    const count = random.integer(1, Math.min(3, nodes.length));
    const shuffled = random.sample(nodes, nodes.length);
    const sides = Array.from({ length: count > 1 ? count : 0 }, (_, number) => ({
      ...{ number, name: '', shortName: '' },
      nodes: shuffled.filter((_, i) => i % count === number),
    }));

    const layout = layOutGossip(nodes, sides, randomRoom(random));
    const cards = nodes.flatMap((node) => layout.cards.get(node) ?? []);
    expect(cards.filter(({ width }) => width > 100)).toHaveLength(nodes.length);
    expect(layoutProblems(layout, cards), `trial ${trial}`).toEqual([]);
    expect(cards.map((card) => sideAt(layout.partition, centreOf(card)))).toEqual(
      nodes.map((node) => sides.find((side) => side.nodes.includes(node))),
    );
  }
});
