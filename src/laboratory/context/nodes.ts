// Node lists for the live cluster and the displayed time, and colour indexes that stay stable as nodes join and leave.
import type { NodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { nodesRemovedBy } from '#simulator/trace/projections/ring.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { ViewSource } from '../playback/view-source';
import { useLab, useViewSelector, useViewSource } from './lab-context';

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
  const source = useViewSource();
  return useViewSelector(() => nodeListsOf(source, lab)[withRemoved ? 'hosts' : 'nodes']);
}

interface NodeLists {
  /** Differs whenever the lists may. It is computed without visiting every node, of which there can be 10,000. */
  readonly membership: string;
  readonly hosts: readonly NodeId[];
  readonly nodes: readonly NodeId[];
}

const latestLists = new WeakMap<ViewSource, NodeLists>();

function nodeListsOf(source: ViewSource, lab: ObservableLab): NodeLists {
  const { view } = source.snapshot();
  const removed = [...nodesRemovedBy(view.ring.changes)].map((node) => [node, view.nodes.get(node)?.state]);
  const membership = [view.cluster.session, view.cluster.numbers.size, view.nodes.size, removed].join();
  const before = latestLists.get(source);
  if (before?.membership === membership) return before;

  const lists = {
    membership,
    hosts: reuseIfEqual(before?.hosts, hostsInView(view, lab)),
    nodes: reuseIfEqual(before?.nodes, nodesInView(view, lab)),
  };
  latestLists.set(source, lists);
  return lists;
}

const reuseIfEqual = (before: readonly NodeId[] | undefined, now: readonly NodeId[]): readonly NodeId[] =>
  before?.length === now.length && before.every((node, i) => node === now[i]) ? before : now;
