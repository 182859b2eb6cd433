// Trace events for gossip and failure detection (rules 22 to 24).
import type { NodeId } from '#base/ids.ts';

export type MembershipEvent =
  | { readonly kind: 'HeartbeatRaised'; readonly incarnation: number; readonly heartbeat: number }
  | {
      readonly kind: 'MembershipMerged';
      readonly from: NodeId;
      /** The membership rows whose incarnation or heartbeat increased, as [node, incarnation, heartbeat]. */
      readonly rose: readonly (readonly [NodeId, number, number])[];
    }
  | { readonly kind: 'NodeSuspected'; readonly of: NodeId; readonly lastRoseAt: number }
  | {
      readonly kind: 'SuspicionConfirmed';
      readonly of: NodeId;
      readonly by: NodeId;
      readonly count: number;
      readonly needed: number;
    }
  | { readonly kind: 'SuspicionDenied'; readonly of: NodeId; readonly by: NodeId }
  | {
      readonly kind: 'NodeDeclaredDown';
      readonly of: NodeId;
      readonly incarnation: number;
      readonly confirmers: readonly NodeId[];
    }
  | { readonly kind: 'VerdictLearned'; readonly of: NodeId; readonly incarnation: number; readonly from: NodeId }
  | {
      readonly kind: 'NodeSeenUp';
      readonly of: NodeId;
      readonly incarnation: number;
      readonly was: 'suspected' | 'down';
    }
  | { readonly kind: 'SuspicionRefuted'; readonly incarnation: number; readonly heardFrom: NodeId }
  /** One wave of a search for reachable fallbacks (rule 48). `responders` of the `pinged` nodes have answered before. */
  | { readonly kind: 'PingsSent'; readonly pinged: number; readonly remaining: number; readonly responders: number }
  | { readonly kind: 'SelfDoubted'; readonly lastHeardAt: number }
  | { readonly kind: 'SelfDoubtEnded'; readonly heardFrom: NodeId };
