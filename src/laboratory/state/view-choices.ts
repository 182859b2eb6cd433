// What the user has chosen inside the Gossip and Merkle views. Like the selection, it decides what the story narrates.
import type { NodeId } from '#base/ids.ts';

/** Omitted fields are chosen automatically. */
export interface MerkleChoice {
  /** A round's id, or NOW to show the replicas' current state. */
  readonly round?: string;
  readonly range?: string;
  readonly pair?: readonly [NodeId, NodeId];
  readonly bucket?: number;
}

export const NOW = 'now';

export interface ViewChoices {
  /** An entry of a membership table: what `peer` knows of `node`. */
  readonly gossip?: { readonly node: NodeId; readonly peer: NodeId } | undefined;
  readonly merkle?: MerkleChoice | undefined;
}
