// Read repair (rule 27): after responding, the coordinator sends the merged result to the home replicas that returned
// stale data.

import { type CoordinatedRequest, isPastTimeout, storesAsReplica } from '../coordinator/coordinated-request';
import { type Core, send, trace } from '../core';
import { mergeIntoReplica } from '../replica/replica';
import { sameSets, type VersionSet } from '../versions/version-set';

const stalenessOf = (found: VersionSet | undefined) => (found === undefined ? 'nothing' : 'older');

/** Sends `merged` to the stale replicas with its clock untruncated. Each replica truncates it itself (rule 14). */
export function repairReplicas(core: Core, request: CoordinatedRequest, merged: VersionSet): void {
  if (merged.clock.length === 0 || isPastTimeout(core, request)) return;
  const { set: stored } = core.versioning.truncate(merged);
  const custom = core.overrides?.readRepairTargets?.(request, stored);
  for (const slot of request.slots) {
    const { node, state, found } = slot;
    const isStale =
      state === 'acknowledged' && storesAsReplica(request, slot) && (found === undefined || !sameSets(found, stored));
    if (!(custom?.includes(node) ?? isStale)) continue;
    const had = isStale ? stalenessOf(found) : undefined;
    trace(core, { kind: 'ReadRepairSent', request: request.request, key: request.key, to: node, had });
    if (node === core.self) mergeIntoReplica(core, request.key, merged, 'read-repair', {});
    else send(core, node, { kind: 'RepairReplica', key: request.key, set: merged });
  }
}
