// Coordinates a get (rules 8, 21): queries N replicas, responds with the merged result after R responses, and uses
// later responses only for read repair. A get with `all` waits until every node has responded or timed out.

import type { RequestId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import type { Core } from '../core';
import { isStrict } from '../quorum-kind';
import { quorumSizeFor, type RequestQuorum } from '../quorum-levels';
import { purgeRecordOf } from '../repair/purged-keys';
import { repairReplicas } from '../repair/read-repair';
import { readReplicaAndHints } from '../replica/replica';
import { countReachable, newOwnerTargets, type RequestPlan } from '../ring/preference';
import { serveInTurn } from '../service/service-queue';
import { type CoordinatedRequest, isWaiting } from './coordinated-request';
import { unreachableQuorumReason, withLastResorts } from './plan';
import {
  closeRequest,
  mergeResponses,
  openRequest,
  openSlot,
  quorumOutcome,
  recordResponse,
  respondToRequest,
  sendToReplica,
} from './quorum';
import { beginLearnPhase, writeBack } from './register';
import { type RejectedRequest, rejectUnavailable } from './rejection';

export function coordinateRead(
  core: Core,
  request: RequestId,
  key: string,
  healthyPlan: RequestPlan,
  quorum: RequestQuorum | undefined,
): void {
  const needed = quorumSizeFor(core.settings, 'get', quorum);
  const plan = withLastResorts(core, key, healthyPlan, needed, quorum);
  const rejected: RejectedRequest = { request, op: 'get', key, mayBeAt: [], origin: undefined };
  const unreachable = unreachableQuorumReason(core, plan, quorum);
  if (unreachable !== undefined || countReachable(plan) < needed) {
    rejectUnavailable(core, rejected, needed, plan, unreachable);
    return;
  }

  const open = openRequest(core, request, 'get', key, plan, undefined, quorum);
  const targets = isStrict(core.settings) ? [...plan.targets, ...newOwnerTargets(plan)] : plan.targets;
  if (core.settings.consistency === 'cp') {
    const respond = (): void => respondToRequest(core, open, 'ok');
    beginLearnPhase(core, open, targets, (newest) => writeBack(core, open, newest, targets, respond));
    return;
  }

  open.readLocally = () => serveInTurn(core, request, () => readLocally(core, open));
  const slots = targets.map((target) => openSlot(core, open, target));
  for (const slot of slots) sendToReplica(core, open, slot);
}

function readLocally(core: Core, open: CoordinatedRequest): void {
  readReplicaAndHints(core, open.key, (found) => {
    if (!core.coordinated.has(open.request)) {
      probe('own-read-after-close');
      return;
    }

    recordResponse(core, open, core.self, { found, purged: purgeRecordOf(core, open.key) });
    advanceRead(core, open);
  });
}

/** Responds once the outcome is certain. When no replica is pending, runs read repair and closes the request. */
export function advanceRead(core: Core, request: CoordinatedRequest): void {
  const mayLearnMore = request.all && request.slots.some(isWaiting);
  const certain = request.answered ? undefined : quorumOutcome(request);
  if (certain === 'failed' || (certain !== undefined && !mayLearnMore)) {
    if (certain === 'ok') {
      request.result = mergeResponses(core, request);
      request.context = request.result.clock;
    }
    respondToRequest(core, request, certain);
  }
  if (request.slots.some(isWaiting)) return;
  if (core.settings.readRepair) repairReplicas(core, request, mergeResponses(core, request));
  closeRequest(core, request);
}
