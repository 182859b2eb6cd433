// Compares the Merkle roots of all replicas, picks one pair, and compares that pair's trees and keys in full.
import { type NodeId, nodeId } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import type { Steps } from '#base/maybe-promise.ts';
import { rangesOf } from '#store/protocol/ring/ranges.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import {
  type ComparedKey,
  MAX_INSPECTED_NODES,
  type MerkleComparison,
  type MerkleQuery,
  type MerkleSurvey,
  type NodeQuery,
  type NodeResultOf,
  type NodeTree,
  type ReplicaPair,
} from '../../wire/inspection';

export type AskNode = <Q extends NodeQuery>(node: NodeId, query: Q) => Steps<NodeResultOf<Q>>;

const MAX_LISTED_RANGES = 100;
const MAX_LISTED_PAIRS = 20;
/** The versions of a key are read from the disks, so only the differing keys of this many buckets have them. */
const MAX_READ_BUCKETS = 6;
const MAX_KEYS_PER_BUCKET = 8;

type Root = NodeResultOf<Extract<NodeQuery, { kind: 'Roots' }>>[number];

interface Candidate extends ReplicaPair {
  readonly differs: boolean;
  readonly keys: number;
}

export function* compareReplicaTrees(ask: AskNode, settings: Settings, query: MerkleQuery): Steps<MerkleSurvey> {
  const { changes, nodes } = query;
  const roots = new Map<NodeId, ReadonlyMap<string, Root>>();
  const problems: string[] = [];
  if (nodes.length > MAX_INSPECTED_NODES) problems.push(`Only ${MAX_INSPECTED_NODES} nodes are compared.`);
  for (const node of nodes.slice(0, MAX_INSPECTED_NODES)) {
    try {
      roots.set(node, new Map((yield* ask(node, { kind: 'Roots', changes })).map((root) => [root.range, root])));
    } catch (thrown) {
      problems.push(`${node} could not be compared. ${thrownMessage(thrown)}`);
    }
  }
  const ring = sharedRing(settings, changes);
  const keyRange = query.key === undefined ? undefined : rangesOf(ring, settings.n).rangeOf(ring.tokenOf(query.key));
  const candidates = rankCandidates(replicaPairsOf(roots), query, keyRange?.name);
  const ranges = new Map<string, MerkleSurvey['ranges'][number]>();
  for (const { range, differs } of candidates) if (differs || !ranges.has(range)) ranges.set(range, { range, differs });
  const differing = candidates.filter(({ differs }) => differs);
  const [best] = candidates;
  return {
    ranges: [...ranges.values()]
      .slice(0, MAX_LISTED_RANGES)
      .sort((a, b) => Number(b.differs) - Number(a.differs) || byName(a.range, b.range)),
    differing: differing
      .slice(0, MAX_LISTED_PAIRS)
      .map(({ range, pair }) => ({ range, pair }))
      .sort((a, b) => byName(`${a.range} ${a.pair}`, `${b.range} ${b.pair}`)),
    differingCount: differing.length,
    problems,
    comparison:
      best && (yield* compareTrees(ask, query, best.range, matchesPair(best, query.pair) ? query.pair : best.pair)),
  };
}

const byName = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

const matchesPair = (one: ReplicaPair, pair: MerkleQuery['pair']): pair is ReplicaPair['pair'] =>
  pair !== undefined && one.pair.every((node) => pair.includes(node));

/** Returns every pair of inspected replicas, for each key range that is not empty. */
function replicaPairsOf(roots: ReadonlyMap<NodeId, ReadonlyMap<string, Root>>): Candidate[] {
  const ranges = new Set([...roots.values()].flatMap((own) => [...own.keys()]));
  return [...ranges].flatMap((range) => {
    const replicas = range
      .split(',')
      .sort(byName)
      .map(nodeId)
      .filter((node) => roots.has(node));
    return replicas.flatMap((a, i) =>
      replicas.slice(i + 1).map((b): Candidate => {
        const mine = roots.get(a)?.get(range);
        const theirs = roots.get(b)?.get(range);
        const keys = Math.max(mine?.keys ?? 0, theirs?.keys ?? 0);
        return { range, pair: [a, b], differs: mine?.hash !== theirs?.hash, keys };
      }),
    );
  });
}

