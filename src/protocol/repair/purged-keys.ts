// A bounded list of recently purged tombstones. A purge cannot consult every source of old data: a removed node may
// return, or a disk may be restored from an older export (rule 31). With `confirmed` purging the list is durable and
// filters such deleted versions out. With `grace-only` it is in memory only, and serves to trace resurrections and
// to order `cp` writes after the tombstone (counter-floor.ts).
//
// A node that was removed before a purge may still hold the deleted value, so the entry must outlive that node's
// handoff. When such an entry is due for eviction, purging pauses until the claimant has marked the node as expired.
// An expired node's data is discarded, as Cassandra requires for a node that was away for longer than gc_grace_seconds.

import { labTime } from '../../base/ids';
import { probe } from '../../base/probe';
import { type Core, trace } from '../core';
import type { WriteEntry } from '../outputs';
import { decodePurged, encodePurged, purgedRecordKey } from '../records';
import type { Settings } from '../settings';
import { type Clock, covers, mergeClocks, sameDot } from '../versions/clock';
import type { Sibling, VersionSet } from '../versions/version-set';
import type { PurgedKey } from './purged-key';
import { graceEndMs } from './tombstone';

const preventsResurrection = ({ tombstoneReap }: Settings): boolean => tombstoneReap === 'confirmed';

/** Remembers a purged tombstone. Returns the records to write in the same batch as the purge. */
export const rememberLocalPurge = (core: Core, key: string, tombstone: VersionSet): readonly WriteEntry[] =>
  recordPurge(core, key, { tombstone, at: core.now, changes: core.ringState.configuration.changes.length });

function recordPurge(core: Core, key: string, purge: PurgedKey): readonly WriteEntry[] {
  const { purgedKeys } = core;
  const known = purgedKeys.get(key);
  const tombstone = known === undefined ? purge.tombstone : core.versioning.merge(known.tombstone, purge.tombstone);
  purgedKeys.delete(key);
  purgedKeys.set(key, { ...purge, tombstone, changes: Math.max(purge.changes, known?.changes ?? 0) });
  const writes: WriteEntry[] = [
    { key: purgedRecordKey(key), value: encodePurged({ atMs: Math.floor(purge.at / 1000), tombstone }) },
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
  records: readonly { readonly key: string; readonly value: Uint8Array }[],
  changes: number,
): Map<string, PurgedKey> {
  const found = records.map(({ key, value }) => ({ key, ...decodePurged(value) }));
  found.sort((a, b) => a.atMs - b.atMs);
  return new Map(found.map(({ key, atMs, tombstone }) => [key, { tombstone, at: labTime(atMs * 1000), changes }]));
}

/** Emits KeyResurrected, once, if the version set has values that a purged tombstone had deleted. */
export function traceResurrection(core: Core, key: string, set: VersionSet): void {
  const purged = core.purgedKeys.get(key);
  if (purged === undefined) return;
  const resurrected = set.siblings.filter(
    (one) => one.value !== undefined && isDeletedBy(core, purged.tombstone, one, set.clock),
  );
  if (resurrected.length === 0) return;
  forgetPurge(core, key);
  trace(core, { kind: 'KeyResurrected', key, dots: resurrected.map(({ dot }) => dot), reapedAt: purged.at });
}

/** Returns the key's purged tombstone, which hides older versions. Always undefined with `grace-only` purging. */
export const purgedTombstone = ({ purgedKeys, settings }: Core, key: string): VersionSet | undefined =>
  preventsResurrection(settings) ? purgedKeys.get(key)?.tombstone : undefined;

/**
 * Removes the versions that a purged tombstone had deleted from `set`, and merges in the tombstone's clock. If no
 * version remains and the replica has none either (`existing`), the result holds the tombstone itself.
 */
export function withoutDeletedSiblings(
  core: Core,
  tombstone: VersionSet | undefined,
  set: VersionSet,
  existing?: VersionSet | undefined,
): VersionSet {
  if (tombstone === undefined) return set;
  const left = set.siblings.filter((one) => !isDeletedBy(core, tombstone, one, set.clock));
  if (left.length === set.siblings.length) return set;
  probe('deletion-recalled');
  const siblings = left.length > 0 || existing !== undefined ? left : tombstone.siblings;
  return { ...set, clock: mergeClocks(set.clock, tombstone.clock), siblings };
}

// The one definition of a deleted version (rule 28): it was written before the tombstone could be purged, and it loses a
// merge with the tombstone. A merge is used instead of comparing clocks, because a truncated clock may not cover every
// version that it replaced (rule 14). Only under last-write-wins can a later write lose, through clock skew.
function isDeletedBy(core: Core, tombstone: VersionSet, sibling: Sibling, clock: Clock): boolean {
  if (core.settings.conflicts === 'last-write-wins' && !predatesPurge(core, tombstone, sibling, clock)) return false;
  return losesMergeWith(core, tombstone, sibling);
}

// Uses the lab times in the vector clocks, not this node's time of the purge, so that all replicas decide alike. The
// tombstone's clock has entries from after the grace period if the key was written or deleted again before its purge.
function predatesPurge({ settings }: Core, tombstone: VersionSet, { dot }: Sibling, clock: Clock): boolean {
  const writtenMs = clock.find(({ actor }) => actor === dot.actor)?.timeMs ?? 0;
  const limitMs = Math.max(graceEndMs(settings, tombstone), ...tombstone.clock.map(({ timeMs }) => timeMs));
  return covers(tombstone.clock, dot) || writtenMs < limitMs;
}

function losesMergeWith({ versioning }: Core, tombstone: VersionSet, sibling: Sibling): boolean {
  const { siblings } = versioning.merge(tombstone, { clock: [{ ...sibling.dot, timeMs: 0 }], siblings: [sibling] });
  return !siblings.some(({ dot, digest }) => sameDot(dot, sibling.dot) && digest === sibling.digest);
}
