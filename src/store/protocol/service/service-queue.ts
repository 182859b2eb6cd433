// Limits a node to `serviceRate` × capacity operations a second, with a bounded FIFO queue and load shedding (rule 47).
// An operation runs at the start of its turn, so an idle node responds as quickly as one without a limit.

import type { NodeId, RequestId } from '#base/ids.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import type { ReadReplica, ReplicatePut } from '../coordinator/request-messages';
import { type Core, send, setTimer, trace } from '../core';
import { maxQueueWaitUs, type ServiceTally } from './service-state';

const SECOND_US = 1_000_000;
/**
 * The share of the queue that each kind of work may fill. The further a request has come, the more a rejection wastes.
 * A forwarded write ranks with a replica read, so that neither puts nor gets starve.
 */
const QUEUE_SHARES = { Client: 0.6, CoordinateWrite: 0.85, ReadReplica: 0.85, ReplicatePut: 1 };
/** The share of a busy node's time that transfer batches may take ahead of the queue. */
const TRANSFER_SHARE = 0.25;

const isUnlimited = ({ settings }: Core): boolean => settings.serviceRate === null;

const queueWaitUs = ({ service, now }: Core): number => Math.max(0, Math.ceil(service.freeAt - now));

/** Decides whether this node is too busy for this kind of work. If so, counts the rejection and returns why. */
export function shedLoad(core: Core, kind: keyof typeof QUEUE_SHARES): Reason | undefined {
  const waitUs = queueWaitUs(core);
  if (waitUs <= QUEUE_SHARES[kind] * maxQueueWaitUs(core.settings)) return undefined;

  currentTally(core).rejected++;
  return reasonFor('coordinator-overloaded', core.self, Math.ceil(waitUs / 1000));
}

/** Runs a request's read or write in its turn. Never rejects, so a coordinator uses it for the requests it admitted. */
export function serveInTurn(core: Core, request: RequestId, work: () => void): void {
  if (isUnlimited(core)) {
    work();
    return;
  }

  const waitUs = queueWaitUs(core);
  acceptOperation(core);
  if (waitUs > 0) trace(core, { kind: 'RequestQueued', request, waitUs });
  runAfter(core, waitUs, request, work);
}

/** Runs another coordinator's read or write in its turn, or rejects it if the queue is full. */
export function serveReplicaRequest(
  core: Core,
  from: NodeId,
  { kind, request }: ReadReplica | ReplicatePut,
  work: () => void,
): void {
  const waitUs = queueWaitUs(core);
  if (shedLoad(core, kind) !== undefined) {
    send(core, from, { kind: 'RejectOverloaded', request, isRead: kind === 'ReadReplica' });
    return;
  }

  // A coordinator that mistook the wait for a failure would load a fallback as well. Even a short wait is reported,
  // because a slow link may already have used most of the timeout.
  if (waitUs > 0) send(core, from, { kind: 'ExtendTimeout', request, waitUs });
  serveInTurn(core, request, work);
}

/** Reads a batch for a range transfer or a rebuild, within the reserved share. Ignores retries while it waits. */
export function serveTransferBatch(core: Core, from: NodeId, work: () => void): void {
  if (isUnlimited(core)) {
    work();
    return;
  }

  const { service, now } = core;
  if (service.transferRequesters.has(from)) return;
  service.transferRequesters.add(from);

  const waitUs = Math.min(queueWaitUs(core), Math.max(0, service.nextTransferAt - now));
  service.nextTransferAt = now + waitUs + serviceTimeUs(core) / TRANSFER_SHARE;
  acceptOperation(core);
  runAfter(core, waitUs, undefined, () => {
    service.transferRequesters.delete(from);
    work();
  });
}

function serviceTimeUs({ settings, self, ring, nextRing }: Core): number {
  const capacity = ring.capacities.get(self) ?? nextRing?.capacities.get(self) ?? 1;
  return SECOND_US / ((settings.serviceRate ?? Number.POSITIVE_INFINITY) * capacity);
}

function acceptOperation(core: Core): void {
  const timeUs = serviceTimeUs(core);
  const tally = currentTally(core);
  tally.accepted++;
  tally.workUs += timeUs;
  core.service.freeAt = Math.max(core.service.freeAt, core.now) + timeUs;
}

function runAfter(core: Core, waitUs: number, serves: RequestId | undefined, work: () => void): void {
  if (waitUs === 0) {
    work();
    return;
  }

  const ticket = core.service.nextTicket++;
  core.service.waiting.set(ticket, work);
  setTimer(core, waitUs, { kind: 'ServiceTurn', ticket, serves });
}

export function onServiceTurn({ service }: Core, ticket: number): void {
  const work = service.waiting.get(ticket);
  service.waiting.delete(ticket);
  work?.();
}

/** Returns the counts of the current lab second, and schedules their report if they are new. */
function currentTally(core: Core): ServiceTally {
  const { service, now } = core;
  if (service.tally === undefined) {
    const since = now - (now % SECOND_US);
    service.tally = { since, workUs: queueWaitUs(core), accepted: 0, rejected: 0 };
    setTimer(core, since + SECOND_US - now, { kind: 'UtilisationTick' });
  }
  return service.tally;
}

export function reportUtilisation(core: Core): void {
  const { since, workUs, accepted, rejected } = currentTally(core);
  const intervalUs = core.now - since;
  const waitUs = queueWaitUs(core);
  const busyUs = Math.max(0, workUs - waitUs);
  const utilisation = Math.round((1000 * busyUs) / intervalUs) / 1000;
  trace(core, { kind: 'UtilisationReported', intervalUs, utilisation, accepted, rejected, waitUs });

  core.service.tally = undefined;
  if (workUs > 0) currentTally(core);
}
