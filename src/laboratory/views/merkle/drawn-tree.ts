// Decides which nodes of a Merkle tree are drawn. Empty branches are left out, a chain of nodes with one child each is
// collapsed, and subtrees for which there is no room are folded. The work is bounded by the room.
import { bucketsUnder, differsAt, isEmptyAt, levelOf, type TreeScene } from './merkle-scene';

export interface Branch {
  /** The first and the last node of a chain. They are equal for a single node. */
  readonly id: number;
  readonly last: number;
  /** Empty for a bucket and for a folded subtree. */
  children: readonly Branch[];
}

/** A tree of up to this depth keeps its empty buckets. */
export const SMALL_DEPTH = 2;
/** With at most this many occupied buckets, all are drawn. */
const FEW_BUCKETS = 8;

export const leavesOf = (branch: Branch): readonly Branch[] =>
  branch.children.length === 0 ? [branch] : branch.children.flatMap(leavesOf);

/** The nodes of a chain, from the top down. */
export function chainOf({ id, last }: Pick<Branch, 'id' | 'last'>): readonly number[] {
  const below = levelOf(last) - levelOf(id);
  return Array.from({ length: below + 1 }, (_, i) => last >> (below - i));
}

export interface LeafLimits {
  /** The number of leaves that fit side by side with their keys, and without. */
  readonly withKeys: number;
  readonly bare: number;
}

/** Expands the path to the bucket `focus` first, then the paths that differ, and with few keys all others. */
export function drawnTree(scene: TreeScene, focus: number | undefined, limits: LeafLimits): Branch {
  const { depth, numbersBoxes } = scene;
  const prunes = depth > SMALL_DEPTH && !numbersBoxes;
  const occupied = scene.counts?.keys.filter((count) => count > 0).length ?? Number.POSITIVE_INFINITY;
  const isWhole = prunes
    ? occupied <= Math.min(FEW_BUCKETS, limits.withKeys)
    : depth <= SMALL_DEPTH && !(numbersBoxes && differsAt(scene, 1));

  const childrenOf = (id: number): readonly number[] => {
    const isKnown = scene.hashes.has(2 * id) || scene.pending.has(2 * id);
    return isKnown ? [2 * id, 2 * id + 1].filter((child) => !(prunes && isEmptyAt(scene, child))) : [];
  };
  // The root and the buckets are never part of a chain.
  const endOfChain = (id: number): number => {
    const [only, other] = childrenOf(id);
    return only === undefined || other !== undefined || levelOf(only) === depth ? id : endOfChain(only);
  };
  const leadsToFocus = (id: number): boolean => {
    const [first, end] = bucketsUnder(id, depth);
    return focus !== undefined && first <= focus && focus < end;
  };

  const root: Branch = { id: 1, last: 1, children: [] };
  const queue = [root];
  let leaves = 1;
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const children = childrenOf(next.last).map((id): Branch => ({ id, last: endOfChain(id), children: [] }));
    const isFocused = leadsToFocus(next.id) && !numbersBoxes;
    const isWanted = isWhole || isFocused || differsAt(scene, next.id) || children.length === 1;
    const limit = isFocused || isWhole || numbersBoxes ? limits.bare : limits.withKeys;
    if (children.length === 0 || !isWanted || (children.length > 1 && leaves >= limit)) continue;

    next.children = children;
    leaves += children.length - 1;
    for (const child of children) queue.splice(leadsToFocus(child.id) ? 0 : queue.length, 0, child);
  }
  return root;
}
