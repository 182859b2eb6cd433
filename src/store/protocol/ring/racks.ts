// Rack-aware preference lists: replicas go to distinct racks where possible (rule 4).
import type { NodeId } from '#base/ids.ts';
import type { NodeSettings } from '../settings';

/** Moves the first node of each rack to the front, keeping ring order. A node without a rack is its own rack. */
export function distinctRacksFirst(
  ringOrder: readonly NodeId[],
  rackOf: ReadonlyMap<NodeId, string>,
): readonly NodeId[] {
  if (rackOf.size === 0) return ringOrder;
  const taken = new Set<string>();
  const first: NodeId[] = [];
  const skipped: NodeId[] = [];
  for (const node of ringOrder) {
    const rack = rackOf.get(node);
    if (rack !== undefined && taken.has(rack)) skipped.push(node);
    else first.push(node);
    if (rack !== undefined) taken.add(rack);
  }
  return [...first, ...skipped];
}

export const racksOf = (nodes: readonly NodeSettings[]): ReadonlyMap<NodeId, string> =>
  new Map(nodes.flatMap(({ id, rack }) => (rack === undefined ? [] : [[id, rack] as const])));
