import { describe, expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { settingsFrom } from '../settings';
import { planTargets } from './preference';
import { createRing, tokenOf } from './ring';

const ids = (names: string): NodeId[] => names.split(' ').filter((name) => name !== '') as NodeId[];

describe('the ring (rules 2, 3)', () => {
  const ring = createRing(settingsFrom({}));

  it('uses a key of the form 0x plus 16 hex digits as its own token, without hashing it', () => {
    expect(tokenOf('0xffffffffffffffff')).toBe(-1n);
    expect(tokenOf('0x2f9a000000000000')).toBe(0x2f9a000000000000n);
  });

  it('assigns a key to the first ring token at or after the key’s token, wrapping around', () => {
    const first = ring.tokens[0];
    const last = ring.tokens.at(-1);
    if (first === undefined || last === undefined) throw new Error('the ring is empty');
    expect(ring.walk(first.token)[0]).toBe(first.node);
    expect(ring.walk(first.token + 1n)[0]).toBe(ring.tokens[1]?.node);
    expect(ring.walk(last.token + 1n)[0]).toBe(first.node);
  });
});

describe('the preference list (rule 4)', () => {
  it('is the same when it is recomputed after eviction from the cache', { tags: 'long' }, () => {
    const ring = createRing(settingsFrom({ nodes: 2500, tokensPerNode: 1 }));
    const tokens = ring.tokens.slice(0, 1800).map(({ token }) => token);
    const first = tokens.slice(0, 5).map((token) => ring.walk(token));
    for (const token of tokens) ring.walk(token);
    const again = tokens.slice(0, 5).map((token) => ring.walk(token));
    expect(again).toEqual(first);
    expect(again[0]).not.toBe(first[0]); // recomputed, not served from the cache
  });

  it('contains every node exactly once when it is extended with the fallbacks', () => {
    const ring = createRing(settingsFrom({ nodes: 7 }));
    for (let i = 0; i < 200; i++) {
      const walk = ring.walk(tokenOf(`key ${i}`));
      expect(new Set(walk).size).toBe(7);
    }
  });

  it('assigns one fallback to each skipped home replica, in order', () => {
    const down = ids('b c');
    const plan = planTargets(ids('a b c d e'), 3, (node) => !down.includes(node), true, new Map());
    expect(plan.targets).toEqual([
      { node: 'a', standsInFor: undefined },
      { node: 'd', standsInFor: 'b' },
      { node: 'e', standsInFor: 'c' },
    ]);
  });

  it('uses no fallback when hinted handoff is off', () => {
    const plan = planTargets(ids('a b c d'), 3, (node) => node !== 'b', false, new Map());
    expect(plan.targets.map(({ node }) => node)).toEqual(['a', 'c']);
  });
});
