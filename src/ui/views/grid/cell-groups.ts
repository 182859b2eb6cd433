// Groups the grid's cells by the side of a partition, or else by region.
import { useMemo } from 'react';
import type { NodeId } from '../../../base/ids';
import { nodesOfDatacenter } from '../../../trace/facts/datacenters';
import { MAX_LINKS } from '../../../trace/projections/links';
import type { ClusterView } from '../../../trace/views/views';
import { useNodes } from '../../context/nodes';
import { countText } from '../../format/numbers';
import { datacenterNames } from '../../selectors/datacenters';
import type { NodeGroup } from '../ring/geometry/node-groups';
import { partitionSides } from '../ring/scene/partition-sides';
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
  const { cut } = view.links;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the view changes in place, and these stand for its cuts
  return useMemo(() => groupingOf(nodes, view), [nodes, cut.size, cut.values().next().value?.since]);
}

function groupingOf(nodes: readonly NodeId[], view: ClusterView): Grouping {
  const isOverLimit = view.links.cut.size >= MAX_LINKS;
  const sides = isOverLimit ? [] : partitionSides(nodes, view);
  const named = sides.length > 0 ? sides : regionsOf(view);
  const note = isOverLimit ? 'Too many links are cut to show the sides' : undefined;
  if (named.length < 2) return { nodes, sides, groups: [{ title: note, nodes }] };

  const rest = named.slice(MAX_GROUPS).flatMap((group) => group.nodes);
  const groups = [...named.slice(0, MAX_GROUPS), { name: 'Others', nodes: rest }]
    .filter((group) => group.nodes.length > 0)
    .map((group) => ({ title: `${group.name}: ${countText(group.nodes.length, 'node')}`, nodes: group.nodes }));
  return { nodes, sides, groups: note === undefined ? groups : [{ title: note, nodes: [] }, ...groups] };
}

function regionsOf(view: ClusterView) {
  const { settings } = view.cluster;
  return (settings ? datacenterNames(settings) : []).map((name) => ({ name, nodes: nodesOfDatacenter(view, name) }));
}
