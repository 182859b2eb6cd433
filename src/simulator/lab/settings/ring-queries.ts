// Derives the ring and preference lists from the settings and the ring changes.
import type { NodeId } from '#base/ids.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import { type Ring, rangeShares } from '#store/protocol/ring/ring.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { Settings } from '#store/protocol/settings.ts';

export { ownedShares, type Ring } from '#store/protocol/ring/ring.ts';
export { NODE_NAME } from '#store/protocol/settings.ts';

/** Returns the ring after applying the membership `changes`. The result is memoised. */
export const ringOf = (settings: Settings, changes: readonly RingChange[] = []): Ring => sharedRing(settings, changes);

/** The key's first N nodes, clockwise (rule 4). */
export function preferenceListOf(
  settings: Settings,
  key: string,
  changes: readonly RingChange[] = [],
): readonly NodeId[] {
  const ring = sharedRing(settings, changes);
  return ring.preference(ring.tokenOf(key), settings.n);
}

/** Returns each node's share of all replicas, from 0 to 1. Racks can make it differ widely from its share of the ring. */
export function replicaShares(ring: Ring, n: number): ReadonlyMap<NodeId, number> {
  const shares = new Map<NodeId, number>();
  for (const [arc, share] of rangeShares(ring).entries())
    for (const node of ring.homeReplicasOf(arc, n)) shares.set(node, (shares.get(node) ?? 0) + share / n);
  return shares;
}
