// Tests token lookup and load balance in rings of up to ten thousand nodes.
import { expect, it } from 'vitest';
import { randomStream } from '#base/random.ts';
import { settingsFrom } from '../settings';
import type { RingToken } from './placement';
import { createRing, tokenOf } from './ring';
import { TokenIndex } from './token-index';
import { virtualNodesPlacement } from './virtual-nodes';

it('TokenIndex finds the first ring token at or after a given token, wrapping around (rule 3)', () => {
  const random = randomStream(1, 'tokens');
  const draw = (): bigint => (BigInt(random.integer(-(2 ** 31), 2 ** 31 - 1)) << 32n) + BigInt(random.integer(0, 3));
  for (const count of [1, 2, 3, 17, 1000]) {
    const drawn = [...new Set(Array.from({ length: count }, draw))].sort((a, b) => (a < b ? -1 : 1));
    const near = drawn.flatMap((token) => [token - 1n, token, token + 1n]).map((token) => BigInt.asIntN(64, token));
    const index = new TokenIndex(drawn.map((token) => ({ token }) as RingToken));
    for (const token of [...near, -(1n << 63n), (1n << 63n) - 1n]) {
      const expected = drawn.findIndex((one) => one >= token);
      expect(index.firstAtOrAfter(token)).toBe(Math.max(0, expected));
    }
  }
});

it('a node that joins 10,000 others takes about 1/10,001 of the token space on average (rule 5)', {
  tags: 'long',
}, () => {
  const settings = settingsFrom({ nodes: 10_000 });
  const { tokens, arcOf } = createRing(settings);
  let taken = 0;
  for (let i = 1; i <= 100; i++) {
    const newcomer = { ...settings.nodes[0], id: `newcomer ${i}`, tokenSeed: `newcomer ${i}` } as never;
    for (const { token } of virtualNodesPlacement([newcomer], settings.tokensPerNode).tokens) {
      const before = tokens.at(arcOf(token) - 1)?.token ?? token;
      taken += Number(BigInt.asUintN(64, token - before)) / 2 ** 64;
    }
  }
  expect((taken / 100) * 10_001).toBeGreaterThan(0.9);
  expect((taken / 100) * 10_001).toBeLessThan(1.1);
  expect(tokens[arcOf(tokenOf('key'))]?.node).toMatch(/^n\d+$/);
});
