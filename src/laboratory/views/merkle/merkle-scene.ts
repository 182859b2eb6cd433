// Builds the tree to draw, either from the current state of two replicas or from the hashes exchanged in a real round.

import type { NodeId } from '#base/ids.ts';
import type { MerkleComparison } from '#simulator/lab/inspection/queries.ts';
import { pairByName } from '#simulator/trace/headlines/merkle-headline.ts';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';

export type BucketKey = Omit<MerkleComparison['listed'][number]['keys'][number], 'versions'>;

/** Tree nodes are numbered in heap order: the root is 1, and node i has children 2i and 2i+1. */
export interface TreeScene {
  /** Names each node by its heap number, as a problem does, instead of by its buckets. */
  readonly numbersBoxes?: boolean;
  readonly pair: readonly [NodeId, NodeId];
  /** The level of the buckets; the root is level 0. */
  readonly depth: number;
  /** Both replicas' hashes, where they are known. `''` is an empty subtree. */
  readonly hashes: ReadonlyMap<number, readonly [string, string]>;
  /** The nodes whose comparison is in flight. */
  readonly pending: ReadonlySet<number>;
  readonly counts: MerkleComparison['counts'];
  /** The first keys of each occupied bucket, with their hashes in the order of `pair`. */
  readonly keys?: ReadonlyMap<number, readonly BucketKey[]> | undefined;
  /** Set while a round is shown. `listed` are the buckets whose key hashes it has compared. */
  readonly round?: { readonly listed: readonly number[] };
  /** If set, captions give the number of keys but not how many of them differ. */
  readonly onlyTotals?: boolean;
  /** Whether a lesson hides the node. */
  readonly isHidden?: (id: number) => boolean;
  /** Set once a round has repaired the key on display. The hashes are still those that the round compared. */
  readonly isBeforeRepair?: boolean;
  /** The buckets that have just been repaired. The nodes that the round compared on the way are drawn as matching. */
  readonly repaired?: readonly number[] | undefined;
}

export const levelOf = (id: number): number => 31 - Math.clz32(id);

/** The buckets under a node, as [first, end). */
export function bucketsUnder(id: number, depth: number): readonly [number, number] {
  const width = 2 ** (depth - levelOf(id));
  const first = id * width - 2 ** depth;
  return [first, first + width];
}

export const sumBucketsUnder = (perBucket: readonly number[], id: number, depth: number): number =>
  perBucket.slice(...bucketsUnder(id, depth)).reduce((sum, count) => sum + count, 0);

export function differsAt({ hashes }: Pick<TreeScene, 'hashes'>, id: number): boolean {
  const both = hashes.get(id);
  return both !== undefined && both[0] !== both[1];
}

export const isEmptyAt = ({ hashes }: TreeScene, id: number): boolean =>
  hashes.get(id)?.every((hash) => hash === '') === true;

/** An `unvisited` node lies below a node whose hashes match, so anti-entropy never compares it. */
export type NodeState = 'differs' | 'matches' | 'unvisited' | 'pending';

export function treeNodeState(scene: TreeScene, id: number): NodeState {
  if (scene.pending.has(id) || !scene.hashes.has(id)) return 'pending';
  if (differsAt(scene, id)) return 'differs';
  return id === 1 || differsAt(scene, id >> 1) || isAboveRepair(scene, id >> 1) ? 'matches' : 'unvisited';
}

/** Whether a round has yet to reach the node. */
export const isAhead = ({ hashes, pending }: TreeScene, id: number): boolean => !hashes.has(id) && !pending.has(id);

export const isOnPathTo = ({ depth }: TreeScene, id: number, bucket: number | undefined): boolean =>
  bucket !== undefined && (2 ** depth + bucket) >> (depth - levelOf(id)) === id;

export const isAboveRepair = (scene: TreeScene, id: number): boolean =>
  scene.repaired?.some((bucket) => isOnPathTo(scene, id, bucket)) ?? false;

export function sceneOfComparison({ pair, hashes: [mine, theirs], counts, listed }: MerkleComparison): TreeScene {
  const hashes = new Map(mine.slice(1).map((hash, i) => [i + 1, [hash, theirs[i + 1] ?? ''] as const]));
  const keys = new Map(listed.map((each) => [each.bucket, each.keys]));
  return { pair, depth: levelOf(mine.length - 1), hashes, pending: new Set(), counts, keys };
}

