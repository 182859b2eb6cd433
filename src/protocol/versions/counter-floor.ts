// The counter floor prevents counter reuse (rules 14, 15, 28). A node forgets its own counter for a key when the key's
// clock is truncated or its tombstone is purged. The floor is the highest counter forgotten for any key, and new
// counters start above it. Counters may then be skipped, but no per-key state is needed.
import type { Core } from '../core';
import type { WriteEntry } from '../outputs';
import { encodeNumber, FLOOR_KEY } from '../records';
import { type Clock, counterOf } from './clock';

/**
 * Raises the floor if changing a replica's clock from `before` to `after` drops this node's counter. Returns the
 * record, if any, to write in the same batch.
 */
export function raiseCounterFloor(core: Core, before: Clock, after: Clock): readonly WriteEntry[] {
  const known = counterToExceed(core, before);
  if (known <= counterToExceed(core, after) || known <= core.counterFloor) return [];
  core.counterFloor = known;
  return [{ key: FLOOR_KEY, value: encodeNumber(known) }];
}

/**
 * In `cp` mode, raises this node's counter floor to that of a node that sends it keys, so that new writes are newer
 * than any purged tombstone that reappears (rule 28). Returns the record to write.
 */
export function adoptCounterFloor(core: Core, theirs: number): readonly WriteEntry[] {
  if (core.settings.consistency !== 'cp' || theirs <= core.counterFloor) return [];
  core.counterFloor = theirs;
  return [{ key: FLOOR_KEY, value: encodeNumber(theirs) }];
}

/**
 * Returns the counter that a new write must exceed: this node's own or, in `cp` mode, the highest of any actor (rule
 * 18).
 */
function counterToExceed(core: Core, clock: Clock): number {
  if (core.settings.consistency !== 'cp') return counterOf(clock, core.identity);
  return clock.reduce((highest, { counter }) => Math.max(highest, counter), 0);
}
