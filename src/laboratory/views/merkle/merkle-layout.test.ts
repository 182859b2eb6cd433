import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { comparisonHeadline } from '#simulator/trace/headlines/merkle-headline.ts';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { layOutMerkle, type MerkleLayout, type MerkleRequest } from './merkle-layout';
import { bucketsUnder, levelOf, type TreeScene, treeNodeState } from './merkle-scene';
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
  layOutMerkle(
    { scene, focus: undefined, isOpened: false, hasHashes: false, keysHeight: 0, costHeight: 0, ...request },
    room,
  );

describe('the Merkle layout', () => {
  it('omits the number of differing keys from a bucket’s description when `onlyTotals` is set', () => {
    expect(describeTreeNode({ ...sceneOf(4, [3]), onlyTotals: true }, 7)).toBe(
      'bucket 3: differs; 3 keys; n1 has aaaa, n2 has bbbb',
    );
  });

  it('descends to the differing bucket and collapses the matching subtrees', () => {
    const scene = sceneOf(4, [3]);
    expect(layOut(scene, { focus: 3 }).nodes.map(({ id }) => describeTreeNode(scene, id))).toEqual([
      'root: differs; 1 key differs; n1 has aaaa, n2 has bbbb',
      'buckets 0 to 1: matches; 6 keys skipped; both have aaaa',
      'buckets 2 to 3: differs; 1 key differs; n1 has aaaa, n2 has bbbb',
      'bucket 2: matches; 3 keys skipped; both have aaaa',
      'bucket 3: differs; 1 key differs; n1 has aaaa, n2 has bbbb',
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

  it('makes each skipped subtree as wide as its buckets', () => {
    const leaves = layOut(sceneOf(64, [0], 16)).nodes.filter(({ isExpanded }) => !isExpanded);
    const [eighth = 0, quarter = 0, half = 0] = leaves.slice(-3).map(({ left, right }) => right - left);
    expect([quarter / eighth, half / eighth].map(Math.round)).toEqual([2, 4]);
  });

  it('draws the empty half that each level skips on the way to the only key', () => {
    const whole = sceneOf(64, [9], 0);
    const hashes = new Map(
      [...whole.hashes].map(([id, both]) => [id, both[0] === both[1] ? (['', ''] as const) : both]),
    );
    expect(layOut({ ...whole, hashes }, { focus: 9 }).nodes).toHaveLength(13);
  });

  it('keeps every node in its place while a round descends the tree', () => {
    const outline = sceneOf(64, [9]);
    const placesOf = ({ nodes }: MerkleLayout) => nodes.map(({ id, box }) => [id, box]);

    for (let level = 0; level <= outline.depth; level++) {
      const hashes = new Map([...outline.hashes].filter(([id]) => levelOf(id) <= level));
      const during = layOut({ ...outline, hashes }, { outline, focus: 9 });
      expect(placesOf(during)).toEqual(placesOf(layOut(outline, { focus: 9 })));
      expect(during.captions.filter(({ id }) => levelOf(id) > level)).toEqual([]);
    }
  });

  it('always shows the selected bucket, covers each bucket once, and has no overlap or clipping', {
    tags: 'long',
  }, () => {
    const random = randomStream(1, 'merkle layout');
    for (let trial = 0; trial < 1000; trial++) {
      const buckets = 2 ** random.integer(2, 10);
      const differing = Array.from({ length: random.integer(0, 3) ** 3 }, () => random.integer(0, buckets - 1));
      const focus = random.integer(0, buckets - 1);
      const scene = sceneOf(buckets, differing, random.integer(2, 19));
      const request = { focus, isOpened: true, hasHashes: random.chance(0.5), keysHeight: 116, costHeight: 104 };

      const layout = layOut(scene, request, randomRoom(random));
      const { nodes, captions, keys, cost } = layout;
      expect(nodes.map(({ id }) => id)).toContain(buckets + focus);
      const spans = nodes.filter(({ isExpanded }) => !isExpanded).map(({ id }) => bucketsUnder(id, scene.depth));
      expect([...spans.map(([first]) => first), buckets]).toEqual([0, ...spans.map(([, end]) => end)]);

      const boxes = [...[...nodes, ...captions].map(({ box }) => box), keys, cost];
      expect(layoutProblems(layout, boxes, [layout.stem]), `trial ${trial}`).toEqual([]);
    }
  });

  it('never abbreviates two different hashes to the same text', () => {
    expect(shortHashes(['7c1e00aa', '7c1e01aa'])).toEqual(['…e00', '…e01']);
    expect(shortHashes(['', '7c1e01aa'])).toEqual(['none', '7c1e']);
  });
});
