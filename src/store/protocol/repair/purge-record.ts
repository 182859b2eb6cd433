// Applies a key's purge record to reads, writes and merges (rule 28). testing/purge-model.ts is the reference model.
import { assert } from '#base/assert.ts';
import { probe } from '#base/probe.ts';
import { decodePurged, encodePurged } from '../records';
import type { Settings } from '../settings';
import { type Clock, covers, type Dot, EMPTY_CLOCK, mergeClocks, sameDot } from '../versions/clock';
import { compareTimestamps } from '../versions/last-write-wins';
import {
  EMPTY_SET,
  type OverruledWrites,
  type Sibling,
  sameSibling,
  type VersionCreation,
  type VersionSet,
  type Write,
} from '../versions/version-set';
import type { Versioning } from '../versions/versioning';
import { addCutoff, findCutoff, mergeSurvivors } from './purge-cutoffs';
import type { Cutoff, PurgeRecord, WithPurgeRecord } from './purged-key';

interface MergeRules {
  readonly settings: Settings;
  readonly versioning: Versioning;
}

/** REQUIRES: exactly one tombstone, except under last-write-wins. */
export function purgeRecordFrom({ conflicts }: Settings, tombstones: readonly VersionSet[]): PurgeRecord {
  if (conflicts !== 'last-write-wins') return { kind: 'causal', tombstone: tombstones[0] ?? EMPTY_SET };

  const cutoffs = tombstones.flatMap(({ clock, siblings }) =>
    siblings.map(({ dot, writtenUs }) => ({ dot, writtenUs, seen: clock })),
  );
  return { kind: 'timestamp', cutoffs };
}

/** On disk, a cutoff has the layout of a tombstone (docs/formats.md). */
export function encodePurgeRecord(atMs: number, record: PurgeRecord): Uint8Array {
  if (record.kind === 'causal') return encodePurged({ atMs, tombstones: [record.tombstone] });

  const tombstones = record.cutoffs.map(({ dot, writtenUs, seen }) => ({
    clock: seen,
    siblings: [{ dot, writtenUs, value: undefined, digest: '' }],
  }));
  return encodePurged({ atMs, tombstones });
}

export function decodePurgeRecord(settings: Settings, bytes: Uint8Array): { atMs: number; record: PurgeRecord } {
  const { atMs, tombstones } = decodePurged(bytes);
  return { atMs, record: purgeRecordFrom(settings, tombstones) };
}

/** Returns a record of the purges in both. Under last-write-wins, that is `known` itself if `added` has no new one. */
export function combineRecords(rules: MergeRules, known: PurgeRecord | undefined, added: PurgeRecord): PurgeRecord {
  if (known === undefined) return added;
  if (known.kind === 'causal' && added.kind === 'causal')
    return { kind: 'causal', tombstone: rules.versioning.merge(known.tombstone, added.tombstone) };

  assert(known.kind === 'timestamp' && added.kind === 'timestamp', 'a cluster has one kind of purge record');
  const cutoffs = added.cutoffs.reduce((all, cutoff) => addCutoff(rules.settings, all, cutoff), known.cutoffs);
  return cutoffs === known.cutoffs ? known : { kind: 'timestamp', cutoffs };
}

export function combineAllRecords(rules: MergeRules, records: readonly PurgeRecord[]): PurgeRecord | undefined {
  return records.reduce<PurgeRecord | undefined>((all, record) => combineRecords(rules, all, record), undefined);
}

/** Returns a clock that covers the purged tombstones and every write that their replicas had seen. */
export function purgedClock(record: PurgeRecord | undefined): Clock {
  if (record?.kind === 'causal') return record.tombstone.clock;
  return (record?.cutoffs ?? []).reduce((clock, { seen }) => mergeClocks(clock, seen), EMPTY_CLOCK);
}

export const purgedDots = (record: PurgeRecord): readonly Dot[] =>
  (record.kind === 'causal' ? record.tombstone.siblings : record.cutoffs).map(({ dot }) => dot);

/** Returns the versions in `set` that the purges had deleted. */
export function deletedVersions(rules: MergeRules, record: PurgeRecord, set: VersionSet): readonly Sibling[] {
  return set.siblings.filter((version) =>
    record.kind === 'causal'
      ? losesMergeWith(rules, record.tombstone, version)
      : findCutoff(rules.settings, record.cutoffs, version, set.clock) !== undefined,
  );
}

