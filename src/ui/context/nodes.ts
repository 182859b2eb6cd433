// Node lists for the live cluster and the displayed time, and colour indexes that stay stable as nodes join and leave.
import { useMemo } from 'react';
import { type NodeId, nodeId } from '../../base/ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import type { ClusterView } from '../../trace/views/views';
import { useLab, useViewSelector } from './lab-context';

/** Returns a view's nodes, including joining and leaving ones. Before the first event, returns the configured nodes. */
export const nodesInView = (view: ClusterView, lab: ObservableLab): readonly NodeId[] =>
  view.nodes.size > 0 ? [...view.nodes.keys()] : lab.config.nodes.map(({ id }) => id);

export const currentNodes = (lab: ObservableLab): readonly NodeId[] => nodesInView(lab.trace.latest(), lab);

/** Returns the node's colour index, or -1 if it has none. */
export function colourIndexOf(lab: ObservableLab, node: string): number {
  const numbers: ReadonlyMap<string, number> = lab.trace.latest().cluster.numbers;
  if (numbers.size === 0) return lab.config.nodes.findIndex(({ id }) => id === node);
  return numbers.get(node) ?? colourIndexFromName(node);
}

/** Derives a colour index from the node's name (`n3` → 2). Used for nodes that left before the last page load. */
const colourIndexFromName = (node: string): number => Number(/^n(\d+)$/.exec(node)?.[1] ?? 0) - 1;

/** Returns the nodes at the displayed time. The array keeps its identity until membership changes. */
export function useNodes(): readonly NodeId[] {
  const lab = useLab();
  const names = useViewSelector(({ view }) => nodesInView(view, lab).join(' ')); // node ids contain no spaces
  return useMemo(() => (names === '' ? [] : names.split(' ').map(nodeId)), [names]);
}
