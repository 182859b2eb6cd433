// Changes the sides of a partition with heals and cuts at one lab time.
import type { NodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { type Sides, sidesOf } from '#simulator/trace/facts/partition.ts';
import { checkPartitionSize } from './partition-limit';

/** Each link is healed by a command of its own. If more would be needed, one command heals the whole network. */
const MAX_SINGLE_HEALS = 2000;

/**
 * Makes these the only sides: cuts the links between them, and heals those that split one. Other cuts stay. Nodes that
 * are in no side join the last.
 */
export async function changeSides(lab: ObservableLab, sides: Sides): Promise<void> {
  const view = lab.trace.latest();
  checkPartitionSize(view.nodes.size, sides);

  const splitting = sides.flatMap((side) => linksAcross(sidesOf(side, view)));
  // The heals go first, so that the story never sees a node that has left one side and not yet joined the other.
  const heals = splitting.length > MAX_SINGLE_HEALS ? [lab.heal()] : splitting.map(([a, b]) => lab.heal(a, b));
  await Promise.all([...heals, sides.length > 1 && lab.partition(sides.slice(0, -1))]);
}

const linksAcross = (groups: Sides): readonly (readonly [NodeId, NodeId])[] =>
  groups.flatMap((group, i) => {
    const later = groups.slice(i + 1).flat();
    return group.flatMap((a) => later.map((b) => [a, b] as const));
  });

/** Returns the present sides, after `node` has moved to that of `peer`. */
export function sidesAfterMove(lab: ObservableLab, node: NodeId, peer: NodeId): Sides {
  const view = lab.trace.latest();
  return sidesOf([...view.nodes.keys()], view)
    .map((side) => [...side.filter((each) => each !== node), ...(side.includes(peer) ? [node] : [])])
    .filter(({ length }) => length > 0);
}
