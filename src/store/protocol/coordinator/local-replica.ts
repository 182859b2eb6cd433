// The local state from which a coordinator creates a version: its replica or, on a fallback, its hint.
//
// A clock entry covers all of an actor's writes up to its counter, so a node may only write as an actor whose earlier
// writes it has all seen. A home replica has seen them, as long as its disk survives (rule 15). A fallback may not
// have, because hints are deleted after delivery. It therefore uses a separate actor, `n2+1`, and moves on to `n2+2`
// whenever its hint lacks the last counter it issued. The record a/<key> stores that actor and counter, and is deleted
// with the key's last hint. Fallback actors are numbered across all keys, so none is reused.

import type { NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { trace } from '../core';
import { isAtHintLimit, prepareHintWrite, traceHintRejected } from '../handoff/hint-store';
import type { LockedKey } from '../key-lock';
import {
  dataKey,
  decodeActor,
  decodeHint,
  decodeSet,
  encodeActor,
  encodeNumber,
  FALLBACK_ACTORS_KEY,
  type FallbackActor,
  fallbackActorRecordKey,
  hintKey,
} from '../records';
import { discardUnreadableRecord } from '../repair/unreadable-records';
import { traceLwwDiscards, truncateForStorage } from '../replica/clock-truncation';
import { writeReplica } from '../replica/replica-store';
import { type Clock, counterOf, mergeClocks } from '../versions/clock';
import { raiseCounterFloor } from '../versions/counter-floor';
import { EMPTY_SET, summariseSiblings, type VersionCreation, type VersionSet } from '../versions/version-set';

export interface LocalReplica {
  readonly stored: VersionSet;
  /** New counters must exceed this value, so that no counter dropped from a clock is reused (counter-floor.ts). */
  readonly floor: number;
  /** Returns why a fallback cannot store the write, or undefined if it can. */
  rejectionReason(): Reason | undefined;
  /** Chooses the actor for the new version. Call it only once. */
  actorFor(context: Clock): string;
  /** Stores the new version. Messages and events that `release` emits are held back until the version is durable. */
  store(created: VersionCreation, release: () => void): void;
}

export function readLocalReplica(
  lock: LockedKey,
  standsInFor: NodeId | undefined,
  then: (replica: LocalReplica) => void,
): void {
  if (standsInFor === undefined) readAsHomeReplica(lock, then);
  else readAsFallback(lock, standsInFor, then);
}

function readAsHomeReplica(lock: LockedKey, then: (replica: LocalReplica) => void): void {
  const { core, key } = lock;
  const toLocalReplica = (stored: VersionSet): LocalReplica => ({
    stored,
    floor: core.counterFloor,
    rejectionReason: () => undefined,
    actorFor: () => core.identity,
    store(created, release) {
      const { set, emitTruncation } = truncateForStorage(core, key, created.set);
      const emitStored = (): void => {
        release();
        if (!core.metricsOnly) {
          const siblings = summariseSiblings(set.siblings);
          trace(core, { kind: 'VersionStored', key, cause: 'coordinated', clock: set.clock, siblings });
        }
        traceLwwDiscards(core, key, created.overruled);
        emitTruncation();
      };
      writeReplica(lock, set, emitStored, raiseCounterFloor(core, created.set.clock, set.clock));
    },
  });
  lock.read([dataKey(key)], (result) => {
    if (result.kind !== 'Read') {
      discardUnreadableRecord(lock, 'copy', result, () => then(toLocalReplica(EMPTY_SET)));
      return;
    }
    const [bytes] = result.values;
    then(toLocalReplica(bytes === undefined ? EMPTY_SET : decodeSet(bytes)));
  });
}

function readAsFallback(lock: LockedKey, owner: NodeId, then: (replica: LocalReplica) => void): void {
  const { core, key } = lock;
  const toLocalReplica = (stored: VersionSet, last: FallbackActor): LocalReplica => {
    const actorNameFor = (epoch: number): string => `${core.identity}+${epoch}`;
    let epoch = last.epoch;
    const chooseFallbackActor = (context: Clock): void => {
      const seen = counterOf(mergeClocks(stored.clock, context), actorNameFor(last.epoch));
      if (last.epoch > 0 && seen === last.counter) return;
      if (last.epoch > 0) probe('fallback-actor-renewed');
      core.fallbackActors = Math.max(core.fallbackActors, last.epoch) + 1;
      epoch = core.fallbackActors;
    };

    return {
      stored,
      floor: 0, // fallback actors never lose their counters
      rejectionReason() {
        if (!isAtHintLimit(core, owner, key)) return undefined;
        traceHintRejected(core, owner, key);
        return reasonFor('coordinator-hint-limit', core.self, owner);
      },
      actorFor(context) {
        chooseFallbackActor(context);
        return actorNameFor(epoch);
      },
      store(created, release) {
        const { set, dot } = created;
        const { value, event } = prepareHintWrite(core, owner, key, stored, set);
        const actor = { key: fallbackActorRecordKey(key), value: encodeActor({ epoch, counter: dot.counter }) };
        const emitStored = (): void => {
          release();
          trace(core, event());
          traceLwwDiscards(core, key, created.overruled);
        };

        const counted = { key: FALLBACK_ACTORS_KEY, value: encodeNumber(core.fallbackActors) };
        const records = [{ key: hintKey(owner, key), value }, actor, ...(epoch === last.epoch ? [] : [counted])];
        lock.write(records, emitStored);
      },
    };
  };

  lock.read([hintKey(owner, key), fallbackActorRecordKey(key)], (result) => {
    if (result.kind !== 'Read') {
      // `discardUnreadableRecord` gives the node a new actor ID, so its fallback actor numbers can safely restart at 0.
      discardUnreadableRecord(lock, 'hint', result, () => then(toLocalReplica(EMPTY_SET, { epoch: 0, counter: 0 })));
      return;
    }

    const [hint, actor] = result.values;
    const stored = hint === undefined ? EMPTY_SET : decodeHint(hint).set;
    then(toLocalReplica(stored, actor === undefined ? { epoch: 0, counter: 0 } : decodeActor(actor)));
  });
}
