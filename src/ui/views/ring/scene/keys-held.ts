// Lists the keys stored in replicas or hints, and counts those that each region lacks.
import { groupBy } from '../../../../base/collections';
import { keyStateOf } from '../../../../trace/facts/replicas';
import type { ClusterView } from '../../../../trace/views/views';
import type { NodeGroup } from '../geometry/node-groups';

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

const MAX_COMPARED_KEYS = 2000;

/**
 * Counts the keys with a current version that none of a region's replicas stores. Counts nothing if the trace may lack
 * writes, or if there is only one key, whose chips say it all.
 */
export function keysLackedByRegion(view: ClusterView, regions: readonly NodeGroup[]): ReadonlyMap<string, number> {
  const { versions, loads, nodes } = view;
  const counts = new Map<string, number>();
  const isUntraced =
    [...loads.all.values()].some(({ plan }) => plan.trace !== 'all') ||
    [...nodes.values()].some(({ hasMoreKeys }) => hasMoreKeys);
  if (isUntraced || versions.size < 2 || versions.size > MAX_COMPARED_KEYS) return counts;

  const hints = groupBy(view.hints.held.values(), ({ key }) => key);
  for (const { key, holders } of versions.values()) {
    const current = keyStateOf(view, key, undefined, hints.get(key) ?? []).siblings.filter(({ purge }) => !purge);
    for (const region of regions) {
      const isHeld = (id: string) => region.nodes.some((node) => holders.get(node)?.holds.includes(id));
      if (!current.every(({ id }) => isHeld(id))) counts.set(region.name, (counts.get(region.name) ?? 0) + 1);
    }
  }
  return counts;
}
