// Last-write-wins, as in Cassandra: the coordinators' timestamps decide, and causality is ignored. A coordinator with a
// slow clock can therefore lose a later, acknowledged write. Versions are totally ordered, so replicas converge in any
// merge order.
import { assert } from '#base/assert.ts';
import { covers, mergeClocks, sameDot } from './clock';
import {
  createVersion,
  type OverruledWrites,
  type Sibling,
  sameSibling,
  type Timestamped,
  type VersionCreation,
  type VersionSet,
  type Write,
} from './version-set';

export function createLwwVersion(stored: VersionSet, write: Write): VersionCreation {
  const { set, dot, past } = createVersion(stored, write);
  const created = set.siblings.filter((one) => sameDot(one.dot, dot));
  const winner = latestVersion([...stored.siblings, ...created]);
  assert(winner !== undefined, 'last-write-wins needs at least one version');
  const wins = sameDot(winner.dot, dot);
  const losers = wins ? stored.siblings.filter((one) => !covers(write.context, one.dot)) : created;
  return {
    set: { clock: set.clock, siblings: [winner] },
    dot,
    past,
    dropped: wins ? stored.siblings : [],
    overruled: losers.length === 0 ? undefined : { winner, losers },
  };
}

export function mergeLww(a: VersionSet, b: VersionSet): VersionSet {
  const winner = latestVersion([...a.siblings, ...b.siblings]);
  return { clock: mergeClocks(a.clock, b.clock), siblings: winner === undefined ? [] : [winner] };
}

/**
 * Returns the writes that merging `a` and `b` discards by timestamp alone. Versions that the other side's clock covers
 * are left out, because they were already overwritten or reported as discarded.
 */
export function findLwwDiscards(a: VersionSet, b: VersionSet): OverruledWrites | undefined {
  const winner = latestVersion([...a.siblings, ...b.siblings]);
  if (winner === undefined) return undefined;
  const uncoveredSiblings = (from: VersionSet, by: VersionSet): Sibling[] =>
    from.siblings.filter((one) => !sameSibling(one, winner) && !covers(by.clock, one.dot));
  const losers = [...uncoveredSiblings(a, b), ...uncoveredSiblings(b, a)];
  return losers.length === 0 ? undefined : { winner, losers };
}

const latestVersion = (versions: readonly Sibling[]): Sibling | undefined =>
  versions.reduce<Sibling | undefined>(
    (best, one) => (best === undefined || isLater(one, best) ? one : best),
    undefined,
  );

function isLater(a: Sibling, b: Sibling): boolean {
  const order = compareTimestamps(a, b);
  return order === 0 ? a.digest > b.digest : order > 0;
}

/** Positive if `a` wins. Equal timestamps are ordered by actor name, then by counter. */
export function compareTimestamps(a: Timestamped, b: Timestamped): number {
  if (a.writtenUs !== b.writtenUs) return a.writtenUs - b.writtenUs;
  if (a.dot.actor !== b.dot.actor) return a.dot.actor > b.dot.actor ? 1 : -1;
  return a.dot.counter - b.dot.counter;
}
