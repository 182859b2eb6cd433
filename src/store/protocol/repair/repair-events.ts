// Trace events for anti-entropy and tombstone purging.
import type { NodeId } from '#base/ids.ts';
import type { Dot } from '../versions/clock';
import type { ComparedNode, DifferingKey } from './comparison';

export type RepairEvent =
  | {
      readonly kind: 'AntiEntropyStarted';
      readonly round: string;
      readonly peer: NodeId;
      /** The range's name, which is its sorted home replicas: `n1,n2,n4`. */
      readonly range: string;
      /** The number of keys that this node holds in the range. */
      readonly keys: number;
      readonly buckets: number;
    }
  | {
      readonly kind: 'MerkleLevelCompared';
      readonly round: string;
      readonly peer: NodeId;
      readonly range: string;
      /** The tree level: 0 is the root, and the last level's nodes are the buckets. */
      readonly level: number;
      readonly nodes: readonly ComparedNode[];
    }
  | {
      readonly kind: 'BucketsExchanged';
      readonly round: string;
      readonly peer: NodeId;
      readonly range: string;
      readonly buckets: readonly number[];
      /** The number of keys that the two sides together listed with their digests. */
      readonly keys: number;
      readonly differing: readonly DifferingKey[];
    }
  | {
      readonly kind: 'AntiEntropyEnded';
      readonly round: string;
      readonly peer: NodeId;
      readonly range: string;
      /** `agreed`: the roots matched. `silent`: the peer timed out. `other-ring`: the ring differs or has changed. */
      readonly outcome: 'agreed' | 'exchanged' | 'silent' | 'other-ring';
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
    }
  | {
      readonly kind: 'TombstoneReaped';
      readonly key: string;
      readonly dots: readonly Dot[];
      readonly because: 'confirmed' | 'grace-only';
    }
  /** Deleted versions reappeared after this node or an earlier owner purged their tombstone. */
  | { readonly kind: 'KeyResurrected'; readonly key: string; readonly dots: readonly Dot[]; readonly reapedAt: number };
