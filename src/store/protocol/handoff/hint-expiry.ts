// Expires hints that are older than the hint window (rule 26). Age alone never drops a hint, because it may be the only
// copy of an acknowledged write. The hint is sent to the reachable home replicas and dropped once W of them have stored
// it or a newer version. Until then the hint is kept (HintKept), and the key's tombstone cannot be purged
// (tombstone-purge.ts).
import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, read, send, setTimer, trace } from '../core';
import { type LockedKey, withKeyLock } from '../key-lock';
import { isHealthy } from '../membership/health';
import { hintKey } from '../records';
import { mergeIntoReplica } from '../replica/replica';
import { type Clock, descends } from '../versions/clock';
import type { HeldHint, HintReplication } from './hint-index';
import { decodeHintResult, deleteHint, dropUnreadableHint } from './hint-store';

/** The maximum number of hints older than the hint window that are processed per gossip interval. */
const MAX_AGED_HINTS_PER_ROUND = 256;

const hintWindowUs = ({ settings }: Core): number =>
  usFromMs(Math.min(settings.hintWindowMs, settings.tombstoneGraceMs));

/** Called every gossip interval. REQUIRES: the disk is not full. */
export function expireAgedHints(core: Core): void {
  if (core.nextRing !== undefined) return; // wait, because the home replicas are about to change
  for (const hint of core.hints.takeOlderThan(core.now - hintWindowUs(core), MAX_AGED_HINTS_PER_ROUND)) {
    if (hint.inFlight) continue;
    const homeReplicas = reachableHomeReplicas(core, hint.key);
    if (homeReplicas.length < core.settings.w) emitHintKept(core, hint, homeReplicas);
    else replicateToHomeReplicas(core, hint, homeReplicas);
  }
}

const reachableHomeReplicas = (core: Core, key: string): readonly NodeId[] =>
  core.ring.preference(core.ring.tokenOf(key), core.settings.n).filter((node) => isHealthy(core, node));

function replicateToHomeReplicas(core: Core, hint: HeldHint, homeReplicas: readonly NodeId[]): void {
  const { owner, key } = hint;
  core.hints.setInFlight(hint, true);
  read(core, [hintKey(owner, key)], (result) => {
    const stored = decodeHintResult(core, key, result);
    if (stored === undefined || core.hints.get(owner, key) !== hint) {
      core.hints.setInFlight(hint, false);
      if (result.kind === 'Failed') dropUnreadableHint(core, hint);
      return;
    }
    const { set } = stored;
    hint.replication = { clock: set.clock, since: core.now, heldBy: new Set() };
    for (const node of homeReplicas) {
      if (node === core.self) continue;
      if (node === owner) {
        hint.attempts += 1;
        trace(core, { kind: 'HintSent', key, owner, attempt: hint.attempts });
      }
      send(core, node, { kind: 'DeliverHint', key, set });
    }
    setTimer(core, usFromMs(core.settings.replicaTimeoutMs), { kind: 'HintTimeout', owner, key });
    if (!homeReplicas.includes(core.self)) return;
    mergeIntoReplica(core, { key, set }, 'hint-delivery', {
      onDurable: () => recordHintReplicated(core, core.self, key, set.clock),
    });
  });
}

/** Records that `replica` has stored all writes that `clock` covers. Expires hints that W replicas now have. */
export function recordHintReplicated(core: Core, replica: NodeId, key: string, clock: Clock): void {
  for (const owner of core.hints.ownersOf(key)) {
    const hint = core.hints.get(owner, key);
    if (hint?.replication === undefined || !descends(clock, hint.replication.clock)) continue;
    hint.replication.heldBy.add(replica);
    if (hint.replication.heldBy.size >= core.settings.w) expireHint(core, hint, hint.replication);
  }
}

function expireHint(core: Core, { owner, key, storedAt }: HeldHint, replication: HintReplication): void {
  const deleteIfReplicated = (lock: LockedKey): void =>
    lock.read([hintKey(owner, key)], (result) => {
      const stored = decodeHintResult(core, key, result);
      // Stop if the hint is gone, or has gained versions that the home replicas have not stored.
      if (stored === undefined || !descends(replication.clock, stored.set.clock)) return;
      const ageMs = Math.floor((core.now - storedAt) / 1000);
      const heldBy = [...replication.heldBy];
      probe('hint-expired');
      const emitExpired = (): void =>
        trace(core, { kind: 'HintExpired', key, owner, ageMs, heldBy, held: core.hints.held });
      deleteHint(lock, owner, emitExpired);
    });
  withKeyLock(core, key, deleteIfReplicated, () => {}); // if the lock queue is full, the next round retries
}

/** Stops waiting for the home replicas to store a hint that is due to expire, once the replica timeout has passed. */
export function endHintReplication(core: Core, hint: HeldHint): void {
  const { replication } = hint;
  if (replication === undefined || core.now - replication.since < usFromMs(core.settings.replicaTimeoutMs)) return;
  hint.replication = undefined;
  if (replication.heldBy.size < core.settings.w) emitHintKept(core, hint, [...replication.heldBy]);
}

/** Reports that a hint is older than the hint window but cannot expire yet. Emits only once per hint. */
function emitHintKept(core: Core, hint: HeldHint, homeReplicas: readonly NodeId[]): void {
  if (hint.hasEmittedKept) return;
  hint.hasEmittedKept = true;
  probe('hint-outlives-window');
  const { owner, key, storedAt } = hint;
  const ageMs = Math.floor((core.now - storedAt) / 1000);
  trace(core, {
    kind: 'HintKept',
    key,
    owner,
    ageMs,
    primaries: homeReplicas,
    needed: core.settings.w,
    held: core.hints.held,
  });
}
