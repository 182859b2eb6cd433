// Hands off keys that this node does not own. Each is sent to all its owners and deleted here once all have stored it.
// Sender and receiver must have the same ring with no change in progress; otherwise each could treat the other as the
// owner and both delete the key. An owner that later loses ownership hands the key off in turn.
import { type NodeId, usFromMs } from '#base/ids.ts';
import { type Core, read, send, setTimer, trace } from '../core';
import { isDiskFull } from '../full-disk';
import { onHintReadFailed } from '../handoff/handoff';
import { deleteHint } from '../handoff/hint-store';
import type { StorageResult } from '../inputs';
import { type LockedKey, withKeyLock } from '../key-lock';
import { syncRingWithPeer } from '../membership/ring-adoption';
import { dataKey, decodeHint, decodeSet, encodeText, hintKey, IDENTITY_KEY } from '../records';
import { purgeRecordOf } from '../repair/purged-keys';
import { traceUnreadable } from '../repair/unreadable-records';
import { mergeIntoReplica } from '../replica/replica';
import { writeReplica } from '../replica/replica-store';
import { isSameRing } from '../ring/configuration';
import { compareClocks, counterOf, descends, mergeClocks } from '../versions/clock';
import type { VersionSet } from '../versions/version-set';
import type { AcknowledgeHandOff, HandOffKey } from './transfer-messages';
import type { UnownedKey } from './unowned-key-state';
import { hasNoUnownedKeys, ownsKey, scanForUnowned, unownedKeyId } from './unowned-keys';

const MAX_CONCURRENT_HANDOFFS = 16;

/** Starts pending handoffs. Called every gossip interval and after each completed handoff. */
export function handOffUnownedKeys(core: Core): void {
  if (isDiskFull(core)) return;
  scanForUnowned(core);
  if (core.nextRing !== undefined) return;
  let underWay = 0;
  for (const { inFlight } of core.unownedKeys.table.values()) if (inFlight) underWay++;
  for (const unowned of core.unownedKeys.table.values()) {
    if (underWay >= MAX_CONCURRENT_HANDOFFS) return;
    if (unowned.inFlight) continue;
    underWay++;
    handOff(core, unowned);
  }
}

const ownersOf = ({ ring, settings }: Core, key: string): readonly NodeId[] =>
  ring.preference(ring.tokenOf(key), settings.n);

function untrackUnownedKey(core: Core, { key, hintFor }: UnownedKey): void {
  core.unownedKeys.table.delete(unownedKeyId(key, hintFor));
}

const shouldKeepLocally = (core: Core, { key, hintFor }: UnownedKey): boolean =>
  hintFor === undefined ? ownsKey(core, key) : core.members.has(hintFor) && core.ring.nodes.includes(core.self);

function handOff(core: Core, unowned: UnownedKey): void {
  const { key, hintFor } = unowned;
  if (shouldKeepLocally(core, unowned)) {
    untrackUnownedKey(core, unowned);
    return;
  }
  unowned.inFlight = true;
  read(core, [recordKeyOf(unowned)], (result) => {
    const set = decodeUnowned(core, unowned, result);
    if (set === undefined || core.nextRing !== undefined) {
      unowned.inFlight = false;
      if (set === undefined) untrackUnownedKey(core, unowned);
      return;
    }
    const { term, epoch } = core.ringState.configuration;
    for (const owner of ownersOf(core, key)) {
      if (hasAcknowledged(core, unowned, owner, set)) continue;
      if (owner === core.self) mergeIntoOwnReplica(core, unowned, set);
      else send(core, owner, { kind: 'HandOffKey', ring: { term, epoch }, key, set, purged: purgeRecordOf(core, key) });
    }
    setTimer(core, usFromMs(core.settings.replicaTimeoutMs), {
      kind: 'HandOffTimeout',
      id: unownedKeyId(key, hintFor),
    });
  });
}

// Merges a hint into this node's own replica. Used when the hint's target has left and this node now owns the key.
function mergeIntoOwnReplica(core: Core, unowned: UnownedKey, set: VersionSet): void {
  const { configuration: ring } = core.ringState;
  const { key } = unowned;
  const onDurable = (): void =>
    onAcknowledgeHandOff(core, core.self, {
      kind: 'AcknowledgeHandOff',
      ring,
      key,
      clock: set.clock,
      incarnation: core.incarnation,
    });
  mergeIntoReplica(core, { key, set }, 'handed-off', { onDurable });
}

const recordKeyOf = ({ key, hintFor }: UnownedKey): string =>
  hintFor === undefined ? dataKey(key) : hintKey(hintFor, key);

// Decodes a read result. An unreadable record is skipped, and the loss is reported when the node leaves.
function decodeUnowned(core: Core, { key, hintFor }: UnownedKey, result: StorageResult): VersionSet | undefined {
  if (result.kind === 'Failed') {
    core.unownedKeys.unreadable = result.reason;
    if (hintFor === undefined) traceUnreadable(core, key, 'copy', result);
    else onHintReadFailed(core, hintFor, key, result);
  }
  const bytes = result.kind === 'Read' ? result.values[0] : undefined;
  if (bytes === undefined) return undefined;
  return hintFor === undefined ? decodeSet(bytes) : decodeHint(bytes).set;
}

