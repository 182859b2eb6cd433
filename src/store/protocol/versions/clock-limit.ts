// Vector clock truncation (rule 14, Dynamo §4.4). The oldest entries are dropped, in the same order on all replicas. A
// version covered only by a dropped entry can return as a false sibling of its own descendant. No data is lost, but a
// client has to resolve the conflict again.
import type { Clock, ClockPair } from './clock';
import type { VersionSet } from './version-set';

export interface TruncationResult {
  readonly set: VersionSet;
  /** The dropped entries, in clock order. */
  readonly dropped: Clock;
}

/**
 * Truncates the clock to `limit` entries, dropping the oldest by (time of last increment, actor). Entries of live
 * siblings always stay, even beyond the limit, because the clock must cover them.
 */
export function truncateClock(set: VersionSet, limit: number): TruncationResult {
  const { clock, siblings } = set;
  if (clock.length <= limit) return { set, dropped: [] };
  const live = new Set(siblings.map(({ dot }) => dot.actor));
  const oldestFirst = clock.filter(({ actor }) => !live.has(actor)).sort(byAge);
  const excess = Math.min(clock.length - limit, oldestFirst.length);
  const toDrop = new Set(oldestFirst.slice(0, excess));
  if (toDrop.size === 0) return { set, dropped: [] };
  const kept = clock.filter((pair) => !toDrop.has(pair));
  return { set: { ...set, clock: kept }, dropped: clock.filter((pair) => toDrop.has(pair)) };
}

const byAge = (a: ClockPair, b: ClockPair): number => a.timeMs - b.timeMs || (a.actor < b.actor ? -1 : 1);
