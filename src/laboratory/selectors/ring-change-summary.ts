// Describes ring changes. The share of keys that move is estimated from sample keys, so that it works on an empty
// cluster, and is compared with `modulo` placement (rule 5).
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { type Ring, ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { RingChange, Settings } from '#simulator/trace/events/event.ts';

const SAMPLES = 2000;
const sampleKeys = Array.from({ length: SAMPLES }, (_, i) => `sample:${i}`);

const moduloSettingsCache = new WeakMap<Settings, Settings>();

const withModuloPlacement = (settings: Settings): Settings =>
  getOrInsert(moduloSettingsCache, settings, () => ({ ...settings, placement: 'modulo' as const }));

/** Returns the fraction of sample keys whose first replica changes. */
export function movedKeyFraction(before: Ring, after: Ring): number {
  const moved = sampleKeys.filter((key) => ownerOfKey(before, key) !== ownerOfKey(after, key)).length;
  return moved / SAMPLES;
}

const ownerOfKey = (ring: Ring, key: string): NodeId => ring.ownerOf(ring.tokenOf(key));

/** Describes the share of keys that `change` moves and the share that modulo placement would move. */
export function describeKeyMovement(settings: Settings, changes: readonly RingChange[], change: RingChange): string {
  const movedShareWith = (s: Settings) => movedKeyFraction(ringOf(s, changes), ringOf(s, [...changes, change]));
  const share = `${formatPercent(movedShareWith(settings))} of the keys change owner`;
  if (change.kind === 'replace') return `${share}.`; // under any placement, a replacement inherits the old ranges
  if (settings.placement === 'modulo') return `${share}: modulo placement moves nearly all keys.`;
  return `${share}; modulo would move ${formatPercent(movedShareWith(withModuloPlacement(settings))).toLowerCase()}.`;
}

/** Counts the stored keys that a new node will copy: not only those that it owns, but all of which it is a replica. */
export function describeKeysCopied(
  settings: Settings,
  after: readonly RingChange[],
  node: NodeId,
  keys: readonly string[],
): string {
  const ring = ringOf(settings, after);
  const copied = keys.filter((key) => ring.preference(ring.tokenOf(key), settings.n).includes(node)).length;
  return `${node} will copy ${copied} of the ${countOf(keys.length, 'stored key')}, because each key has ${countOf(settings.n, 'replica')}.`;
}

/** The sample is too small to say more about a share below 1 %. */
const formatPercent = (share: number): string =>
  share < 0.01 ? 'Under 1\u00a0%' : `${Math.round(share * 100)}\u00a0%`;

export function describeRingChange(change: RingChange): string {
  switch (change.kind) {
    case 'add':
      return `${change.member.id} joins the ring`;
    case 'remove':
      return `${change.node} leaves the ring`;
    case 'replace':
      return `${change.member.id} replaces ${change.node}`;
  }
}
