// Named groups of nodes, such as the sides of a partition, and a node order that keeps each group together.
import type { NodeId } from '../../../../base/ids';

export interface NodeGroup {
  readonly name: string;
  /** Replaces the name where space is short. */
  readonly shortName: string;
  readonly nodes: readonly NodeId[];
}

/**
 * Reorders `nodes` around the circle so that each group's nodes are adjacent, while moving few nodes.
 * REQUIRES: `groups` is empty or contains each node exactly once.
 */
export function orderByGroup(nodes: readonly NodeId[], groups: readonly NodeGroup[]): readonly NodeId[] {
  const slots = groups.flatMap((group) => group.nodes.map(() => group));
  const rotations = slots.map((_, turn) => [...slots.slice(turn), ...slots.slice(0, turn)]);
  const misplacedNodes = (rotation: readonly NodeGroup[]) =>
    nodes.filter((node, i) => !rotation[i]?.nodes.includes(node));
  const best = rotations.reduce((a, b) => (misplacedNodes(b).length < misplacedNodes(a).length ? b : a), slots);
  const moving = new Set(misplacedNodes(best));
  return nodes.map((node, i) => {
    const members = best[i]?.nodes ?? [node];
    const placed = members.includes(node) ? node : (members.find((member) => moving.has(member)) ?? node);
    moving.delete(placed);
    return placed;
  });
}

export const inDifferentGroups = (groups: readonly NodeGroup[], a: NodeId, b: NodeId): boolean =>
  groups.some(({ nodes }) => nodes.includes(a) !== nodes.includes(b));
