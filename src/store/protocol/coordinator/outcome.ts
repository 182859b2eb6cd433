// Client operations and their outcomes.
import type { NodeId } from '#base/ids.ts';
import type { Value } from '../value';

export type Operation = 'put' | 'get' | 'delete';

/** `failed`: nothing was stored. `unknown`: the write may have taken effect (rule 16). */
export type Outcome = 'ok' | 'failed' | 'unknown';

/** Why a replica rejected a request: it is a fallback that cannot store the hint, or its disk or queue is full. */
export type RejectionCause = 'no-hint' | 'disk-full' | 'overloaded';

export interface ReplicaState {
  readonly node: NodeId;
  /**
   * `primary` is a home replica. `gainer` is a node that a pending ring change will make a home replica; its response
   * counts only towards strict quorums.
   */
  readonly role: 'primary' | 'fallback' | 'gainer';
  /** For a fallback: the home replica that it replaces. */
  readonly standsInFor: NodeId | undefined;
  readonly state: 'acknowledged' | 'waiting' | 'timed-out' | 'refused' | 'skipped';
}

/** The result of merging siblings with `conflicts: 'merge'`. An undefined value is a deletion. */
export interface MergedResponse {
  readonly value: Value | undefined;
}
