// The trail of one heartbeat: which message first brought it to each membership table. A trail ends at the next change
// of the faults, so the links and the running nodes are the same along all of it.

import type { LabTime, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent } from '../events/event';
import type { ClusterView } from '../views/views';
import { isCut, isResponsive } from './faults';
import { unreachedBy } from './partition';

export interface Hop {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly at: LabTime;
  /** How many messages it took to get here from the heartbeat's node. */
  readonly count: number;
  /** A table can skip the followed counter, and get a later one first. */
  readonly heartbeat: number;
}

export interface HeartbeatTrail {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly heartbeat: number;
  readonly raisedAt: LabTime;
  /** The other running nodes. */
  readonly peers: readonly NodeId[];
  /** The peers to which the node's own link is cut, and those of them to which it has sent the heartbeat in vain. */
  readonly cutOff: readonly NodeId[];
  readonly lostTo: readonly NodeId[];
  /** The peers to which no path of working links leads. */
  readonly unreached: readonly NodeId[];
  /** The other peers that had marked the node down, and so ignore its heartbeats (rule 22). */
  readonly ignoring: readonly NodeId[];
  /** In order of time. */
  readonly hops: readonly Hop[];
}

export type Raise = EventOf<'HeartbeatRaised'> & { readonly node: NodeId };

/** `view` is the cluster at the event. Without its membership tables, no peer is known to ignore the heartbeat. */
export function startTrail(
  { node, incarnation, heartbeat, at }: Raise,
  view: Pick<ClusterView, 'nodes' | 'links' | 'ring'> & Partial<Pick<ClusterView, 'membership'>>,
): HeartbeatTrail {
  const { removed } = view.ring;
  const peers = [...view.nodes.keys()].filter(
    (each) => each !== node && isResponsive(view, each) && !removed.has(each),
  );
  const unreached = unreachedBy({ view, nodes: peers }, node);
  const ignoring = peers.filter((peer) => {
    const entry = view.membership?.get(peer)?.get(node);
    return entry?.status === 'down' && entry.incarnation >= incarnation && !unreached.includes(peer);
  });

  const cutOff = peers.filter((peer) => isCut(view, node, peer));
  return { node, incarnation, heartbeat, raisedAt: at, peers, cutOff, lostTo: [], unreached, ignoring, hops: [] };
}

export const hopTo = ({ hops }: HeartbeatTrail, node: NodeId): Hop | undefined => hops.find(({ to }) => to === node);

/** Whether the node's table has the heartbeat, or a later one. */
export const hasReached = (trail: HeartbeatTrail, node: NodeId): boolean =>
  node === trail.node || hopTo(trail, node) !== undefined;

/** Whether every table has the heartbeat that can get it. */
export const isComplete = (trail: HeartbeatTrail): boolean =>
  trail.peers.every(
    (peer) => hasReached(trail, peer) || trail.unreached.includes(peer) || trail.ignoring.includes(peer),
  );

/** Returns the same trail if the event adds nothing to it. */
export function extendTrail(trail: HeartbeatTrail, event: LabEvent): HeartbeatTrail {
  if (event.kind === 'MessageSent' && event.type === 'Gossip' && event.node === trail.node) {
    const isNews = event.at === trail.raisedAt && trail.cutOff.includes(event.to) && !trail.lostTo.includes(event.to);
    return isNews ? { ...trail, lostTo: [...trail.lostTo, event.to] } : trail;
  }
  if (event.kind !== 'MembershipMerged' || event.node === 'lab') return trail;

  const { node: to, from, at } = event;
  const [, incarnation = 0, heartbeat = 0] = event.rose.find(([of]) => of === trail.node) ?? [];
  const isAsNew = (incarnation - trail.incarnation || heartbeat - trail.heartbeat) >= 0;
  if (!isAsNew || !trail.peers.includes(to) || hasReached(trail, to) || !hasReached(trail, from)) return trail;

  const count = (hopTo(trail, from)?.count ?? 0) + 1;
  return { ...trail, hops: [...trail.hops, { from, to, at, count, heartbeat }] };
}
