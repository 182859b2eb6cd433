// How the stored keys are divided among the nodes, for lessons about balance.
import type { NodeId } from '#base/ids.ts';
import type { KeyDot } from './use-network-scene';

export interface KeyLoad {
  readonly keys: number;
  /** The most keys that a node can own without being overloaded. */
  readonly limit: number;
  /** The keys of all nodes. */
  readonly total: number;
}

/** A node is overloaded above this percentage of an equal share. */
const OVERLOAD_PERCENT = 140;

export const keyLoadOf = (dots: readonly KeyDot[], node: NodeId, nodeCount: number): KeyLoad => ({
  keys: dots.filter(({ owner }) => owner === node).length,
  limit: Math.ceil((OVERLOAD_PERCENT * dots.length) / nodeCount / 100),
  total: dots.length,
});
