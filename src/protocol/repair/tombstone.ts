// Recognises deleted keys and computes when they may be purged (rule 28).
import { usFromMs } from '../../base/ids';
import type { Core } from '../core';
import type { VersionSet } from '../versions/version-set';

export const isTombstone = ({ siblings }: VersionSet): boolean =>
  siblings.length > 0 && siblings.every(({ value }) => value === undefined);

/** How long a request's data can stay in flight, including its last messages and hints. Slow links can exceed it. */
export const maxRequestLifetimeUs = ({ requestTimeoutMs, replicaTimeoutMs }: Core['settings']): number =>
  usFromMs(requestTimeoutMs + 2 * replicaTimeoutMs);

/** Returns the earliest time at which a tombstone may be purged, if this node stores it or reads it at start-up now. */
export function earliestPurgeTime(core: Core, { clock, siblings }: VersionSet): number {
  const actors = new Set(siblings.map(({ dot }) => dot.actor));
  const deletedMs = clock.reduce(
    (latest, pair) => (actors.has(pair.actor) ? Math.max(latest, pair.timeMs) : latest),
    0,
  );
  const graceOver = usFromMs(deletedMs + core.settings.tombstoneGraceMs);
  if (core.settings.tombstoneReap === 'grace-only') return graceOver;
  const tail = maxRequestLifetimeUs(core.settings);
  return Math.max(graceOver, core.now) + tail;
}
