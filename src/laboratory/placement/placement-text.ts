// Text for the placement comparison.

import { countOf } from '#base/text/count-of.ts';
import type { PlacementComparison, PlacementStats } from '#simulator/analysis/placement/compare-placements.ts';
import type { PlacementStep } from '#simulator/analysis/placement/hypothetical-cluster.ts';

export function placementTitle({ placement, ring }: PlacementStats, { cluster }: PlacementComparison): string {
  switch (placement) {
    case 'modulo':
      return `hash mod ${ring.tokens.length}`;
    case 'consistent-hash':
      return 'one token per node';
    case 'virtual-nodes':
      return `${countOf(cluster.tokensPerNode, 'token')} per node`;
    case 'equal-partitions':
      return countOf(cluster.partitions, 'equal partition');
  }
}

/** Describes the most recent change, for the caption above the rings. */
export function describePlacementChange(step: PlacementStep | undefined, { cluster }: PlacementComparison): string {
  switch (step?.do) {
    case undefined:
      return 'Add or remove a node, or change its capacity, to see which keys move.';
    case 'add':
      return `${cluster.members.at(-1)?.id} has joined. Keys that moved are drawn closer to the centre.`;
    case 'remove':
      return `${step.node} has left. Keys that moved are drawn closer to the centre.`;
    case 'weigh':
      return `${step.node} has capacity ${step.capacity}. Keys that moved are drawn closer to the centre.`;
    case 'tokens':
      return `With virtual nodes, each node has ${countOf(step.perNode, 'token')} per unit of capacity. Keys that moved are drawn closer to the centre.`;
    case 'partitions':
      return `With equal partitions, the ring has ${step.count} ranges. Keys that moved are drawn closer to the centre.`;
  }
}

/** Returns text such as `81 % of the keys · busiest node 1.12× the mean`. */
export function movementAndBalanceText({ moved, peak, loads, keys }: PlacementStats): string {
  const share = keys.length === 0 ? 0 : Math.round((100 * moved) / keys.length);
  const isWeighted = loads.some(({ capacity }) => capacity > 1);
  const busiest = isWeighted ? 'highest load per capacity' : 'busiest node';
  return `${share}\u00a0% of the keys · ${busiest} ${peak.toFixed(2)}× the mean`;
}
