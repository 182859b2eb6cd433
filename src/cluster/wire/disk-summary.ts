// The metadata read from a stopped node's disk when a cluster is resumed.
import type { NodeId } from '../../base/ids';
import type { RingChange, RingConfiguration } from '../../protocol/ring/configuration';
import type { Watermark } from './watermark';

export interface DiskSummary {
  readonly node: NodeId;
  /** Undefined if the disk is empty, corrupt, or imported but not yet used. */
  readonly incarnation: number | undefined;
  /** The node's ring; undefined for the initial one. */
  readonly ring: RingConfiguration | undefined;
  /**
   * Ring changes (including its own join) that the node has not yet delivered to the claimant, who coordinates them.
   */
  readonly proposals: readonly RingChange[];
  /** How far the node had run at its last commit. Undefined on disks from older releases. */
  readonly reach: Watermark | undefined;
}
