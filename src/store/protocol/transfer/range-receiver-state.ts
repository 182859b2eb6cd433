// A new owner's progress in receiving its ranges during a ring change (range-receiver.ts).

import type { LabTime, NodeId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { Gain } from '../ring/moves';

export interface RangeStream {
  readonly source: NodeId;
  /** The stream's cursor: the last key that this node has stored durably. */
  after: string;
  keys: number;
  bytes: number;
  /** True once the last batch has arrived. `state` becomes `complete` when that batch is persisted. */
  ended: boolean;
  /** The disk error that prevented the source from sending some keys. */
  damage: Reason | undefined;
  state: 'open' | 'complete' | 'unreadable';
  /** True while a batch is requested or being stored. */
  isBatchPending: boolean;
  /** The number of received batches that are being merged, including duplicates. */
  copiesInProgress: number;
  hasTracedStart: boolean;
}

export interface RangeTransfer {
  /** Identifies the ring change: the ring version at which the change began. */
  readonly since: string;
  readonly gain: Gain;
  /** When the transfer began. The transfer must restart if this node has lost data since then (amnesia.ts). */
  readonly begunAt: LabTime;
  readonly streams: ReadonlyMap<NodeId, RangeStream>;
  /** True once this node has enough data for the ring change to complete. */
  received: boolean;
}
