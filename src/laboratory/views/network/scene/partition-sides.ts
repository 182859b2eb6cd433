// Names the sides of a network partition.

import type { NodeId } from '#base/ids.ts';
import { sidesOf } from '#simulator/trace/facts/partition.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { NodeGroup } from '../../picture/geometry/node-groups';

/** Returns the sides in the order of their first nodes, or none if the cuts leave the cluster connected. */
export function partitionSides(nodes: readonly NodeId[], view: ClusterView): readonly NodeGroup[] {
  const sides = sidesOf(nodes, view);
  return sides.map((side, i) => {
    const shortName = sides.length > 26 ? String(i + 1) : String.fromCharCode(65 + i);
    return { name: `Side ${shortName}`, shortName, nodes: side };
  });
}
