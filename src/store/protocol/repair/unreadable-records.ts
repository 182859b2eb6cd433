// Handles unreadable records (rule 37): they are reported, treated as absent and repaired from peers. Their counters
// are unknown, so a node that overwrites one takes a new actor ID to avoid reusing them (rule 15). In `cp` mode the
// node must also rebuild (amnesia.ts).

import { assert } from '#base/assert.ts';
import { dropOldest } from '#base/collections.ts';
import { hashedText } from '#base/frozen-reasons.ts';
import { probe } from '#base/probe.ts';
import { type Reason, reasonFields } from '#base/reasons.ts';
import { type Core, trace, write } from '../core';
import { deferWrite, isDiskFull } from '../full-disk';
import type { StorageResult } from '../inputs';
import { type LockedKey, withKeyLock } from '../key-lock';
import { isMember } from '../membership/current-ring';
import type { WriteEntry } from '../outputs';
import { dataKey, encodeText, IDENTITY_KEY, REBUILDING_KEY } from '../records';
import type { UnreadableRecord } from '../versions/version-events';
import { beginRebuilding, rebuildsAfterDataLoss } from './amnesia';

/** The maximum number of reported disk errors to remember. At the limit all are forgotten and may be reported again. */
const MAX_KNOWN_DAMAGE = 256;

const MAX_UNREADABLE_KEYS = 4096;

/**
 * Reports an unreadable record and gives the node a new actor ID. REQUIRES: except in `cp` mode, the caller then
 * rewrites the record, so that the same damage does not change the actor ID again.
 */
export function discardUnreadableRecord(
  lock: LockedKey,
  what: 'copy' | 'hint',
  result: StorageResult,
  then?: () => void,
): void {
  const { core, key } = lock;
  probe('identity-renewed');
  core.identity = `${core.identity}'`;
  const batch: WriteEntry[] = [{ key: IDENTITY_KEY, value: encodeText(core.identity) }];
  if (rebuildsAfterDataLoss(core.settings)) {
    batch.push(...recordDataLoss(core, [reasonOf(result)]), { key: dataKey(key), value: undefined });
    core.tombstones.delete(key);
  }
  lock.write(batch, () => traceUnreadable(core, key, what, result), then);
}

/** Treats an unreadable replica as absent, so that the next comparison with a peer repairs it. */
export function treatUnreadableAsAbsent(core: Core, key: string, result: StorageResult): void {
  traceUnreadable(core, key, 'copy', result);
  if (!rebuildsAfterDataLoss(core.settings)) return;
  persistDataLoss(core, recordDataLoss(core, [reasonOf(result)]));
  if (isDiskFull(core)) return;
  const discardIfStillUnreadable = (lock: LockedKey): void =>
    lock.read([dataKey(key)], (again) => {
      if (again.kind !== 'Read') discardUnreadableRecord(lock, 'copy', again);
    });
  // Safe to skip if the lock queue is full: the queued operations will find the same unreadable record.
  withKeyLock(core, key, discardIfStillUnreadable, () => {});
}

type Scanned = Extract<StorageResult, { readonly kind: 'Scanned' }>;

/**
 * Returns a scan's result after reporting any damaged blocks that it skipped. With anti-entropy, keys that the Merkle
 * index lists but the scan did not return are treated as unreadable.
 */
export function handleScanResult(core: Core, after: string, result: StorageResult): Scanned {
  assert(result.kind === 'Scanned', 'a scan must skip damaged blocks instead of failing');
  if (result.damage.length > 0) reportScanDamage(core, after, result);
  return result;
}

function reportScanDamage(core: Core, after: string, { records, next, damage }: Scanned): void {
  const failures = damage.map((reason): StorageResult => ({ kind: 'Failed', code: 'corrupt', reason }));
  for (const failed of failures) {
    if (!core.knownDamage.has(hashedText(reasonOf(failed)))) traceUnreadable(core, after, 'copy-behind', failed);
  }
  const lossRecords = recordDataLoss(core, damage);
  if (rebuildsAfterDataLoss(core.settings)) {
    persistDataLoss(core, lossRecords);
    return;
  }
  if (!core.settings.antiEntropy) return;

  const found = new Set(records.map(({ key }) => key));
  for (const key of core.merkleIndex.keysBetween(after, next)) {
    if (!found.has(dataKey(key))) traceUnreadable(core, key, 'copy', failures[0] as StorageResult);
  }
}

// Remembers newly found disk damage. In `cp` mode the damaged block may have held acknowledged writes, so this also
// starts a rebuild and returns the record that marks the rebuild on disk.
function recordDataLoss(core: Core, damage: readonly Reason[]): readonly WriteEntry[] {
  const { knownDamage, settings } = core;
  const found = damage.map(hashedText).filter((name) => !knownDamage.has(name));
  if (knownDamage.size + found.length > MAX_KNOWN_DAMAGE) knownDamage.clear();
  for (const name of found) knownDamage.add(name);
  if (found.length === 0 || !rebuildsAfterDataLoss(settings) || !isMember(core)) return [];
  beginRebuilding(core, 'unreadable');
  return [{ key: REBUILDING_KEY, value: encodeText('unreadable') }];
}

function persistDataLoss(core: Core, batch: readonly WriteEntry[]): void {
  const noop = (): void => {};
  if (isDiskFull(core)) for (const entry of batch) deferWrite(core, entry);
  else if (batch.length > 0) write(core, batch, noop, noop);
}

function reasonOf(result: StorageResult): Reason {
  assert(result.kind === 'Failed', 'a read must return values or an error');
  return result.reason;
}

export function traceUnreadable(core: Core, key: string, what: UnreadableRecord, result: StorageResult): void {
  probe('copy-unreadable');
  if (what === 'copy') {
    core.merkleIndex.delete(key);
    core.unreadableKeys.add(key);
    dropOldest(core.unreadableKeys, MAX_UNREADABLE_KEYS);
  }
  trace(core, { kind: 'RecordUnreadable', key, what, ...reasonFields(reasonOf(result)) });
}
