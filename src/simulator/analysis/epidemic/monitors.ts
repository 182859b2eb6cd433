// Finds the nodes that follow a node's heartbeat in a large cluster (rule 22). No event names them before it fails.
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { tokenOf } from '#store/protocol/ring/ring.ts';
import { isDown } from '../../trace/facts/faults';
import type { ClusterView } from '../../trace/views/views';

const circles = new WeakMap<readonly NodeId[], readonly NodeId[]>();

/** Skips nodes that are down, as the protocol does once they are marked down. */
export function monitorsOf(subject: NodeId, nodes: readonly NodeId[], view: ClusterView): readonly NodeId[] {
  const circle = getOrInsert(circles, nodes, () =>
    nodes
      .map((node) => ({ node, hash: tokenOf(node) }))
      .sort((a, b) => Number(a.hash - b.hash))
      .map(({ node }) => node),
  );

  const place = circle.indexOf(subject);
  const successors = [...circle.slice(place + 1), ...circle.slice(0, place)];
  return successors.filter((node) => !isDown(view, node)).slice(0, (view.cluster.settings?.confirmations ?? 0) + 2);
}
