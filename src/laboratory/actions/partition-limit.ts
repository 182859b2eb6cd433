// Keeps the page's controls from making a partition that would exhaust the tab's memory. The API has no such limit.
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';

/** Each direction of a cut link is an event. This allows any partition of 1,000 nodes. */
const MAX_DIRECTIONS = 1_000_000;

/** Throws LabError `bad-partition` if the groups cut too many links. Nodes in no group form one extra group. */
export function checkPartitionSize(nodeCount: number, groups: readonly (readonly NodeId[])[]): void {
  const sizes = [...groups.map(({ length }) => length), nodeCount - groups.flat().length];
  const directions = sizes.reduce((sum, size) => sum + size * (nodeCount - size), 0);
  if (directions <= MAX_DIRECTIONS) return;

  // Solves 2 × size × (nodeCount − size) = MAX_DIRECTIONS. Without a solution, any two sides fit.
  const largestSide = Math.floor((nodeCount - Math.sqrt(Math.max(0, nodeCount ** 2 - 2 * MAX_DIRECTIONS))) / 2);
  throw new LabError(
    'bad-partition',
    `This partition cuts too many links for the page. Cut off one group of at most ${countOf(largestSide, 'node')}, or crash the nodes instead.`,
  );
}
