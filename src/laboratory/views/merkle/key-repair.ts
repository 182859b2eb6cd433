// Finds the value that an anti-entropy round moves, from what the two replicas held when the round started.

import type { NodeId } from '#base/ids.ts';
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

  return { key, from: to === peer ? node : peer, to, before: heldBy(start, key, to), isMutual: behind.length > 1 };
}
