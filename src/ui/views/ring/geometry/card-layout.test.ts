import { expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { layoutStage, nodesWithCards, placeCards, placeClients } from './card-layout';
import { boxesOverlap, distanceToBox, isBoxInside } from './label-placement';
import { nodePoints } from './ring-geometry';

const nodesOf = (count: number) => Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));

function arrange(width: number, height: number, count: number) {
  const nodes = nodesOf(count);
  const content = {
    hasBand: true,
    places: count,
    nodeCards: count,
    nodesOnLeft: (count - 1) >> 1,
    clientCards: 1,
    toolbarWidth: 300,
  };
  const { layout, cards } = layoutStage({ width, height }, content);
  if (cards === undefined) throw new Error(`no cards at ${width}×${height}`);
  const slots = placeCards(cards, layout, nodesWithCards(nodes, nodes, cards.capacity), nodePoints(layout, nodes));
  return { layout, cards, slots };
}

it.each([
  [1066, 520],
  [980, 470],
  [1620, 820],
  [700, 500],
  [520, 420],
  [390, 380],
  [390, 600],
])('cards stay clear of the ring, the corners and each other at %i×%i', (width, height) => {
  for (const count of [1, 2, 3, 5, 8, 12, 16, 100]) {
    const { layout, cards, slots } = arrange(width, height, count);
    const boxes = [...cards.clientSlots, ...slots.values()];
    for (const box of boxes) {
      expect(isBoxInside(box, { x: 0, y: 0, width, height })).toBe(true);
      expect(distanceToBox(box, layout.centre)).toBeGreaterThan(layout.outer);
      expect([...boxes, ...cards.corners].filter((other) => boxesOverlap(box, other))).toEqual([box]);
    }
  }
});

it('on a laptop, five nodes leave a ring of 420 px, and their cards follow them clockwise', () => {
  const { layout, slots } = arrange(1066, 520, 5);
  expect(2 * layout.outer).toBeGreaterThanOrEqual(420);
  const column = (isRight: boolean) =>
    [...slots]
      .filter(([, { x }]) => x > layout.centre.x === isRight)
      .sort(([, a], [, b]) => a.y - b.y)
      .map(([node]) => node);
  expect([column(true), column(false)]).toEqual([
    ['n1', 'n2', 'n3'],
    ['n5', 'n4'],
  ]);
});

it('with two nodes and two clients, every card is on the side of its node', () => {
  const nodes = nodesOf(2);
  const content = { hasBand: false, places: 2, nodeCards: 2, nodesOnLeft: 1, clientCards: 2, toolbarWidth: 0 };
  const { layout, cards } = layoutStage({ width: 982, height: 385 }, content);
  if (cards === undefined) throw new Error('no cards');
  const points = nodePoints(layout, nodes);
  const [left, right] = points.values();
  const sides = (boxes: readonly { x: number }[]) => boxes.map(({ x }) => (x < layout.centre.x ? 'left' : 'right'));
  const slots = [...placeCards(cards, layout, nodes, points).values()];
  expect(sides(slots)).toEqual(['left', 'right']);
  expect(sides(placeClients(cards, layout.centre, [right, left]))).toEqual(['right', 'left']);
  expect(sides(placeClients(cards, layout.centre, [left]))[0]).toBe('left');
  expect(slots.some((slot) => cards.clientSlots.some((other) => boxesOverlap(slot, other)))).toBe(false);
});

it('above the controls of a lesson on a phone, a ring of six nodes keeps its labels and cards', () => {
  const content = { hasBand: true, places: 6, nodeCards: 6, nodesOnLeft: 3, clientCards: 1, toolbarWidth: 0 };
  expect(layoutStage({ width: 390, height: 295 }, content).cards?.capacity).toBe(4);
});

it('if not all cards fit, the most wanted nodes have them, in the order of the nodes', () => {
  const wanted = [undefined, ...['n9', 'n2', 'n9', 'n40', 'n5', 'n1'].map(nodeId)];
  expect(nodesWithCards(nodesOf(16), wanted, 3)).toEqual(['n2', 'n5', 'n9']);
  expect(nodesWithCards(nodesOf(3), wanted, 3)).toEqual(['n1', 'n2', 'n3']);
});
