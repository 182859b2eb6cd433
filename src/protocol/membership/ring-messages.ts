// Messages with which members agree on the ring (rules 32, 33).
import type { NodeId } from '../../base/ids';
import type { Reason } from '../../base/reasons';
import type { RingChange, RingConfiguration, RingVersion } from '../ring/configuration';

export type RingMessage =
  | ProposeRingChange
  | RefuseRingChange
  | AmendRing
  | AskRing
  | AdoptRing
  | AcknowledgeRing
  | ClaimRing
  | PromiseRing;

export interface ProposeRingChange {
  readonly kind: 'ProposeRingChange';
  readonly change: RingChange;
}

export interface RefuseRingChange {
  readonly kind: 'RefuseRingChange';
  readonly change: RingChange;
  readonly reason: Reason;
}

/**
 * `abandon` marks a node as permanently lost. `expire` rejects all data from the nodes that the first `expire` ring
 * changes removed.
 */
export type Amendment = { readonly abandon: NodeId } | { readonly expire: number };

export interface AmendRing {
  readonly kind: 'AmendRing';
  readonly amendment: Amendment;
}

export interface AskRing {
  readonly kind: 'AskRing';
}

export interface AdoptRing {
  readonly kind: 'AdoptRing';
  readonly ring: RingConfiguration;
}

/** The sender has adopted and persisted this ring. */
export interface AcknowledgeRing {
  readonly kind: 'AcknowledgeRing';
  readonly ring: RingVersion;
  /** False if the sender's disk was lost or is full. It then does not count towards a majority. */
  readonly voting: boolean;
  readonly isDiskFull?: true;
}

/** Requests a promise to accept the sender as claimant for this term (Paxos prepare). */
export interface ClaimRing {
  readonly kind: 'ClaimRing';
  readonly term: number;
  /** The sender's incarnation when the election began. A promise covers only that one: a restart may lose state. */
  readonly incarnation: number;
}

/** The latest known incarnation of each node, by name. */
export type Incarnations = Readonly<Record<string, number>>;

export interface PromiseRing {
  readonly kind: 'PromiseRing';
  /** The highest election term that the sender has promised, as in Paxos. */
  readonly term: number;
  /** True if the promise was made to the receiver. */
  readonly granted: boolean;
  /** True if this message rejects a configuration that the receiver sent, instead of answering its election request. */
  readonly rejectsRing?: boolean;
  /** True if the sender has lost its disk. Its promise then counts only in a unanimous election. */
  readonly voteless?: boolean;
  /** The sender's incarnation. If the sender restarts, it may have lost this promise with its disk. */
  readonly incarnation: number;
  /** For each node to which the sender has made a promise, that node's incarnation at the time. */
  readonly incarnations: Incarnations;
  readonly ring: RingConfiguration;
}
