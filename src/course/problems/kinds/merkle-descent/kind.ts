// The hashes that anti-entropy compares in two Merkle trees (rules 29, 30).
import { pick, type RandomStream } from '#base/random.ts';
import { countOf } from '#base/text/count-of.ts';
import { formatHash, MerkleTree, replicaDigest, sameHash } from '#store/protocol/repair/merkle-tree.ts';
import { valueFrom } from '#store/protocol/value.ts';
import { createVersion, EMPTY_SET, type VersionSet } from '#store/protocol/versions/version-set.ts';
import { KEY_NAMES, NO_REPAIR, SMALL_RANGE, upTo } from '../../clusters';
import { firstDifference } from '../../marking';
import { type Choices, defineKind, type Problem } from '../../problem';

interface Numbers {
  /** One key for each bucket. A has also written `update`, which B missed. */
  readonly buckets: readonly { readonly key: string; readonly value: number; readonly update: number | undefined }[];
}

const BUCKETS = 8;
const HASH_DIGITS = 4;

function generate(random: RandomStream): Numbers {
  const stale = random.sample(upTo(BUCKETS), pick(random, [1, 2, 2, 3]));
  return {
    buckets: random.sample(KEY_NAMES, BUCKETS).map((key, i) => {
      const value = random.integer(10, 89);
      return { key, value, update: stale.includes(i) ? value + random.integer(1, 9) : undefined };
    }),
  };
}

const written = (stored: VersionSet, value: number): VersionSet =>
  createVersion(stored, { context: stored.clock, value: valueFrom(value), actor: 'A', timeMs: 0, writtenUs: 0 }).set;

/** Runs the protocol's descent with A as the initiator. Box 1 is the root, and box i has the children 2i and 2i + 1. */
function compareTrees(mine: MerkleTree, theirs: MerkleTree) {
  const compared: string[] = [];
  let next = [0];
  for (const level of upTo(mine.depth + 1)) {
    compared.push(...next.map((index) => String(2 ** level + index)));
    const nodes = next.map((index) => ({ index, hash: mine.hash(level, index) }));
    next = mine.descend(level, theirs.differingFrom(level, nodes));
  }
  return { compared, exchanged: next.map((bucket) => String(BUCKETS + bucket)) };
}

function pose({ buckets }: Numbers, { asks }: Choices): Problem {
  const trees = [new MerkleTree(BUCKETS), new MerkleTree(BUCKETS)] as const;
  for (const [i, { key, value, update }] of buckets.entries()) {
    const old = written(EMPTY_SET, value);
    trees[0].put(i, key, replicaDigest(key, update === undefined ? old : written(old, update)));
    trees[1].put(i, key, replicaDigest(key, old));
  }
  const all = upTo(2 * BUCKETS - 1).map((i) => i + 1);
  const hashIn = (tree: MerkleTree, box: number) => {
    const level = Math.floor(Math.log2(box));
    return tree.hash(level, box - 2 ** level);
  };
  const differs = (box: number): boolean => !sameHash(hashIn(trees[0], box), hashIn(trees[1], box));
  const shortHash = (tree: MerkleTree, box: number): string => formatHash(hashIn(tree, box)).slice(0, HASH_DIGITS);
  const names = all.map(String);
  const { compared, exchanged } = compareTrees(...trees);
  const put = (key: string, value: number, w: number) => ({ put: [key, value], client: 'shop', via: 'A', w });
  const show = { stage: 'merkle', node: 'B', hide: ['cost', 'keys', 'bucket-numbers'] };

  return {
    question: `A and B run anti-entropy. Which ${asks('compared') ? 'hashes do they compare' : 'buckets do they exchange'}?`,
    rules: [
      'Each box holds A’s and B’s hash of one part of the keys. Box 1 is the root, and the bottom row holds the buckets.',
      'The replicas start at the root and compare no more than they must. When they descend, they compare both children.',
    ],
    figure: {
      kind: 'tree',
      showsAllHashes: !asks('compared'),
      boxes: all.map((box) => ({ name: String(box), hashes: [shortHash(trees[0], box), shortHash(trees[1], box)] })),
    },
    parts: [
      {
        topic: 'compared',
        label: 'Boxes that are compared',
        format: { type: 'set', names },
        expected: compared,
        explain(given) {
          const box = Number(firstDifference(names, given, compared));
          if (box === 1) return 'Every round starts by comparing the roots, box 1.';
          return differs(box >> 1)
            ? `The hashes in box ${box >> 1} differ. Either child may be the cause, so both are compared, including box ${box}.`
            : `The hashes in box ${box >> 1} are equal, so everything below it is equal, and box ${box} is skipped.`;
        },
      },
      {
        topic: 'exchanged',
        label: 'Buckets whose keys are exchanged',
        format: { type: 'set', names: names.slice(BUCKETS - 1) },
        expected: exchanged,
        explain(given) {
          const box = Number(firstDifference(names, given, exchanged));
          return `Keys are exchanged exactly where a bucket’s hashes differ. In box ${box} they ${differs(box) ? 'do' : 'are equal'}.`;
        },
      },
    ],
    config: {
      ...NO_REPAIR,
      antiEntropy: true,
      merkleBuckets: BUCKETS,
      nodes: [
        { id: 'A', tokens: [31] },
        { id: 'B', tokens: [63] },
      ],
      n: 2,
      r: 1,
      tokenRange: SMALL_RANGE,
      keyTokens: Object.fromEntries(buckets.map(({ key }, i) => [key, 8 * i + 3])),
    },
    steps: [
      {
        setup: [
          ...buckets.map(({ key, value }) => put(key, value, 2)),
          { cut: ['A', 'B'] },
          ...buckets.flatMap(({ key, update }) => (update === undefined ? [] : put(key, update, 1))),
          { runFor: 150 },
          { heal: [] },
        ],
        do: [{ until: 'MerkleLevelCompared(level = 3)' }],
        say: `The replicas compare ${compared.length} of the ${all.length} hashes, in the boxes ${compared.join(', ')}. They skip everything below a pair of equal ones.`,
        show,
      },
      {
        do: [{ until: 'AntiEntropyEnded' }],
        say: `They exchange the keys of ${countOf(exchanged.length, 'bucket')} (box ${exchanged.join(', ')}), and then their roots agree.`,
        show,
      },
    ],
  };
}

export const MERKLE_DESCENT = defineKind({
  name: 'merkle-descent',
  title: 'Descending a Merkle tree',
  chapter: 'merkle-trees',
  topics: [
    { name: 'compared', title: 'The boxes that are compared' },
    { name: 'exchanged', title: 'The buckets that are exchanged' },
  ],
  generate,
  pose,
});
