import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../base/ids';
import { randomStream } from '../../../base/random';
import { layoutTree } from './merkle-layout';
import { bucketsUnder, countHashesCompared, type TreeScene } from './merkle-scene';
import { describeTreeNode, shortHashes } from './merkle-text';

/** Builds a scene with `keys` keys per bucket. One key differs in each of the given buckets. */
function sceneOf(buckets: number, differing: readonly number[], keys = 3): TreeScene {
  const depth = Math.log2(buckets);
  const hashes = new Map<number, readonly [string, string]>();
  for (let id = 1; id < 2 * buckets; id++) {
    const [first, end] = bucketsUnder(id, depth);
    hashes.set(id, ['aaaa', differing.some((bucket) => first <= bucket && bucket < end) ? 'bbbb' : 'aaaa']);
  }
  const counts = {
    keys: Array.from({ length: buckets }, () => keys),
    differing: Array.from({ length: buckets }, (_, bucket) => Number(differing.includes(bucket))),
  };
  return { pair: [nodeId('n1'), nodeId('n2')], depth, hashes, pending: new Set(), counts };
}

const STAGE = { width: 620, height: 380 };

describe('the Merkle layout', () => {
  it('omits the number of differing keys from a bucket’s description when `onlyTotals` is set', () => {
    expect(describeTreeNode({ ...sceneOf(4, [3]), onlyTotals: true }, 7)).toBe(
      'bucket 3: n1 has aaaa, n2 has bbbb; 3 keys',
    );
  });

  it('descends to the differing bucket and collapses the matching subtrees', () => {
    const scene = sceneOf(4, [3]);
    expect(layoutTree(scene, STAGE, 3, false).nodes.map(({ id }) => describeTreeNode(scene, id))).toEqual([
      'root: n1 has aaaa, n2 has bbbb; 1 key differs',
      'buckets 0–1: both have aaaa; 6 keys skipped',
      'buckets 2–3: n1 has aaaa, n2 has bbbb; 1 key differs',
      'bucket 2: both have aaaa; 3 keys skipped',
      'bucket 3: n1 has aaaa, n2 has bbbb; 1 key differs',
    ]);
    expect([4, 64, 1024].map((buckets) => countHashesCompared(sceneOf(buckets, [1])))).toEqual([5, 13, 21]);
  });

  it('draws every node of a small tree whose root hashes match, and marks all but the root as unvisited', () => {
    const { nodes } = layoutTree(sceneOf(4, []), { width: 358, height: 230 }, undefined, false);
    expect(nodes.map(({ state }) => state)).toEqual(['matches', ...Array.from({ length: 6 }, () => 'unvisited')]);
  });

  it('always shows the selected bucket, covers each bucket once, and fits its boxes without overlap', () => {
    const random = randomStream(1, 'merkle layout');
    for (let trial = 0; trial < 150; trial++) {
      const buckets = 2 ** random.integer(2, 10);
      const differing = Array.from({ length: random.integer(0, 3) ** 3 }, () => random.integer(0, buckets - 1));
      const space = { width: random.integer(356, 1100), height: random.integer(310, 800) };
      const focus = random.integer(0, buckets - 1);
      const scene = sceneOf(buckets, differing, random.integer(1, 19));
      const { nodes } = layoutTree(scene, space, focus, true);
      expect(nodes.map(({ id }) => id)).toContain(buckets + focus);
      const spans = nodes.filter(({ isExpanded }) => !isExpanded).map(({ id }) => bucketsUnder(id, scene.depth));
      expect([...spans.map(([first]) => first), buckets]).toEqual([0, ...spans.map(([, end]) => end)]);
      for (const y of new Set(nodes.map((node) => node.y))) {
        const row = nodes.filter((node) => node.y === y);
        const edges = [-0.01, ...row.flatMap(({ x, width }) => [x - width / 2, x + width / 2]), space.width + 0.01];
        expect(edges, `trial ${trial}`).toEqual(edges.toSorted((a, b) => a - b));
      }
    }
  });

  it('never abbreviates two different hashes to the same text', () => {
    expect(shortHashes(['7c1e00aa', '7c1e01aa'])).toEqual(['…e00', '…e01']);
    expect(shortHashes(['', '7c1e01aa'])).toEqual(['none', '7c1e']);
  });
});
