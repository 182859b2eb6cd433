// Lists the keys stored in replicas or hints.
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';

export interface HeldKey {
  readonly key: string;
  readonly siblings: boolean;
}

/** Omits keys that were purged or lost from every replica. */
export function listStoredKeys(view: ClusterView): readonly HeldKey[] {
  const hinted = new Map<string, Set<string>>();
  for (const { key, holds } of view.hints.held.values()) {
    const ids = hinted.get(key) ?? new Set();
    hinted.set(key, ids);
    for (const id of holds) ids.add(id);
  }
  return [...view.versions.values()].flatMap(({ key, holders }) => {
    const held = new Set([...[...holders.values()].flatMap(({ holds }) => holds), ...(hinted.get(key) ?? [])]);
    // Most keys have one version and can skip the vector clock comparison.
    return held.size === 0 ? [] : [{ key, siblings: held.size > 1 && keyStateOf(view, key).siblings.length > 1 }];
  });
}
