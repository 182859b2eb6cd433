// Handles responses, rejections and timeouts for the requests that this node coordinates or has forwarded.

import { type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import type { Core } from '../core';
import { adoptRingIfNewer } from '../membership/ring-adoption';
import { isOwnerWithoutData } from '../repair/amnesia';
import { type CoordinatedRequest, isWaiting } from './coordinated-request';
import { recordPeerResponse } from './fallback-search';
import { onAcceptTimeout, onForwardRejected, onForwardTimeout } from './forward';
import {
  advanceStorePhase,
  isReadPhase,
  markRejectedForOldRing,
  markReplicaRebuilding,
  onReplicaRejection,
  onReplicaTimeout,
  recordResponse,
} from './quorum';
import { advanceRead } from './read';
import { advanceLearnPhase } from './register';
import type {
  AcknowledgePut,
  ExtendTimeout,
  RefuseHint,
  RefuseOutdated,
  RefuseWrite,
  RejectOverloaded,
  ReturnReplica,
} from './request-messages';

// Ignores responses that arrive after the request has closed or moved to its next phase.
export function onReplicaResponse(core: Core, from: NodeId, response: AcknowledgePut | ReturnReplica): void {
  recordPeerResponse(core);

  const { kind, request: id } = response;
  const request = core.coordinated.get(id);
  if (request === undefined || isReadPhase(request) !== (kind === 'ReturnReplica')) {
    probe(request === undefined ? 'late-response' : 'response-of-earlier-phase');
    return;
  }
  if (kind === 'AcknowledgePut' && isForReplacedSlot(request, from, response)) return;
  if (kind === 'ReturnReplica' && isOwnerWithoutData(core, from)) {
    onRefuseRead(core, from, id); // the ring lists this replica as lacking its data, though it may not know
    return;
  }
  if (kind === 'ReturnReplica') request.purgedCounter = Math.max(request.purgedCounter, response.purgedCounter ?? 0);
  recordResponse(core, request, from, kind === 'ReturnReplica' ? { found: response.set, purged: response.purged } : {});
  advanceRequest(core, request);
}

const isForReplacedSlot = ({ slots }: CoordinatedRequest, from: NodeId, { hintFor }: AcknowledgePut): boolean =>
  slots.some(({ node, standsInFor }) => node === from && standsInFor !== hintFor);

/** Tries the next node at once after a rejection for a hint limit or a full disk. */
export function onRefuseWrite(core: Core, from: NodeId, { kind, request: id }: RefuseHint | RefuseWrite): void {
  const isFull = kind === 'RefuseWrite';
  const forwarded = core.forwarded.get(id);
  if (isFull && forwarded !== undefined) {
    onForwardRejected(core, forwarded, from);
    return;
  }
  const request = core.coordinated.get(id);
  if (request === undefined || isReadPhase(request)) return;
  if (onReplicaRejection(core, request, from, isFull ? 'disk-full' : 'no-hint')) advanceRequest(core, request);
}

/** Handles a replica's rejection of a read. A replica rejects reads after it has lost data. */
export function onRefuseRead(core: Core, from: NodeId, id: RequestId): void {
  const request = core.coordinated.get(id);
  if (request !== undefined && isReadPhase(request) && markReplicaRebuilding(core, request, from))
    advanceRequest(core, request);
}

export function onRefuseOutdated(core: Core, from: NodeId, { request: id, ring }: RefuseOutdated): void {
  adoptRingIfNewer(core, ring, from);
  const request = core.coordinated.get(id);
  if (request !== undefined && markRejectedForOldRing(core, request, from, ring)) advanceRequest(core, request);
}

export function onRejectOverloaded(core: Core, from: NodeId, { request: id, isRead }: RejectOverloaded): void {
  const request = core.coordinated.get(id);
  if (request === undefined || isReadPhase(request) !== isRead) return;

  if (onReplicaRejection(core, request, from, 'overloaded')) advanceRequest(core, request);
}

export function onExtendTimeout(core: Core, from: NodeId, { request, waitUs }: ExtendTimeout): void {
  const slot = core.coordinated.get(request)?.slots.find(({ node }) => node === from);
  if (slot !== undefined) slot.queuedUs = Math.max(slot.queuedUs, waitUs);
}

export function onPeerTimeout(core: Core, id: RequestId, unresponsive: NodeId): void {
  const forwarded = core.forwarded.get(id);
  if (forwarded !== undefined) onAcceptTimeout(core, forwarded, unresponsive);
  const request = core.coordinated.get(id);
  if (forwarded !== undefined || request === undefined) return;
  if (onReplicaTimeout(core, request, unresponsive)) advanceRequest(core, request);
}

export function onRequestTimeout(core: Core, id: RequestId): void {
  const forwarded = core.forwarded.get(id);
  if (forwarded !== undefined) {
    onForwardTimeout(core, forwarded);
    return;
  }
  const request = core.coordinated.get(id);
  if (request === undefined) return;
  // If this node forwarded the write and later took it over, two timers exist. Ignore the one set when forwarding.
  if (core.now - request.openedAt < usFromMs(core.settings.requestTimeoutMs)) {
    probe('timer-of-forwarding');
    return;
  }
  probe('request-timed-out');
  for (const slot of request.slots) if (isWaiting(slot)) slot.state = 'timed-out';
  advanceRequest(core, request);
}

function advanceRequest(core: Core, request: CoordinatedRequest): void {
  if (request.phase === 'learn') advanceLearnPhase(core, request);
  else if (request.phase === 'quorum' && request.op === 'get') advanceRead(core, request);
  else advanceStorePhase(core, request);
}
