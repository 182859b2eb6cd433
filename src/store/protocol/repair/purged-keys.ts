// A bounded list of recently purged tombstones. A purge cannot consult every source of old data: a removed node may
// return, or a disk may be restored from an older export (rule 31). With `confirmed` purging the list is durable and
// filters such deleted versions out. With `grace-only` it is in memory only, and serves to trace resurrections and
// to order `cp` writes after the tombstone (counter-floor.ts).
//
// A node that was removed before a purge may still hold the deleted value, so the entry must outlive that node's
// handoff. When such an entry is due for eviction, purging pauses until the claimant has marked the node as expired.
// An expired node's data is discarded, as Cassandra requires for a node that was away for longer than gc_grace_seconds.

import { labTime } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, trace } from '../core';
import type { WriteEntry } from '../outputs';
import { purgedRecordKey } from '../records';
import type { Settings } from '../settings';
import type { VersionSet } from '../versions/version-set';
import { combineRecords, decodePurgeRecord, deletedVersions, encodePurgeRecord } from './purge-record';
import type { PurgedKey, PurgeRecord } from './purged-key';

const preventsResurrection = ({ tombstoneReap }: Settings): boolean => tombstoneReap === 'confirmed';

/** Remembers a purge. Returns the storage writes that belong in the same batch as the change to the replica. */
export const rememberPurge = (core: Core, key: string, record: PurgeRecord): readonly WriteEntry[] =>
  recordPurge(core, key, { record, at: core.now, changes: core.ringState.configuration.changes.length });

function recordPurge(core: Core, key: string, purge: PurgedKey): readonly WriteEntry[] {
  const { purgedKeys } = core;
  const known = purgedKeys.get(key);
  const record = combineRecords(core, known?.record, purge.record);
  purgedKeys.delete(key);
  purgedKeys.set(key, { ...purge, record, changes: Math.max(purge.changes, known?.changes ?? 0) });
  const writes: WriteEntry[] = [
    { key: purgedRecordKey(key), value: encodePurgeRecord(Math.floor(purge.at / 1000), record) },
  ];
  for (const [oldest, entry] of purgedKeys) {
    if (purgedKeys.size <= core.limits.purgedKeys || guardsAgainstRemovedNode(core, entry)) break;
    forgetPurge(core, oldest);
    writes.push({ key: purgedRecordKey(oldest), value: undefined });
  }
  return preventsResurrection(core.settings) ? writes : [];
}

function forgetPurge(core: Core, key: string): void {
  core.purgedKeys.delete(key);
  core.unlistedPurgeFloor = core.counterFloor;
}

/** True if a node that left the ring before the purge has not expired, and so may return with the deleted value. */
function guardsAgainstRemovedNode({ settings, ringState }: Core, purge: PurgedKey): boolean {
  const { changes, expired = 0 } = ringState.configuration;
  if (!preventsResurrection(settings)) return false;
  return changes.some((change, i) => i >= expired && i < purge.changes && change.kind !== 'add');
}

/**
 * Purging is blocked if the list of purged keys is full and its oldest entry guards against a removed node. Returns the
 * ring's `expired` count that would unblock it, or undefined if it is not blocked.
 */
export function expiredCountNeededToPurge(core: Core): number | undefined {
  if (core.purgedKeys.size < core.limits.purgedKeys) return undefined;
  const [oldest] = core.purgedKeys.values();
  return oldest !== undefined && guardsAgainstRemovedNode(core, oldest) ? oldest.changes : undefined;
}

/** Returns the purge records that each new owner needs, because a removed node hands off to every owner directly. */
export const purgedKeysForNewOwners = (core: Core): (readonly [key: string, purge: PurgedKey])[] =>
  [...core.purgedKeys].filter(([, purge]) => guardsAgainstRemovedNode(core, purge));

/** Adds the purge records received from a previous owner. Returns the storage writes that persist them. */
export function inheritPurges(core: Core, purges: readonly (readonly [string, PurgedKey])[]): readonly WriteEntry[] {
  if (purges.length > 0) probe('purges-inherited');
  return purges.flatMap(([key, purge]) => recordPurge(core, key, purge));
}

/** Restores the list from recovered records, oldest first. */
export function recoverPurgedKeys(
  settings: Settings,
  records: readonly { readonly key: string; readonly value: Uint8Array }[],
  changes: number,
): Map<string, PurgedKey> {
  const found = records.map(({ key, value }) => ({ key, ...decodePurgeRecord(settings, value) }));
  found.sort((a, b) => a.atMs - b.atMs);
  return new Map(found.map(({ key, atMs, record }) => [key, { record, at: labTime(atMs * 1000), changes }]));
}

/** Emits KeyResurrected, once, if the version set has values that a purged tombstone had deleted. */
export function traceResurrection(core: Core, key: string, set: VersionSet): void {
  const purged = core.purgedKeys.get(key);
  if (purged === undefined) return;
  const resurrected = deletedVersions(core, purged.record, set).filter(({ value }) => value !== undefined);
  if (resurrected.length === 0) return;
  forgetPurge(core, key);
  trace(core, { kind: 'KeyResurrected', key, dots: resurrected.map(({ dot }) => dot), reapedAt: purged.at });
}

/** Returns the key's purge record, which hides deleted versions. Always undefined with `grace-only` purging. */
export const purgeRecordOf = ({ purgedKeys, settings }: Core, key: string): PurgeRecord | undefined =>
  preventsResurrection(settings) ? purgedKeys.get(key)?.record : undefined;
