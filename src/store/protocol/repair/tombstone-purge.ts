// Tombstone purging (rule 28), called "reap" in settings, messages and events. With `grace-only`, each replica purges
// independently after the grace period, like Cassandra's gc_grace_seconds. A node that was down for longer resurrects
// the value, which is traced.
//
// With `confirmed`, the key's first home replica asks all N whether they have held exactly this tombstone for long
// enough. If so, the others purge it first and the leader last. No older version can return, for three reasons.
//
// Replicas: every home replica holds the tombstone, and one that is down blocks the purge. After a ring change, all
// other members must confirm that they do not have the key.
//
// Hints: with hinted handoff, every member must confirm that it has no hint for the key, however long that takes
// (hint-expiry.ts). Removed nodes are not asked; their data is filtered if they return (purged-keys.ts).
//
// Messages: every home replica has held the tombstone for longer than a request and its messages can live, and expired
// requests cause no repairs or hints (quorum.ts, read-repair.ts).
//
// A replica that lacks the tombstone stores it from the request, which restarts the wait. Purging raises the counter
// floor (counter-floor.ts), so the next write is newer than the tombstone. If repair restores a tombstone in the middle
// of a purge, it is purged again later.

import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, read, send, setTimer } from '../core';
import { isDiskFull } from '../full-disk';
import { type LockedKey, withKeyLock } from '../key-lock';
import { requestExpiry } from '../membership/claimant';
import { isHealthy } from '../membership/health';
import { isSloppy } from '../quorum-kind';
import { dataKey, decodeSet } from '../records';
import { mergeIntoReplica } from '../replica/replica';
import { purgeReplica } from '../replica/replica-store';
import { droppedNodesAfter, isDroppedJoin } from '../ring/configuration';
import { rangesOf } from '../ring/ranges';
import { mustHandOff } from '../transfer/unowned-keys';
import { sameSets, type VersionSet } from '../versions/version-set';
import { purgeRecordFrom } from './purge-record';
import { expiredCountNeededToPurge, purgeRecordOf } from './purged-keys';
import type { AcknowledgeReap, AnswerTombstone, ConfirmTombstone, ReapTombstone } from './repair-messages';
import { earliestPurgeTime, isTombstone } from './tombstone';
import type { Purge } from './tombstone-purge-state';
import { treatUnreadableAsAbsent } from './unreadable-records';

/** Limits both the purges started per gossip interval and those in progress. */
const MAX_CONCURRENT_PURGES = 16;
const MAX_ATTEMPTS = 3;
/** How many `suspectAfterMs` periods the other replicas wait for the first home replica to lead the purge. */
const NON_LEADER_WAIT_PERIODS = 3;

/** Starts purging the tombstones that are due. Called every gossip interval. */
export function purgeTombstones(core: Core): void {
  if (isDiskFull(core)) return;
  const free = MAX_CONCURRENT_PURGES - core.purges.inProgress.size;
  for (const key of core.tombstones.takeDue(core.now, free)) {
    if (core.settings.tombstoneReap === 'grace-only') purgeWithoutConfirmation(core, key);
    else tryConfirmedPurge(core, key);
  }
}

// Purges a tombstone without asking other replicas (`grace-only`). Waits while the key is moving to a new owner or a
// ring change is suspended, because the new owner may have missed the delete.
function purgeWithoutConfirmation(core: Core, key: string): void {
  if (mustHandOff(core, key) || core.ringState.configuration.hasSuspended) {
    probe('purge-awaits-handoff');
    postponePurge(core, key);
    return;
  }
  purgeLocally(core, key, undefined, (gone) => {
    if (!gone) postponePurge(core, key);
  });
}

const postponePurge = (core: Core, key: string): void =>
  core.tombstones.postpone(key, core.now + usFromMs(core.settings.suspectAfterMs));

