import type { KeyView } from '#simulator/trace/views/views.ts';

export { compareCpVersions, isWrittenLater, replicaStatus } from '#simulator/trace/facts/replicas.ts';

/** Returns version labels such as `D3 D4` in creation order. A version that the view no longer has shows its id. */
export function versionLabelsText(key: KeyView, ids: readonly string[]): string {
  if (ids.length === 0) return 'nothing';
  const versionNumber = (id: string) => Number(key.versions.get(id)?.label.slice(1) ?? 0);
  return [...ids]
    .sort((a, b) => versionNumber(a) - versionNumber(b))
    .map((id) => key.versions.get(id)?.label ?? id)
    .join(' ');
}
