import { describe, expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { type SettingsInput, settingsFrom } from '../settings';
import { createRing, ownedShares, type Ring } from './ring';

const PLACEMENTS = ['modulo', 'consistent-hash', 'virtual-nodes', 'equal-partitions'] as const;
const MOVING_RANGES = ['consistent-hash', 'virtual-nodes', 'equal-partitions'] as const;

const ringOf = (settings: SettingsInput): Ring => createRing(settingsFrom(settings));
const keys = Array.from({ length: 3000 }, (_, i) => `key ${i}`);
const ownerOf = (ring: Ring, key: string): NodeId | undefined => ring.walk(ring.tokenOf(key))[0];
const fraction = (holds: (key: string) => boolean): number => keys.filter(holds).length / keys.length;
const nodesWithPrefix = (name: string, count: number, capacityOf = (_: number): number => 1) =>
  Array.from({ length: count }, (_, i) => ({ id: `${name}${i + 1}`, capacity: capacityOf(i) }));

describe.each(PLACEMENTS)('%s placement', (placement) => {
  const ring = ringOf({ nodes: 7, placement });

  it('assigns a key to the first ring token at or after the key’s position, wrapping around (rule 3)', () => {
    for (const key of keys) {
      const place = ring.placeOf(ring.tokenOf(key));
      const range = ring.tokens.find(({ token }) => token >= place) ?? ring.tokens[0];
      expect(ownerOf(ring, key)).toBe(range?.node);
    }
  });

  it('has ascending ring tokens, and finds replicas even for the lowest and highest possible tokens (rule 3)', () => {
    ring.tokens.slice(1).forEach(({ token }, i) => {
      expect(token > (ring.tokens[i]?.token ?? token)).toBe(true);
    });
    for (const token of [-(1n << 63n), -1n, 0n, (1n << 63n) - 1n]) {
      expect(BigInt.asIntN(64, ring.placeOf(token))).toBe(ring.placeOf(token));
      expect(ring.walk(token)).toHaveLength(7);
    }
  });

  it('lists every node once in each extended preference list, even with one node (rule 4)', () => {
    for (const key of keys) expect(new Set(ring.walk(ring.tokenOf(key)))).toEqual(new Set(ring.nodes));
    expect(ringOf({ nodes: 1, n: 1, r: 1, w: 1, placement }).walk(5n)).toEqual(['n1']);
  });

  it('produces the same ring for the same settings', () => {
    expect(ringOf({ nodes: 7, placement }).tokens).toEqual(ring.tokens);
  });

  it('has range sizes that match the actual distribution of keys', () => {
    const shares = ownedShares(ring);
    expect([...shares.values()].reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 9);
    for (const [node, share] of shares) {
      expect(Math.abs(fraction((key) => ownerOf(ring, key) === node) - share)).toBeLessThan(0.03);
    }
  });
});

describe('when a node is added (rule 5)', () => {
  it.each(MOVING_RANGES)('%s placement moves keys only to the new node', (placement) => {
    const before = ringOf({ nodes: 10, placement });
    const after = ringOf({ nodes: 11, placement });
    for (const key of keys) expect([ownerOf(before, key), 'n11']).toContain(ownerOf(after, key));
  });

  it.each(MOVING_RANGES)('%s placement moves about 1/n of the keys, where n is the number of nodes', (placement) => {
    const moved = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'].map((name) => {
      const before = ringOf({ nodes: nodesWithPrefix(name, 10), placement });
      const after = ringOf({ nodes: nodesWithPrefix(name, 11), placement });
      return fraction((key) => ownerOf(before, key) !== ownerOf(after, key));
    });
    const mean = moved.reduce((sum, each) => sum + each, 0) / moved.length;
    expect(mean).toBeGreaterThan(0.5 / 11);
    expect(mean).toBeLessThan(1.6 / 11);
  });

  it('modulo placement moves almost all keys', () => {
    const before = ringOf({ nodes: 10, placement: 'modulo' });
    const after = ringOf({ nodes: 11, placement: 'modulo' });
    expect(fraction((key) => ownerOf(before, key) !== ownerOf(after, key))).toBeGreaterThan(0.85);
  });
});

describe('when nodes differ in capacity (rule 6)', () => {
  const nodes = nodesWithPrefix('n', 5, (i) => (i === 2 ? 2 : 1));

  it.each([
    { placement: 'modulo', low: 1.999, high: 2.001 },
    { placement: 'virtual-nodes', low: 1.5, high: 2.6 },
    { placement: 'equal-partitions', low: 1.9, high: 2.1 },
  ] as const)(
    '$placement placement gives a node of capacity 2 about twice the range of a node of capacity 1',
    ({ placement, low, high }) => {
      const shares = ownedShares(ringOf({ nodes, placement, tokensPerNode: 256, partitions: 512 }));
      const double = shares.get('n3' as NodeId) ?? 0;
      for (const [node, share] of shares) {
        if (node === 'n3') continue;
        expect(double / share).toBeGreaterThan(low);
        expect(double / share).toBeLessThan(high);
      }
    },
  );

  it('equal-partitions placement gives each unit of capacity the same number of partitions, give or take one', () => {
    for (const count of [1, 2, 3, 5, 8, 13]) {
      for (const partitions of [64, 100, 257]) {
        const uneven = nodesWithPrefix('u', count, (i) => 1 + (i % 4));
        const units = uneven.reduce((sum, { capacity }) => sum + capacity, 0);
        const { tokens } = ringOf({ nodes: uneven, n: 1, r: 1, w: 1, placement: 'equal-partitions', partitions });
        expect(tokens).toHaveLength(partitions);
        for (const { id, capacity } of uneven) {
          const owned = tokens.filter(({ node }) => node === id).length;
          expect(owned).toBeGreaterThanOrEqual(capacity * Math.floor(partitions / units));
          expect(owned).toBeLessThanOrEqual(capacity * Math.ceil(partitions / units));
        }
      }
    }
  });
});

it('equal-partitions placement uses the same partition boundaries whatever the number of nodes (rule 6)', () => {
  const few = ringOf({ nodes: 3, placement: 'equal-partitions' }).tokens.map(({ token }) => token);
  const many = ringOf({ nodes: 9, placement: 'equal-partitions' }).tokens.map(({ token }) => token);
  expect(few).toEqual(many);
});

describe('modulo placement', () => {
  it('assigns a token to the node at index (unsigned token mod number of nodes)', () => {
    const ring = ringOf({ nodes: 5, placement: 'modulo' });
    for (const token of [0n, 1n, 7n, -1n, -(1n << 63n), (1n << 63n) - 1n]) {
      expect(ring.walk(token)[0]).toBe(`n${Number(BigInt.asUintN(64, token) % 5n) + 1}`);
    }
    expect(ring.slotOf?.(-1n)).toBe(0); // 2⁶⁴ − 1 is a multiple of 5
    expect(ring.walk(3n)).toEqual(['n4', 'n5', 'n1', 'n2', 'n3']);
  });
});
