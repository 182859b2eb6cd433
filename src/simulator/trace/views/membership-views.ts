// View types for each node's membership table and for the failure detector's suspicions.
import type { LabTime, NodeId } from '#base/ids.ts';

export interface MemberStatusView {
  readonly incarnation: number;
  readonly heartbeat: number;
  /** When the observing node last saw the heartbeat increase. */
  readonly roseAt: LabTime;
  /** Set if that heartbeat was the first to be seen after a restart, from which it counts from 1 again. */
  readonly hasRestarted?: boolean;
  readonly status: 'up' | 'suspected' | 'down';
  readonly statusSince: LabTime;
  /** The peers that confirmed the current suspicion. It takes `needed` confirmations to mark the node down. */
  readonly confirmers: readonly NodeId[];
  readonly needed: number;
}

/** Maps each observing node to its entry for every peer. */
export type MembershipView = ReadonlyMap<NodeId, ReadonlyMap<NodeId, MemberStatusView>>;

/** One node's suspicion of another, from the missed heartbeats to its resolution. */
export interface SuspicionView {
  readonly believer: NodeId;
  readonly subject: NodeId;
  readonly since: LabTime;
  /** This and `suspectedAt` are undefined if `believer` learned of the failure only through gossip. */
  readonly lastRoseAt: LabTime | undefined;
  readonly suspectedAt: LabTime | undefined;
  /** Confirmations in arrival order. The required count, `needed`, is 0 until the first one arrives. */
  readonly confirmed: readonly { readonly by: NodeId; readonly at: LabTime }[];
  /** The latest denial from each peer. */
  readonly denied: readonly { readonly by: NodeId; readonly at: LabTime }[];
  readonly needed: number;
  /** When the subject was marked down. `from` is the peer that reported this, if it was learned through gossip. */
  readonly verdict:
    | { readonly at: LabTime; readonly incarnation: number; readonly from: NodeId | undefined }
    | undefined;
  /**
   * How the suspicion ended. `incarnation` is set if the suspected node was seen up again, and `gone` if either node
   * left the ring. If neither is set, the suspecting node stopped.
   */
  readonly ended:
    | {
        readonly at: LabTime;
        readonly incarnation: number | undefined;
        readonly gone?: 'believer' | 'subject';
      }
    | undefined;
}

export interface RefutationView {
  readonly node: NodeId;
  readonly at: LabTime;
  readonly incarnation: number;
  readonly heardFrom: NodeId;
}

export interface SelfDoubtView {
  readonly node: NodeId;
  readonly at: LabTime;
  readonly lastHeardAt: LabTime;
  /**
   * When the node stopped considering itself isolated. `heardFrom` is undefined if it ended because the node went down.
   */
  readonly ended: { readonly at: LabTime; readonly heardFrom: NodeId | undefined } | undefined;
}

/** All lists are oldest first. */
export interface SuspicionsView {
  readonly suspicions: readonly SuspicionView[];
  readonly refutations: readonly RefutationView[];
  readonly selfDoubts: readonly SelfDoubtView[];
}
