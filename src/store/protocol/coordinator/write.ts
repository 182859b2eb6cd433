// Coordinates a put or delete (rules 9, 10). The coordinator creates the version from its local state and makes it
// durable before replicating it, so that a counter seen by other nodes is never reused.

import { isMetricsOnly } from '#base/load-request-ids.ts';
import { probe } from '#base/probe.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { type Core, trace } from '../core';
import { isDiskFull } from '../full-disk';
import { type LockedKey, MAX_WAITING, withKeyLock } from '../key-lock';
import { isInLocalDatacenter } from '../membership/current-ring';
import { isStrict } from '../quorum-kind';
import { quorumSizeFor } from '../quorum-levels';
import { isAwaitingRebuild } from '../repair/amnesia';
import { createAfterPurge } from '../repair/purge-record';
import { purgeRecordOf } from '../repair/purged-keys';
import { versionText } from '../ring/configuration';
import { countReachable, newOwnerTargets, type RequestPlan, type Target } from '../ring/preference';
import { serveInTurn } from '../service/service-queue';
import { summarise } from '../value';
import { mergeClocks } from '../versions/clock';
import { assertNewVersion } from '../versions/invariants';
import type { VersionCreation, VersionSet } from '../versions/version-set';
import type { ClientWrite } from './client-write';
import type { CoordinatedRequest } from './coordinated-request';
import { isResponder, isSearching } from './fallback-search';
import { type LocalReplica, readLocalReplica } from './local-replica';
import { unreachableQuorumReason, withLastResorts } from './plan';
import {
  advanceStorePhase,
  closeRequest,
  openRequest,
  openSlot,
  recordResponse,
  respondToRequest,
  sendToReplica,
} from './quorum';
import {
  beginLearnPhase,
  beginStorePhase,
  compareAndSetConflict,
  formQuorum,
  holdersOfNewest,
  writeBack,
} from './register';
import { markUnknownIfMaybeStored, rejectRequest, rejectUnavailable } from './rejection';

interface OpenWrite {
  readonly clientWrite: ClientWrite;
  readonly open: CoordinatedRequest;
  /** The coordinator, as a home replica or a fallback. */
  readonly own: Target;
  readonly others: readonly Target[];
  /** `cp`: the newest version that the read phase found. */
  readonly learned?: VersionSet;
}

/** Coordinates a write on this node, which always stores the write itself, as a home replica or as a fallback. */
export function coordinateWrite(core: Core, clientWrite: ClientWrite, healthyPlan: RequestPlan): void {
  const { request, op, key, origin, quorum } = clientWrite;
  const needed = quorumSizeFor(core.settings, op, quorum);
  const plan = withLastResorts(core, key, healthyPlan, needed, quorum);
  const own = plan.targets.find((target) => target.node === core.self) ?? selfAsFallback(core, plan);
  const remote = plan.targets.filter((target) => target.node !== core.self);
  const chosen = { ...plan, targets: [own, ...remote] };
  if (isStrict(core.settings) && own.standsInFor !== undefined) {
    const ring = versionText(core.ringState.configuration);
    rejectRequest(core, clientWrite, needed, reasonFor('not-a-home-replica', core.self, key, ring));
    return;
  }
  if (isDiskFull(core)) {
    probe('refused-on-full-disk');
    rejectRequest(core, clientWrite, needed, reasonFor('coordinator-disk-full', core.self));
    return;
  }
  if (isAwaitingRebuild(core)) {
    rejectRequest(core, clientWrite, needed, reasonFor('coordinator-rebuilding', core.self));
    return;
  }
  const unreachable = unreachableQuorumReason(core, chosen, quorum);
  if (unreachable !== undefined || countReachable(chosen) < needed) {
    rejectUnavailable(core, clientWrite, needed, plan, unreachable);
    return;
  }

  const others = [...remote, ...newOwnerTargets(chosen)];
  const open = openRequest(core, request, op, key, chosen, origin, quorum);
  const write: OpenWrite = { clientWrite, open, own, others };
  if (core.settings.consistency !== 'cp') {
    storeLocally(core, write);
    return;
  }
  beginLearnPhase(core, open, [own, ...others], (newest) => {
    const conflict = compareAndSetConflict(clientWrite, newest);
    if (conflict !== undefined) {
      probe('conflict-in-query-phase');
      rejectConflict(core, write, newest, conflict);
      return;
    }
    beginStorePhase(core, open);
    storeLocally(core, { ...write, learned: newest });
  });
}

/** Step 1: waits for its turn, locks the key and reads the coordinator's replica. */
function storeLocally(core: Core, write: OpenWrite): void {
  const { request, key } = write.clientWrite;
  openSlot(core, write.open, write.own);
  serveInTurn(core, request, () =>
    withKeyLock(
      core,
      key,
      (lock) => readLocalReplica(lock, write.own.standsInFor, (replica) => createVersion(lock, write, replica)),
      () => rejectWrite(core, write, reasonFor('key-overloaded', core.self, key, MAX_WAITING)),
    ),
  );
}

