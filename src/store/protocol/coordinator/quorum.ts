// Coordinator logic shared by reads and writes: tracks replicas, replaces timed-out ones with fallbacks, responds as
// soon as the outcome is certain, and closes the request when no replica is pending (rules 10, 17, 20, 21).

import { assert } from '#base/assert.ts';
import { type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import { isMetricsOnly } from '#base/load-request-ids.ts';
import { probe } from '#base/probe.ts';
import type { Reason } from '#base/reasons.ts';
import { type Core, reply, send, setTimer, trace } from '../core';
import { datacenterOf, writeUsesOutdatedRing } from '../membership/current-ring';
import { isSloppy, isStrict } from '../quorum-kind';
import { quorumSizeFor, type RequestQuorum } from '../quorum-levels';
import { mergeAfterPurges } from '../repair/purge-record';
import { purgeRecordOf } from '../repair/purged-keys';
import { mergeIntoHint } from '../replica/replica';
import { type RingVersion, requestRingOf, versionText } from '../ring/configuration';
import type { RequestPlan, Target } from '../ring/preference';
import { EMPTY_CLOCK } from '../versions/clock';
import type { VersionSet } from '../versions/version-set';
import { responseEvent } from './client-response';
import {
  type CoordinatedRequest,
  countTowardsQuorum,
  homeReplicaOfTarget,
  isAcknowledged,
  isNewOwner,
  isPastTimeout,
  isWaiting,
  mayCountTowardsQuorum,
  quorumFailureReason,
  type ReplicaSlot,
  replicaStates,
} from './coordinated-request';
import { mergeForResponse } from './merged-response';
import type { Operation, Outcome, RejectionCause } from './outcome';
import { conditionsWithEligibleReplicas } from './plan';
import { chooseReplacement } from './replacement';

/** Opens a request and traces the nodes that it contacts and skips. */
export function openRequest(
  core: Core,
  request: RequestId,
  op: Operation,
  key: string,
  plan: RequestPlan,
  origin: NodeId | undefined,
  quorum: RequestQuorum | undefined,
): CoordinatedRequest {
  const token = core.ring.tokenOf(key);
  const needed = quorumSizeFor(core.settings, op, quorum);
  const open: CoordinatedRequest = {
    request,
    op,
    key,
    openedAt: core.now,
    needed,
    conditions: quorum && conditionsWithEligibleReplicas(core, plan, quorum),
    preference: plan.preference,
    quorums: plan.quorums,
    newOwners: plan.newOwners,
    ring: isStrict(core.settings) ? requestRingOf(core.ringState.configuration) : undefined,
    outdatedBy: undefined,
    all: plan.all === true,
    extendedPreference: core.ring.walk(token),
    phase: 'quorum',
    slots: [],
    skipped: plan.skipped.map(({ node }) => ({ node, role: 'primary', standsInFor: undefined, state: 'skipped' })),
    origin,
    readLocally: undefined,
    onLearned: undefined,
    purgedCounter: 0,
    onWrittenBack: undefined,
    answered: false,
    outcome: 'unknown',
    reason: undefined,
    result: undefined,
    merged: undefined,
    context: EMPTY_CLOCK,
  };
  core.coordinated.set(request, open);

  const { preference, targets } = plan;
  if (!isMetricsOnly(request)) {
    const newOwners = plan.newOwners.length === 0 ? {} : { gainers: plan.newOwners };
    const started = { request, op, key, token: token.toString(), needed, preference, targets };
    trace(core, { kind: 'CoordinationStarted', ...started, ...newOwners });
  }
  for (const { node, fallback } of plan.skipped) {
    const row = core.members.get(node);
    if (row === undefined) continue;
    const because = row.status === 'down' ? 'down' : 'suspected';
    trace(core, { kind: 'NodeSkipped', request, skipped: node, because, since: row.statusSince, standIn: fallback });
  }

  setTimer(core, usFromMs(core.settings.requestTimeoutMs), { kind: 'RequestTimeout', request });
  return open;
}

/** Adds a slot that tracks the target's response. Sets a timeout unless the target is this node. */
export function openSlot(core: Core, request: CoordinatedRequest, { node, standsInFor }: Target): ReplicaSlot {
  if (core.overrides?.plan === undefined) assertValidTarget(core, request, { node, standsInFor });

  const slot: ReplicaSlot = {
    node,
    standsInFor,
    state: 'waiting',
    rejection: undefined,
    queuedUs: 0,
    since: core.now,
    found: undefined,
    purged: undefined,
  };
  request.slots.push(slot);
  if (node !== core.self) setReplicaTimer(core, request, node);
  return slot;
}

function assertValidTarget(core: Core, { slots }: CoordinatedRequest, { node, standsInFor }: Target): void {
  for (const slot of slots) assert(slot.node !== node, 'the targets of a request must be distinct (rule 17)');
  if (standsInFor === undefined) return;

  assert(!isStrict(core.settings), 'a strict quorum must not use fallbacks (rules 18, 19)');
  assert(standsInFor !== node, 'a fallback must stand in for another node (rule 26)');
  assert(
    datacenterOf(core, standsInFor) === datacenterOf(core, node),
    'a fallback must be in the datacenter of the replica that it replaces (rule 42)',
  );
}

function setReplicaTimer(core: Core, { request }: CoordinatedRequest, replica: NodeId): void {
  setTimer(core, usFromMs(core.settings.replicaTimeoutMs), { kind: 'ReplicaTimeout', request, replica });
}

/** True if the current phase reads from replicas, false if it writes to them. */
export const isReadPhase = ({ phase, op }: CoordinatedRequest): boolean =>
  phase === 'learn' || (phase === 'quorum' && op === 'get');

export function sendToReplica(core: Core, request: CoordinatedRequest, slot: ReplicaSlot): void {
  const { key } = request;
  if (slot.node === core.self && request.readLocally !== undefined) {
    request.readLocally();
  } else if (isReadPhase(request)) {
    send(core, slot.node, { kind: 'ReadReplica', request: request.request, key, ring: request.ring });
  } else if (request.result !== undefined && !(request.onWrittenBack !== undefined && isPastTimeout(core, request))) {
    send(core, slot.node, {
      kind: 'ReplicatePut',
      request: request.request,
      key,
      ring: request.ring,
      set: request.result,
      purged: purgeRecordOf(core, key),
      hintFor: slot.standsInFor,
    });
  }
}

type ReplicaResponse = Partial<Pick<ReplicaSlot, 'found' | 'purged'>>;

/** Records a replica's write acknowledgement or read response. */
export function recordResponse(
  core: Core,
  request: CoordinatedRequest,
  node: NodeId,
  response: ReplicaResponse = {},
): void {
  const slot = request.slots.find((one) => one.node === node);
  if (slot === undefined || slot.state === 'acknowledged') return;
  if (node === core.self && writeUsesOutdatedRing(core, request.ring)) {
    markRejectedForOldRing(core, request, node, core.ringState.configuration);
    return;
  }
  if (slot.state === 'timed-out') probe('response-after-timeout');
  slot.state = 'acknowledged';
  slot.found = response.found;
  slot.purged = response.purged;
  if (isMetricsOnly(request.request)) return;
  const answered = countTowardsQuorum(request);
  if (request.conditions === undefined && answered < request.slots.filter(isAcknowledged).length)
    probe('two-copies-for-one-owner');
  trace(core, {
    kind: 'ReplicaAnswered',
    request: request.request,
    replica: node,
    answered,
    needed: request.needed,
    found: isReadPhase(request) ? response.found !== undefined : undefined,
  });
}

/** Records that a replica rejected the request because the request's ring is outdated. Returns false if ignored. */
export function markRejectedForOldRing(
  core: Core,
  request: CoordinatedRequest,
  replica: NodeId,
  ring: RingVersion,
): boolean {
  const slot = request.slots.find((one) => one.node === replica);
  if (slot === undefined || slot.state !== 'waiting') return false;
  slot.state = 'refused';
  request.outdatedBy = versionText(ring);
  trace(core, { kind: 'RequestOutdated', request: request.request, replica, ring: versionText(ring) });
  return true;
}

/** Records that a replica has lost data and cannot count towards the quorum. Returns false if nothing changed. */
export function markReplicaRebuilding(core: Core, request: CoordinatedRequest, replica: NodeId): boolean {
  const slot = request.slots.find((one) => one.node === replica);
  if (slot === undefined || (slot.state !== 'waiting' && slot.state !== 'timed-out')) return false;
  probe('amnesiac-rejected-read');
  slot.state = 'refused';
  trace(core, { kind: 'ReadRefused', request: request.request, replica });
  return true;
}

/** Merges the replicas' responses so far. Drops versions that a replica reports as deleted and purged. */
export function mergeResponses(core: Core, request: CoordinatedRequest): VersionSet {
  const responses = request.slots.filter(isAcknowledged);
  const records = responses.flatMap(({ purged }) => purged ?? []);
  const sets = responses.flatMap(({ found }) => found ?? []);
  return mergeAfterPurges(core, records, sets);
}

/** Marks a replica as timed out and tries a fallback. Returns true if the request changed. */
export function onReplicaTimeout(core: Core, request: CoordinatedRequest, replica: NodeId): boolean {
  const slot = request.slots.find((one) => one.node === replica);
  if (slot === undefined || slot.state !== 'waiting') return false;
  if (core.now - slot.since < usFromMs(core.settings.replicaTimeoutMs)) {
    probe('timer-of-earlier-phase');
    return false;
  }
  if (core.now - slot.since < usFromMs(core.settings.replicaTimeoutMs) + slot.queuedUs) {
    setReplicaTimer(core, request, replica);
    return false;
  }

  slot.state = 'timed-out';
  storeHintForNewOwner(core, request, slot);
  const replacement = chooseReplacement(core, request, slot);
  trace(core, {
    kind: 'ReplicaTimedOut',
    request: request.request,
    replica,
    afterUs: core.now - slot.since,
    replacement,
  });
  sendToReplacement(core, request, slot, replacement);
  return true;
}

// Stores a hint on this node if the slot's node is about to own the key (ring change) and missed the write.
function storeHintForNewOwner(core: Core, request: CoordinatedRequest, slot: ReplicaSlot): void {
  if (!isNewOwner(request, slot) || !isSloppy(core.settings) || request.op === 'get' || request.result === undefined)
    return;
  const noop = (): void => {};
  mergeIntoHint(core, slot.node, request.key, request.result, { stored: noop, refused: noop });
}

/** Records a replica's rejection, and may try a fallback. Returns false if the rejection is ignored. */
export function onReplicaRejection(
  core: Core,
  request: CoordinatedRequest,
  replica: NodeId,
  because: RejectionCause,
): boolean {
  const slot = request.slots.find((one) => one.node === replica);
  if (slot === undefined || slot.state === 'acknowledged' || slot.state === 'refused') return false;
  probe('replica-refused');
  const wasWaiting = slot.state === 'waiting';
  slot.state = 'refused';
  slot.rejection = because;
  if (wasWaiting) storeHintForNewOwner(core, request, slot);
  // A replica that timed out earlier has already been replaced, if a fallback was available.
  const replacement = wasWaiting ? chooseReplacement(core, request, slot) : undefined;
  trace(core, { kind: 'ReplicaRefused', request: request.request, replica, because, replacement });
  sendToReplacement(core, request, slot, replacement);
  return true;
}

function sendToReplacement(
  core: Core,
  request: CoordinatedRequest,
  slot: ReplicaSlot,
  replacement: NodeId | undefined,
): void {
  if (replacement === undefined) return;

  // A last resort may already have a slot, or be a home replica that was skipped.
  request.slots = request.slots.filter(({ node }) => node !== replacement);
  request.skipped = request.skipped.filter(({ node }) => node !== replacement);

  const owner = homeReplicaOfTarget(slot);
  const standsInFor = owner === replacement ? undefined : owner;
  sendToReplica(core, request, openSlot(core, request, { node: replacement, standsInFor }));
}

/** Returns the outcome once the quorum is reached or has become unreachable, else undefined. */
export function quorumOutcome(request: CoordinatedRequest): Outcome | undefined {
  if (countTowardsQuorum(request) >= request.needed) return 'ok';
  if (countTowardsQuorum(request, mayCountTowardsQuorum) >= request.needed) return undefined;
  return request.op === 'get' || request.phase === 'learn' ? 'failed' : 'unknown';
}

/** Responds to the client, or to the node that forwarded the request. */
export function respondToRequest(core: Core, request: CoordinatedRequest, outcome: Outcome, reason?: Reason): void {
  assert(!request.answered, 'a request must be answered once (rule 16)');
  assert(
    outcome !== 'ok' || countTowardsQuorum(request) >= request.needed,
    'a request must reach its quorum before it succeeds (rule 16)',
  );

  request.answered = true;
  request.outcome = outcome;
  request.reason = reason ?? (outcome === 'ok' ? undefined : quorumFailureReason(core, request));
  request.merged = mergeForResponse(core, request);
  if (request.origin === undefined && !isMetricsOnly(request.request)) {
    const { merged, context, result } = request;
    const response = {
      request: request.request,
      outcome,
      reason: request.reason,
      siblings: result?.siblings,
      merged,
      context,
    };
    trace(core, responseEvent(request, response, countTowardsQuorum(request), request.needed));
  }
  reportOutcome(core, request, false);
}

/** Advances a write phase: responds once the outcome is certain, and closes the request when no replica is pending. */
export function advanceStorePhase(core: Core, request: CoordinatedRequest): void {
  const certain = request.answered ? undefined : quorumOutcome(request);
  if (certain !== undefined && request.onWrittenBack !== undefined) request.onWrittenBack(certain);
  else if (certain !== undefined) respondToRequest(core, request, certain);
  if (!request.slots.some(isWaiting)) closeRequest(core, request);
}

export function closeRequest(core: Core, request: CoordinatedRequest): void {
  assert(request.answered, 'a request must be answered before it is closed (rule 46)');

  core.coordinated.delete(request.request);
  if (request.origin === undefined && !isMetricsOnly(request.request)) {
    trace(core, { kind: 'RequestClosed', request: request.request, replicas: replicaStates(request) });
  }
  reportOutcome(core, request, true);
}

function reportOutcome(core: Core, open: CoordinatedRequest, closed: boolean): void {
  const { request, outcome, reason, merged, context, origin } = open;
  // An untraced (metrics-only) request needs only its outcome, so skip the closing reply and the replica list.
  if (closed && origin === undefined && isMetricsOnly(request)) return;
  const replicas = isMetricsOnly(request) ? [] : replicaStates(open);
  const siblings = open.result?.siblings;
  if (origin !== undefined) {
    const answered = open.conditions && countTowardsQuorum(open);
    send(core, origin, {
      kind: 'ReportWrite',
      request,
      outcome,
      reason,
      siblings,
      merged,
      context,
      replicas,
      closed,
      answered,
    });
    return;
  }
  reply(core, { request, outcome, reason, coordinator: core.self, replicas, siblings, merged, context, closed });
}
