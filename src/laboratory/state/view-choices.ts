// What the user has chosen inside the Gossip and Merkle views. Like the selection, it decides what the story narrates.
import type { LabTime, NodeId } from '#base/ids.ts';

/** Omitted fields are chosen automatically. */
export interface MerkleChoice {
  /** A round's id, or NOW to show the replicas' current state. */
  readonly round?: string;
  readonly range?: string;
  readonly pair?: readonly [NodeId, NodeId];
  readonly bucket?: number;
}

export const NOW = 'now';

export interface GossipChoice {
  /** An entry of a membership table: what `peer` knows of `node`. It applies while `node` is selected. */
  readonly node?: NodeId;
  readonly peer?: NodeId;
  /** The first heartbeat that `node` raises from this time on is followed. */
  readonly since?: LabTime | undefined;
  /** Once no chosen heartbeat is followed, neither are those that the story picked up to this time. */
  readonly stoppedAt?: LabTime;
}

export interface ViewChoices {
  readonly gossip?: GossipChoice | undefined;
  readonly merkle?: MerkleChoice | undefined;
}
