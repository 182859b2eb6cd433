// Both sides of forwarding a write to its coordinator (rule 7). If the coordinator does not accept in time, the write
// is re-forwarded to the next node in the extended preference list (rule 17). If the first node received it after all,
// the write appears as two identical siblings; nothing is lost.

import { dropOldest } from '#base/collections.ts';
import { type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import { isMetricsOnly } from '#base/load-request-ids.ts';
import { probe } from '#base/probe.ts';
import { reasonFor } from '#base/reasons.ts';
import { type Core, reply, send, setTimer, trace } from '../core';
import { isDiskFull } from '../full-disk';
import { datacenterOf, isInLocalDatacenter } from '../membership/current-ring';
import { isHealthy } from '../membership/health';
import type { ClientReply } from '../outputs';
import { isSloppy } from '../quorum-kind';
import { quorumSizeFor } from '../quorum-levels';
import { isAwaitingRebuild } from '../repair/amnesia';
import type { RequestPlan } from '../ring/preference';
import { shedLoad } from '../service/service-queue';
import { emptyReply, responseEvent } from './client-response';
import type { ClientWrite } from './client-write';
import { homeReplicaOfTarget } from './coordinated-request';
import { chooseReachable, isResponder, isSearching, recordPeerResponse, recordPeerTimeout } from './fallback-search';
import type { ForwardedWrite } from './forwarded-write';
import { mayCoordinate, planRequest } from './plan';
import { markUnknownIfMaybeStored, rejectRequest } from './rejection';
import { overloadReason } from './request-limit';
import type { AcceptWrite, CoordinateWrite, ReportWrite } from './request-messages';
import { coordinateWrite } from './write';

/** The number of forwarded request IDs kept to detect duplicate messages. */
const MAX_REMEMBERED = 4096;

// Not in `cp` or `ca` mode, where a write must take effect at most once. Nor with primary-secondary replication, where
// only the primary may coordinate.
const mayReforwardIfSilent = ({ settings }: Core): boolean =>
  settings.consistency === 'ap' && settings.replication === 'peer-to-peer';

const isLastWriteWins = ({ settings }: Core): boolean => settings.conflicts === 'last-write-wins';

const newForwardedWrite = (core: Core, clientWrite: ClientWrite): ForwardedWrite => ({
  clientWrite,
  forwardedTo: [],
  rejectedBy: [],
  fullDisks: [],
  forwardedAt: core.now,
  accepted: false,
  response: undefined,
});

/** Starts a client's write on the chosen coordinator, which may be this node. */
export function routeWrite(core: Core, clientWrite: ClientWrite, coordinator: NodeId, plan: RequestPlan): void {
  if (coordinator === core.self && plan.preference.includes(core.self) && !isDiskFull(core)) {
    coordinateWrite(core, clientWrite, plan);
    return;
  }

  // A node with a full disk is chosen if the plan offers no other coordinator, but a further fallback may be one.
  const write = newForwardedWrite(core, clientWrite);
  const needsAnother = coordinator === core.self && isDiskFull(core) && mayReforwardIfSilent(core);
  const to = needsAnother ? nextCoordinator(core, write) : coordinator;

  if (to === undefined || to === core.self) coordinateHere(core, write, plan);
  else beginForwarding(core, write, to);
}

function coordinateHere(core: Core, write: ForwardedWrite, plan: RequestPlan): void {
  const forwardInstead = (): boolean => {
    write.forwardedTo.push(core.self);
    return tryNextCoordinator(core, write, core.self, 'coordinator-hint-limit');
  };

  coordinateWrite(core, { ...write.clientWrite, mayBeAt: nodesThatMayHaveStored(write), forwardInstead }, plan);
}

function beginForwarding(core: Core, write: ForwardedWrite, to: NodeId): void {
  const { clientWrite } = write;
  core.forwarded.set(clientWrite.request, write);
  setTimer(core, usFromMs(core.settings.requestTimeoutMs + core.settings.replicaTimeoutMs), {
    kind: 'RequestTimeout',
    request: clientWrite.request,
  });
  forwardTo(core, write, to);
}

function forwardTo(core: Core, write: ForwardedWrite, to: NodeId): void {
  const { request, key, value, context, quorum } = write.clientWrite;
  write.forwardedTo.push(to);
  write.forwardedAt = core.now;
  write.accepted = false;
  trace(core, { kind: 'RequestForwarded', request, key, to });
  const timeoutUs = usFromMs(core.settings.replicaTimeoutMs);
  const stampBy = isLastWriteWins(core) && mayReforwardIfSilent(core) ? core.now + timeoutUs : undefined;
  send(core, to, { kind: 'CoordinateWrite', request, key, value, context, quorum, stampBy });
  setTimer(core, timeoutUs, { kind: 'ReplicaTimeout', request, replica: to });
}

export function onCoordinateWrite(
  core: Core,
  from: NodeId,
  { request, key, value, context, quorum, stampBy }: CoordinateWrite,
): void {
  if (isDiskFull(core) && !core.seenForwards.has(request)) {
    rememberForward(core, request); // so that a duplicate of this message cannot run the rejected write
    send(core, from, { kind: 'RefuseWrite', request });
    return;
  }
  send(core, from, { kind: 'AcceptWrite', request });
  if (core.seenForwards.has(request)) {
    probe('forwarded-twice');
    return;
  }
  rememberForward(core, request);
  const clientWrite: ClientWrite = {
    request,
    op: value === undefined ? 'delete' : 'put',
    key,
    value,
    context,
    quorum,
    mayBeAt: [],
    origin: from,
    stampBy,
  };
  const overload = overloadReason(core) ?? shedLoad(core, 'CoordinateWrite');
  if (overload !== undefined) rejectRequest(core, clientWrite, 0, overload);
  else coordinateWrite(core, clientWrite, planRequest(core, key));
}

function rememberForward(core: Core, request: RequestId): void {
  core.seenForwards.add(request);
  dropOldest(core.seenForwards, MAX_REMEMBERED);
}

export function onAcceptWrite(core: Core, from: NodeId, { request }: AcceptWrite): void {
  recordPeerResponse(core);
  const write = core.forwarded.get(request);
  if (write?.forwardedTo.at(-1) === from) write.accepted = true;
  else if (write !== undefined) probe('accepted-too-late');
}

/** Handles a coordinator that did not accept in time: tries the next candidate, which may be this node. */
export function onAcceptTimeout(core: Core, write: ForwardedWrite, unresponsive: NodeId): void {
  if (write.accepted || write.response !== undefined || write.forwardedTo.at(-1) !== unresponsive) return;
  const { request } = write.clientWrite;
  recordPeerTimeout(core, unresponsive, write.forwardedAt, nodesThatMayHaveStored(write).length);

  const next = nextCoordinator(core, write);
  const mayReforward = mayReforwardIfSilent(core);
  const instead = mayReforward ? next : undefined;
  if (!mayReforward && next !== undefined) probe('forward-not-retried');
  const afterUs = core.now - write.forwardedAt;
  trace(core, { kind: 'CoordinatorSilent', request, asked: unresponsive, afterUs, next: instead });
  if (instead !== undefined) reforward(core, write, instead);
}

function nextCoordinator(
  core: Core,
  { clientWrite: { key, quorum }, forwardedTo }: ForwardedWrite,
): NodeId | undefined {
  const isSelfAndUnable = (node: NodeId): boolean =>
    node === core.self && (isDiskFull(core) || isAwaitingRebuild(core));
  const isEligible = (node: NodeId): boolean =>
    !forwardedTo.includes(node) && !isSelfAndUnable(node) && mayCoordinate(core, node, quorum);
  const isCandidate = (node: NodeId): boolean => isEligible(node) && isHealthy(core, node);

  const walk = core.ring.walk(core.ring.tokenOf(key));
  const reachable = isSearching(core) ? reachableCoordinator(core, walk, isEligible) : undefined;
  if (reachable !== undefined) return reachable;

  const homeReplicas = walk.slice(0, core.settings.n);
  const local = homeReplicas.find((node) => isInLocalDatacenter(core, node) && isCandidate(node));
  return local ?? (isSloppy(core.settings) ? walk : homeReplicas).find(isCandidate);
}

/** During a search, prefers a local home replica that has answered, then this node, which knows whom it can reach. */
function reachableCoordinator(
  core: Core,
  walk: readonly NodeId[],
  isEligible: (node: NodeId) => boolean,
): NodeId | undefined {
  const local = walk.filter((node) => isInLocalDatacenter(core, node) && isEligible(node));
  const homeReplica = walk.slice(0, core.settings.n).find((node) => local.includes(node) && isResponder(core, node));
  if (homeReplica !== undefined) return homeReplica;

  return local.includes(core.self) ? core.self : chooseReachable(core, datacenterOf(core, core.self), local, true);
}

function reforward(core: Core, write: ForwardedWrite, to: NodeId): void {
  if (to === core.self) {
    const { request, key } = write.clientWrite;
    probe('coordinated-after-forward-failed');
    core.forwarded.delete(request);
    coordinateHere(core, write, planRequest(core, key));
    return;
  }
  probe('forward-retried');
  forwardTo(core, write, to);
}

const nodesThatMayHaveStored = ({ forwardedTo, rejectedBy }: ForwardedWrite): readonly NodeId[] =>
  forwardedTo.filter((node) => !rejectedBy.includes(node));

/**
 * Handles a coordinator that rejected the write because its disk is full. Tries another coordinator if no earlier one
 * can have stored the write, or in `ap` mode, where a duplicate is harmless.
 */
export function onForwardRejected(core: Core, write: ForwardedWrite, from: NodeId): void {
  if (write.response !== undefined || write.forwardedTo.at(-1) !== from || write.rejectedBy.includes(from)) return;
  write.rejectedBy.push(from);
  write.fullDisks.push(from);
  const { request } = write.clientWrite;
  const { consistency, replication } = core.settings;
  const mayBeAt = nodesThatMayHaveStored(write);
  const isCertain = mayBeAt.length === 0 || consistency === 'ap';
  const mayReforward = consistency !== 'ca' && replication === 'peer-to-peer' && isCertain;
  const replacement = mayReforward ? nextCoordinator(core, write) : undefined;
  trace(core, { kind: 'ReplicaRefused', request, replica: from, because: 'disk-full', replacement });
  if (replacement !== undefined) {
    probe('forward-retried-on-full-disk');
    reforward(core, write, replacement);
    return;
  }
  probe('all-disks-full');
  const because = reasonFor('coordinators-disk-full', [...write.fullDisks]);
  respondToClient(
    core,
    write,
    emptyReply(request, from, markUnknownIfMaybeStored({ outcome: 'failed', reason: because }, mayBeAt)),
  );
}

/**
 * Tries another coordinator if the current one rejected the write for a reason that concerns only itself. It stored
 * nothing, so this is safe in `cp` too. Returns false if the rejection is final.
 */
function tryNextCoordinator(core: Core, write: ForwardedWrite, replica: NodeId, code: string | undefined): boolean {
  if (code !== 'coordinator-hint-limit' && code !== 'coordinator-rebuilding') return false;
  if (write.response !== undefined || core.settings.replication !== 'peer-to-peer') return false;

  const replacement = nextCoordinator(core, write);
  if (replacement === undefined) return false;

  const { request } = write.clientWrite;
  if (code === 'coordinator-rebuilding') trace(core, { kind: 'ReadRefused', request, replica });
  else trace(core, { kind: 'ReplicaRefused', request, replica, because: 'no-hint', replacement });

  write.rejectedBy.push(replica);
  core.forwarded.set(request, write); // if this node was the coordinator, its request timer is still running
  reforward(core, write, replacement);
  return true;
}

/**
 * Passes a coordinator's first report on to the client, and closes the request on the final report. A report may also
 * come from an earlier coordinator that timed out.
 */
export function onReportWrite(core: Core, from: NodeId, report: ReportWrite): void {
  const write = core.forwarded.get(report.request);
  if (write === undefined) {
    probe('report-after-close');
    return;
  }
  // Accept a success from an earlier coordinator, but not a failure: the current coordinator may still succeed. Under
  // last-write-wins accept neither, because the current coordinator may not have taken its timestamp yet.
  if (write.forwardedTo.at(-1) !== from) {
    probe(report.outcome === 'ok' ? 'completed-after-timeout' : 'rejected-after-timeout');
    if (report.outcome !== 'ok' || isLastWriteWins(core)) return;
  }
  if (report.outcome === 'failed' && tryNextCoordinator(core, write, from, report.reason?.code)) return;

  const { request, replicas, siblings, merged, context, closed } = report;
  const { outcome, reason } = markUnknownIfMaybeStored(
    report,
    nodesThatMayHaveStored(write).filter((node) => node !== from),
  );
  respondToClient(
    core,
    write,
    { request, outcome, reason, coordinator: from, replicas, siblings, merged, context, closed },
    report.answered,
  );
}

// True if the search for a coordinator went past the home replicas and used up the time before this node's turn came.
function mayTakeOver(core: Core, { response, forwardedTo }: ForwardedWrite): boolean {
  if (response !== undefined || !isSloppy(core.settings) || forwardedTo.length <= core.settings.n) return false;

  return !forwardedTo.includes(core.self) && !isDiskFull(core) && core.ring.nodes.includes(core.self);
}

/** Takes over or closes a forwarded write that timed out. Without a report, it closes as `unknown`. */
export function onForwardTimeout(core: Core, write: ForwardedWrite): void {
  const asked = write.forwardedTo.at(-1) ?? core.self;
  if (mayTakeOver(core, write)) {
    const { request } = write.clientWrite;
    const afterUs = core.now - write.forwardedAt;
    trace(core, { kind: 'CoordinatorSilent', request, asked, afterUs, next: core.self, accepted: write.accepted });
    reforward(core, write, core.self);
    return;
  }

  probe(write.response === undefined ? 'never-reported' : 'never-closed');
  const unknown = emptyReply(write.clientWrite.request, asked, {
    outcome: 'unknown',
    reason: reasonFor(
      'coordinator-timeout',
      write.forwardedTo.filter((node) => node !== core.self),
    ),
  });
  respondToClient(core, write, { ...(write.response ?? unknown), closed: true });
}

function respondToClient(core: Core, write: ForwardedWrite, report: ClientReply, counted?: number): void {
  const { request } = write.clientWrite;
  const { replicas } = report;
  const isTraced = !isMetricsOnly(request);
  if (write.response === undefined && isTraced) {
    const { op, quorum } = write.clientWrite;
    const answered =
      counted ?? new Set(replicas.filter(({ state }) => state === 'acknowledged').map(homeReplicaOfTarget)).size;
    trace(core, responseEvent(write.clientWrite, report, answered, quorumSizeFor(core.settings, op, quorum)));
  }
  write.response ??= report;
  if (report.closed) {
    core.forwarded.delete(request);
    if (isTraced) trace(core, { kind: 'RequestClosed', request, replicas });
  }
  reply(core, { ...write.response, replicas, closed: report.closed });
}
