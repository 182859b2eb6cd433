// The replica side of reads and writes. A replica merges incoming versions by their vector clocks and never increments
// a counter (rule 11).
import type { NodeId, RequestId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import type { ReadReplica, ReplicatePut } from '../coordinator/request-messages';
import { type Core, read, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import type { DeliverHint } from '../handoff/hint-messages';
import { isAtHintLimit, prepareHintWrite, traceHintRejected } from '../handoff/hint-store';
import { type LockedKey, withKeyLock } from '../key-lock';
import { usesOutdatedRing, writeUsesOutdatedRing } from '../membership/current-ring';
import { dataKey, decodeHint, decodeSet, hintKey } from '../records';
import { isAwaitingRebuild } from '../repair/amnesia';
import { mergeIncoming } from '../repair/purge-record';
import type { KeyVersions } from '../repair/purged-key';
import { purgeRecordOf, rememberPurge } from '../repair/purged-keys';
import type { RepairReplica } from '../repair/repair-messages';
import { discardUnreadableRecord, traceUnreadable, treatUnreadableAsAbsent } from '../repair/unreadable-records';
import { purgedCounterOf, raiseCounterFloor } from '../versions/counter-floor';
import { assertMerged } from '../versions/invariants';
import type { StoreCause } from '../versions/version-events';
import { EMPTY_SET, sameSets, summariseSiblings, type VersionSet } from '../versions/version-set';
import { traceLwwDiscards, truncateForStorage } from './clock-truncation';
import { purgeReplica, reindexReplica, writeReplica } from './replica-store';

export function onReplicatePut(core: Core, from: NodeId, put: ReplicatePut): void {
  const { request, key, ring, set, hintFor } = put;
  const acknowledge = (): void => send(core, from, { kind: 'AcknowledgePut', request, key, hintFor });
  const shouldCancel = (): boolean => rejectIfOutdated(writeUsesOutdatedRing(core, ring), core, from, request);
  const rejectWrite = (): void => send(core, from, { kind: 'RefuseWrite', request });
  const onNotStored = (): void => {
    if (isDiskFull(core)) rejectWrite();
  };
  if (hintFor === undefined)
    mergeIntoReplica(core, put, 'replicated', { release: acknowledge, shouldCancel, onNotStored });
  else if (isDiskFull(core)) rejectWrite();
  else
    mergeIntoHint(core, hintFor, key, set, {
      stored: acknowledge,
      refused: () => send(core, from, { kind: 'RefuseHint', request, key }),
    });
}

export function onRepairReplica(core: Core, repair: RepairReplica): void {
  mergeIntoReplica(core, repair, 'read-repair', {});
}

export function onDeliverHint(core: Core, from: NodeId, { key, set }: DeliverHint): void {
  mergeIntoReplica(core, { key, set }, 'hint-delivery', {
    release: (clock) => send(core, from, { kind: 'AcknowledgeHint', key, clock }),
  });
}

export function onReadReplica(core: Core, from: NodeId, { request, key, ring }: ReadReplica): void {
  readReplicaAndHints(core, key, (set) => {
    if (rejectIfOutdated(usesOutdatedRing(core, ring), core, from, request)) return;
    if (isAwaitingRebuild(core)) send(core, from, { kind: 'RefuseRead', request });
    else {
      const purges = { purged: purgeRecordOf(core, key), purgedCounter: purgedCounterOf(core, key) };
      send(core, from, { kind: 'ReturnReplica', request, key, set, ...purges });
    }
  });
}

// Rejects a request that uses an outdated ring, and returns true if it did. Call it just before responding or writing,
// because the ring may change during the disk read.
function rejectIfOutdated(outdated: boolean, core: Core, from: NodeId, request: RequestId): boolean {
  if (!outdated) return false;
  send(core, from, { kind: 'RefuseOutdated', request, ring: core.ringState.configuration });
  return true;
}

/**
 * Callbacks of `mergeIntoReplica`. `release` receives the untruncated clock, and the messages that it sends are held
 * back until the merge is durable. `onDurable` runs after that. If the merge changes nothing, both run at once.
 */
export interface MergeCallbacks {
  readonly release?: (seen: VersionSet['clock']) => void;
  readonly onDurable?: (merged: VersionSet, changed: boolean) => void;
  /** Called just before the write. Returning true cancels the merge and skips the other callbacks. */
  readonly shouldCancel?: () => boolean;
  /**
   * Called instead of `release` and `onDurable` if the key's lock queue or the disk is full. With a full disk it
   * receives the versions already stored. Without this callback, the sender gets no reply and retries or times out.
   */
  readonly onNotStored?: (own: VersionSet | undefined) => void;
}

/** Every version from another node enters a replica here, so this is where purged deletes are applied (rule 28). */
export function mergeIntoReplica(
  core: Core,
  incoming: KeyVersions,
  cause: StoreCause,
  callbacks: MergeCallbacks,
): void {
  const mergeUnderLock = (lock: LockedKey): void =>
    readOwnReplica(lock, (own) => {
      if (callbacks.shouldCancel?.() !== true) storeMerge(lock, own, incoming, cause, callbacks);
    });
  withKeyLock(core, incoming.key, mergeUnderLock, () => callbacks.onNotStored?.(undefined));
}

function storeMerge(
  lock: LockedKey,
  own: VersionSet | undefined,
  incoming: KeyVersions,
  cause: StoreCause,
  { release, onDurable, onNotStored }: MergeCallbacks,
): void {
  const { core, key } = lock;
  const purged = purgeRecordOf(core, key);
  const { set: untruncated, overruled, adopted } = mergeIncoming(core, { set: own, purged }, incoming);
  const { set: merged, emitTruncation } = truncateForStorage(core, key, untruncated);
  const record = adopted ?? purged;
  const isDeleted = record?.kind === 'timestamp' && merged.siblings.length === 0;
  const isUnchanged = own === undefined ? isDeleted : sameSets(own, merged);

  if (isUnchanged && adopted === undefined && !core.unreadableKeys.has(key)) {
    probe('nothing-new');
    if (own === undefined) traceLwwDiscards(core, key, overruled);
    else reindexReplica(core, key, own);
    release?.(untruncated.clock);
    lock.afterRelease(() => onDurable?.(merged, false));
    return;
  }

  if (record === undefined && incoming.purged === undefined)
    assertMerged(core, own ?? EMPTY_SET, incoming.set, untruncated);

  if (isDiskFull(core)) {
    probe('not-stored-on-full-disk');
    lock.afterRelease(() => onNotStored?.(own));
    return;
  }

  lock.afterRelease(() => onDurable?.(merged, true));
  if (isDeleted) {
    purgeReplica(lock, untruncated, record, () => release?.(untruncated.clock));
    return;
  }

  const emitStored = (): void => {
    if (!core.metricsOnly) {
      const siblings = summariseSiblings(merged.siblings);
      trace(core, { kind: 'VersionStored', key, cause, clock: merged.clock, siblings });
    }
    traceLwwDiscards(core, key, overruled);
    emitTruncation();
    release?.(untruncated.clock);
  };
  writeReplica(lock, merged, emitStored, [
    ...raiseCounterFloor(core, untruncated.clock, merged.clock),
    ...(adopted === undefined ? [] : rememberPurge(core, key, adopted)),
  ]);
}

export function mergeIntoHint(
  core: Core,
  owner: NodeId,
  key: string,
  set: VersionSet,
  { stored, refused }: { readonly stored: () => void; readonly refused: () => void },
): void {
  const mergeUnderLock = (lock: LockedKey): void => {
    lock.read([hintKey(owner, key)], (result) => {
      if (result.kind !== 'Read') {
        discardUnreadableRecord(lock, 'hint', result, () => storeHint(EMPTY_SET));
        return;
      }
      const bytes = result.values[0];
      if (bytes !== undefined) probe('hint-grows');
      storeHint(bytes === undefined ? EMPTY_SET : decodeHint(bytes).set);
    });

    function storeHint(held: VersionSet): void {
      if (isAtHintLimit(core, owner, key)) {
        traceHintRejected(core, owner, key);
        lock.afterRelease(refused);
        return;
      }
      // Hints keep the full clock. The owner truncates it on delivery (rule 14).
      const kept = core.versioning.merge(held, set);
      assertMerged(core, held, set, kept);
      const overruled = core.versioning.overruled(held, set);
      const { value, event } = prepareHintWrite(core, owner, key, held, kept);
      const emitHintStored = (): void => {
        trace(core, event());
        traceLwwDiscards(core, key, overruled);
        stored();
      };
      lock.write([{ key: hintKey(owner, key), value }], emitHintStored);
    }
  };
  withKeyLock(core, key, mergeUnderLock, refused);
}

/** Calls `then` with the merge of the key's local replica and hints, or with undefined if there are none. */
export function readReplicaAndHints(core: Core, key: string, then: (set: VersionSet | undefined) => void): void {
  const keys = [dataKey(key)];
  for (const owner of core.hints.ownersOf(key)) keys.push(hintKey(owner, key));
  const mergeRecords = (values: readonly (Uint8Array | undefined)[]): void => {
    const [own, ...hints] = values;
    if (hints.length === 0) {
      then(own === undefined ? undefined : decodeSet(own)); // the common case: the key has no hints
      return;
    }
    if (own !== undefined && hints.some((bytes) => bytes !== undefined)) probe('own-copy-and-hint');
    const sets = hints.flatMap((bytes) => (bytes === undefined ? [] : [decodeHint(bytes).set]));
    if (own !== undefined) sets.push(decodeSet(own));
    then(sets.length === 0 ? undefined : sets.reduce(core.versioning.merge));
  };
  read(core, keys, (result) => {
    if (result.kind === 'Read') mergeRecords(result.values);
    else readEachRecord(core, key, keys, mergeRecords);
  });
}

// Rereads the records one by one after a failed batch read, so that only the damaged one is treated as absent.
function readEachRecord(
  core: Core,
  key: string,
  records: readonly string[],
  then: (values: readonly (Uint8Array | undefined)[]) => void,
): void {
  const values: (Uint8Array | undefined)[] = records.map(() => undefined);
  let left = records.length;
  records.forEach((record, i) => {
    read(core, [record], (result) => {
      if (result.kind === 'Read') values[i] = result.values[0];
      else if (i === 0) treatUnreadableAsAbsent(core, key, result);
      else traceUnreadable(core, key, 'hint', result); // the next delivery attempt drops the unreadable hint
      left -= 1;
      if (left === 0) then(values);
    });
  });
}

function readOwnReplica(lock: LockedKey, then: (own: VersionSet | undefined) => void): void {
  const { core, key } = lock;
  lock.read([dataKey(key)], (result) => {
    if (result.kind !== 'Read') {
      if (isDiskFull(core)) {
        treatUnreadableAsAbsent(core, key, result);
        then(undefined);
        return;
      }
      discardUnreadableRecord(lock, 'copy', result, () => then(undefined));
      return;
    }
    const bytes = result.values[0];
    then(bytes === undefined ? undefined : decodeSet(bytes));
  });
}
