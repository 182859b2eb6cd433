import { describe, expect, it } from 'vitest';
import { comparePlacements, type PlacementStats } from './compare-placements';
import type { PlacementStart, PlacementStep } from './hypothetical-cluster';

function movedKeysByPlacement(start: PlacementStart, ...steps: PlacementStep[]): Record<string, number> {
  const { placements } = comparePlacements(start, steps);
  return Object.fromEntries(placements.map((each) => [each.placement, each.moved / each.keys.length]));
}

const loadOf = ({ loads }: PlacementStats, node: string): number =>
  loads.find((load) => load.node === node)?.keys ?? Number.NaN;

describe('comparePlacements', () => {
  it('counts every key once, whatever the placement', () => {
    const { placements } = comparePlacements({ nodes: 4, keys: 200 }, [{ do: 'add' }]);
    expect(placements).toHaveLength(4);
    for (const { loads } of placements) {
      expect(loads.map(({ node }) => node)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
      expect(loads.reduce((sum, { keys }) => sum + keys, 0)).toBe(200);
    }
  });

  it('moves 4/5 of the keys under modulo when a fifth node joins, but about 1/5 on an even ring', () => {
    const shares = movedKeysByPlacement({ nodes: 4, keys: 2000, tokensPerNode: 256 }, { do: 'add' });
    expect(shares.modulo).toBeCloseTo(0.8, 1);
    expect(shares['virtual-nodes']).toBeCloseTo(0.2, 1);
    expect(shares['equal-partitions']).toBeCloseTo(0.2, 1);
  });

  it('moves keys on a ring only to a joining node or from a leaving node', () => {
    const [, ...onRing] = comparePlacements({ nodes: 4 }, [{ do: 'add' }]).placements;
    for (const { keys, loads } of onRing) {
      expect(keys.filter((key) => key.moved).every(({ owner }) => owner === 'n5')).toBe(true);
      expect(keys.filter((key) => key.moved)).toHaveLength(loads.at(-1)?.keys ?? -1);
    }
    const before = comparePlacements({ nodes: 4 }, []).placements;
    const after = comparePlacements({ nodes: 4 }, [{ do: 'remove', node: 'n2' }]).placements;
    for (const i of [1, 2, 3]) expect(after[i]?.moved).toBe(loadOf(before[i] as PlacementStats, 'n2'));
  });

  it('gives a node of double capacity about twice the keys, except with one token per node', () => {
    const steps: readonly PlacementStep[] = [{ do: 'weigh', node: 'n2', capacity: 2 }];
    const { placements } = comparePlacements({ nodes: 4, keys: 2000, tokensPerNode: 256 }, steps);
    const [, oneToken, manyTokens, ranges] = placements as [
      PlacementStats,
      PlacementStats,
      PlacementStats,
      PlacementStats,
    ];
    expect(oneToken.moved).toBe(0);
    for (const each of [manyTokens, ranges]) {
      expect(loadOf(each, 'n2') / 2000).toBeCloseTo(2 / 5, 1);
      expect(each.peak).toBeLessThan(1.2);
    }
  });

  it('includes nodes that own no keys in the mean load', () => {
    const [, oneToken] = comparePlacements({ nodes: 4, keys: ['one'] }, []).placements;
    expect(oneToken?.peak).toBe(4);
    expect(oneToken?.loads.filter(({ keys }) => keys === 0)).toHaveLength(3);
  });

  it('moves keys after a change in tokens per node only with the virtual-nodes placement', () => {
    expect(movedKeysByPlacement({ nodes: 3, tokensPerNode: 1 }, { do: 'tokens', perNode: 16 })).toMatchObject({
      modulo: 0,
      'consistent-hash': 0,
      'virtual-nodes': expect.toSatisfy((share: number) => share > 0.1),
      'equal-partitions': 0,
    });
    expect(Object.values(movedKeysByPlacement({ nodes: 3 }))).toEqual([0, 0, 0, 0]);
  });
});
