// Caches rings by settings and membership changes, so that all nodes in a thread share the same ring objects.
import type { Settings } from '../settings';
import type { RingChange } from './configuration';
import { createRing, type Ring } from './ring';

/** The cache limit per cluster. The cache is cleared when it is full. */
const MAX_CACHED_RINGS = 64;

const rings = new WeakMap<Settings, Map<string, Ring>>();

export function sharedRing(settings: Settings, changes: readonly RingChange[] = []): Ring {
  const ofCluster = rings.get(settings) ?? new Map<string, Ring>();
  rings.set(settings, ofCluster);
  const name = JSON.stringify(changes);
  const known = ofCluster.get(name);
  if (known !== undefined) return known;
  const ring = createRing(settings, changes);
  if (ofCluster.size >= MAX_CACHED_RINGS) ofCluster.clear();
  ofCluster.set(name, ring);
  return ring;
}
