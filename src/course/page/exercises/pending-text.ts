// Says what a student's request is still waiting for.

import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';

/** REQUIRES: the request is under way. It may not be in the view yet. */
export function pendingText(
  { request, op, key }: Pick<RequestView, 'request' | 'op' | 'key'>,
  view: ClusterView,
): string {
  const { outcome = 'running', coordinator, closedAt } = view.requests.recent.get(request) ?? {};
  if (outcome === 'running') return `The ${op} of ${key} is still in progress.`;
  if (op === 'get' && closedAt !== undefined)
    return `The get of ${key} has returned, and read repair is updating the replicas.`;

  return `${coordinator} has responded to the ${op} of ${key}, and still waits for the remaining replicas.`;
}
