// A replica's state for one key: its concurrent versions (siblings) and one clock that covers every write it has seen.
// These are dotted version vectors, after Preguiça et al. 2010 and Riak (rules 9–13).
import type { RequestId } from '#base/ids.ts';
import { digestOf, summarise, type Value, type ValueSummary } from '../value';
import {
  type Clock,
  counterOf,
  covers,
  type Dot,
  descends,
  EMPTY_CLOCK,
  mergeClocks,
  sameDot,
  subsumesClock,
} from './clock';

export interface Sibling {
  readonly dot: Dot;
  /** The value; undefined for a tombstone. */
  readonly value: Value | undefined;
  /** Distinguishes two values with the same dot (rule 13); `''` for a tombstone. */
  readonly digest: string;
  /** The coordinator's possibly skewed timestamp, in whole µs. Used by last-write-wins. */
  readonly writtenUs: number;
  /** The version's ancestry; present only with `conflicts: merge`. */
  readonly lineage?: Lineage;
}

/** A version's ancestry, which a merge needs to find common ancestors. */
export interface Lineage {
  /** The write's context, which covers exactly the version's ancestors. */
  readonly past: Clock;
  /** The lab time at which the version was created. */
  readonly timeMs: number;
  /** The actor's previous counter for this key. Any counters between it and the dot were skipped (rule 15). */
  readonly previous: number;
  /** The request that created the version. If two coordinators handled the write, both versions have this ID. */
  readonly request: RequestId | undefined;
}

export interface VersionSet {
  /** Covers every write of the key that this replica has seen, including the dots of all siblings. */
  readonly clock: Clock;
  /** The concurrent versions, sorted by dot and digest. None is covered by another's context. */
  readonly siblings: readonly Sibling[];
  /** Replaced versions retained as merge ancestors (conflicts: merge), newest first. Bounded (superseded.ts). */
  readonly superseded?: readonly Sibling[];
}

/** A sibling as it appears in trace events. */
export interface SiblingSummary {
  readonly dot: Dot;
  /** A summary of the value; undefined for a tombstone. */
  readonly value: ValueSummary | undefined;
}

export const EMPTY_SET: VersionSet = { clock: EMPTY_CLOCK, siblings: [] };

export interface VersionCreation {
  readonly set: VersionSet;
  /** A clock that covers exactly the new version's ancestors. */
  readonly past: Clock;
  readonly dot: Dot;
  readonly dropped: readonly Sibling[];
  /** The versions discarded by last-write-wins, which may include the new one. */
  readonly overruled?: OverruledWrites | undefined;
}

export type Timestamped = Pick<Sibling, 'dot' | 'writtenUs'>;

/** Writes discarded by last-write-wins although the winner does not descend from them. */
export interface OverruledWrites {
  readonly winner: Timestamped;
  readonly losers: readonly Sibling[];
}

export interface Write {
  readonly context: Clock;
  /** The value to write; undefined for a delete. */
  readonly value: Value | undefined;
  /** The writer. REQUIRES: the stored clock or the context covers all of this actor's earlier writes of the key. */
  readonly actor: string;
  /** The new counter must exceed this value, so that a forgotten counter is not reused (counter-floor.ts). */
  readonly above?: number;
  readonly request?: RequestId;
  /** The lab time of the write. */
  readonly timeMs: number;
  /** The time on the coordinator's local clock. */
  readonly writtenUs: number;
}

/** Creates a version with the actor's next counter, and drops exactly the siblings its context covers (rule 10). */
export function createVersion(stored: VersionSet, write: Write): VersionCreation {
  const { context, actor, above = 0, timeMs } = write;
  const seen = mergeClocks(stored.clock, context);
  const dot: Dot = { actor, counter: Math.max(counterOf(seen, actor), above) + 1 };
  const clock = mergeClocks(seen, [{ ...dot, timeMs }]);
  const kept = stored.siblings.filter((sibling) => !covers(context, sibling.dot));
  const dropped = stored.siblings.filter((sibling) => covers(context, sibling.dot));
  return { set: { clock, siblings: sortVersions([...kept, newSibling(write, dot)]) }, past: context, dot, dropped };
}

const newSibling = ({ value, writtenUs }: Write, dot: Dot): Sibling => ({
  dot,
  value,
  digest: value === undefined ? '' : digestOf(value),
  writtenUs,
});

