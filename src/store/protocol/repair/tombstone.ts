// Recognises deleted keys and computes when they may be purged (rule 28).

import { usFromMs } from '#base/ids.ts';
import type { Core } from '../core';
import { maxQueueWaitUs } from '../service/service-state';
import type { VersionSet } from '../versions/version-set';

export const isTombstone = ({ siblings }: VersionSet): boolean =>
  siblings.length > 0 && siblings.every(({ value }) => value === undefined);

/** How long a request's data can stay in flight, including its last messages and hints. Slow links can exceed it. */
export const maxRequestLifetimeUs = (settings: Core['settings']): number =>
  usFromMs(settings.requestTimeoutMs + 2 * settings.replicaTimeoutMs) + maxQueueWaitUs(settings);

/** Returns the lab time at which the tombstone's grace period ends. */
function graceEndMs({ tombstoneGraceMs }: Core['settings'], { clock, siblings }: VersionSet): number {
  const actors = new Set(siblings.map(({ dot }) => dot.actor));
  const deletedMs = clock.reduce(
    (latest, pair) => (actors.has(pair.actor) ? Math.max(latest, pair.timeMs) : latest),
    0,
  );
  return deletedMs + tombstoneGraceMs;
}

/** Returns the earliest time at which a tombstone may be purged, if this node stores it or reads it at start-up now. */
export function earliestPurgeTime(core: Core, tombstone: VersionSet): number {
  const graceOver = usFromMs(graceEndMs(core.settings, tombstone));
  if (core.settings.tombstoneReap === 'grace-only') return graceOver;
  const tail = maxRequestLifetimeUs(core.settings);
  return Math.max(graceOver, core.now) + tail;
}
