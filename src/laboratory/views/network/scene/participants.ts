// The nodes that take part in a request.
import type { NodeId } from '#base/ids.ts';
import { answeredInTime } from '#simulator/trace/facts/replicas.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';

/** A closed request awaits no replica, even if its coordinator crashed before they responded. */
export function participantsOf(request: RequestView | undefined): ReadonlySet<NodeId> {
  if (request === undefined) return new Set();

  const { targets, replicas, closedAt } = request;
  const isAwaited = (node: NodeId) =>
    (replicas.findLast((each) => each.node === node)?.state ?? 'waiting') === 'waiting';
  const nodes = [...targets, ...replicas].map(({ node }) => node);
  return new Set(closedAt === undefined ? nodes : nodes.filter((node) => !isAwaited(node)));
}

/** The nodes whose responses decided a request. */
export interface Quorum {
  readonly op: 'read' | 'write';
  readonly nodes: readonly NodeId[];
}

/** Returns the quorums of the key's latest write, once it has succeeded, and of the latest successful read after it. */
export function latestQuorums({ requests }: ClusterView, key: string | undefined): readonly Quorum[] {
  const sent = [...requests.recent.values()].filter((request) => request.key === key);
  const write = sent.findLast(({ op }) => op !== 'get');
  if (write !== undefined && write.outcome !== 'ok') return [];
  const done = sent.filter(({ outcome }) => outcome === 'ok');
  const writeIndex = done.findLastIndex(({ op }) => op !== 'get');
  const latest = [done[writeIndex], done.slice(writeIndex + 1).at(-1)];
  return latest.flatMap((request) =>
    request === undefined
      ? []
      : {
          op: request.op === 'get' ? 'read' : 'write',
          nodes: request.replicas.filter((replica) => answeredInTime(request, replica)).map(({ node }) => node),
        },
  );
}
