// The nodes that take part in a request.
import type { NodeId } from '../../../../base/ids';
import { answeredInTime } from '../../../../trace/facts/replicas';
import type { ClusterView, RequestView } from '../../../../trace/views/views';

export interface Participation {
  readonly state: 'waiting' | 'acknowledged' | 'timed-out' | 'refused' | 'skipped';
  readonly standsInFor: NodeId | undefined;
}

export function participantsOf(request: RequestView | undefined): ReadonlyMap<NodeId, Participation> {
  const parts = new Map<NodeId, Participation>();
  if (request === undefined) return parts;
  for (const target of request.targets) parts.set(target.node, { state: 'waiting', standsInFor: target.standsInFor });
  for (const replica of request.replicas)
    parts.set(replica.node, { state: replica.state, standsInFor: replica.standsInFor });
  // Once a request is closed, stop showing replicas as awaited, even if the coordinator crashed before they responded.
  if (request.closedAt !== undefined)
    for (const [node, { state }] of parts) if (state === 'waiting') parts.delete(node);
  return parts;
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
