// The user's own keys, which are those of requests that are neither traffic nor sample writes, and a node that has them.
import type { NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { isSampleRequest } from '#simulator/trace/facts/sample-writes.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';

/** As many as an inspection of an engine looks up. */
const MAX_KEYS = 16;

const userRequests = ({ requests }: ClusterView): readonly RequestView[] =>
  [...requests.recent.values()].filter((each) => !isLoadRequest(each.request) && !isSampleRequest(each));

/** Returns the user's latest keys, newest first. */
export const userKeys = (view: ClusterView): readonly string[] =>
  [
    ...new Set(
      userRequests(view)
        .map(({ key }) => key)
        .reverse(),
    ),
  ].slice(0, MAX_KEYS);

interface Cluster {
  readonly view: ClusterView;
  readonly nodes: readonly NodeId[];
  readonly settings: Settings;
}

/**
 * Starts at the first node, and goes through the user's requests and then the selected key. It moves only for a key of
 * which its node is no replica, and then to the replica that has had the most requests. A selected key without a value
 * may be half typed, and moves nothing.
 */
export function steadyReplica({ view, nodes, settings }: Cluster, key: string | undefined): NodeId | undefined {
  const replicasOf = (name: string) => preferenceListOf(settings, name, view.ring.changes);
  // A request knows its replicas, which saves hashing its key, unless the ring has changed since.
  const lists = userRequests(view).map(({ key, preference }) =>
    preference.length > 0 && view.ring.changes.length === 0 ? preference : replicasOf(key),
  );
  if (key !== undefined && view.versions.has(key)) lists.push(replicasOf(key));

  let [node] = nodes;
  const counts = new Map<NodeId, number>();
  const countOf = (replica: NodeId) => counts.get(replica) ?? 0;
  for (const replicas of lists) {
    if (node === undefined || !replicas.includes(node)) node = replicas.toSorted((a, b) => countOf(b) - countOf(a))[0];
    for (const replica of replicas) counts.set(replica, countOf(replica) + 1);
  }
  return node;
}
