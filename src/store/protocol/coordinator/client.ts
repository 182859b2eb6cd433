// The entry point for client requests. Any node accepts any request (rule 7), and forwards writes if necessary.

import type { NodeId } from '#base/ids.ts';
import { isMetricsOnly } from '#base/load-request-ids.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { type Core, trace } from '../core';
import { isDiskFull } from '../full-disk';
import type { ClientRequest } from '../inputs';
import { datacenterOf, isInLocalDatacenter, isMember } from '../membership/current-ring';
import { isFencedOff, isHealthy } from '../membership/health';
import { isStrict } from '../quorum-kind';
import { quorumField, quorumSizeFor, type RequestQuorum, resolveQuorum } from '../quorum-levels';
import { isAwaitingRebuild } from '../repair/amnesia';
import type { RequestPlan } from '../ring/preference';
import { shedLoad } from '../service/service-queue';
import { summarise } from '../value';
import { EMPTY_CLOCK, normaliseClock } from '../versions/clock';
import type { ClientWrite } from './client-write';
import { isSearching } from './fallback-search';
import { routeWrite } from './forward';
import { mayCoordinate, planReadAll, planRequest, unreachableQuorumReason } from './plan';
import { coordinateRead } from './read';
import { rejectRequest, rejectUnavailable } from './rejection';
import { overloadReason } from './request-limit';

export function onClientRequest(core: Core, request: ClientRequest): void {
  const { key, op } = request;
  const rejected = { request: request.request, op, key, mayBeAt: [], origin: undefined };
  // Strict quorums ignore the `all` option: in `cp` mode any R replicas include the newest version, and `ca` mode reads
  // all replicas anyway.
  const all = request.op === 'get' && request.all === true && !isStrict(core.settings);
  const given = quorumField(op, request.quorum);
  if (!isMetricsOnly(request.request))
    trace(core, {
      kind: 'RequestReceived',
      request: request.request,
      op,
      key,
      token: core.ring.displayed(core.ring.tokenOf(key)).toString(),
      value: op === 'put' ? summarise(request.value) : undefined,
      context: op === 'get' ? undefined : request.context,
      client: request.client,
      ...(all ? { all } : {}),
      ...given,
    });

  const overload = overloadReason(core) ?? shedLoad(core, 'Client');
  if (overload !== undefined) {
    rejectRequest(core, rejected, 0, overload);
    return;
  }
  if (!isMember(core) || isFencedOff(core, core.self)) {
    rejectRequest(core, rejected, 0, reasonFor(isMember(core) ? 'coordinator-abandoned' : 'not-a-member', core.self));
    return;
  }

  const quorum = given && resolveQuorum(core.settings, op, given.quorum, datacenterOf(core, core.self));
  if (request.op === 'get') {
    coordinateRead(core, request.request, key, all ? planReadAll(core, key) : planRequest(core, key), quorum);
    return;
  }

  const plan = planRequest(core, key);
  const clientWrite: ClientWrite = {
    request: request.request,
    op: request.op,
    key,
    value: request.op === 'put' ? request.value : undefined,
    context: normaliseClock(request.context ?? EMPTY_CLOCK),
    quorum,
    mayBeAt: [],
    origin: undefined,
  };

  const coordinator = chooseCoordinator(core, plan, quorum);
  if (coordinator === undefined)
    rejectUnavailable(
      core,
      rejected,
      quorumSizeFor(core.settings, op, quorum),
      plan,
      noCoordinatorReason(core, plan, quorum),
    );
  else routeWrite(core, clientWrite, coordinator, plan);
}

/**
 * Chooses the coordinator of a write. In primary-secondary replication it is the primary, if healthy. In peer-to-peer
 * replication the order of preference is: this node, if it is a home replica that can store the write; a healthy home
 * replica, preferably in this datacenter; a healthy fallback.
 */
function chooseCoordinator(core: Core, plan: RequestPlan, quorum: RequestQuorum | undefined): NodeId | undefined {
  const [first] = plan.preference;
  if (core.settings.replication === 'primary-secondary') {
    return first !== undefined && isHealthy(core, first) && !isFencedOff(core, first) ? first : undefined;
  }
  // In `ca` mode a write needs every replica, so forwarding it would not avoid this node's full disk.
  const canCoordinate = !isAwaitingRebuild(core) && (!isDiskFull(core) || core.settings.consistency === 'ca');
  if (plan.preference.includes(core.self) && canCoordinate) return core.self;
  const candidates = plan.targets.filter(({ node }) => mayCoordinate(core, node, quorum));
  const others = candidates.filter(({ node }) => node !== core.self);
  // During a search, the plan includes suspected nodes that have answered. They are a last resort as coordinators.
  const homeReplicas = others.filter(
    ({ node, standsInFor }) => standsInFor === undefined && (isHealthy(core, node) || !isSearching(core)),
  );
  const homeReplica = homeReplicas.find(({ node }) => isInLocalDatacenter(core, node)) ?? homeReplicas[0];
  const fallback = isDiskFull(core) ? others[0] : undefined;
  const own = isSearching(core) && canCoordinate ? { node: core.self } : undefined;
  return (homeReplica ?? fallback ?? own ?? candidates[0])?.node;
}

function noCoordinatorReason(core: Core, plan: RequestPlan, quorum: RequestQuorum | undefined): Reason | undefined {
  if (core.settings.replication === 'peer-to-peer') return unreachableQuorumReason(core, plan, quorum);
  return reasonFor('unavailable-primary', String(plan.preference[0]));
}
