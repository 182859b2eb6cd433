// Writes a node's local replicas and keeps the in-memory indexes consistent. All replica writes must use this module.

import { assert } from '#base/assert.ts';
import { type Core, trace } from '../core';
import type { LockedKey } from '../key-lock';
import type { WriteEntry } from '../outputs';
import { dataKey, encodeSet } from '../records';
import { purgedDots } from '../repair/purge-record';
import type { PurgeRecord } from '../repair/purged-key';
import { rememberPurge, traceResurrection } from '../repair/purged-keys';
import { earliestPurgeTime, isTombstone } from '../repair/tombstone';
import { markUnverified } from '../repair/unverified-values';
import { trackIfUnowned } from '../transfer/unowned-keys';
import { EMPTY_CLOCK } from '../versions/clock';
import { raiseCounterFloor } from '../versions/counter-floor';
import { assertStorable } from '../versions/invariants';
import type { VersionSet } from '../versions/version-set';

/**
 * Stores the local replica of a key, or deletes it if `set` is undefined. The entries in `also` join the same atomic
 * batch. Messages and events that `release` emits are held back until the write is durable.
 */
export function writeReplica(
  lock: LockedKey,
  set: VersionSet | undefined,
  release: () => void,
  also: readonly WriteEntry[] = [],
): void {
  const { core, key } = lock;
  if (set !== undefined) {
    assertStorable(core, set);
    trackIfUnowned(core, key);
  }

  const entry = { key: dataKey(key), value: set === undefined ? undefined : encodeSet(set) };
  const emitWritten = (): void => {
    release();
    if (set !== undefined) traceResurrection(core, key, set);
  };
  lock.write([entry, ...also], emitWritten, () => {
    core.unreadableKeys.delete(key);
    if (core.unverified.has(key)) markUnverified(core.unverified, key, set);
    if (set === undefined) core.merkleIndex.delete(key);
    else core.merkleIndex.put(key, set, entry.value?.length ?? 0);
    indexTombstone(core, key, set);
  });
}

/** Deletes the local replica `own`, which holds only deleted versions, and remembers the purge in the same batch. */
export function purgeReplica(lock: LockedKey, own: VersionSet, record: PurgeRecord, release?: () => void): void {
  assert(
    own.siblings.every(({ value }) => value === undefined),
    'a purge must delete only tombstones (rule 28)',
  );

  const { core, key } = lock;
  const also = [...rememberPurge(core, key, record), ...raiseCounterFloor(core, own.clock, EMPTY_CLOCK)];

  const emitPurged = (): void => {
    trace(core, { kind: 'TombstoneReaped', key, dots: purgedDots(record), because: core.settings.tombstoneReap });
    release?.();
  };
  writeReplica(lock, undefined, emitPurged, also);
}

/** Schedules a purge if the key holds only tombstones. Otherwise cancels any scheduled purge. */
export function indexTombstone(core: Core, key: string, set: VersionSet | undefined): void {
  if (set !== undefined && isTombstone(set)) core.tombstones.put(key, earliestPurgeTime(core, set));
  else core.tombstones.delete(key);
}

/** Adds a key back to the indexes if an earlier failed read removed it. */
export function reindexReplica(core: Core, key: string, set: VersionSet): void {
  if (core.merkleIndex.has(key)) return;
  core.merkleIndex.put(key, set, encodeSet(set).length);
  if (core.settings.antiEntropy) indexTombstone(core, key, set);
}
