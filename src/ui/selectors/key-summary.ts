// Summarises a key across the cluster: its current versions and where they are stored.
import type { NodeId } from '../../base/ids';
import { type KeyState, keyStateOf } from '../../trace/facts/replicas';
import type { ClusterView, KeyView } from '../../trace/views/views';

export { compareCpVersions, isWrittenLater, type ReplicaStatus, replicaStatus } from '../../trace/facts/replicas';

export interface KeySummary extends KeyState {
  /** The nodes that store the key, e.g. `on n2 n4 · hint on n1`. */
  readonly where: string;
}

/** Summarises the key's replicas and hints, counting only nodes for which `includes` returns true. */
export function summarizeKey(view: ClusterView, keyName: string, includes?: (node: NodeId) => boolean): KeySummary {
  const state = keyStateOf(view, keyName, includes);
  const { nodes, hints } = state;
  const shown = nodes.length > 6 ? `${nodes.slice(0, 6).join(' ')} and ${nodes.length - 6} more` : nodes.join(' ');
  const holders = [...new Set(hints.map((hint) => hint.holder))];
  const where = [
    ...(nodes.length === 0 ? [] : [`on ${shown}`]),
    ...(holders.length === 0 ? [] : [`hint on ${holders.join(' ')}`]),
  ].join(' · ');
  return { ...state, where };
}

/** Returns version labels such as `D3 D4` in creation order. A version that the view no longer has shows its id. */
export function versionLabelsText(key: KeyView, ids: readonly string[]): string {
  if (ids.length === 0) return 'nothing';
  const versionNumber = (id: string) => Number(key.versions.get(id)?.label.slice(1) ?? 0);
  return [...ids]
    .sort((a, b) => versionNumber(a) - versionNumber(b))
    .map((id) => key.versions.get(id)?.label ?? id)
    .join(' ');
}
