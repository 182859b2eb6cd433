// Reserves space for the summary cards of a partition's sides and fits the ring into the rest.

import type { NodeId } from '../../../base/ids';
import type { Size } from '../../browser/use-size';
import { type Box, distanceToBox } from './label-placement';
import type { NodeGroup } from './node-groups';
import { layoutRing, MIN_SIDE, type Point, type RingLayout, type RingStyle } from './ring-geometry';

const MAX_CARDS = 4;
const CARD = { width: 194, minWidth: 156, height: 72 };
const MARGIN = 6;

/**
 * Lays out the ring and one summary card per partition side. The cards go in the corners, above the ring or beside it,
 * whichever leaves the largest ring. `slots` lists the available card positions; it is empty if no card fits.
 */
export function layoutWithCards(
  { width, height }: Size,
  nodeCount: number,
  cardCount: number,
  scale: number,
  style: RingStyle = {},
): { readonly layout: RingLayout; readonly slots: readonly Box[] } {
  const count = Math.min(cardCount, MAX_CARDS);
  const card = { width: Math.min(CARD.width * scale, (width - 3 * MARGIN) / 2), height: CARD.height * scale };
  const [left, right] = [MARGIN, width - MARGIN - card.width];
  const rowTop = (row: number) => MARGIN + row * (card.height + MARGIN);
  const fitRingAroundCards = (x: number, y: number, slots: readonly Box[]) => {
    const reach = Math.min(width - x, height - y, ...slots.map((slot) => distanceToBox(slot, { x, y }) + MARGIN));
    return { centre: { x, y }, slots, side: 2 * reach };
  };
  // In a very wide or tall panel, move the corner cards inwards so that they stay near the ring.
  const insetX = Math.max(0, (width - height) / 2 - card.width);
  const insetY = Math.max(0, (height - width) / 2 - 1.6 * card.height);
  const corners = [MARGIN + insetY, height - MARGIN - card.height - insetY].flatMap((y) =>
    [left + insetX, right - insetX].map((x) => ({ ...card, x, y })),
  );
  const rows = Array.from({ length: count }, (_, i) => ({ ...card, x: i % 2 ? right : left, y: rowTop(i >> 1) }));
  const column = rows.map((_, i) => ({ ...card, x: left, y: rowTop(i) }));
  const { centre, slots, side } = [
    fitRingAroundCards(width / 2, height / 2, corners),
    fitRingAroundCards(width / 2, (height + rowTop(Math.ceil(count / 2)) - 2 * MARGIN) / 2, rows),
    ...(rowTop(count) <= height ? [fitRingAroundCards((width + card.width) / 2, height / 2, column)] : []),
  ].reduce((best, next) => (next.side > best.side * 1.15 ? next : best)); // prefer an earlier arrangement unless this one is 15 % larger
  if (count === 0 || side < MIN_SIDE || card.width < CARD.minWidth * scale)
    return { layout: layoutRing(width, height, nodeCount, style), slots: [] };
  return { layout: { ...layoutRing(side, side, nodeCount, style), width, height, centre }, slots };
}

/** Assigns each group the free card position nearest to its nodes. Larger groups get a card first. */
export function assignCardSlots(
  groups: readonly NodeGroup[],
  points: ReadonlyMap<NodeId, Point>,
  slots: readonly Box[],
): ReadonlyMap<NodeGroup, Box> {
  const pairs = groups
    .toSorted((a, b) => b.nodes.length - a.nodes.length)
    .slice(0, slots.length)
    .flatMap((group) =>
      slots.map((slot) => {
        const total = group.nodes.reduce((sum, node) => sum + distanceToBox(slot, points.get(node) ?? slot), 0);
        return { group, slot, distance: total / group.nodes.length };
      }),
    );
  const assigned = new Map<NodeGroup, Box>();
  for (const { group, slot } of pairs.sort((a, b) => a.distance - b.distance))
    if (!assigned.has(group) && ![...assigned.values()].includes(slot)) assigned.set(group, slot);
  return assigned;
}
