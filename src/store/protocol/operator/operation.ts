// The operations that an operator can request of a node, as with Cassandra's nodetool, and their outcomes.
import type { NodeId, RequestId } from '#base/ids.ts';

/** `operation` is the request's ID, such as `op1`. `subject` is the node that performs it. */
export type OperatorRequest = { readonly operation: RequestId; readonly subject: NodeId } & (
  | { readonly action: 'flush' | 'compact' }
  | { readonly action: 'repair'; readonly peer: NodeId }
);

export type RepairRequest = Extract<OperatorRequest, { action: 'repair' }>;

export type OperatorOutcome =
  | 'ok'
  /** The memtable is empty, or the two nodes replicate no common range. */
  | 'nothing-to-do'
  | 'node-down'
  /** The node stopped, or the page was reloaded, before the operation ended. */
  | 'interrupted'
  | 'disk-full'
  /** A compaction found a corrupt block, and left its inputs unchanged. */
  | 'corrupt'
  /** The peer of a repair did not respond. */
  | 'silent'
  /** The peer of a repair has another ring, or the ring changed meanwhile. */
  | 'other-ring';

/** The sums over the rounds of one repair. */
export interface RepairTotals {
  /** The number of ranges that were compared to the end. */
  readonly ranges: number;
  /** The number of keys that changed on the node. */
  readonly repairedHere: number;
  /** The number of keys that changed on its peer. */
  readonly repairedThere: number;
}

/** The lab emits it for `node-down` and `interrupted`, and the node otherwise. */
export type OperationEnded = OperatorRequest & {
  readonly kind: 'OperationEnded';
  readonly outcome: OperatorOutcome;
  /** Set for a repair that began, unless it was interrupted. */
  readonly totals?: RepairTotals;
};

export const operationEnded = (
  request: OperatorRequest,
  outcome: OperatorOutcome,
  totals?: RepairTotals,
): OperationEnded => ({ kind: 'OperationEnded', ...request, outcome, ...(totals && { totals }) });
