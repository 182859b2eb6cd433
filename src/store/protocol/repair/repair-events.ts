// Trace events for anti-entropy and tombstone purging.
import type { NodeId } from '#base/ids.ts';
import type { Dot } from '../versions/clock';
import type { RoundOutcome } from './anti-entropy-state';
import type { ComparedNode, DifferingKey } from './comparison';

export interface RoundFields {
  readonly round: string;
  readonly peer: NodeId;
  /** The range's name, which is its sorted home replicas: `n1,n2,n4`. */
  readonly range: string;
  /** Set for a round of an operator's repair. Scheduled rounds omit it. */
  readonly requested?: true;
}

export type RepairEvent =
  | (RoundFields & {
      readonly kind: 'AntiEntropyStarted';
      /** The number of keys that this node holds in the range. */
      readonly keys: number;
      readonly buckets: number;
    })
  | (RoundFields & {
      readonly kind: 'MerkleLevelCompared';
      /** The tree level: 0 is the root, and the last level's nodes are the buckets. */
      readonly level: number;
      readonly nodes: readonly ComparedNode[];
    })
  | (RoundFields & {
      readonly kind: 'BucketsExchanged';
      readonly buckets: readonly number[];
      /** The number of keys that the two sides together listed with their digests. */
      readonly keys: number;
      readonly differing: readonly DifferingKey[];
    })
  | (RoundFields & {
      readonly kind: 'AntiEntropyEnded';
      readonly outcome: RoundOutcome;
      readonly repairedHere: number;
      readonly repairedThere: number;
      /** The number of tree nodes compared. */
      readonly hashes: number;
      /** The number of keys listed. */
      readonly keys: number;
      /** The estimated bytes sent by both sides. */
      readonly sentBytes: number;
      /** The bytes needed to send the whole range once. */
      readonly fullCopyBytes: number;
    })
  | {
      readonly kind: 'TombstoneReaped';
      readonly key: string;
      readonly dots: readonly Dot[];
      readonly because: 'confirmed' | 'grace-only';
    }
  /** Deleted versions reappeared after this node or an earlier owner purged their tombstone. */
  | { readonly kind: 'KeyResurrected'; readonly key: string; readonly dots: readonly Dot[]; readonly reapedAt: number };
