// Counts the keys and recent requests in each slice of the heat map.
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { type HeatSlice, SLICES } from '../network/scene/heat';
import { angleOf, TURN } from '../picture/geometry/ring-geometry';

/** Caches each key's slice, because hashing thousands of keys per render would block the page. */
const sliceCaches = new WeakMap<Ring, Map<string, number>>();
const MAX_CACHED_KEYS = 20_000;

function sliceOf(ring: Ring, key: string): number {
  let cache = sliceCaches.get(ring);
  if (cache === undefined || cache.size >= MAX_CACHED_KEYS) {
    cache = new Map();
    sliceCaches.set(ring, cache);
  }
  let sliceIndex = cache.get(key);
  if (sliceIndex === undefined) {
    sliceIndex = Math.min(SLICES - 1, Math.floor((angleOf(ring.placeOf(ring.tokenOf(key))) / TURN) * SLICES));
    cache.set(key, sliceIndex);
  }
  return sliceIndex;
}

export function computeHeatSlices(
  ring: Ring,
  { versions, requests }: Pick<ClusterView, 'versions' | 'requests'>,
): HeatSlice[] {
  const requestCounts = new Map<string, number>();
  for (const { key } of requests.recent.values()) requestCounts.set(key, (requestCounts.get(key) ?? 0) + 1);
  const slices = Array.from({ length: SLICES }, (_, index) => ({
    index,
    keys: 0,
    requests: 0,
    hottest: undefined as string | undefined,
  }));
  const addKeyToSlice = (key: string, keys: number, requests: number) => {
    const slice = slices[sliceOf(ring, key)];
    if (slice === undefined) return;
    slice.keys += keys;
    slice.requests += requests;
    if (slice.hottest === undefined || (requestCounts.get(key) ?? 0) > (requestCounts.get(slice.hottest) ?? 0))
      slice.hottest = key;
  };
  for (const key of versions.keys()) addKeyToSlice(key, 1, 0);
  for (const [key, times] of requestCounts) addKeyToSlice(key, 0, times);
  return slices;
}
