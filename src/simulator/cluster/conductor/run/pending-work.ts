// Determines whether a run is idle. Gossip is not work, because it never ends. Undeliverable hints are not work either.

import type { NodeId } from '#base/ids.ts';
import { leavingNodeOf } from '#store/protocol/ring/configuration.ts';
import type { HintCount } from '../state/held-hints';
import type { ClusterState } from './cluster-state';

/** Whether a load, request, message, storage access, hint delivery or automatic restart is pending. */
export const hasPendingWork = ({ router, inFlight, roster, restarts, loads }: ClusterState): boolean =>
  !loads.isEmpty || router.openCount > 0 || inFlight.work > 0 || roster.busy || restarts.length > 0;

export const isIdle = (state: ClusterState): boolean =>
  !hasPendingWork(state) && deliverableHints(state).length === 0 && nodesHandingOff(state).length === 0;

// True if the only remaining work is Merkle root comparison. On slow links, the periodic anti-entropy rounds of
// different nodes can overlap forever although they repair nothing, so this is not reported as pending work.
function isOnlyComparingRoots(state: ClusterState): boolean {
  const { router, inFlight, roster, restarts, loads, operations } = state;
  return (
    loads.isEmpty &&
    operations.requests.length === 0 &&
    router.openCount + restarts.length === 0 &&
    inFlight.hasOnlyMerkleWork &&
    nodesHandingOff(state).length === 0 &&
    roster.records.every((record) => !record.busy || (record.isOnlyComparingRoots && !record.paused)) &&
    deliverableHints(state).length === 0
  );
}

/** Describes the pending work for timeout messages. Empty when the run is idle. */
export function describePendingWork(state: ClusterState): readonly string[] {
  if (isOnlyComparingRoots(state)) return [];
  const { router, inFlight, roster, restarts, ring, loads } = state;
  return [
    ...loads.names.map((load) => `${load} is still running`),
    ...router.openRequests.map(
      ({ request: { op, request, key }, via }) =>
        `${op} ${request} of ${key} has not finished${roster.isPaused(via) ? `: ${via} is paused` : ''}`,
    ),
    ...deliverableHints(state).map(
      ({ holder, owner, count }) => `${holder} still holds ${count === 1 ? 'a hint' : `${count} hints`} for ${owner}`,
    ),
    ...(ring.blockedReason === undefined ? [] : [`a ring change is pending: ${ring.blockedReason}`]),
    ...roster.records
      .filter(({ busy }) => busy)
      .map(({ node, paused }) => `${node} has pending work${paused ? ' and is paused' : ''}`),
    ...nodesHandingOff(state).map((node) => `${node} is removed, but has not handed off its data`),
    ...restarts.map(({ record }) => `${record.node} is about to restart`),
    ...(inFlight.work > 0 ? [`${inFlight.work} messages are in flight`] : []),
  ];
}

/** If the holder and the owner are connected, gossip will mark the owner as up, and the hint will be delivered. */
const deliverableHints = (state: ClusterState): readonly HintCount[] =>
  state.hints.counts().filter(({ holder, owner }) => areConnected(state, holder, owner));

/** The removed nodes that can reach a member. Each has a handoff ahead, even if it has yet to learn of its removal. */
function nodesHandingOff(state: ClusterState): readonly NodeId[] {
  const { known, ring } = state.ring;
  return (known?.changes ?? [])
    .flatMap((change) => leavingNodeOf(change) ?? [])
    .filter((node) => ring.nodes.some((member) => areConnected(state, node, member)));
}

/** True if both nodes are running and connected in both directions. */
function areConnected({ roster, links }: ClusterState, a: NodeId, b: NodeId): boolean {
  return roster.isLiveAndUnpaused(a) && roster.isLiveAndUnpaused(b) && links.canDeliver(a, b) && links.canDeliver(b, a);
}