// Starts a `confirmed` purge. Only the first home replica leads one, so purges of a key never overlap. Any other
// replica that still has the tombstone after a delay sends it to that leader.
function tryConfirmedPurge(core: Core, key: string): void {
  const token = core.ring.tokenOf(key);
  const homeReplicas = core.ring.preference(token, core.settings.n);
  const participants = purgeParticipants(core, homeReplicas);
  const readyFor = core.now - (core.tombstones.readyAt(key) ?? Number.POSITIVE_INFINITY);
  const [first] = homeReplicas;
  const delayUs = first === core.self ? 0 : NON_LEADER_WAIT_PERIODS * usFromMs(core.settings.suspectAfterMs);
  postponePurge(core, key);
  if (isMembershipChanging(core) || readyFor < delayUs) return;
  if (!homeReplicas.includes(core.self) || !participants.every((node) => isHealthy(core, node))) return;
  read(core, [dataKey(key)], (result) => {
    if (result.kind !== 'Read') {
      treatUnreadableAsAbsent(core, key, result);
      return;
    }
    const [bytes] = result.values;
    const set = bytes === undefined ? undefined : decodeSet(bytes);
    if (set === undefined || !isTombstone(set) || core.purges.inProgress.has(key) || holdsHintFor(core, key)) return;
    const layout = purgeLayoutFingerprint(core, key);
    const purged = purgeRecordOf(core, key);
    if (first === core.self) leadPurge(core, key, set, layout, participants);
    else if (first !== undefined) send(core, first, { kind: 'ConfirmTombstone', key, number: 0, layout, set, purged });
  });
}

// Returns the nodes that must confirm a purge. With hinted handoff or after a ring change, any member may hold the key,
// so all must confirm. Otherwise only the other home replicas must.
const purgeParticipants = (core: Core, homeReplicas: readonly NodeId[]): readonly NodeId[] =>
  isSloppy(core.settings) || core.ringState.configuration.changes.length > 0
    ? core.members.others()
    : homeReplicas.filter((node) => node !== core.self);

function leadPurge(core: Core, key: string, set: VersionSet, layout: string, participants: readonly NodeId[]): void {
  core.purges.begun += 1;
  const purge: Purge = {
    key,
    number: core.purges.begun,
    set,
    layout,
    phase: 'confirm',
    awaiting: new Set(participants),
    attempts: 0,
  };
  core.purges.inProgress.set(key, purge);
  if (participants.length === 0) finishPurge(core, purge);
  else sendPhaseRequests(core, purge);
}

function sendPhaseRequests(core: Core, purge: Purge): void {
  const { key, number, set, layout, phase } = purge;
  purge.attempts += 1;
  const kind = phase === 'confirm' ? 'ConfirmTombstone' : 'ReapTombstone';
  const purged = purgeRecordOf(core, key);
  for (const node of purge.awaiting) send(core, node, { kind, key, number, layout, set, purged });
  setTimer(core, usFromMs(core.settings.replicaTimeoutMs), { kind: 'ReapingTimeout', key, number, phase });
}

/** Retries the nodes that have not responded. After the last attempt, keeps the tombstone for a later purge. */
export function onPurgeTimeout(core: Core, key: string, number: number, phase: Purge['phase']): void {
  const purge = core.purges.inProgress.get(key);
  if (purge === undefined || purge.number !== number || purge.phase !== phase) return;
  if (purge.attempts < MAX_ATTEMPTS) sendPhaseRequests(core, purge);
  else core.purges.inProgress.delete(key);
}

/** Stores the tombstone if it is missing. Responds whether this node has held exactly this one for long enough. */
export function onConfirmTombstone(
  core: Core,
  from: NodeId,
  { key, number, layout, set, purged }: ConfirmTombstone,
): void {
  const respond = (ready: boolean): void => send(core, from, { kind: 'AnswerTombstone', key, number, ready });
  if (!hasSameRangeLayout(core, key, layout) || isDiskFull(core)) {
    respond(false);
    return;
  }
  if (!isHomeReplica(core, key)) {
    read(core, [dataKey(key)], (result) =>
      respond(result.kind === 'Read' && result.values[0] === undefined && !holdsHintFor(core, key)),
    );
    return;
  }
  const wasReady = (core.tombstones.readyAt(key) ?? Number.POSITIVE_INFINITY) <= core.now;
  mergeIntoReplica(core, { key, set, purged }, 'reaping', {
    onDurable(merged, changed) {
      respond(wasReady && !changed && sameSets(merged, set) && !holdsHintFor(core, key));
    },
  });
}

const holdsHintFor = ({ hints }: Core, key: string): boolean => hints.ownersOf(key).length > 0;

/**
 * Returns a fingerprint of the key's range and the membership, on which all nodes in a purge must agree. It includes
 * the `expired` count, so that every member rejects expired nodes before any member forgets a purged key.
 */
function purgeLayoutFingerprint({ ring, ringState, settings }: Core, key: string): string {
  const { changes, expired = 0 } = ringState.configuration;
  return `${changes.length} ${expired} ${rangesOf(ring, settings.n).rangeOf(ring.tokenOf(key)).layout}`;
}

