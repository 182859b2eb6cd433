// Differences between two replicas, as reported in messages and trace events.

/** The hashes at one position in two Merkle trees: the first 16 hex digits, or `''` for an empty subtree. */
export interface ComparedNode {
  /** The zero-based index within the tree level. */
  readonly index: number;
  readonly mine: string;
  readonly theirs: string;
}

export interface DifferingKey {
  readonly key: string;
  /** `both` means that the two replicas hold different versions. */
  readonly heldBy: 'me' | 'peer' | 'both';
}

export interface MerkleNode {
  readonly index: number;
  readonly hash: Uint8Array | undefined;
}
