import { cross, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '#base/ids.ts';
import {
  type Box,
  boxesOverlap,
  centreOf,
  distanceToBox,
  insetBox,
  isBoxInside,
} from '../../picture/geometry/label-placement';
import { linkSegment } from '../../picture/geometry/message-paths';
import { distance, evenAngles, interpolatePoint } from '../../picture/geometry/ring-geometry';
import { isLargeTile } from './card-sizes';
import { layoutNetwork } from './network-layout';
import { layoutInsideRing } from './placement-layout';
import { layoutStage, type StageRequest } from './stage-layout';

/** The stage in windows of 1366×650, 1920×950, 1024×768 and 390×700. */
const STAGES = [
  { width: 1066, height: 527 },
  { width: 1620, height: 827 },
  { width: 724, height: 645 },
  { width: 390, height: 440 },
] as const;
const [LAPTOP] = STAGES;
const LAB = {
  ring: 'none',
  isPair: false,
  isCompact: false,
  hasClients: true,
  toolbar: 'full',
  hasTitle: false,
  textScale: 1,
} as const;

const names = (count: number) => Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));

/** Deals the nodes out to `sides` sides in turn, so that the sides are interleaved. */
function laidOut(request: Partial<StageRequest>, count: number, sides = 0) {
  const stage = layoutStage({ ...LAPTOP, ...LAB, ...request });
  const nodes = names(count);
  const groups = Array.from({ length: sides }, (_, side) => ({
    name: `Side ${side}`,
    shortName: `${side}`,
    nodes: nodes.filter((_, i) => i % sides === side),
  }));
  return {
    stage,
    ...layoutNetwork({
      ...stage,
      area: stage.network,
      nodes,
      groups,
      isCompact: false,
      hasDocks: !stage.isBelowRing,
    }),
  };
}

const overlapping = (boxes: readonly Box[]) =>
  boxes.filter((box) => boxes.some((other) => other !== box && boxesOverlap(insetBox(box, 0.5, 0.5), other)));

describe('the network’s layout', () => {
  it.each(STAGES)('keeps nodes apart and inside their own side, at $width×$height', { tags: 'long' }, (size) => {
    for (const count of [3, 5, 8, 12, 32, 64])
      for (const sides of [0, 2, 3]) {
        const { stage, slots, panels } = laidOut(size, count, sides);
        const label = `${count} nodes, ${sides} sides`;
        expect([slots.size, panels.length], label).toEqual([count, sides]);
        expect(
          overlapping([...slots.values(), ...stage.clientSlots, ...panels.map(({ heading }) => heading)]),
          label,
        ).toEqual([]);

        const areaOf = (node: NodeId) => panels.find(({ group }) => group.nodes.includes(node))?.box ?? stage.network;
        expect(
          [...slots].filter(([node, box]) => !isBoxInside(box, insetBox(areaOf(node), -1, -1))),
          label,
        ).toEqual([]);
      }
  });

  it('gives cards to 12 nodes, and large tiles to more', () => {
    expect(laidOut({}, 12).card).toBeDefined();
    for (const count of [13, 32, 64])
      for (const sides of [0, 2]) {
        const { card, tile } = laidOut({}, count, sides);
        expect([card, tile && isLargeTile(tile)]).toEqual([undefined, true]);
      }
  });

  it('grows with its space, and keeps values at 20 px on a projector', () => {
    expect(laidOut(STAGES[1], 5).card?.fontPx).toBeGreaterThan(1.3 * (laidOut({}, 5).card?.fontPx ?? Number.NaN));
    for (const sides of [0, 2])
      expect(laidOut({ width: 668, height: 620, textScale: 19 / 16 }, 5, sides).card?.fontPx).toBe(20);
  });

  it('fits a large ring and five cards, no three in a row, into a lesson on a phone', () => {
    const { slots, card } = laidOut({ width: 390, height: 305, ring: 'large', toolbar: 'none' }, 5);
    const rows = new Set([...slots.values()].map(({ y }) => Math.round(y / 10)));
    expect(card).toBeDefined();
    expect(rows.size).toBeGreaterThan(2);
  });

  it.each([
    { width: 734, height: 525 },
    { width: 1160, height: 800 },
    { width: 390, height: 400 },
    { width: 520, height: 250 },
  ])('leaves each link between five full cards in sight, at $width×$height', (size) => {
    const { slots, card } = laidOut(size, 5);
    const cards = [...slots.values()];
    const links = cross(cards, cards).flatMap(([a, b]) => linkSegment(a, b) ?? []);
    const points = links.flatMap(({ a, b }) => range(21).map((i) => interpolatePoint(a, b, i / 20)));

    expect(links).toHaveLength(20);
    expect(points.filter((at) => cards.some((box) => distanceToBox(box, at) === 0))).toEqual([]);
    if (size.height < 400) return;
    expect(card?.lines).toBe(2);
    expect(Math.min(...links.map(({ a, b }) => distance(a, b)))).toBeGreaterThan(1.7 * (card?.fontPx ?? 0));
  });

  it.each([3, 5, 8])('lines up the two halves of an oval of %i cards exactly', (count) => {
    const tops = [...laidOut({}, count).slots.values()].map(({ y }) => y);
    for (const [i, top] of tops.entries()) expect(top).toBeCloseTo(tops[(count + 1 - i) % count] ?? Number.NaN);
  });

  it('lays out a container without room', () => {
    expect(laidOut({ width: 0, height: 0 }, 5, 2).slots.size).toBe(5);
  });
});

it('cards inside the hash ring clear its band and each other, even if their tokens are adjacent', () => {
  const stage = layoutStage({ ...LAPTOP, ...LAB, ring: 'around' });
  const crowded = new Map(names(5).map((node, i) => [node, i / 100]));

  for (const angles of [evenAngles(names(6)), crowded]) {
    const boxes = [...(layoutInsideRing(stage.ring, angles, stage, false)?.slots.values() ?? [])];
    expect([boxes.length, overlapping(boxes)]).toEqual([angles.size, []]);
    for (const box of boxes)
      expect(distance(centreOf(box), stage.ring.centre) + box.height / 2).toBeLessThan(stage.ring.inner);
  }
});

it('a large ring stands beside the network in a chapter on a laptop', () => {
  const chapter = { width: 982, height: 560, hasClients: false, toolbar: 'none' } as const;
  const { ring, network } = layoutStage({ ...LAB, ...chapter, ring: 'large' });
  expect(network.x).toBeGreaterThan(ring.centre.x + ring.inner);
});
