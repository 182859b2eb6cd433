// The union of all inputs to the node state machine.

import type { NodeId, RequestId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { Message } from './messages';
import type { OperatorOutcome, OperatorRequest } from './operator/operation';
import type { QuorumOptions } from './quorum-levels';
import type { KnownRing, RingChange } from './ring/configuration';
import type { Value } from './value';
import type { Clock } from './versions/clock';

export type Input =
  | { readonly kind: 'Message'; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'Client'; readonly request: ClientRequest }
  /** The user requests a ring change through this node. */
  | { readonly kind: 'ChangeRing'; readonly change: RingChange }
  /** The user requests a flush, a compaction or a repair. */
  | { readonly kind: 'Operate'; readonly request: OperatorRequest }
  /** The unfinished ring changes that the user has requested through any node. Produces no outputs. */
  | {
      readonly kind: 'RingRequests';
      readonly requests: readonly RingChange[];
      readonly finalMembers: readonly NodeId[];
    }
  /** The lab has appointed a claimant, and restores this node's vote. Produces no outputs. */
  | { readonly kind: 'RecoverRing'; readonly recovery: KnownRing }
  | { readonly kind: 'Timer'; readonly timer: Timer }
  | { readonly kind: 'StorageDone'; readonly op: number; readonly result: StorageResult };

/** A client's get, put or delete. A write's causal context selects the versions that it replaces. */
export type ClientRequest<Context = Clock | undefined> = {
  readonly request: RequestId;
  readonly key: string;
  readonly client?: string | undefined;
  /** The per-request quorum; absent if the request uses the cluster's R or W. */
  readonly quorum?: QuorumOptions | undefined;
} & (
  | {
      readonly op: 'get';
      /** Waits for all reachable nodes instead of R (rule 21). */
      readonly all?: true;
    }
  | { readonly op: 'put'; readonly value: Value; readonly context: Context }
  | { readonly op: 'delete'; readonly context: Context }
);

/** Timers cannot be cancelled: one that is no longer wanted is ignored when it fires. */
export type Timer =
  | { readonly kind: 'GossipTick' }
  | { readonly kind: 'ReplicaTimeout'; readonly request: RequestId; readonly replica: NodeId }
  | { readonly kind: 'RequestTimeout'; readonly request: RequestId }
  /** Unlike a timer with a `request`, it also fires on a node where the request that it `serves` is not open. */
  | { readonly kind: 'ServiceTurn'; readonly ticket: number; readonly serves: RequestId | undefined }
  | { readonly kind: 'UtilisationTick' }
  | { readonly kind: 'HintTimeout'; readonly owner: NodeId; readonly key: string }
  | { readonly kind: 'AntiEntropyTick'; readonly number: number }
  | { readonly kind: 'RoundTimeout'; readonly round: string; readonly step: number }
  | { readonly kind: 'StreamTimeout'; readonly source: NodeId; readonly since: string; readonly after: string }
  | { readonly kind: 'HandOffTimeout'; readonly id: string }
  | {
      readonly kind: 'ReapingTimeout';
      readonly key: string;
      readonly number: number;
      readonly phase: 'confirm' | 'reap';
    };

export type StorageResult =
  | { readonly kind: 'Read'; readonly values: readonly (Uint8Array | undefined)[] }
  | {
      readonly kind: 'Scanned';
      readonly records: readonly StoredRecord[];
      /** The key after which the scan continues; undefined at the end. */
      readonly next: string | undefined;
      /** The errors for damaged parts that the scan skipped. Their records are missing from the result. */
      readonly damage: readonly Reason[];
    }
  | { readonly kind: 'Written' }
  | { readonly kind: 'Maintained'; readonly outcome: OperatorOutcome }
  | { readonly kind: 'Failed'; readonly code: string; readonly reason: Reason };

export interface StoredRecord {
  readonly key: string;
  readonly value: Uint8Array;
}
