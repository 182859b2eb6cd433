// One peer's entry in a node's membership table (rule 22).
import { type LabTime, type NodeId, usFromMs } from '#base/ids.ts';

export interface MembershipRow {
  readonly node: NodeId;
  /** The peer's incarnation; 0 until its first heartbeat arrives. */
  incarnation: number;
  heartbeat: number;
  /** When this node last saw (incarnation, heartbeat) advance. */
  lastHeartbeatAt: LabTime;
  /** `suspected` is this node's own opinion. `down` is confirmed by peers, for `incarnation` and all earlier ones. */
  status: 'up' | 'suspected' | 'down';
  statusSince: LabTime;
  /** The peers that have confirmed the current suspicion; empty unless suspected. */
  readonly confirmers: Set<NodeId>;
  /** Large clusters: true if this node monitors the peer's heartbeats. */
  isWatched: boolean;
}

export const newRow = (node: NodeId, now: LabTime): MembershipRow => ({
  node,
  incarnation: 0,
  heartbeat: 0,
  lastHeartbeatAt: now,
  status: 'up',
  statusSince: now,
  confirmers: new Set(),
  isWatched: false,
});

export const isNewer = (
  a: { readonly incarnation: number; readonly heartbeat: number },
  b: { readonly incarnation: number; readonly heartbeat: number },
): boolean => a.incarnation > b.incarnation || (a.incarnation === b.incarnation && a.heartbeat > b.heartbeat);

/** True if a heartbeat that last advanced at `sinceUs` has stood still for long enough to suspect its node (rule 23). */
export const isOverdue = (sinceUs: number, nowUs: number, suspectAfterMs: number): boolean =>
  nowUs - sinceUs >= usFromMs(suspectAfterMs);
