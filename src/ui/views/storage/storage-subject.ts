// Chooses the node and the read that the Storage view shows.
import type { NodeId } from '../../../base/ids';
import type { TracedRead } from '../../../trace/headlines/read-steps';
import { clientKeyOfRecord } from '../../../trace/headlines/record-text';
import type { ClusterView } from '../../../trace/views/views';

/** Returns the node's last storage read, but only if it served a client's get and nothing was written since. */
export function currentClientRead({ storage, requests }: ClusterView, node: NodeId): TracedRead | undefined {
  const { lastRead: read, isOpen } = storage.get(node) ?? {};
  if (read === undefined || read.isOutdated || !isOpen) return undefined;
  const key = clientKeyOfRecord(read.key);
  for (const request of requests.recent.values()) {
    const wasOpen = request.startedAt <= read.at && read.at <= (request.closedAt ?? read.at);
    if (request.key === key && request.op === 'get' && wasOpen) return read;
  }
  return undefined;
}

/**
 * Picks the node that a lesson shows: the replica that searched the most tables for the latest get, else a node that holds `key`,
 * else one with any data. Under load, requests are ignored, because the choice would change constantly.
 */
export function pickNodeToShow(
  view: ClusterView,
  nodes: readonly NodeId[],
  key: string | undefined,
): NodeId | undefined {
  const isLoaded = [...view.loads.all.values()].some(({ endedAt }) => endedAt === undefined);
  const latest = isLoaded ? undefined : [...view.requests.recent.values()].at(-1);
  const holders = view.versions.get(key ?? latest?.key ?? '')?.holders;
  const scoreOf = (node: NodeId): number => {
    const took = latest?.op === 'get' && latest.replicas.some((replica) => replica.node === node);
    const read = took ? currentClientRead(view, node) : undefined;
    if (read !== undefined && clientKeyOfRecord(read.key) === latest?.key) return 8 + read.tables.length;
    const hasTables = (view.storage.get(node)?.tables.length ?? 0) > 0;
    return (holders?.has(node) ? 4 : 0) + (hasTables ? 2 : 0) + ((view.nodes.get(node)?.keys ?? 0) > 0 ? 1 : 0);
  };
  const scores = nodes.map(scoreOf);
  return nodes[scores.indexOf(Math.max(...scores))];
}
