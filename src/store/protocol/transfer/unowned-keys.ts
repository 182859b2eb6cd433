// Finds data that a node must hand off: keys that moved in a ring change, writes routed by an outdated ring, hints for
// removed nodes and, on a leaving node, everything. Such keys are found on write and by a disk scan after each change.
// The table that tracks them is bounded, and an overflow triggers another scan.
import type { NodeId } from '#base/ids.ts';
import { type Core, scan } from '../core';
import { dataKey, keyOfDataRecord } from '../records';
import { handleScanResult } from '../repair/unreadable-records';

const SCAN_BYTES = 256 * 1024;

export const unownedKeyId = (key: string, hintFor: NodeId | undefined): string => `${hintFor ?? ''}/${key}`;

const hasRingEverChanged = ({ ringState: { configuration } }: Core): boolean =>
  configuration.changes.length > 0 || configuration.joint !== undefined;

/** True if this node is a home replica of the key in the current or the pending ring. */
export function ownsKey({ ring, nextRing, settings, self }: Core, key: string): boolean {
  const token = ring.tokenOf(key);
  return (
    ring.preference(token, settings.n).includes(self) || nextRing?.preference(token, settings.n).includes(self) === true
  );
}

/** True if the key has moved, or is moving, away from this node. */
export function mustHandOff(core: Core, key: string): boolean {
  const ring = core.nextRing ?? core.ring;
  return hasRingEverChanged(core) && !ring.preference(ring.tokenOf(key), core.settings.n).includes(core.self);
}

/** Queues a newly stored key for handoff if this node does not own it, which can happen only after a ring change. */
export function trackIfUnowned(core: Core, key: string): void {
  if (hasRingEverChanged(core) && !ownsKey(core, key)) trackUnowned(core, key, undefined);
}

function trackUnowned({ unownedKeys, limits }: Core, key: string, hintFor: NodeId | undefined): void {
  const name = unownedKeyId(key, hintFor);
  if (unownedKeys.table.has(name)) return;
  if (unownedKeys.table.size >= limits.unownedKeys) unownedKeys.sweepFrom ??= '';
  else unownedKeys.table.set(name, { key, hintFor, acknowledged: new Map(), inFlight: false });
}

/** Restarts the disk scan for keys that this node does not own. Called at start-up and for each new ring. */
export function beginUnownedScan(core: Core): void {
  const { unownedKeys } = core;
  for (const unowned of unownedKeys.table.values()) unowned.acknowledged.clear();
  unownedKeys.unreadable = undefined;
  if (core.ringState.configuration.changes.length > 0) unownedKeys.sweepFrom = '';
}

/** Continues the disk scan for unowned keys, and queues undeliverable hints. Called every gossip interval. */
export function scanForUnowned(core: Core): void {
  const { unownedKeys } = core;
  trackUndeliverableHints(core);
  const after = unownedKeys.sweepFrom;
  if (after === undefined || unownedKeys.sweeping || unownedKeys.table.size >= core.limits.unownedKeys) return;
  unownedKeys.sweeping = true;
  scan(
    core,
    { prefix: dataKey(''), after: dataKey(after), count: core.limits.scanRecords, bytes: SCAN_BYTES },
    (result) => {
      unownedKeys.sweeping = false;
      if (unownedKeys.sweepFrom !== after) return; // a ring change restarted the scan
      const { records, next, damage } = handleScanResult(core, after, result);
      unownedKeys.unreadable = damage[0] ?? unownedKeys.unreadable;
      for (const record of records) {
        if (unownedKeys.table.size >= core.limits.unownedKeys) return;
        unownedKeys.sweepFrom = keyOfDataRecord(record.key);
        if (!ownsKey(core, unownedKeys.sweepFrom)) trackUnowned(core, unownedKeys.sweepFrom, undefined);
      }
      unownedKeys.sweepFrom = next === undefined ? undefined : keyOfDataRecord(next);
      scanForUnowned(core);
    },
  );
}

function trackUndeliverableHints(core: Core): void {
  if (!hasRingEverChanged(core)) return;
  const isLeaving = !core.ring.nodes.includes(core.self);
  for (const owner of core.hints.owners()) {
    if (!isLeaving && (owner === core.self || core.members.has(owner))) continue;
    for (const key of core.hints.keysOf(owner)) trackUnowned(core, key, owner);
  }
}

/** True if the scan is complete and no unowned keys remain. */
export const hasNoUnownedKeys = ({ unownedKeys }: Core): boolean =>
  unownedKeys.table.size === 0 && unownedKeys.sweepFrom === undefined && !unownedKeys.sweeping;
