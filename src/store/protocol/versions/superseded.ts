// `conflicts: merge` retains superseded versions as common ancestors for future merges. Their number and size are
// limited per key. Merging two replicas keeps the newest versions from both, so the result is independent of merge
// order. Siblings whose ancestor was evicted are not merged.
import { toTagAndPayload } from '../value';
import { counterOf, mergeClocks, sameDot } from './clock';
import {
  createVersion,
  type Lineage,
  mergeSets,
  type Sibling,
  sameSibling,
  type VersionCreation,
  type VersionSet,
  type Write,
} from './version-set';

const MAX_SUPERSEDED = 16;
/** Larger values are not retained as ancestors. This keeps a key's ancestors within 64 KiB. */
export const MAX_ANCESTOR_BYTES = 4096;

export function createVersionWithAncestors(stored: VersionSet, write: Write): VersionCreation {
  const created = createVersion(stored, write);
  const { set, dot, dropped } = created;
  const { context, timeMs, request, actor } = write;
  const previous = counterOf(mergeClocks(stored.clock, context), actor);
  const lineage: Lineage = { past: context, timeMs, previous, request };
  const siblings = set.siblings.map((one) => (sameDot(one.dot, dot) ? { ...one, lineage } : one));
  return {
    ...created,
    set: retainAncestors({ clock: set.clock, siblings }, [...(stored.superseded ?? []), ...dropped]),
  };
}

export function mergeWithAncestors(a: VersionSet, b: VersionSet): VersionSet {
  const all = [...(a.superseded ?? []), ...(b.superseded ?? []), ...a.siblings, ...b.siblings];
  return retainAncestors(mergeSets(a, b), all);
}

function retainAncestors(set: VersionSet, candidates: readonly Sibling[]): VersionSet {
  const kept: Sibling[] = [];
  for (const one of candidates) {
    if (one.lineage === undefined || set.siblings.some((other) => sameSibling(one, other))) continue;
    if (kept.some((other) => sameSibling(one, other))) continue;
    if (one.value === undefined || toTagAndPayload(one.value).payloadBytes <= MAX_ANCESTOR_BYTES) kept.push(one);
  }
  kept.sort(newestFirst);
  return { ...set, superseded: kept.slice(0, MAX_SUPERSEDED) };
}

function newestFirst(a: Sibling, b: Sibling): number {
  const age = (b.lineage?.timeMs ?? 0) - (a.lineage?.timeMs ?? 0);
  if (age !== 0) return age;
  if (a.dot.actor !== b.dot.actor) return a.dot.actor < b.dot.actor ? -1 : 1;
  if (a.dot.counter !== b.dot.counter) return b.dot.counter - a.dot.counter;
  return a.digest < b.digest ? -1 : 1;
}
