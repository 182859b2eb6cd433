// Groups the grid's cells by the side of a partition, or else by region.
import { useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { nodesOfDatacenter } from '#simulator/trace/facts/datacenters.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { useNodes } from '../../context/nodes';
import { datacenterNames } from '../../selectors/datacenters';
import { partitionSides } from '../network/scene/partition-sides';
import type { NodeGroup } from '../picture/geometry/node-groups';
import { useStableValue } from '../picture/use-stable-value';
import type { CellGroup } from './grid-layout';

export interface Grouping {
  readonly nodes: readonly NodeId[];
  readonly groups: readonly CellGroup[];
  /** Empty unless the network is partitioned. */
  readonly sides: readonly NodeGroup[];
}

/** Further groups share the last block, because their headings would leave no room for cells. */
const MAX_GROUPS = 6;

export function useGrouping(view: ClusterView): Grouping {
  const nodes = useNodes();
  const sides = useStableValue(partitionSides(nodes, view));
  const regions = useStableValue(regionsOf(view));
  return useMemo(
    () => ({ nodes, sides, groups: groupsOf(nodes, sides.length > 0 ? sides : regions) }),
    [nodes, sides, regions],
  );
}

function groupsOf(nodes: readonly NodeId[], named: readonly Pick<NodeGroup, 'name' | 'nodes'>[]): readonly CellGroup[] {
  if (named.length < 2) return [{ title: undefined, nodes }];

  const rest = named.slice(MAX_GROUPS).flatMap((group) => group.nodes);
  return [...named.slice(0, MAX_GROUPS), { name: 'Others', nodes: rest }]
    .filter((group) => group.nodes.length > 0)
    .map((group) => ({ title: `${group.name}: ${countOf(group.nodes.length, 'node')}`, nodes: group.nodes }));
}

function regionsOf(view: ClusterView) {
  const { settings } = view.cluster;
  return (settings ? datacenterNames(settings) : []).map((name) => ({ name, nodes: nodesOfDatacenter(view, name) }));
}