// Merges instead of comparing clocks, because a truncated clock may not cover every version that it replaced (rule 14).
function losesMergeWith({ versioning }: MergeRules, tombstone: VersionSet, version: Sibling): boolean {
  const { siblings } = versioning.merge(tombstone, { clock: [{ ...version.dot, timeMs: 0 }], siblings: [version] });
  return !siblings.some((one) => sameSibling(one, version));
}

/** Creates a version on a coordinator, whose replica may still hold a deleted version with a higher timestamp. */
export function createAfterPurge(
  rules: MergeRules,
  record: PurgeRecord | undefined,
  stored: VersionSet,
  write: Write,
): VersionCreation {
  const created = rules.versioning.mint(stored, write);
  if (record?.kind !== 'timestamp' || created.dropped.length > 0) return created;

  const isDeleted = deletedVersions(rules, record, stored).length > 0;
  return isDeleted ? rules.versioning.mint({ clock: stored.clock, siblings: [] }, write) : created;
}

/** Merges what several nodes store of a key, without the versions that any of their records deletes. */
export function mergeAfterPurges(
  rules: MergeRules,
  records: readonly PurgeRecord[],
  sets: readonly VersionSet[],
): VersionSet {
  const combined = records[0]?.kind === 'timestamp' ? combineAllRecords(rules, records) : undefined;
  if (combined?.kind === 'timestamp') return mergeSurvivors(rules.settings, combined.cutoffs, sets);

  let merged = sets.reduce((all, set) => rules.versioning.merge(all, set), EMPTY_SET);
  for (const record of records) if (record.kind === 'causal') merged = repeatDelete(rules, record, merged);
  return merged;
}

interface ReplicaMerge {
  /** Under last-write-wins it has no sibling if every version was deleted. */
  readonly set: VersionSet;
  readonly overruled?: OverruledWrites | undefined;
  /** The replica's new purge record, if it must adopt the sender's. */
  readonly adopted?: PurgeRecord | undefined;
}

/** Merges a sender's versions into a replica's own. Each side comes with its purge record. */
export function mergeIncoming(
  rules: MergeRules,
  own: WithPurgeRecord & { readonly set: VersionSet | undefined },
  incoming: WithPurgeRecord & { readonly set: VersionSet },
): ReplicaMerge {
  const { settings, versioning } = rules;
  const stored = own.set ?? EMPTY_SET;
  const record =
    incoming.purged?.kind === 'timestamp' ? combineRecords(rules, own.purged, incoming.purged) : own.purged;

  if (record === undefined)
    return { set: versioning.merge(stored, incoming.set), overruled: versioning.overruled(stored, incoming.set) };
  if (record.kind === 'causal')
    return { set: versioning.merge(stored, repeatDelete(rules, record, incoming.set, own.set)) };

  const set = mergeSurvivors(settings, record.cutoffs, [stored, incoming.set]);
  const adopted = record === own.purged || outranksAll(set, record.cutoffs) ? undefined : record;

  for (const version of incoming.set.siblings) {
    const cutoff = findCutoff(settings, record.cutoffs, version, incoming.set.clock);
    if (cutoff === undefined || sameDot(cutoff.dot, version.dot)) continue;

    probe('deletion-recalled');
    const overruled = covers(cutoff.seen, version.dot) ? undefined : { winner: cutoff, losers: [version] };
    return { set: { ...set, clock: mergeClocks(set.clock, cutoff.seen) }, overruled, adopted };
  }

  const overruled = versioning.overruled(stored, incoming.set);
  const isWinnerKept = set.siblings.some((version) => version === overruled?.winner);
  return { set, overruled: isWinnerKept ? overruled : undefined, adopted };
}

/** A version above every cutoff beats all deleted versions by itself, so its replica needs no record. */
const outranksAll = ({ siblings }: VersionSet, cutoffs: readonly Cutoff[]): boolean =>
  siblings.some((version) => cutoffs.every((cutoff) => compareTimestamps(version, cutoff) > 0));

// Removes the deleted versions from `set` and merges in the tombstone's clock, so that repair removes them from their
// source too. If no version remains and the replica has none either (`existing`), the tombstone carries that clock.
function repeatDelete(
  rules: MergeRules,
  record: PurgeRecord & { readonly kind: 'causal' },
  set: VersionSet,
  existing?: VersionSet,
): VersionSet {
  const deleted = deletedVersions(rules, record, set);
  if (deleted.length === 0) return set;

  probe('deletion-recalled');
  const left = set.siblings.filter((version) => !deleted.includes(version));
  const siblings = left.length > 0 || existing !== undefined ? left : record.tombstone.siblings;
  return { ...set, clock: mergeClocks(set.clock, record.tombstone.clock), siblings };
}
