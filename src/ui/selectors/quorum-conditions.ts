// The conditions that a request's responses must meet, from its own quorum levels or the cluster's.
import type { NodeId } from '../../base/ids';
import { countsOnlyHomeReplicas, resolveQuorum } from '../../lab/settings/quorum-queries';
import type { ClusterView, RequestView } from '../../trace/views/views';

interface Condition {
  readonly needed: number;
  readonly dc?: string | undefined;
  /** Whether a response from this node counts towards `needed`. */
  readonly counts: (node: NodeId) => boolean;
}

/** Returns the quorum conditions that the request must meet. The node `via` determines the local datacenter. */
export function quorumConditionsOf(request: RequestView, view: ClusterView, via = request.via): readonly Condition[] {
  const { op, quorum, preference } = request;
  const { settings } = view.cluster;
  if (quorum === undefined || settings === undefined || via === 'lab')
    return [{ needed: request.needed, counts: () => true }];
  const dcOf = (node: NodeId) => view.nodes.get(node)?.dc;
  return resolveQuorum(settings, op, quorum, dcOf(via)).conditions.map(({ needed, dc, option }) => ({
    needed,
    dc,
    counts: (node) =>
      (dc === undefined || dcOf(node) === dc) && (!countsOnlyHomeReplicas(option) || preference.includes(node)),
  }));
}

export const isConditionMetBy = ({ needed, counts }: Condition, nodes: Iterable<NodeId>): boolean =>
  [...nodes].filter(counts).length >= needed;
