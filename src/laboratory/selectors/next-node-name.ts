// Names a new node. It is apart from ring-change-summary.ts because start-up needs it.

import type { ClusterView } from '#simulator/trace/views/views.ts';

/** Returns the default name for a new node. */
export function nextNodeName(view: Pick<ClusterView, 'cluster'>): string {
  const names = new Set<string>(view.cluster.everyNode);
  for (let number = 1; ; number++) if (!names.has(`n${number}`)) return `n${number}`;
}
