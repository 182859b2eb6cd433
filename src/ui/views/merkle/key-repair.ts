// Finds the value that an anti-entropy round moves, from what the two replicas held when the round started.

import type { NodeId } from '../../../base/ids';
import type { ClusterView, MerkleRoundView, VersionNode } from '../../../trace/views/views';

export interface KeyRepair {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The versions that `to` lacks. */
  readonly sent: readonly VersionNode[];
  /** What `to` held before. */
  readonly before: readonly VersionNode[];
}

export function heldBy({ versions }: ClusterView, key: string, replica: NodeId) {
  const history = versions.get(key);
  return (history?.holders.get(replica)?.holds ?? []).flatMap((id) => history?.versions.get(id) ?? []);
}

/** `start` is the cluster at the round's start. Returns undefined if the trace does not show who lacks what. */
export function findKeyRepair(
  start: ClusterView,
  { node, peer }: Pick<MerkleRoundView, 'node' | 'peer'>,
  key: string,
): KeyRepair | undefined {
  for (const [from, to] of [
    [node, peer],
    [peer, node],
  ] as const) {
    const held = heldBy(start, key, to);
    const lacking = heldBy(start, key, from).filter(
      ({ id, dot }) =>
        !held.some(
          (own) =>
            own.id === id || own.context.some(({ actor, counter }) => actor === dot.actor && counter >= dot.counter),
        ),
    );
    if (lacking.length > 0) return { key, from, to, sent: lacking, before: held };
  }
  return undefined;
}
