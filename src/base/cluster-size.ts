// The largest cluster, and the size above which gossip, playback and the pictures work differently.

export const MAX_CLUSTER_NODES = 10_000;

/** In a cluster of up to this size, every node monitors every other node, and gossip carries the whole table. */
export const MAX_SMALL_CLUSTER_SIZE = 64;

export const isLargeCluster = (nodeCount: number): boolean => nodeCount > MAX_SMALL_CLUSTER_SIZE;
