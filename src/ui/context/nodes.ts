// Node lists for the live cluster and the displayed time, and colour indexes that stay stable as nodes join and leave.
import { useMemo } from 'react';
import { type NodeId, nodeId } from '../../base/ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import { nodesRemovedBy } from '../../trace/projections/ring';
import type { ClusterView } from '../../trace/views/views';
import { useLab, useViewSelector } from './lab-context';

/** Returns every node of a view, including removed ones. Before the first event, returns the configured nodes. */
const hostsInView = (view: ClusterView, lab: ObservableLab): readonly NodeId[] =>
  view.nodes.size > 0 ? [...view.nodes.keys()] : lab.config.nodes.map(({ id }) => id);

/** Returns the cluster's nodes, including joining and leaving ones, but not those removed or replaced while down. */
export function nodesInView(view: ClusterView, lab: ObservableLab): readonly NodeId[] {
  const removed = nodesRemovedBy(view.ring.changes);
  return hostsInView(view, lab).filter((node) => !removed.has(node) || view.nodes.get(node)?.state === 'live');
}

export const currentNodes = (lab: ObservableLab): readonly NodeId[] => nodesInView(lab.trace.latest(), lab);

/** Returns the node's colour index, or -1 if it has none. */
export function colourIndexOf(lab: ObservableLab, node: string): number {
  const numbers: ReadonlyMap<string, number> = lab.trace.latest().cluster.numbers;
  if (numbers.size === 0) return lab.config.nodes.findIndex(({ id }) => id === node);
  return numbers.get(node) ?? colourIndexFromName(node);
}

/** Derives a colour index from the node's name (`n3` → 2). Used for nodes that left before the last page load. */
const colourIndexFromName = (node: string): number => Number(/^n(\d+)$/.exec(node)?.[1] ?? 0) - 1;

/**
 * Returns the nodes at the displayed time. The array keeps its identity until membership changes. `withRemoved` adds
 * nodes that were removed while down, which can still be started to hand off their data.
 */
export function useNodes({ withRemoved = false } = {}): readonly NodeId[] {
  const lab = useLab();
  const names = useViewSelector(({ view }) => (withRemoved ? hostsInView : nodesInView)(view, lab).join(' ')); // node ids contain no spaces
  return useMemo(() => (names === '' ? [] : names.split(' ').map(nodeId)), [names]);
}
