// The counter floor prevents counter reuse (rules 14, 15, 28). A node forgets its own counter for a key when the key's
// clock is truncated or its tombstone is purged. The floor is the highest counter forgotten for any key, and new
// counters start above it. Counters may then be skipped, but no per-key state is needed.
import type { Core } from '../core';
import type { WriteEntry } from '../outputs';
import { encodeNumber, FLOOR_KEY } from '../records';
import { purgedClock } from '../repair/purge-record';
import { type Clock, counterOf } from './clock';

/**
 * Raises the counter floor if this node's counter is in clock `before` but not in `after`. Returns the floor's updated
 * record, if any, which the caller must write in the same batch.
 */
export function raiseCounterFloor(core: Core, before: Clock, after: Clock): readonly WriteEntry[] {
  const known = counterToExceed(core, before);
  if (known <= counterToExceed(core, after) || known <= core.counterFloor) return [];
  core.counterFloor = known;
  return [{ key: FLOOR_KEY, value: encodeNumber(known) }];
}

/**
 * In `cp` mode, raises this node's counter floor to the floor of a node that sends it keys. New writes then win over
 * any purged tombstone that reappears (rule 28). Returns the record to write.
 */
export function adoptCounterFloor(core: Core, theirs: number): readonly WriteEntry[] {
  if (core.settings.consistency !== 'cp') return [];
  core.unlistedPurgeFloor = Math.max(core.unlistedPurgeFloor, theirs);
  if (theirs <= core.counterFloor) return [];
  core.counterFloor = theirs;
  return [{ key: FLOOR_KEY, value: encodeNumber(theirs) }];
}

/**
 * Returns a counter that the key's next write must exceed, because this node may have purged a tombstone with it. That
 * matters only in `cp` mode with `grace-only`: the coordinator may have missed the delete, and a replica that still has
 * the tombstone would discard a write with a lower counter. Otherwise returns 0.
 */
export function purgedCounterOf(core: Core, key: string): number {
  const { settings, purgedKeys, unlistedPurgeFloor } = core;
  if (settings.consistency !== 'cp' || settings.tombstoneReap !== 'grace-only') return 0;
  return Math.max(unlistedPurgeFloor, counterToExceed(core, purgedClock(purgedKeys.get(key)?.record)));
}

/** Returns this node's counter in `clock`. In `cp` mode, returns the highest counter of any actor (rule 18). */
function counterToExceed(core: Core, clock: Clock): number {
  if (core.settings.consistency !== 'cp') return counterOf(clock, core.identity);
  return clock.reduce((highest, { counter }) => Math.max(highest, counter), 0);
}
