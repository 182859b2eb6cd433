// All kinds of problem. To add one, put its folder here and list it.
import { didYouMean } from '#base/text/did-you-mean.ts';
import { check, type ProblemKind } from '../problem';
import { COMPARE_CLOCKS } from './compare-clocks/kind';
import { GOSSIP_MERGE } from './gossip-merge/kind';
import { MERKLE_DESCENT } from './merkle-descent/kind';
import { MOVED_KEYS } from './moved-keys/kind';
import { PREFERENCE_LIST } from './preference-list/kind';
import { QUORUM_SIZES } from './quorum-sizes/kind';
import { READ_PATH } from './read-path/kind';
import { SLOPPY_QUORUM } from './sloppy-quorum/kind';
import { WRITE_CLOCKS } from './write-clocks/kind';

export const PROBLEM_KINDS: readonly ProblemKind[] = [
  PREFERENCE_LIST,
  MOVED_KEYS,
  QUORUM_SIZES,
  SLOPPY_QUORUM,
  WRITE_CLOCKS,
  COMPARE_CLOCKS,
  GOSSIP_MERGE,
  MERKLE_DESCENT,
  READ_PATH,
];

/** Returns the newest version. Throws LabError `bad-problem`. */
export function getProblemKind(name: string): ProblemKind {
  const kind = PROBLEM_KINDS.find((each) => each.name === name);
  const names = PROBLEM_KINDS.map((each) => each.name);
  check(kind !== undefined, `There is no kind of problem '${name}'${didYouMean(name, names)}`);
  return kind;
}

/** Newest first. */
export const versionsOf = (kind: ProblemKind | undefined): readonly ProblemKind[] =>
  kind === undefined ? [] : [kind, ...versionsOf(kind.previous)];

/**
 * Returns the version that an assignment, lesson or address names. One that names none keeps the numbers of version 1.
 * Throws LabError `bad-problem`.
 */
export function getProblemVersion(name: string, version: number | undefined): ProblemKind {
  const newest = getProblemKind(name);
  const kind = versionsOf(newest).find((each) =>
    version === undefined ? each.hasOriginalNumbers : each.version === version,
  );
  check(
    kind !== undefined,
    `It needs version ${version} of its generator, and this Ringside has only up to version ${newest.version}`,
  );
  return kind;
}