/** Ends the handoff attempt. At the next gossip tick, the key is resent to owners that have not acknowledged it. */
export function onHandOffTimeout(core: Core, name: string): void {
  const unowned = core.unownedKeys.table.get(name);
  if (unowned !== undefined) unowned.inFlight = false;
}

export function onHandOffKey(core: Core, from: NodeId, { ring, key, set, purged }: HandOffKey): void {
  if (!syncRingWithPeer(core, from, ring) || core.nextRing !== undefined || !ownsKey(core, key)) return;
  const acknowledge = (): void =>
    send(core, from, { kind: 'AcknowledgeHandOff', ring, key, clock: set.clock, incarnation: core.incarnation });
  mergeIntoReplica(core, { key, set, purged }, 'handed-off', { release: acknowledge });
}

// True if the owner has acknowledged these versions since its last known restart. Older acknowledgements do not count,
// because the owner may have lost its disk. A restart that gossip has not yet reported goes unnoticed.
function hasAcknowledged(core: Core, { acknowledged }: UnownedKey, owner: NodeId, set: VersionSet): boolean {
  const acknowledgement = acknowledged.get(owner);
  const incarnation = core.members.get(owner)?.incarnation ?? 0;
  return (
    acknowledgement !== undefined &&
    acknowledgement.incarnation >= incarnation &&
    descends(acknowledgement.clock, set.clock)
  );
}

export function onAcknowledgeHandOff(
  core: Core,
  owner: NodeId,
  { ring, key, clock, incarnation }: AcknowledgeHandOff,
): void {
  if (!isSameRing(ring, core.ringState.configuration)) return;
  for (const unowned of [...core.unownedKeys.table.values()]) {
    if (unowned.key !== key) continue;
    // A replica and a hint of one key can have concurrent clocks. The owner has stored both, and if one acknowledgement
    // replaced the other, the two records could be resent in turn forever.
    const earlier = unowned.acknowledged.get(owner);
    const hasBoth = earlier?.incarnation === incarnation && compareClocks(earlier.clock, clock) === 'concurrent';
    unowned.acknowledged.set(owner, { clock: hasBoth ? mergeClocks(earlier.clock, clock) : clock, incarnation });
    if (ownersOf(core, key).every((one) => unowned.acknowledged.has(one))) deleteIfHandedOff(core, unowned);
  }
}

// Deletes the record if the owners' acknowledgements cover all its versions and the ring is unchanged.
function deleteIfHandedOff(core: Core, unowned: UnownedKey): void {
  const { key, hintFor } = unowned;
  const { configuration: ring } = core.ringState;
  const deleteIfAllAcknowledged = (lock: LockedKey): void =>
    lock.read([recordKeyOf(unowned)], (result) => {
      const set = decodeUnowned(core, unowned, result);
      const isUnowned = isSameRing(ring, core.ringState.configuration) && !shouldKeepLocally(core, unowned);
      const isSafe =
        set !== undefined && ownersOf(core, key).every((owner) => hasAcknowledged(core, unowned, owner, set));
      if (!isUnowned || !isSafe) {
        unowned.inFlight = false;
        if (set === undefined) untrackUnownedKey(core, unowned);
        return;
      }
      untrackUnownedKey(core, unowned);
      deleteRecord(lock, set);
      lock.afterRelease(() => handOffUnownedKeys(core));
    });
  withKeyLock(core, key, deleteIfAllAcknowledged, () => {
    unowned.inFlight = false;
  });

  function deleteRecord(lock: LockedKey, set: VersionSet): void {
    const to = ownersOf(core, key);
    const emitHandedOff = (): void => trace(core, { kind: 'KeyHandedOff', key, to, hintFor });
    if (hintFor !== undefined) deleteHint(lock, hintFor, emitHandedOff);
    else renewActorId(lock, set, () => writeReplica(lock, undefined, emitHandedOff));
  }
}

// Gives this node a new vector clock actor ID before it deletes a key that it has written. The deletion erases the
// node's counter for the key, so the old ID could reuse a counter if the key came back (rule 15).
function renewActorId(lock: LockedKey, set: VersionSet, then: () => void): void {
  const { core } = lock;
  if (counterOf(set.clock, core.identity) === 0) {
    then();
    return;
  }
  const [, base = core.identity, count = ''] = /^(.*?)(?:@(\d+))?$/.exec(core.identity) ?? [];
  core.identity = `${base}@${Number(count) + 1}`;
  lock.write([{ key: IDENTITY_KEY, value: encodeText(core.identity) }], () => {}, then);
}

/** True once a leaving node has handed off all its data. */
export const hasNothingToHandOff = (core: Core): boolean =>
  hasNoUnownedKeys(core) && core.hints.held === 0 && core.storageWaiters.size === 0 && core.coordinated.size === 0;
