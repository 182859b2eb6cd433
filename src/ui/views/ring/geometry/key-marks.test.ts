import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { truncateMiddle } from '../../../format/truncate';
import { layoutKeyMarks } from './key-marks';
import { shortToken, spreadAngles, spreadAnglesAfter, walkPreferenceList } from './key-walk';
import { boxesNearBand, boxesOverlap, firstFreeBox } from './label-placement';
import { layoutRing, TURN } from './ring-geometry';

const a = nodeId('a');
const b = nodeId('b');
const c = nodeId('c');

describe('the clockwise walk from a key', () => {
  const tokens = [
    { token: -3n, node: b },
    { token: 1n, node: a },
    { token: 2n, node: a },
    { token: 4n, node: b },
    { token: 9n, node: c },
  ].map(({ token, node }) => ({ token: token << 59n, node }));

  it('stops at each node’s first token at or after the key’s position', () => {
    const walk = walkPreferenceList(tokens, 2n << 59n, [a, b, c]);
    expect(walk.stops.map(({ node, rank }) => [node, rank])).toEqual([
      [a, 1],
      [b, 2],
      [c, 3],
    ]);
    expect(walk.stops[0]?.angle).toBeCloseTo(walk.start);
    expect(walk.stops[2]?.angle).toBeGreaterThan(walk.stops[1]?.angle ?? Number.NaN);
  });

  it('lists nodes in ring order but keeps their preference ranks when racks reorder them', () => {
    const walk = walkPreferenceList(tokens, 2n << 59n, [a, c, b]);
    expect(walk.stops.map(({ node, rank }) => [node, rank])).toEqual([
      [a, 1],
      [b, 3],
      [c, 2],
    ]);
  });

  it('wraps around the end of the token space', () => {
    const walk = walkPreferenceList(tokens, 10n << 59n, [b, a, c]);
    expect(walk.stops.every(({ angle }) => angle >= walk.start && angle < walk.start + TURN)).toBe(true);
    expect(walk.stops[0]?.node).toBe(b);
  });
});

describe('spreading replica rank badges around the ring', () => {
  it('preserves their order, enforces a minimum gap and moves only crowded badges', () => {
    expect(spreadAngles([0, 1, 2], 0.5)).toEqual([0, 1, 2]);
    const spread = spreadAngles([1, 1.01, 1.02, 3], 0.2);
    expect(spread[3]).toBe(3);
    for (let i = 1; i < spread.length; i++) expect((spread[i] ?? 0) - (spread[i - 1] ?? 0)).toBeGreaterThan(0.199);
    expect(spread[1]).toBeCloseTo(1.01);
  });

  it('keeps every badge at least the minimum gap from the key’s marker', () => {
    expect(spreadAnglesAfter(1, [1, 1, 1], 0.1).map((angle) => Number(angle.toFixed(3)))).toEqual([1.1, 1.2, 1.3]);
  });
});

describe("the selected key's label", () => {
  it('avoids the ring, the badges and the container’s edges for any key position', () => {
    for (const [width, height] of [
      [735, 640],
      [390, 640],
      [360, 360],
      [1000, 520],
    ] as const) {
      const layout = layoutRing({ width, height }, { x: 0, y: 0, width, height }, 26);
      for (let i = 0; i < 48; i++) {
        const start = (i / 48) * TURN;
        const stops = [0.01, 0.05, 0.4].map((ahead, rank) => ({
          node: nodeId(`n${rank}`),
          rank: rank + 1,
          angle: start + ahead,
        }));
        const { badges, angle } = layoutKeyMarks(layout, { start, stops }, 12, ({ node }) => node);
        const boxes = badges.map(({ box }) => box);
        const candidates = [false, true].flatMap((isFar) =>
          boxesNearBand(layout, angle, { width: 120, height: 15 }, isFar),
        );
        const box = firstFreeBox(candidates, { boxes, band: layout }, layout);
        if (box === undefined) throw new Error(`no place at ${width}×${height}, ${i}/48`);
        expect(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height).toBe(true);
        const all = [box, ...boxes];
        expect(all.filter((one) => all.some((other) => other !== one && boxesOverlap(one, other)))).toEqual([]);
      }
    }
  });

  it('truncates a long name in the middle and abbreviates a token to its first and last digits', () => {
    expect(truncateMiddle('cart:alice', 26)).toBe('cart:alice');
    expect(truncateMiddle('abcdefghijklmnop', 8)).toBe('abcde…op');
    expect(truncateMiddle('👩‍👩‍👧🙂🙂🙂🙂🙂🙂🇫🇷', 4)).toBe('👩‍👩‍👧🙂…🇫🇷');
    expect(shortToken(-1n)).toBe('−0x0000…01');
    expect(shortToken(1n)).toBe('0x0000…01');
  });
});
