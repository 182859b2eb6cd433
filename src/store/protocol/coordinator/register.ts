// Strict quorums, linearizable per key (rule 18): the multi-writer register of Attiya, Bar-Noy and Dolev (1995), in the
// form of Lynch and Shvartsman (1997). A write reads the highest timestamp from a majority, then stores a higher one on
// a majority. A read finds the newest version and writes it back to a majority before it responds. So does a write
// that conflicts, because its response shows that version.

import type { NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { type Core, trace } from '../core';
import { isDiskFull } from '../full-disk';
import { isAwaitingRebuild } from '../repair/amnesia';
import { purgeRecordOf } from '../repair/purged-keys';
import { mergeIntoReplica, readReplicaAndHints } from '../replica/replica';
import type { Target } from '../ring/preference';
import { serveInTurn } from '../service/service-queue';
import { clockText, covers, dotText, EMPTY_CLOCK } from '../versions/clock';
import { EMPTY_SET, sameSets, type VersionSet } from '../versions/version-set';
import type { ClientWrite } from './client-write';
import { type CoordinatedRequest, countTowardsQuorum, type ReplicaSlot } from './coordinated-request';
import {
  advanceStorePhase,
  closeRequest,
  markReplicaRebuilding,
  mergeResponses,
  onReplicaRejection,
  openSlot,
  quorumOutcome,
  recordResponse,
  respondToRequest,
  sendToReplica,
} from './quorum';

/**
 * Starts the read phase ('learn') of a `cp` request: reads from every target, and calls `then` with the newest version
 * once a majority has responded.
 */
export function beginLearnPhase(
  core: Core,
  request: CoordinatedRequest,
  targets: readonly Target[],
  then: (newest: VersionSet) => void,
): void {
  request.phase = 'learn';
  request.onLearned = then;
  const slots = targets.map((target) => openSlot(core, request, target));
  for (const slot of slots) {
    if (slot.node === core.self) serveInTurn(core, request.request, () => learnLocally(core, request));
    else sendToReplica(core, request, slot);
  }
}

function learnLocally(core: Core, request: CoordinatedRequest): void {
  readReplicaAndHints(core, request.key, (found) => {
    if (request.phase !== 'learn' || !core.coordinated.has(request.request)) {
      probe('late-local-read');
      return;
    }
    if (isAwaitingRebuild(core)) markReplicaRebuilding(core, request, core.self);
    else recordResponse(core, request, core.self, { found, purged: purgeRecordOf(core, request.key) });
    advanceLearnPhase(core, request);
  });
}

export function advanceLearnPhase(core: Core, request: CoordinatedRequest): void {
  const certain = quorumOutcome(request);
  if (certain === undefined) return;
  if (certain === 'ok') {
    request.onLearned?.(mergeResponses(core, request));
    return;
  }
  probe('majority-out-of-reach');
  respondToRequest(core, request, certain);
  closeRequest(core, request);
}

/** Returns the replicas whose response in the read phase shows that they hold the newest version. */
export function holdersOfNewest(core: Core, { slots }: CoordinatedRequest, newest: VersionSet): readonly ReplicaSlot[] {
  const { set: stored } = core.versioning.truncate(newest);
  return slots.filter(
    ({ state, found }) =>
      state === 'acknowledged' && (newest.clock.length === 0 || (found !== undefined && sameSets(found, stored))),
  );
}

export const formQuorum = (request: CoordinatedRequest, replicas: readonly ReplicaSlot[]): boolean =>
  countTowardsQuorum(request, (slot) => replicas.includes(slot)) >= request.needed;

/**
 * Writes the newest version back to the `targets` that lack it, and calls `respond` once a majority has it. If no
 * majority does, the request fails without showing the version, because a later read might not find it.
 */
export function writeBack(
  core: Core,
  request: CoordinatedRequest,
  newest: VersionSet,
  targets: readonly Target[],
  respond: () => void,
): void {
  const holders = holdersOfNewest(core, request, newest);
  const enough = formQuorum(request, holders);
  if (!enough) probe('write-back-needed');
  const held = holders.map(({ node }) => node);
  beginStorePhase(core, request, held);
  request.result = newest;
  request.context = newest.clock;
  request.onWrittenBack = (outcome) => {
    if (outcome === 'ok') {
      respond();
      return;
    }
    request.result = undefined;
    request.context = EMPTY_CLOCK;
    respondToRequest(core, request, 'failed');
  };
  for (const target of targets) {
    if (held.includes(target.node)) openSlot(core, request, target).state = 'acknowledged';
    else if (newest.clock.length > 0 && (!enough || core.settings.readRepair))
      writeBackTo(core, request, openSlot(core, request, target));
  }
  advanceStorePhase(core, request);
}

function writeBackTo(core: Core, request: CoordinatedRequest, slot: ReplicaSlot): void {
  const newest = request.result ?? EMPTY_SET;
  if (slot.node === core.self) serveInTurn(core, request.request, () => writeBackLocally(core, request, newest));
  else sendToReplica(core, request, slot);
}

function writeBackLocally(core: Core, request: CoordinatedRequest, newest: VersionSet): void {
  probe('write-back-here');
  mergeIntoReplica(core, { key: request.key, set: newest }, 'read-repair', {
    onDurable: () => {
      if (!core.coordinated.has(request.request)) return;
      recordResponse(core, request, core.self);
      advanceStorePhase(core, request);
    },
    onNotStored: () => {
      if (!isDiskFull(core) || !onReplicaRejection(core, request, core.self, 'disk-full')) return;
      advanceStorePhase(core, request);
    },
  });
}

/** Starts the phase in which replicas store a version. The caller must then call `openSlot` for each replica. */
export function beginStorePhase(core: Core, request: CoordinatedRequest, held: readonly NodeId[] = []): void {
  request.phase = 'store';
  request.onLearned = undefined;
  request.slots = [];
  trace(core, { kind: 'StorePhaseStarted', request: request.request, needed: request.needed, held });
}

/** Returns a conflict error if the write has a context and that context does not cover the stored version. */
export function compareAndSetConflict({ context }: ClientWrite, stored: VersionSet): Reason | undefined {
  const [newest] = stored.siblings;
  if (context.length === 0 || newest === undefined || covers(context, newest.dot)) return undefined;
  return reasonFor('conflict', clockText(context), dotText(newest.dot));
}
