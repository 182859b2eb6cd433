// Whether a cluster is still recovering from a fault that has ended.
import { isLargeCluster } from '#base/cluster-size.ts';
import { type LabTime, type NodeId, usFromMs } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import type { ClusterView, MemberStatusView } from '../views/views';
import { obstacleBetween } from './faults';

/** An action waits for a repair for at most this long. */
export const MAX_REPAIR_US = 5_000_000;

/** Whether the event lets nodes reach each other again. */
export const reconnects = ({ kind }: LabEvent): boolean =>
  kind === 'LinkHealed' || kind === 'NodeStarted' || kind === 'NodeResumed';

/** Whether a hint can be delivered, or a node has not yet noticed that it can reach another one again. */
export function isRepairPending(view: ClusterView, now: LabTime): boolean {
  const hasHint = [...view.hints.held.values()].some((hint) => areConnected(view, hint.holder, hint.owner));
  return hasHint || hasOutdatedBelief(view, now);
}

function areConnected(view: ClusterView, a: NodeId, b: NodeId): boolean {
  if (a === b || view.ring.removed.has(a) || view.ring.removed.has(b)) return false;
  return obstacleBetween(view, a, b) === undefined && obstacleBetween(view, b, a) === undefined;
}

function hasOutdatedBelief(view: ClusterView, now: LabTime): boolean {
  // A large cluster has too many pairs to look at each.
  if (isLargeCluster(view.nodes.size))
    return view.suspicions.suspicions.some(
      ({ believer, subject, ended }) => ended === undefined && areConnected(view, believer, subject),
    );

  // A peer that has been silent for nearly `suspectAfterMs` may still be suspected before the next gossip arrives.
  const { suspectAfterMs = 0, gossipIntervalMs = 0 } = view.cluster.settings ?? {};
  const isInDoubt = ({ status, roseAt }: MemberStatusView) =>
    status !== 'up' || now - roseAt > usFromMs(suspectAfterMs - gossipIntervalMs / 2);

  return [...view.membership].some(([node, peers]) =>
    [...peers].some(([peer, entry]) => isInDoubt(entry) && areConnected(view, node, peer)),
  );
}