// A node whose join was dropped may hold a deleted value. It cannot confirm a purge, because it is no member, and purge
// records are kept for it only once it is removed.
function isMembershipChanging({ ringState }: Core): boolean {
  const { joint, queue, changes } = ringState.configuration;
  return joint !== undefined || queue.some(isDroppedJoin) || droppedNodesAfter(changes).length > 0;
}

const hasSameRangeLayout = (core: Core, key: string, layout: string): boolean =>
  !isMembershipChanging(core) && purgeLayoutFingerprint(core, key) === layout;

const isHomeReplica = (core: Core, key: string): boolean =>
  core.ring.preference(core.ring.tokenOf(key), core.settings.n).includes(core.self);

export function onAnswerTombstone(core: Core, from: NodeId, { key, number, ready }: AnswerTombstone): void {
  const purge = core.purges.inProgress.get(key);
  if (purge === undefined || purge.number !== number || purge.phase !== 'confirm') return;
  if (!ready) {
    core.purges.inProgress.delete(key);
    return;
  }
  if (!recordResponseAndCheckIfLast(purge, from)) return;
  purge.phase = 'reap';
  purge.awaiting = new Set(
    core.ring.preference(core.ring.tokenOf(key), core.settings.n).filter((node) => node !== core.self),
  );
  purge.attempts = 0;
  if (!hasSameRangeLayout(core, key, purge.layout)) core.purges.inProgress.delete(key);
  else if (purge.awaiting.size === 0) finishPurge(core, purge);
  else sendPhaseRequests(core, purge);
}

function recordResponseAndCheckIfLast(purge: Purge, from: NodeId): boolean {
  if (!purge.awaiting.has(from)) return false;
  purge.awaiting = new Set([...purge.awaiting].filter((node) => node !== from));
  return purge.awaiting.size === 0;
}

/** Purges the tombstone, or succeeds if it is already gone. REQUIRES: all home replicas have confirmed the purge. */
export function onReapTombstone(core: Core, from: NodeId, { key, number, layout, set }: ReapTombstone): void {
  const respond = (gone: boolean): void => send(core, from, { kind: 'AcknowledgeReap', key, number, gone });
  if (!isDiskFull(core) && hasSameRangeLayout(core, key, layout) && isHomeReplica(core, key))
    purgeLocally(core, key, set, respond);
  else respond(false);
}

export function onAcknowledgeReap(core: Core, from: NodeId, { key, number, gone }: AcknowledgeReap): void {
  const purge = core.purges.inProgress.get(key);
  if (purge === undefined || purge.number !== number || purge.phase !== 'reap') return;
  if (!gone) core.purges.inProgress.delete(key);
  else if (recordResponseAndCheckIfLast(purge, from)) finishPurge(core, purge);
}

function finishPurge(core: Core, { key, set }: Purge): void {
  purgeLocally(core, key, set, () => core.purges.inProgress.delete(key));
}

/** Deletes the key if it holds the `expected` tombstone, or any tombstone that is due if that is undefined. */
function purgeLocally(core: Core, key: string, expected: VersionSet | undefined, then: (gone: boolean) => void): void {
  const purgeUnderLock = (lock: LockedKey): void => {
    const finish = (gone: boolean): void => lock.afterRelease(() => then(gone));
    lock.read([dataKey(key)], (result) => {
      if (result.kind !== 'Read') {
        treatUnreadableAsAbsent(core, key, result);
        finish(false);
        return;
      }
      const [bytes] = result.values;
      const own = bytes === undefined ? undefined : decodeSet(bytes);
      // Another delete may have replaced the tombstone while this purge waited for the lock.
      const isExpected = (set: VersionSet) =>
        expected === undefined ? earliestPurgeTime(core, set) <= core.now : sameSets(set, expected);
      if (own === undefined || !isTombstone(own) || !isExpected(own)) {
        finish(own === undefined);
        return;
      }
      const expire = expiredCountNeededToPurge(core);
      if (expire !== undefined) {
        probe('purge-awaits-expiry');
        requestExpiry(core, expire);
        finish(false);
        return;
      }
      purgeReplica(lock, own, purgeRecordFrom(core.settings, [own]));
      finish(true);
    });
  };
  withKeyLock(core, key, purgeUnderLock, () => then(false));
}
