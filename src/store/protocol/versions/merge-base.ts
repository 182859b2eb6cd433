// Finds the best common ancestors of two versions as git does (Documentation/git-merge-base.txt): the common ancestors
// that are not ancestors of another one. Ancestry comes from the write contexts.
//
// Only a few superseded versions are kept (superseded.ts), so the best ancestor may have been evicted. Merging against
// an older one would count increments twice, so the search fails if any shared history is missing.
import { type Clock, counterOf, covers, type Dot, mergeClocks, sameDot } from './clock';
import { type Lineage, type Sibling, sortVersions } from './version-set';

/** The causal history of a version or a merge of versions, including the versions themselves. */
export interface Ancestry {
  readonly clock: Clock;
  /** Further versions in the history that `clock` does not cover. */
  readonly dots: readonly Dot[];
}

export interface VersionWithLineage extends Sibling {
  readonly lineage: Lineage;
}

/**
 * Returns a version's causal history. A write that was forwarded to two coordinators can create two versions. If the
 * history contains one of the two, the other is added.
 */
export function ancestryOf({ dot, lineage }: VersionWithLineage, kept: readonly VersionWithLineage[]): Ancestry {
  const seen: Ancestry = { clock: lineage.past, dots: [dot] };
  const duplicates = kept.filter((one) =>
    kept.some((other) => isDuplicateWrite(one, other) && includesDot(seen, other.dot)),
  );
  return { clock: seen.clock, dots: [dot, ...duplicates.map((one) => one.dot)] };
}

export const isDuplicateWrite = (a: VersionWithLineage, b: VersionWithLineage): boolean =>
  a !== b && a.lineage.request !== undefined && a.lineage.request === b.lineage.request && a.digest === b.digest;

export const joinAncestries = (a: Ancestry, b: Ancestry): Ancestry => ({
  clock: mergeClocks(a.clock, b.clock),
  dots: [...a.dots, ...b.dots],
});

/** Returns the best common ancestors, sorted: empty if there are none, undefined if `kept` may lack one. */
export function mergeBases(
  a: Ancestry,
  b: Ancestry,
  kept: readonly VersionWithLineage[],
): readonly VersionWithLineage[] | undefined {
  const common = kept.filter(({ dot }) => includesDot(a, dot) && includesDot(b, dot));
  const best = common.filter(({ dot }) => !common.some(({ lineage }) => covers(lineage.past, dot)));
  return hasAllSharedHistory(a.clock, b.clock, common, best) ? sortVersions(best) : undefined;
}

const includesDot = ({ clock, dots }: Ancestry, dot: Dot): boolean =>
  covers(clock, dot) || dots.some((one) => sameDot(one, dot));

// True if no shared history is missing: every write that both clocks have seen is an ancestor of `best` or is stored in
// `common`.
function hasAllSharedHistory(
  a: Clock,
  b: Clock,
  common: readonly VersionWithLineage[],
  best: readonly VersionWithLineage[],
): boolean {
  return a.every(({ actor, counter }) => {
    const seenByBest = best.reduce((highest, { lineage }) => Math.max(highest, counterOf(lineage.past, actor)), 0);
    let open = Math.min(counter, counterOf(b, actor));
    while (open > seenByBest) {
      const version = common.find(({ dot }) => dot.actor === actor && dot.counter === open);
      if (version === undefined) return false;
      open = version.lineage.previous;
    }
    return true;
  });
}