/** Step 2: creates the version and writes it to disk. The lock is released when that write is durable. */
function createVersion(lock: LockedKey, write: OpenWrite, replica: LocalReplica): void {
  const { core } = lock;
  const { clientWrite, open, learned } = write;
  const { request, context, value } = clientWrite;
  const reject = (because: Reason): void => lock.afterRelease(() => rejectWrite(core, write, because));
  if (isAwaitingRebuild(core)) {
    probe('amnesiac-when-storing');
    reject(reasonFor('coordinator-rebuilding', core.self));
    return;
  }
  const stored = learned === undefined ? replica.stored : core.versioning.merge(replica.stored, learned);
  const conflict = core.settings.consistency === 'cp' ? compareAndSetConflict(clientWrite, stored) : undefined;
  if (conflict !== undefined) {
    probe('conflict-when-storing');
    lock.afterRelease(() => rejectConflict(core, write, stored, conflict));
    return;
  }
  const created = createAfterPurge(core, purgeRecordOf(core, lock.key), stored, {
    context,
    value,
    actor: replica.actorFor(context),
    request,
    above: Math.max(replica.floor, open.purgedCounter),
    timeMs: Math.floor(core.now / 1000),
    writtenUs: timestampUsOf(core, clientWrite),
  });
  assertNewVersion(core, stored, context, replica.floor, created);

  const rejection = replica.rejectionReason();
  if (rejection !== undefined) {
    probe('own-hint-refused');
    lock.afterRelease(() => forwardOrReject(core, write, rejection));
    return;
  }
  storeNewVersion(core, clientWrite, replica, created);
  lock.afterRelease(() => replicate(core, write, created.set));
}

const timestampUsOf = ({ now, clockUs }: Core, { stampBy = now }: ClientWrite): number =>
  clockUs - Math.max(0, now - stampBy);

/** Step 3: counts the coordinator's own write and sends the version to the other replicas. */
function replicate(core: Core, { open, others }: OpenWrite, set: VersionSet): void {
  // Replicate the untruncated clock: a truncated one may no longer cover the old version that a replica holds.
  open.result = set;
  open.context = set.clock;
  if (!core.coordinated.has(open.request)) {
    probe('durable-after-close');
    return;
  }
  recordResponse(core, open, core.self);
  for (const target of others) sendToReplica(core, open, openSlot(core, open, target));
  advanceStorePhase(core, open);
}

/** Rejects a `cp` write and shows the client the `newest` version, once a majority is known to have that version. */
function rejectConflict(core: Core, write: OpenWrite, newest: VersionSet, conflict: Reason): void {
  const { open, own, others } = write;
  if (!core.coordinated.has(open.request)) return;
  if (formQuorum(open, holdersOfNewest(core, open, newest))) {
    open.result = newest;
    open.context = newest.clock;
    rejectWrite(core, write, conflict);
  } else writeBack(core, open, newest, [own, ...others], () => respondWithFailure(core, write, conflict));
}

function forwardOrReject(core: Core, write: OpenWrite, because: Reason): void {
  const { request, forwardInstead } = write.clientWrite;

  if (core.coordinated.has(request) && forwardInstead?.()) core.coordinated.delete(request);
  else rejectWrite(core, write, because);
}

/** Rejects the write without storing it. */
function rejectWrite(core: Core, write: OpenWrite, because: Reason): void {
  const { open } = write;
  open.slots = [];
  if (!core.coordinated.has(open.request)) return;
  respondWithFailure(core, write, because);
  closeRequest(core, open);
}

function respondWithFailure(core: Core, { clientWrite, open }: OpenWrite, because: Reason): void {
  const { outcome, reason } = markUnknownIfMaybeStored({ outcome: 'failed', reason: because }, clientWrite.mayBeAt);
  respondToRequest(core, open, outcome, reason);
}

// Makes this node a fallback for the first home replica in its datacenter. A peer with a different membership view can
// forward a write here although this node's own plan does not include itself.
function selfAsFallback(core: Core, plan: RequestPlan): Target {
  probe('unexpected-fallback-coordinator');
  const local = plan.preference.filter((node) => isInLocalDatacenter(core, node));
  const unreachable = isSearching(core) ? local.find((node) => !isResponder(core, node)) : undefined;

  return { node: core.self, standsInFor: unreachable ?? local[0] ?? plan.preference[0] };
}

function storeNewVersion(core: Core, clientWrite: ClientWrite, replica: LocalReplica, created: VersionCreation): void {
  const { request, key, value } = clientWrite;
  const { dot, dropped, past } = created;
  const emitVersionCreated = (): void => {
    if (isMetricsOnly(request)) return;
    trace(core, {
      kind: 'VersionMinted',
      request,
      key,
      dot,
      context: past,
      clock: mergeClocks(past, [{ ...dot, timeMs: Math.floor(core.now / 1000) }]),
      value: value === undefined ? undefined : summarise(value),
      writtenMs: timestampUsOf(core, clientWrite) / 1000,
      replaced: dropped.map((sibling) => sibling.dot),
    });
  };
  replica.store(created, emitVersionCreated);
}
