// Read repair (rule 27): after responding, the coordinator sends the merged result to the home replicas that returned
// stale data.

import { type CoordinatedRequest, isPastTimeout, storesAsReplica } from '../coordinator/coordinated-request';
import { type Core, send, trace } from '../core';
import { mergeIntoReplica } from '../replica/replica';
import { sameSets, type VersionSet } from '../versions/version-set';
import { combineAllRecords } from './purge-record';

const stalenessOf = (found: VersionSet | undefined) => (found === undefined ? 'nothing' : 'older');

/** Sends `merged` to the stale replicas with its clock untruncated. Each replica truncates it itself (rule 14). */
export function repairReplicas(core: Core, request: CoordinatedRequest, merged: VersionSet): void {
  if (merged.clock.length === 0 || isPastTimeout(core, request)) return;
  const { set: stored } = core.versioning.truncate(merged);
  const custom = core.overrides?.readRepairTargets?.(request, stored);
  const records = request.slots.flatMap((slot) => slot.purged ?? []);
  const purged = combineAllRecords(core, records);
  const repair = { key: request.key, set: merged, purged };
  const isDeleted = purged?.kind === 'timestamp' && merged.siblings.length === 0;

  for (const slot of request.slots) {
    const { node, state, found } = slot;
    const differs = found === undefined ? !isDeleted : !sameSets(found, stored);
    const isStale = state === 'acknowledged' && storesAsReplica(request, slot) && differs;
    if (!(custom?.includes(node) ?? isStale)) continue;
    const had = isStale ? stalenessOf(found) : undefined;
    trace(core, { kind: 'ReadRepairSent', request: request.request, key: request.key, to: node, had });
    if (node === core.self) mergeIntoReplica(core, repair, 'read-repair', {});
    else send(core, node, { kind: 'RepairReplica', ...repair });
  }
}
