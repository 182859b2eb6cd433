// Finds the value that an anti-entropy round moves, from what the two replicas held when the round started.

import type { NodeId } from '#base/ids.ts';
import type { ReplicaSummary } from '#simulator/lab/inspection/queries.ts';
import { onlyHintHolder } from '#simulator/trace/facts/hint-holder.ts';
import { keyStateOf, replicaStatus } from '#simulator/trace/facts/replicas.ts';
import type { ClusterView, MerkleRoundView, VersionNode } from '#simulator/trace/views/views.ts';

export interface KeyRepair {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** What `to` held before. */
  readonly before: readonly VersionNode[];
  /** Whether `from` also lacks a sibling that `to` has, so that each sends to the other. */
  readonly isMutual: boolean;
  /** The key's replicas before the repair. */
  readonly holders: ReadonlyMap<NodeId, Pick<ReplicaSummary, 'clock'>>;
  /** The node that kept a hint of the key for `to`, if exactly one did. */
  readonly hintHolder: NodeId | undefined;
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
  const state = keyStateOf(start, key, (each) => each === node || each === peer, []);
  const behind = [peer, node].filter((replica) => replicaStatus(state, replica).lacks.length > 0);
  const [to] = behind;
  if (to === undefined) return undefined;

  return {
    key,
    from: to === peer ? node : peer,
    to,
    before: heldBy(start, key, to),
    isMutual: behind.length > 1,
    holders: new Map(start.versions.get(key)?.holders),
    hintHolder: onlyHintHolder(start, to, key),
  };
}
