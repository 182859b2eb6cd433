// Hinted handoff (rule 26, Dynamo §4.6). A fallback stores a write with the name of its intended owner, delivers it
// when gossip shows that the owner is up, and deletes it only once the owner has stored it. For old hints, see
// hint-expiry.ts.

import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, read, send, setTimer, trace } from '../core';
import { isDiskFull } from '../full-disk';
import type { StorageResult } from '../inputs';
import { type LockedKey, withKeyLock } from '../key-lock';
import { isHealthy } from '../membership/health';
import { hintKey } from '../records';
import { descends } from '../versions/clock';
import { endHintReplication, expireAgedHints, recordHintReplicated } from './hint-expiry';
import type { HeldHint } from './hint-index';
import type { AcknowledgeHint } from './hint-messages';
import { decodeHintResult, deleteHint, dropUnreadableHint } from './hint-store';

/** The maximum number of concurrent hint deliveries to one owner. */
const MAX_CONCURRENT_DELIVERIES = 16;

/** Expires old hints and retries undelivered ones. Called every gossip interval. */
export function tickHints(core: Core): void {
  if (isDiskFull(core)) return;
  expireAgedHints(core);
  for (const owner of core.hints.owners()) if (isHealthy(core, owner)) deliverHintsTo(core, owner);
}

/** Sends the owner its hints. Skipped on a full disk, where delivered hints cannot be deleted and would repeat. */
export function deliverHintsTo(core: Core, owner: NodeId): void {
  if (isDiskFull(core)) return;
  for (let free = MAX_CONCURRENT_DELIVERIES - core.hints.inFlightTo(owner); free > 0; free--) {
    const hint = core.hints.nextToDeliver(owner);
    if (hint === undefined) return;
    core.hints.setInFlight(hint, true);
    deliverHint(core, hint);
  }
}

function deliverHint(core: Core, hint: HeldHint): void {
  const { owner, key } = hint;
  read(core, [hintKey(owner, key)], (result) => {
    const stored = decodeHintResult(core, key, result);
    if (stored === undefined) {
      core.hints.setInFlight(hint, false);
      if (result.kind === 'Failed') dropUnreadableHint(core, hint);
      return;
    }
    hint.attempts += 1;
    trace(core, { kind: 'HintSent', key, owner, attempt: hint.attempts });
    send(core, owner, { kind: 'DeliverHint', key, set: stored.set });
    setTimer(core, usFromMs(core.settings.replicaTimeoutMs), { kind: 'HintTimeout', owner, key });
  });
}

/** Handles a delivery that was not acknowledged. The next gossip interval resends the hint; duplicates are harmless. */
export function onHintTimeout(core: Core, owner: NodeId, key: string): void {
  const hint = core.hints.get(owner, key);
  if (hint === undefined) return;
  core.hints.setInFlight(hint, false);
  endHintReplication(core, hint);
}

/** Deletes the acknowledged hint. A hint that gained versions after it was sent is kept and sent again. */
export function onAcknowledgeHint(core: Core, from: NodeId, { key, clock }: AcknowledgeHint): void {
  if (isDiskFull(core)) return; // the hint is resent when there is space to delete it
  if (core.hints.get(from, key) !== undefined) deleteDeliveredHint(core, from, key, clock);
  else if (core.hints.ownersOf(key).length === 0) probe('hint-acknowledged-twice');
  recordHintReplicated(core, from, key, clock);
}

function deleteDeliveredHint(core: Core, owner: NodeId, key: string, clock: AcknowledgeHint['clock']): void {
  const retryLater = (): void => onHintTimeout(core, owner, key);
  const deleteIfDelivered = (lock: LockedKey): void =>
    lock.read([hintKey(owner, key)], (result) => {
      const stored = decodeHintResult(core, key, result);
      if (stored === undefined || !descends(clock, stored.set.clock)) {
        if (stored !== undefined) probe('hint-grown-since-delivery');
        retryLater();
        return;
      }
      const emitDeleted = (): void => trace(core, { kind: 'HintDeleted', key, owner, held: core.hints.held });
      deleteHint(lock, owner, emitDeleted);
      deliverHintsTo(core, owner);
    });
  withKeyLock(core, key, deleteIfDelivered, retryLater);
}

/** Reports and drops a hint that was unreadable when this node tried to pass it to the key's new owners. */
export function onHintReadFailed(core: Core, owner: NodeId, key: string, result: StorageResult): void {
  decodeHintResult(core, key, result);
  const hint = core.hints.get(owner, key);
  if (hint !== undefined) dropUnreadableHint(core, hint);
}
