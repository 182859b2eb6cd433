// The values that a lesson keeps on a node's card, struck out, although the node no longer stores them.
import type { NodeId } from '#base/ids.ts';
import { lostWrites } from '#simulator/trace/facts/write-fate.ts';
import type { ClusterView, VersionNode } from '#simulator/trace/views/views.ts';

export interface FormerValue {
  readonly status: 'lost' | 'replaced' | 'delivered';
  readonly version: VersionNode;
}

/** Returns the acknowledged writes that the node coordinated, and that have been lost or discarded. */
export const lostValues = (view: ClusterView, key: string, node: NodeId): readonly FormerValue[] =>
  lostWrites(view, [key])
    .filter(({ version, holders }) => version.coordinator === node && !holders.includes(node))
    .map(({ version }) => ({ status: 'lost', version }));

/** Returns the versions that the node has replaced, and the hints that it has delivered, since the view `before`. */
export function valuesGoneSince(
  before: ClusterView,
  view: ClusterView,
  key: string,
  node: NodeId,
): readonly FormerValue[] {
  const earlier = before.versions.get(key);
  const current = view.versions.get(key);
  const held = earlier?.holders.get(node)?.holds ?? [];
  const holds = current?.holders.get(node)?.holds ?? [];

  return [...(current?.versions.values() ?? [])].flatMap((version): FormerValue[] => {
    const { id, deliveredBy } = version;
    if (held.includes(id) && holds.length > 0 && !holds.includes(id)) return [{ status: 'replaced', version }];

    const isDelivered = deliveredBy?.includes(node) && !earlier?.versions.get(id)?.deliveredBy?.includes(node);
    return isDelivered ? [{ status: 'delivered', version }] : [];
  });
}
