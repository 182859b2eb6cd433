// Trace events for the life cycle of a request.

import type { NodeId, RequestId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { QuorumOptions } from '../quorum-levels';
import type { Target } from '../ring/preference';
import type { ValueSummary } from '../value';
import type { Clock } from '../versions/clock';
import type { SiblingSummary } from '../versions/version-set';
import type { Operation, Outcome, RejectionCause, ReplicaState } from './outcome';

export type RequestEvent =
  | {
      readonly kind: 'RequestReceived';
      readonly request: RequestId;
      readonly op: Operation;
      readonly key: string;
      /** The key's position on the ring, as a signed decimal like the output of Cassandra's `token()`. */
      readonly token: string;
      readonly value: ValueSummary | undefined;
      readonly context: Clock | undefined;
      readonly client?: string | undefined;
      /** Set for a get that waits for all reachable nodes. */
      readonly all?: true;
      /** The per-request quorum; absent if the request uses the cluster's R or W. */
      readonly quorum?: QuorumOptions;
      /** For a load's request that no node received: the node that its client tried. Not part of the trace hash. */
      readonly via?: NodeId | undefined;
    }
  | { readonly kind: 'RequestForwarded'; readonly request: RequestId; readonly key: string; readonly to: NodeId }
  /** The coordinator did not accept a forwarded write in time or, if it has `accepted`, did not finish it. */
  | {
      readonly kind: 'CoordinatorSilent';
      readonly request: RequestId;
      readonly asked: NodeId;
      readonly afterUs: number;
      readonly next: NodeId | undefined;
      readonly accepted?: boolean;
    }
  | {
      readonly kind: 'CoordinationStarted';
      readonly request: RequestId;
      readonly op: Operation;
      readonly key: string;
      readonly token: string;
      readonly needed: number;
      readonly preference: readonly NodeId[];
      readonly targets: readonly Target[];
      /** New owners in a pending ring change, which also receive writes. Absent if there are none. */
      readonly gainers?: readonly NodeId[];
    }
  /** `cp`: the coordinator has read the newest version. Replicas now store it (for a get) or a newer one (write). */
  | {
      readonly kind: 'StorePhaseStarted';
      readonly request: RequestId;
      readonly needed: number;
      /** Replicas that already have the version. */
      readonly held: readonly NodeId[];
    }
  | {
      readonly kind: 'NodeSkipped';
      readonly request: RequestId;
      readonly skipped: NodeId;
      readonly because: 'suspected' | 'down';
      readonly since: number;
      readonly standIn: NodeId | undefined;
    }
  /** The coordinator sees too few healthy nodes and rejects the request at once. RequestAnswered follows. */
  | {
      readonly kind: 'RequestRefused';
      readonly request: RequestId;
      readonly needed: number;
      readonly preference: readonly NodeId[];
      readonly reached: readonly NodeId[];
      readonly skipped: readonly {
        readonly node: NodeId;
        readonly because: 'suspected' | 'down';
        readonly since: number;
      }[];
    }
  | {
      readonly kind: 'ReplicaAnswered';
      readonly request: RequestId;
      readonly replica: NodeId;
      readonly answered: number;
      readonly needed: number;
      /** Reads only: true if the replica has the key. */
      readonly found: boolean | undefined;
    }
  | {
      readonly kind: 'ReplicaTimedOut';
      readonly request: RequestId;
      readonly replica: NodeId;
      readonly afterUs: number;
      readonly replacement: NodeId | undefined;
    }
  /** A replica rejected the write or, if it is overloaded, the read. */
  | {
      readonly kind: 'ReplicaRefused';
      readonly request: RequestId;
      readonly replica: NodeId;
      readonly because: RejectionCause;
      readonly replacement: NodeId | undefined;
    }
  /** `cp`: a replica rejected the read because it has lost data. */
  | { readonly kind: 'ReadRefused'; readonly request: RequestId; readonly replica: NodeId }
  /** `cp`, `ca`: a replica rejected the request because it has a newer ring. */
  | {
      readonly kind: 'RequestOutdated';
      readonly request: RequestId;
      readonly replica: NodeId;
      /** The version of the replica's ring, `term.epoch`. */
      readonly ring: string;
    }
  | {
      readonly kind: 'RequestAnswered';
      readonly request: RequestId;
      readonly op: Operation;
      readonly key: string;
      readonly outcome: Outcome;
      readonly reason: string | undefined;
      readonly reasonData?: Reason | undefined;
      readonly answered: number;
      readonly needed: number;
      /** The versions on which the response is based. */
      readonly siblings: readonly SiblingSummary[] | undefined;
      /** With `conflicts: 'merge'`: the merged value returned to the client instead of the siblings. */
      readonly merged?: { readonly value: ValueSummary | undefined };
      readonly context: Clock;
    }
  | { readonly kind: 'RequestClosed'; readonly request: RequestId; readonly replicas: readonly ReplicaState[] };
