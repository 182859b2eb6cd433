// Defines the cluster state that survives a reload, apart from the nodes' disks. The journal stores it, and resume.ts
// reconciles it with the disks.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { JoinSpec } from '#store/protocol/membership/ring-state.ts';
import type { OperatorRequest } from '#store/protocol/operator/operation.ts';
import type { KnownRing, RingChange } from '#store/protocol/ring/configuration.ts';
import type { DiskLatency } from '#store/protocol/settings.ts';
import type { LinkChange } from '../../wire/link';
import type { NodeClock } from '../../wire/node-clock';

export interface ClusterSnapshot {
  /** The latest session number, starting at 1. */
  readonly session: number;
  /** All events before this time have been processed. */
  readonly at: LabTime;
  /** The nodes, in the order that breaks ties between simultaneous events. */
  readonly hosts: readonly HostSnapshot[];
  /** Network links whose state differs from the cluster's settings. */
  readonly links: readonly LinkChange[];
  /** The newest known ring; undefined for the initial one. */
  readonly ring: KnownRing | undefined;
  /** The ring of the last recovery without a majority, which every node gets when it starts. */
  readonly recovery?: KnownRing | undefined;
  /** The highest term of any election; absent unless it exceeds the ring's term. */
  readonly highestTerm?: number | undefined;
  /** Requested ring changes that were not rejected. */
  readonly asked: readonly RingChange[];
  /** The flushes, compactions and repairs that have not ended; absent if there are none. */
  readonly operations?: readonly OperatorRequest[] | undefined;
  /** Number of bit flips so far, so that the next `FlipBit` command corrupts a different bit. */
  readonly flips: number;
}

export interface HostSnapshot {
  readonly node: NodeId;
  /** `up`: running or about to restart. `left`: an original member of the cluster that was permanently removed. */
  readonly state: 'up' | 'paused' | 'down' | 'left';
  /** The highest incarnation issued to or reported by the node. */
  readonly incarnation: number;
  /** Whether the node has ever written to its disk. If so, an empty disk means data loss. */
  readonly hasStored: boolean;
  /** Whether the node has lost data that is not yet known to be restored (data-loss-tracker.ts). */
  readonly hasLostData: boolean;
  /** Set if the user forced the node's removal by requesting it twice, and so accepted the loss of its data. */
  readonly isAbandoned?: true | undefined;
  /** The node's disk latency; undefined if the cluster's default applies. */
  readonly disk: DiskLatency | undefined;
  /** The offset and drift of the node's clock; undefined if it has neither. */
  readonly clock: NodeClock | undefined;
  /** Set for a node added after the cluster was created. */
  readonly joining: JoinSpec | undefined;
}

export const newHostSnapshot = (node: NodeId, joining?: JoinSpec): HostSnapshot => ({
  node,
  state: 'up',
  incarnation: 0,
  hasStored: false,
  hasLostData: false,
  disk: undefined,
  clock: undefined,
  joining,
});
