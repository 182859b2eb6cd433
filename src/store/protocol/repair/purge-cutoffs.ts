// Rule 28 under last-write-wins. A write made after a purge may have a lower timestamp than the deleted versions, so
// each purge applies on its own, and deleted versions are removed before any timestamps are compared.
import type { Settings } from '../settings';
import { type Clock, covers, EMPTY_CLOCK, mergeClocks, sameDot } from '../versions/clock';
import { compareTimestamps, mergeLww } from '../versions/last-write-wins';
import type { Sibling, VersionSet } from '../versions/version-set';
import type { Cutoff } from './purged-key';

/** The cutoffs kept per key. Beyond this, the oldest is forgotten. */
export const MAX_CUTOFFS = 16;

const lastWriteMs = (clock: Clock, actor: string): number => clock.find((pair) => pair.actor === actor)?.timeMs ?? 0;

// Uses the lab times in the vector clock, not this node's time of the purge, so that all replicas decide alike. The
// clock has entries from after the grace period if the key was written again before its purge.
function cutoffTimeMs({ tombstoneGraceMs }: Settings, { dot, seen }: Cutoff): number {
  return Math.max(lastWriteMs(seen, dot.actor) + tombstoneGraceMs, ...seen.map(({ timeMs }) => timeMs));
}

/**
 * Returns the cutoff that deletes a version: the version predates it and has no higher timestamp. `clock` is that of
 * the version's set. It dates the version by its actor's last write, so in doubt the version is kept.
 */
export function findCutoff(
  settings: Settings,
  cutoffs: readonly Cutoff[],
  version: Sibling,
  clock: Clock,
): Cutoff | undefined {
  const writtenMs = lastWriteMs(clock, version.dot.actor);

  return cutoffs.find((cutoff) => {
    const limitMs = cutoffTimeMs(settings, cutoff);
    const predatesPurge = covers(cutoff.seen, version.dot) || writtenMs < limitMs;
    return predatesPurge && compareTimestamps(version, cutoff) <= 0;
  });
}

/** Adds a purge, and drops the cutoffs that it makes redundant. Returns `cutoffs` itself if it adds nothing. */
export function addCutoff(settings: Settings, cutoffs: readonly Cutoff[], added: Cutoff): readonly Cutoff[] {
  const timeOf = (cutoff: Cutoff): number => cutoffTimeMs(settings, cutoff);
  const subsumes = (a: Cutoff, b: Cutoff): boolean => compareTimestamps(a, b) >= 0 && timeOf(a) >= timeOf(b);

  // A tombstone may be purged twice. The first purge counts, because writes made since must survive.
  const same = cutoffs.find(({ dot }) => sameDot(dot, added.dot));
  if (same !== undefined) return timeOf(same) <= timeOf(added) ? cutoffs : cutoffs.with(cutoffs.indexOf(same), added);
  if (cutoffs.some((known) => subsumes(known, added))) return cutoffs;

  const redundant = cutoffs.filter((known) => subsumes(added, known));
  const seen = redundant.reduce((clock, known) => mergeClocks(clock, known.seen), added.seen);
  const kept = cutoffs.filter((known) => !redundant.includes(known));
  return [...kept, { ...added, seen }].sort((a, b) => timeOf(a) - timeOf(b)).slice(-MAX_CUTOFFS);
}

/**
 * Merges the versions that no cutoff deletes. If there are none, a purged tombstone that is still in one of the `sets`
 * remains, because an interrupted purge starts again from it (tombstone-purge.ts).
 */
export function mergeSurvivors(
  settings: Settings,
  cutoffs: readonly Cutoff[],
  sets: readonly VersionSet[],
): VersionSet {
  const clock = sets.reduce((all, set) => mergeClocks(all, set.clock), EMPTY_CLOCK);
  const newestOf = (siblings: readonly Sibling[]) => mergeLww({ clock, siblings }, { clock, siblings: [] });

  const survivors = sets.flatMap((set) =>
    set.siblings.filter((version) => findCutoff(settings, cutoffs, version, set.clock) === undefined),
  );
  if (survivors.length > 0) return newestOf(survivors);

  const versions = sets.flatMap(({ siblings }) => siblings);
  return newestOf(versions.filter(({ dot }) => cutoffs.some((cutoff) => sameDot(cutoff.dot, dot))));
}
