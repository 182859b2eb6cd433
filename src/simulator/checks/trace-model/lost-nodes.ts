// Finds the nodes whose data has left the cluster with them (rules 32, 33). Their disks are no longer copies of any
// key, and their being down is no longer a fault.
import type { NodeId } from '#base/ids.ts';
import { leavingNodeOf } from '#store/protocol/ring/configuration.ts';
import type { LabEvent, Settings } from '../../trace/events/event';
import { type AdoptedRing, newerRing } from './ring-history';

export interface LostNode {
  readonly node: NodeId;
  /** The event from which its data was unavailable: usually the one that stopped it. */
  readonly event: LabEvent;
  /** `removed`: it is down and no longer a member. `abandoned`: in `cp`, its data is discarded even if it restarts. */
  readonly how: 'removed' | 'abandoned';
}

/** Returns the nodes that the first `count` of the ring's completed changes removed or replaced. */
export const removedNodes = (ring: AdoptedRing | undefined, count?: number): readonly NodeId[] =>
  (ring?.changes ?? []).slice(0, count).flatMap((change) => leavingNodeOf(change) ?? []);

/** Returns the nodes that are lost at the end of the trace. A removed node that restarts hands off, so it is not. */
export function lostNodesIn(events: readonly LabEvent[], { consistency }: Settings): readonly LostNode[] {
  const stoppedBy = new Map<NodeId, LabEvent>();
  const left = new Set<NodeId>();
  const lost = new Map<NodeId, LostNode>();
  const lose = (node: NodeId, event: LabEvent | undefined, how: LostNode['how']): void => {
    if (event !== undefined && !left.has(node) && !lost.has(node)) lost.set(node, { node, event, how });
  };
  let ring: AdoptedRing | undefined;
  for (const event of events) {
    if ((event.kind === 'NodeKilled' || event.kind === 'NodeCrashed') && !stoppedBy.has(event.subject))
      stoppedBy.set(event.subject, event);
    if (event.kind === 'NodeStarted') stoppedBy.delete(event.subject);
    if (event.kind === 'NodeLeft') left.add(event.subject);
    ring = newerRing(ring, event);
    if (ring !== event || consistency !== 'cp' || ring.extras?.abandoned === undefined) continue;
    const { abandoned, expired = 0 } = ring.extras;
    for (const node of abandoned) lose(node, stoppedBy.get(node) ?? event, 'abandoned');
    for (const node of removedNodes(ring, expired)) lose(node, stoppedBy.get(node) ?? event, 'removed');
  }
  for (const node of removedNodes(ring)) lose(node, stoppedBy.get(node), 'removed');
  return [...lost.values()];
}
