import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { truncateMiddle } from '../../../../base/text/truncate';
import { shortToken, spreadAngles, spreadAnglesAfter, walkPreferenceList } from './key-walk';
import { TURN } from './ring-geometry';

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
  it('truncates a long name in the middle and abbreviates a token to its first and last digits', () => {
    expect(truncateMiddle('cart:alice', 26)).toBe('cart:alice');
    expect(truncateMiddle('abcdefghijklmnop', 8)).toBe('abcde…op');
    expect(truncateMiddle('👩‍👩‍👧🙂🙂🙂🙂🙂🙂🇫🇷', 4)).toBe('👩‍👩‍👧🙂…🇫🇷');
    expect(shortToken(-1n)).toBe('−0x0000…01');
    expect(shortToken(1n)).toBe('0x0000…01');
  });
});
