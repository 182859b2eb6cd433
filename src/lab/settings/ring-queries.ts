// Derives the ring and preference lists from the settings and the ring changes.
import type { NodeId } from '../../base/ids';
import type { RingChange } from '../../protocol/ring/configuration';
import { type Ring, rangeShares } from '../../protocol/ring/ring';
import { sharedRing } from '../../protocol/ring/shared-ring';
import type { Settings } from '../../protocol/settings';

export { ownedShares, type Ring } from '../../protocol/ring/ring';
export { NODE_NAME } from '../../protocol/settings';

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
