// The keys that the network's title offers, and what each is marked with.
import { isLoadRequest } from '#base/load-request-ids.ts';
import { homeReplicasOf } from '#simulator/trace/facts/home-replicas.ts';
import { awaitsWrite, hasUntracedLoad, keyStateOf, replicaStatus } from '#simulator/trace/facts/replicas.ts';
import { isSampleRequest } from '#simulator/trace/facts/sample-writes.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';

export type KeyMark = 'siblings' | 'stale';

const MAX_KEYS = 8;

/** Returns `shown` and the stored keys that were last requested by hand, the latest first. */
export function recentKeys({ requests, versions }: ClusterView, shown: string): readonly string[] {
  const keys = new Set([shown]);
  for (const request of [...requests.recent.values()].reverse()) {
    if (keys.size === MAX_KEYS) break;
    if (versions.has(request.key) && !isLoadRequest(request.request) && !isSampleRequest(request))
      keys.add(request.key);
  }
  return [...keys];
}

/** As on the cards, a replica is not stale while the write is still on its way to it. */
export function markOfKey(view: ClusterView, key: string): KeyMark | undefined {
  if (hasUntracedLoad(view, key)) return undefined;

  const state = keyStateOf(view, key);
  if (state.siblings.length > 1) return 'siblings';

  const isStale = homeReplicasOf(view, key).some(
    (node) => replicaStatus(state, node).status === 'stale' && !awaitsWrite(view, state, node),
  );
  return isStale ? 'stale' : undefined;
}
