import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { comparisonHeadline } from '#simulator/trace/headlines/merkle-headline.ts';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { chainOf } from './drawn-tree';
import { layOutMerkle, type MerkleRequest } from './merkle-layout';
import { bucketsUnder, isOnPathTo, levelOf, shownInChain, type TreeScene, treeNodeState } from './merkle-scene';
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

const layOut = (scene: TreeScene, request: Partial<MerkleRequest> = {}, room = { width: 1000, height: 430 }) =>
  layOutMerkle({ scene, focus: undefined, hasHashes: true, hasKeys: true, ...request }, room);

/** Builds a scene in which only the given buckets have a key. The first one differs. */
function sparseScene(buckets: number, occupied: readonly number[]): TreeScene {
  const scene = sceneOf(buckets, occupied.slice(0, 1));
  const isOccupied = (id: number) => occupied.some((bucket) => isOnPathTo(scene, id, bucket));
  return {
    ...scene,
    hashes: new Map([...scene.hashes].map(([id, both]) => [id, isOccupied(id) ? both : ['', '']])),
    counts: scene.counts && { ...scene.counts, keys: scene.counts.keys.map((_, i) => Number(occupied.includes(i))) },
  };
}

describe('the Merkle layout', () => {
  it('omits the number of differing keys from a bucket’s description when `onlyTotals` is set', () => {
    expect(describeTreeNode({ ...sceneOf(4, [3]), onlyTotals: true }, { id: 7, last: 7 })).toBe(
      'bucket 3: differs; 3 keys; n1 has aaaa, n2 has bbbb',
    );
  });

  it('descends to the differing bucket and folds the matching subtrees', () => {
    const scene = sceneOf(16, [15]);
    const leaves = layOut(scene, { focus: 15 }).cards.map(({ node }) => describeTreeNode(scene, node));
    expect(leaves).toEqual([
      'buckets 0 to 7: matches; 24 keys skipped; both have aaaa',
      'buckets 8 to 11: matches; 12 keys skipped; both have aaaa',
      'buckets 12 to 13: matches; 6 keys skipped; both have aaaa',
      'bucket 14: matches; 3 keys skipped; both have aaaa',
      'bucket 15: differs; 1 key differs; n1 has aaaa, n2 has bbbb',
    ]);
  });

  it.each([
    [4, 5],
    [64, 13],
    [1024, 21],
  ])('a search of %i buckets for one key compares %i hashes', (buckets, compared) => {
    const { pair, hashes, counts } = sceneOf(buckets, [1]);
    const treeOf = (side: 0 | 1) => ['', ...[...hashes.values()].map((both) => both[side])];
    const comparison = { pair, counts, hashes: [treeOf(0), treeOf(1)], range: '', keys: 0, listed: [] } as const;
    expect(comparisonHeadline(comparison, true)).toMatchObject({ search: { hashes: compared, buckets: 1 } });
  });

  it('draws every node of a small tree whose root hashes match, and marks all but the root as unvisited', () => {
    const scene = sceneOf(4, []);
    const { nodes } = layOut(scene, { hasHashes: true }, { width: 358, height: 230 });
    expect(nodes.map(({ id }) => treeNodeState(scene, id))).toEqual([
      'matches',
      ...Array.from({ length: 6 }, () => 'unvisited'),
    ]);
  });

  it('draws only the branches that hold keys, and collapses their chains', () => {
    const { nodes, cards } = layOut(sparseScene(64, [9, 12, 60]));
    expect(nodes.map((node) => chainOf(node).map(levelOf).join(''))).toEqual([
      '0',
      '123',
      '45',
      '6',
      '45',
      '6',
      '12345',
      '6',
    ]);
    expect(cards.map(({ node }) => node.id - 64)).toEqual([9, 12, 60]);
  });

  it('draws the empty halves beside the path to a single bucket, each on its side', () => {
    const { stubs } = layOut(sparseScene(64, [0b110111]));
    expect(stubs.map(({ halves, box, beside }) => `${halves} ${box.x < beside.box.x ? 'left' : 'right'}`)).toEqual([
      '1 left',
      '4 left',
      '1 right',
    ]);
  });

  it('shows in a chain the level that a round has reached', () => {
    const whole = sparseScene(64, [9]);
    const [, chain = { id: 0, last: 0 }] = layOut(whole).nodes;
    const shownAt = (level: number) => {
      const hashes = new Map([...whole.hashes].filter(([id]) => levelOf(id) <= level));
      return levelOf(shownInChain({ ...whole, hashes, round: { listed: [] } }, chain));
    };
    expect([0, 1, 2, 5, 6].map(shownAt)).toEqual([1, 1, 2, 5, 5]);
  });

  it('always shows the selected bucket, and has no overlap or clipping', { tags: 'long' }, () => {
    const random = randomStream(1, 'merkle layout');
    for (let trial = 0; trial < 600; trial++) {
      const buckets = 2 ** random.integer(2, 10);
      const some = Array.from({ length: random.integer(0, 3) ** 3 }, () => random.integer(0, buckets - 1));
      const focus = random.integer(0, buckets - 1);
      const scene = random.chance(0.5)
        ? sceneOf(buckets, some, random.integer(2, 19))
        : sparseScene(buckets, [...some, focus]);

      const layout = layOut(scene, { focus, hasHashes: random.chance(0.8) }, randomRoom(random));
      const { nodes, cards } = layout;
      expect(
        cards.map(({ node }) => node.id),
        `trial ${trial}`,
      ).toContain(buckets + focus);
      const boxes = [...nodes, ...cards, ...layout.stubs].map(({ box }) => box);
      expect(layoutProblems(layout, boxes), `trial ${trial}`).toEqual([]);
    }
  });

  it('never abbreviates two different hashes to the same text', () => {
    expect(shortHashes(['7c1e00aa', '7c1e01aa'])).toEqual(['…e00', '…e01']);
    expect(shortHashes(['', '7c1e01aa'])).toEqual(['none', '7c1e']);
  });
});