/** Sorts replica pairs by relevance: the requested range and pair first, then pairs whose Merkle roots differ. */
function rankCandidates(candidates: Candidate[], query: MerkleQuery, keyRange: string | undefined): Candidate[] {
  const criteria: readonly ((one: Candidate) => boolean | number)[] = [
    ({ range }) => range === query.range,
    (one) => matchesPair(one, query.pair),
    ({ differs }) => differs,
    ({ range }) => range === keyRange,
    ({ pair }) => query.node !== undefined && pair.includes(query.node),
    ({ keys }) => keys,
  ];
  return candidates.sort((a, b) => {
    for (const of of criteria) if (of(a) !== of(b)) return Number(of(b)) - Number(of(a));
    return byName(a.range, b.range);
  });
}

function* compareTrees(
  ask: AskNode,
  query: MerkleQuery,
  range: string,
  pair: ReplicaPair['pair'],
): Steps<MerkleComparison> {
  const { changes } = query;
  const mine = yield* ask(pair[0], { kind: 'Tree', changes, range });
  const theirs = yield* ask(pair[1], { kind: 'Tree', changes, range });
  const trees = { range, pair, hashes: [mine.hashes, theirs.hashes] as const };
  const buckets = diffBucketKeys(mine, theirs);
  if (buckets === undefined) return { ...trees, keys: Math.max(mine.keys, theirs.keys), counts: undefined, listed: [] };

  const counts = {
    keys: buckets.map((keys) => keys.length),
    differing: buckets.map((keys) => keys.filter(({ differs }) => differs).length),
  };
  const numbers = [...buckets.keys()];
  const differing = numbers.filter((bucket) => counts.differing[bucket] !== 0);
  const holdsKey = (bucket: number) => buckets[bucket]?.some(({ key }) => key === query.key);
  const wanted = query.bucket ?? differing.find(holdsKey);
  const occupied = numbers.filter((bucket) => counts.keys[bucket] !== 0);

  const listed: { bucket: number; rows: BucketKey[] }[] = [];
  for (const bucket of new Set([...(wanted === undefined ? [] : [wanted]), ...differing, ...occupied])) {
    const priority = ({ key, differs }: BucketKey): number => (differs ? 1 : 0) + (key === query.key ? 2 : 0);
    const rows = (buckets[bucket] ?? [])
      .toSorted((a, b) => priority(b) - priority(a) || (a.key < b.key ? -1 : 1))
      .slice(0, MAX_KEYS_PER_BUCKET);
    listed.push({ bucket, rows });
  }

  const keys = listed
    .slice(0, MAX_READ_BUCKETS)
    .flatMap(({ rows }) => rows.filter(({ differs }) => differs).map(({ key }) => key));
  const own = yield* fetchSummaries(ask, pair[0], keys);
  const other = yield* fetchSummaries(ask, pair[1], keys);
  return {
    ...trees,
    keys: counts.keys.reduce((sum, count) => sum + count, 0),
    counts,
    listed: listed.map(({ bucket, rows }) => ({
      bucket,
      keys: rows.map((row) => ({
        ...row,
        versions: own?.has(row.key) && other ? [own.get(row.key), other.get(row.key)] : undefined,
      })),
    })),
  };
}

// Fetches a node's versions of `keys`. Returns undefined on failure, because a corrupt block can make a key unreadable
// although it is still in the Merkle tree.
function* fetchSummaries(ask: AskNode, node: NodeId, keys: readonly string[]) {
  try {
    const found = yield* ask(node, { kind: 'Summaries', keys });
    return new Map(keys.map((key, i) => [key, found[i]]));
  } catch {
    return undefined;
  }
}

type BucketKey = Omit<ComparedKey, 'versions'>;

function diffBucketKeys({ buckets: mine }: NodeTree, { buckets: theirs }: NodeTree): BucketKey[][] | undefined {
  if (mine === undefined || theirs === undefined) return undefined;
  return mine.map((digests, bucket) => {
    const own = new Map(digests);
    const other = new Map(theirs[bucket]);
    return [...new Set([...own.keys(), ...other.keys()])].map((key) => ({
      key,
      differs: own.get(key) !== other.get(key),
      hashes: [own.get(key) ?? '', other.get(key) ?? ''],
    }));
  });
}
