// Messages with which members agree on the ring (rules 32, 33).
import type { Reason } from '#base/reasons.ts';
import type { RingChange, RingConfiguration, RingVersion } from '../ring/configuration';

export type RingMessage =
  ProposeRingChange | RefuseRingChange | AmendRing | AskRing | AdoptRing | AcknowledgeRing | ClaimRing | PromiseRing;

export interface ProposeRingChange {
  readonly kind: 'ProposeRingChange';
  readonly change: RingChange;
}

export interface RefuseRingChange {
  readonly kind: 'RefuseRingChange';
  readonly change: RingChange;
  readonly reason: Reason;
}

/** Asks the claimant to reject all data from the nodes that the first `expire` ring changes removed. */
export interface AmendRing {
  readonly kind: 'AmendRing';
  readonly expire: number;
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
  /** False if the sender's disk was lost or is full, or it has promised a higher term. It then does not count. */
  readonly voting: boolean;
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
  /** The sender's incarnation. If the sender restarts, it may have lost this promise with its disk. */
  readonly incarnation: number;
  /** For each node to which the sender has made a promise, that node's incarnation at the time. */
  readonly incarnations: Incarnations;
  readonly ring: RingConfiguration;
}
