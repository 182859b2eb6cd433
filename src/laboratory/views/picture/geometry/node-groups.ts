// Named groups of nodes, such as the sides of a partition.
import type { NodeId } from '#base/ids.ts';

export interface NodeGroup {
  readonly name: string;
  /** Replaces the name where space is short. */
  readonly shortName: string;
  readonly nodes: readonly NodeId[];
}

export const inDifferentGroups = (groups: readonly NodeGroup[], a: NodeId, b: NodeId): boolean =>
  groups.some(({ nodes }) => nodes.includes(a) !== nodes.includes(b));
