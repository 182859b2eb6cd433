import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { angleOf, TURN } from './ring-geometry';
import { nodeAnglesAtTokens, spreadAngles, spreadAroundRing } from './token-positions';

/** Places one node at each given fraction of the way around the ring. */
function placed(fractions: readonly number[]) {
  const tokens = fractions.map((at, i) => ({ node: nodeId(`n${i + 1}`), token: BigInt((at - 0.5) * 2 ** 64) }));
  const nodes = tokens.map(({ node }) => node);
  return { tokens, angles: nodeAnglesAtTokens(nodes, { tokens, nodes }) };
}

it('each node is drawn at its token’s position on the ring', () => {
  const { tokens, angles } = placed([0.1, 0.3, 0.55, 0.9]);
  for (const { node, token } of tokens) expect(angles.get(node)).toBeCloseTo(angleOf(token));
});

it('nodes with close tokens are spread apart, even across the top of the ring, and others stay in place', () => {
  const spread = spreadAroundRing([...placed([0.001, 0.002, 0.5, 0.998, 0.999]).angles.values()], 0.5);
  expect(spread[2]).toBeCloseTo(TURN / 2);

  const gaps = spread.map((angle, i) => (angle - (spread.at(i - 1) ?? 0) + TURN) % TURN);
  expect(Math.min(...gaps)).toBeCloseTo(0.5);
});

describe('spreading beads around the ring', () => {
  it('preserves their order, enforces a minimum gap and moves only crowded beads', () => {
    expect(spreadAngles([0, 1, 2], 0.5)).toEqual([0, 1, 2]);
    const spread = spreadAngles([1, 1.01, 1.02, 3], 0.2);
    expect(spread[3]).toBe(3);
    for (let i = 1; i < spread.length; i++) expect((spread[i] ?? 0) - (spread[i - 1] ?? 0)).toBeGreaterThan(0.199);
    expect(spread[1]).toBeCloseTo(1.01);
  });
});
