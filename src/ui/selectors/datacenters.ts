// The datacenters of a cluster, their nodes and their faults.
import type { NodeId } from '../../base/ids';
import type { Settings } from '../../trace/events/event';
import type { ClusterView } from '../../trace/views/views';

export const datacenterNames = ({ replicasPerDc = {} }: Pick<Settings, 'replicasPerDc'>): readonly string[] =>
  Object.keys(replicasPerDc);

export const nodesOfDatacenter = ({ nodes }: ClusterView, dc: string): readonly NodeId[] =>
  [...nodes.keys()].filter((node) => nodes.get(node)?.dc === dc);

export const hasLiveNode = (view: ClusterView, dc: string): boolean =>
  nodesOfDatacenter(view, dc).some((node) => view.nodes.get(node)?.state === 'live');

/** Whether every link between `dc` and the other datacenters is cut in both directions. */
export function isDatacenterIsolated(view: ClusterView, dc: string): boolean {
  const { cut } = view.links;
  const inside = nodesOfDatacenter(view, dc);
  const outside = [...view.nodes.keys()].filter((node) => !inside.includes(node));
  return outside.length > 0 && inside.every((a) => outside.every((b) => cut.has(`${a}>${b}`) && cut.has(`${b}>${a}`)));
}