/** Builds the tree from the hashes exchanged in a round. `counts` are the replicas' key counts at the round's start. */
export function sceneOfRound(round: MerkleRoundView, counts: TreeScene['counts']): TreeScene {
  const depth = Math.log2(round.buckets);
  const hashes = new Map<number, readonly [string, string]>();
  let next = [1];
  for (const { level, nodes } of round.levels) {
    for (const { index, mine, theirs } of nodes) hashes.set(2 ** level + index, [mine, theirs]);
    const differing = nodes.map(({ index }) => 2 ** level + index).filter((id) => differsAt({ hashes }, id));
    next = level === depth ? [] : differing.flatMap((id) => [2 * id, 2 * id + 1]);
  }
  const pending = new Set(round.outcome === 'running' ? next : []);
  return { pair: [round.node, round.peer], depth, hashes, pending, counts, round: { listed: round.bucketsListed } };
}

/** Adds to a round's scene what only the whole trees show: the keys, and the hashes below those that it has skipped. */
export function withSkipped(compared: TreeScene, whole: TreeScene): TreeScene {
  const hashes = new Map(compared.hashes);
  for (const [id, both] of whole.hashes) {
    const isSkipped = hashes.has(id >> 1) && !differsAt({ hashes }, id >> 1);
    if (isSkipped && both[0] === both[1]) hashes.set(id, both);
  }
  return { ...compared, hashes, keys: whole.keys };
}

/** Returns the node whose hashes a chain shows: the first, or the last that a round has compared. */
export function shownInChain(scene: TreeScene, { id, last }: { readonly id: number; readonly last: number }): number {
  if (scene.round === undefined) return id;

  let shown = last;
  while (shown > id && !(scene.hashes.has(shown) && differsAt(scene, shown >> 1))) shown >>= 1;
  return shown;
}

export const bucketOfKey = ({ keys }: TreeScene, key: string | undefined): number | undefined =>
  [...(keys ?? [])].find(([, rows]) => rows.some((row) => row.key === key))?.[0];

/** Lists the two replicas by name, so that their rows do not swap when the other one starts a round. */
export function inNameOrder(scene: TreeScene): TreeScene {
  const pair = pairByName(scene.pair);
  if (pair[0] === scene.pair[0]) return scene;

  const swap = (row: BucketKey): BucketKey => ({ ...row, hashes: [row.hashes[1], row.hashes[0]] });
  return {
    ...scene,
    pair,
    hashes: new Map([...scene.hashes].map(([id, [mine, theirs]]) => [id, [theirs, mine]])),
    keys: scene.keys && new Map([...scene.keys].map(([bucket, rows]) => [bucket, rows.map(swap)])),
  };
}

/** Returns the first bucket under tree node `id` that differs, or else the first one that has keys. */
export function bucketToSelect(scene: TreeScene, id: number): number {
  if (levelOf(id) === scene.depth) return id - 2 ** scene.depth;
  const children = [2 * id, 2 * id + 1];
  const child =
    children.find((one) => differsAt(scene, one)) ?? children.find((one) => scene.hashes.get(one)?.[0] !== '');
  return bucketToSelect(scene, child ?? 2 * id);
}

const STATE_PARTS: Partial<Readonly<Record<NodeState, string>>> = {
  differs: 'differing',
  matches: 'skipped',
  unvisited: 'skipped',
};

/** The names by which a lesson hides or highlights a node, as its `data-part` attribute. */
export const partsOfNode = (scene: TreeScene, id: number): string =>
  [id === 1 && 'root', levelOf(id) === scene.depth && 'bucket', STATE_PARTS[treeNodeState(scene, id)]]
    .filter(Boolean)
    .join(' ');

/** Leaves out the placed nodes that a lesson hides. The others keep their places. */
export const withoutHidden = <Placed extends { readonly id: number }>(scene: TreeScene, placed: readonly Placed[]) =>
  placed.filter(({ id }) => scene.isHidden?.(id) !== true);
