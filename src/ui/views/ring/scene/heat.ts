// The data of a large ring's heat map: counts of keys and recent requests in equal slices of the token space.
import type { Ring } from '../../../../lab/settings/ring-queries';
import type { ClusterView } from '../../../../trace/views/views';
import { angleOf, type Point, type RingLayout, TURN } from '../geometry/ring-geometry';

export interface HeatSlice {
  readonly index: number;
  readonly keys: number;
  /** Counted over the last 500 requests. */
  readonly requests: number;
  /** The slice's most requested key, or undefined if the slice is empty. */
  readonly hottest: string | undefined;
}

export const SLICES = 120;
export const SHADES = 5;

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

/** Returns 0 for a zero count, otherwise 1 to `SHADES` in proportion to the peak. */
export const shadeOf = (count: number, peak: number): number => (peak === 0 ? 0 : Math.ceil((SHADES * count) / peak));

/** Returns the index of the heat map slice under a point, if any. */
export function sliceAt({ centre, inner, outer }: RingLayout, { x, y }: Point): number | undefined {
  const distance = Math.hypot(x - centre.x, y - centre.y);
  if (distance < inner - REQUEST_BAND.gap - REQUEST_BAND.thick || distance > outer) return undefined;
  const angle = (Math.atan2(x - centre.x, centre.y - y) + TURN) % TURN;
  return Math.min(SLICES - 1, Math.floor((angle / TURN) * SLICES));
}

/** The gap and thickness, in px, of the heat map's inner band, which shows requests. */
export const REQUEST_BAND = { gap: 3, thick: 9 } as const;
