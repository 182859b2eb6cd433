// Messages between forwarding nodes, coordinators and replicas (rules 7 to 21).

import type { NodeId, RequestId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { RequestQuorum } from '../quorum-levels';
import type { WithPurgeRecord } from '../repair/purged-key';
import type { RequestRing, RingConfiguration } from '../ring/configuration';
import type { Value } from '../value';
import type { Clock } from '../versions/clock';
import type { Sibling, VersionSet } from '../versions/version-set';
import type { MergedResponse, Outcome, ReplicaState } from './outcome';

export type RequestMessage =
  | CoordinateWrite
  | AcceptWrite
  | ReportWrite
  | ReplicatePut
  | AcknowledgePut
  | RefuseHint
  | RefuseWrite
  | ReadReplica
  | ReturnReplica
  | RefuseRead
  | RefuseOutdated
  | RejectOverloaded
  | ExtendTimeout;

/** Forwards a put or delete from a node outside the preference list to a coordinator (rule 7). */
export interface CoordinateWrite {
  readonly kind: 'CoordinateWrite';
  readonly request: RequestId;
  readonly key: string;
  /** The value to write; undefined for a delete. */
  readonly value: Value | undefined;
  /** The causal context; empty for a blind write. */
  readonly context: Clock;
  /** The per-request quorum, as resolved by the node that the client contacted. */
  readonly quorum?: RequestQuorum | undefined;
  /**
   * Last-write-wins: the lab time at which the sender may try another coordinator. A version created later is backdated
   * to it, or it could beat a write that the client made after that coordinator's acknowledgement.
   */
  readonly stampBy?: number | undefined;
}

/** Confirms receipt of a forwarded write, so that it is not forwarded again. */
export interface AcceptWrite {
  readonly kind: 'AcceptWrite';
  readonly request: RequestId;
}

/** The coordinator reports the outcome to the node that forwarded the request. */
export interface ReportWrite {
  readonly kind: 'ReportWrite';
  readonly request: RequestId;
  readonly outcome: Outcome;
  readonly reason: Reason | undefined;
  /** The coordinator's siblings after the write. The client must see every version that the new context covers. */
  readonly siblings: readonly Sibling[] | undefined;
  /** The merged value returned instead of the siblings. */
  readonly merged?: MergedResponse | undefined;
  readonly context: Clock;
  readonly replicas: readonly ReplicaState[];
  /** True in the final report, when no replica is pending. */
  readonly closed: boolean;
  /** The number of replicas counted towards the per-request quorum, if the client specified one. */
  readonly answered?: number | undefined;
}

export interface ReplicatePut extends WithPurgeRecord {
  readonly kind: 'ReplicatePut';
  readonly request: RequestId;
  readonly key: string;
  /** `cp`, `ca`: the request's ring version. A replica with a newer ring rejects the request. */
  readonly ring: RequestRing | undefined;
  readonly set: VersionSet;
  /** Set if the receiver is a fallback, which stores the write as a hint for this owner (rule 26). */
  readonly hintFor: NodeId | undefined;
}

export interface AcknowledgePut {
  readonly kind: 'AcknowledgePut';
  readonly request: RequestId;
  readonly key: string;
  /** Repeats `ReplicatePut.hintFor`, because a new owner can receive one write both as a replica and as a hint. */
  readonly hintFor?: NodeId | undefined;
}

/** The fallback cannot store the hint (rule 26), so the coordinator tries the next fallback. */
export interface RefuseHint {
  readonly kind: 'RefuseHint';
  readonly request: RequestId;
  readonly key: string;
}

/** The sender's disk is full, so it neither stores nor coordinates the write. */
export interface RefuseWrite {
  readonly kind: 'RefuseWrite';
  readonly request: RequestId;
}

export interface ReadReplica {
  readonly kind: 'ReadReplica';
  readonly request: RequestId;
  readonly key: string;
  /** `cp`, `ca`: the request's ring version. A replica with a newer ring rejects the request. */
  readonly ring: RequestRing | undefined;
}

export interface ReturnReplica extends WithPurgeRecord {
  readonly kind: 'ReturnReplica';
  readonly request: RequestId;
  readonly key: string;
  /** The replica's versions; undefined if it does not have the key. */
  readonly set: VersionSet | undefined;
  /** `cp`: the counter that a write must exceed to supersede any tombstone of the key that the replica has purged. */
  readonly purgedCounter?: number;
}

/** `cp`: the replica has lost data and is rebuilding (rebuilding.ts), so it may lack writes that it acknowledged. */
export interface RefuseRead {
  readonly kind: 'RefuseRead';
  readonly request: RequestId;
}

/** Rejects a request because the sender has a newer ring. */
export interface RefuseOutdated {
  readonly kind: 'RefuseOutdated';
  readonly request: RequestId;
  readonly ring: RingConfiguration;
}

/** Rejects a replica read or write because the sender's queue is full (rule 47). */
export interface RejectOverloaded {
  readonly kind: 'RejectOverloaded';
  readonly request: RequestId;
  readonly isRead: boolean;
}

/** The sender has queued the read or write for `waitUs`, so the coordinator must wait that much longer (rule 47). */
export interface ExtendTimeout {
  readonly kind: 'ExtendTimeout';
  readonly request: RequestId;
  readonly waitUs: number;
}