/** Merges two replicas' sets, dropping superseded siblings. Commutative, associative and idempotent (rule 11). */
export function mergeSets(a: VersionSet, b: VersionSet): VersionSet {
  if (a === b || isEmptySet(b)) return a;
  if (isEmptySet(a)) return b;
  if (subsumesSet(a, b)) return a;
  if (subsumesSet(b, a) && !a.siblings.some((sibling) => holdsSibling(b, sibling))) return b;
  const siblings = [
    ...survivingSiblings(a, b),
    ...survivingSiblings(b, a).filter((sibling) => !holdsSibling(a, sibling)),
  ];
  return { clock: mergeClocks(a.clock, b.clock), siblings: sortVersions(siblings) };
}

// True if merging `b` would not change `a`. This is the fast path: usually one set equals or supersedes the other.
function subsumesSet(a: VersionSet, b: VersionSet): boolean {
  if (!subsumesClock(a.clock, b.clock)) return false;
  for (const sibling of a.siblings) if (!survivesMergeWith(sibling, b)) return false;
  for (const sibling of b.siblings) if (!holdsSibling(a, sibling) && survivesMergeWith(sibling, a)) return false;
  return true;
}

const isEmptySet = (set: VersionSet): boolean => set.clock.length === 0 && set.siblings.length === 0;

const survivingSiblings = (from: VersionSet, other: VersionSet): readonly Sibling[] =>
  from.siblings.filter((sibling) => survivesMergeWith(sibling, other));

const survivesMergeWith = (sibling: Sibling, other: VersionSet): boolean =>
  !covers(other.clock, sibling.dot) || holdsDot(other, sibling.dot);

function holdsSibling(set: VersionSet, sibling: Sibling): boolean {
  for (const one of set.siblings) if (sameSibling(one, sibling)) return true;
  return false;
}

function holdsDot(set: VersionSet, dot: Dot): boolean {
  for (const one of set.siblings) if (sameDot(one.dot, dot)) return true;
  return false;
}

export const sameSibling = (a: Sibling, b: Sibling): boolean => sameDot(a.dot, b.dot) && a.digest === b.digest;

/** Keeps only the newest version, ordered by counter and then by actor (rule 18, ABD timestamps). */
export const mergeRegisters = (a: VersionSet, b: VersionSet): VersionSet => keepNewestSibling(mergeSets(a, b));

function keepNewestSibling(set: VersionSet): VersionSet {
  const newest = set.siblings.reduce<Sibling | undefined>(
    (best, one) => (best === undefined || isLaterDot(one.dot, best.dot) ? one : best),
    undefined,
  );
  return newest === undefined || set.siblings.length === 1 ? set : { clock: set.clock, siblings: [newest] };
}

const isLaterDot = (a: Dot, b: Dot): boolean => a.counter > b.counter || (a.counter === b.counter && a.actor > b.actor);

/** Creates a register version whose counter exceeds all known counters. It replaces all stored versions. */
export function createRegisterVersion(stored: VersionSet, write: Write): VersionCreation {
  const { context, actor, above = 0, timeMs } = write;
  const seen = mergeClocks(stored.clock, context);
  const highest = seen.reduce((max, pair) => Math.max(max, pair.counter), above);
  const dot: Dot = { actor, counter: highest + 1 };
  const clock = mergeClocks(seen, [{ ...dot, timeMs }]);
  return { set: { clock, siblings: [newSibling(write, dot)] }, past: seen, dot, dropped: stored.siblings };
}

/** True if both sets have the same counters, siblings and retained ancestors, so that no repair is needed. */
export function sameSets(a: VersionSet, b: VersionSet): boolean {
  if (a === b) return true;
  return (
    a.siblings.length === b.siblings.length &&
    descends(a.clock, b.clock) &&
    descends(b.clock, a.clock) &&
    a.siblings.every((sibling) => holdsSibling(b, sibling)) &&
    sameSuperseded(a, b)
  );
}

// Both lists are in canonical order, so they can be compared by index.
function sameSuperseded({ superseded: a = [] }: VersionSet, { superseded: b = [] }: VersionSet): boolean {
  return a.length === b.length && a.every((one, i) => sameSibling(one, b[i] as Sibling));
}

export const summariseSiblings = (siblings: readonly Sibling[]): SiblingSummary[] =>
  siblings.map(({ dot, value, digest }) => ({
    dot,
    value: value === undefined ? undefined : summarise(value, digest),
  }));

export function sortVersions<Version extends Sibling>(versions: readonly Version[]): readonly Version[] {
  if (versions.length < 2) return versions;
  return [...versions].sort(compareVersions);
}

/** Orders versions by dot and digest. */
export function compareVersions(a: Sibling, b: Sibling): number {
  if (a.dot.actor !== b.dot.actor) return a.dot.actor < b.dot.actor ? -1 : 1;
  if (a.dot.counter !== b.dot.counter) return a.dot.counter - b.dot.counter;
  return a.digest < b.digest ? -1 : a.digest > b.digest ? 1 : 0;
}
