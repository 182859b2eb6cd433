// One plain vector clock for all siblings of a key, as in Riak before dotted version vectors. It cannot determine which
// sibling a context covers, so a write with a stale context keeps all of them. This mode exists to demonstrate sibling
// explosion (basho/riak_test, sibling_explosion).
import { descends, EMPTY_CLOCK, mergeClocks } from './clock';
import { createVersion, mergeSets, type VersionCreation, type VersionSet, type Write } from './version-set';

/** Replaces all siblings if the context descends from the stored clock, and none otherwise. */
export function createPlainVersion(stored: VersionSet, write: Write): VersionCreation {
  if (descends(write.context, stored.clock)) return createVersion(stored, write);
  const seen = { clock: mergeClocks(stored.clock, write.context), siblings: stored.siblings };
  return { ...createVersion(seen, { ...write, context: EMPTY_CLOCK }), past: write.context };
}

/** Returns the set whose clock dominates. For equal or concurrent clocks, keeps the siblings of both. */
export function mergePlain(a: VersionSet, b: VersionSet): VersionSet {
  const aSeesB = descends(a.clock, b.clock);
  const bSeesA = descends(b.clock, a.clock);
  if (aSeesB && !bSeesA) return a;
  if (bSeesA && !aSeesB) return b;
  // With empty clocks the merge keeps every sibling. Digests distinguish siblings with the same dot.
  const { siblings } = mergeSets({ ...a, clock: EMPTY_CLOCK }, { ...b, clock: EMPTY_CLOCK });
  return { clock: mergeClocks(a.clock, b.clock), siblings };
}
