// `conflicts: merge` combines siblings into one value where that is unambiguous. The merge is a pure function of the
// stored versions, so all nodes agree. The result is not stored, because every read coordinator would then create a
// version. The siblings stay until a put covers them.
//
// Several best common ancestors are first merged into a virtual one, as in git's recursive strategy.
import { messageFields, reasonFor } from '#base/reasons.ts';
import { digestOf, MAX_VALUE_BYTES, summarise, toTagAndPayload, type Value } from '../value';
import type { Dot } from './clock';
import type { CustomMerge, MergeError } from './custom-merge';
import {
  type Ancestry,
  ancestryOf,
  isDuplicateWrite,
  joinAncestries,
  mergeBases,
  type VersionWithLineage,
} from './merge-base';
import { canonicalText, mergeThreeWay, type OptionalJson, type PathConflict } from './three-way';
import type { Sibling, VersionSet } from './version-set';

export type SiblingMerge = {
  /** The best common ancestors that were used. */
  readonly ancestors: readonly Dot[];
} & (
  | { readonly outcome: 'merged'; readonly value: Value | undefined }
  | { readonly outcome: 'conflict'; readonly disagreements: readonly PathConflict[] }
  | { readonly outcome: 'no-ancestor' | 'too-many' }
  /** The custom merge function failed. */
  | { readonly outcome: 'failed'; readonly error: MergeError }
);

/** Limits the cost of a merge, which compares each sibling with each retained ancestor for every response. */
const MAX_MERGED_SIBLINGS = 32;
/** Limits the recursion of `mergeIntoVirtualBase`. Real merges stay far below it, because few ancestors are retained. */
const MAX_DEPTH = 64;

/** A stored version or an intermediate merge result. */
interface Merge {
  readonly value: Content;
  readonly ancestry: Ancestry;
}

/** A merge input or result. 'json' includes strings and absent values; 'undecided' marks a conflict. */
type Content =
  | { readonly kind: 'json'; readonly part: OptionalJson }
  | { readonly kind: 'bytes'; readonly value: Value }
  | { readonly kind: 'undecided' };

interface CombineResult {
  readonly content: Content;
  readonly disagreements: readonly PathConflict[];
  readonly error?: MergeError;
}

type Combine = (base: Content, ours: Content, theirs: Content) => CombineResult;

const ABSENT: Content = { kind: 'json', part: undefined };

/**
 * Merges the siblings into one value; returns undefined if there are fewer than two. A context with `clockLimit`
 * entries may have been truncated (rule 14), so its ancestry counts as unknown. `customMerge` replaces the built-in
 * merge. Siblings are merged two at a time, because each pair has its own common ancestor. Merging against an older
 * ancestor would count increments twice.
 */
export function mergeSiblings(
  { siblings, superseded = [] }: VersionSet,
  clockLimit: number,
  customMerge?: CustomMerge,
): SiblingMerge | undefined {
  const combine = customMerge === undefined ? mergeContents : customCombiner(customMerge);
  if (siblings.length < 2) return undefined;
  if (siblings.length > MAX_MERGED_SIBLINGS) return { outcome: 'too-many', ancestors: [] };
  const untruncated = siblings.filter(hasLineage).filter(({ lineage }) => lineage.past.length < clockLimit);
  if (untruncated.length < siblings.length) return { outcome: 'no-ancestor', ancestors: [] };
  const kept = [...untruncated, ...superseded.filter(hasLineage)];
  const used = new Set<VersionWithLineage>();
  const [first, ...rest] = withoutDuplicateWrites(untruncated).map((one) => toMergeInput(one, kept));
  if (first === undefined) return undefined;
  let merged = first;
  for (const next of rest) {
    const bases = mergeBases(merged.ancestry, next.ancestry, kept);
    const base = bases === undefined ? undefined : mergeIntoVirtualBase(bases, kept, combine);
    if (bases === undefined || base === undefined) return { outcome: 'no-ancestor', ancestors: [] };
    for (const one of bases) used.add(one);
    const { content, disagreements, error } = combine(base, merged.value, next.value);
    if (error !== undefined) return { outcome: 'failed', ancestors: dotsOf(used), error };
    if (disagreements.length > 0) return { outcome: 'conflict', ancestors: dotsOf(used), disagreements };
    merged = { value: content, ancestry: joinAncestries(merged.ancestry, next.ancestry) };
  }
  return mergedUnlessOversized(merged.value, dotsOf(used));
}

const dotsOf = (versions: Iterable<VersionWithLineage>): readonly Dot[] => [...versions].map(({ dot }) => dot);

const hasLineage = (one: Sibling): one is VersionWithLineage => one.lineage !== undefined;

// A write that was forwarded to two coordinators can create two versions. Keeps one, so that it is merged only once.
const withoutDuplicateWrites = (versions: readonly VersionWithLineage[]): readonly VersionWithLineage[] =>
  versions.filter((one, i) => !versions.slice(0, i).some((earlier) => isDuplicateWrite(earlier, one)));

const toMergeInput = (one: VersionWithLineage, kept: readonly VersionWithLineage[]): Merge => ({
  value: contentOf(one.value),
  ancestry: ancestryOf(one, kept),
});

/** Merges several merge bases into one. Returns undefined if one of their ancestors may be missing. */
function mergeIntoVirtualBase(
  bases: readonly VersionWithLineage[],
  kept: readonly VersionWithLineage[],
  combine: Combine,
  depth = 0,
): Content | undefined {
  const [first, ...rest] = withoutDuplicateWrites(bases).map((one) => toMergeInput(one, kept));
  if (first === undefined) return ABSENT;
  let merged = first;
  for (const next of rest) {
    const inner = depth < MAX_DEPTH ? mergeBases(merged.ancestry, next.ancestry, kept) : undefined;
    const base = inner === undefined ? undefined : mergeIntoVirtualBase(inner, kept, combine, depth + 1);
    if (base === undefined) return undefined;
    const { content } = combine(base, merged.value, next.value);
    merged = { value: content, ancestry: joinAncestries(merged.ancestry, next.ancestry) };
  }
  return merged.value;
}

/** Adapts a custom merge function. Byte values bypass it and are compared as a whole. */
const customCombiner =
  (customMerge: CustomMerge): Combine =>
  (base, ours, theirs) => {
    if (base.kind === 'undecided') return failedResult(NO_BASE);
    if (base.kind !== 'json' || ours.kind !== 'json' || theirs.kind !== 'json')
      return mergeContents(base, ours, theirs);
    const result = customMerge(base.part, [ours.part, theirs.part]);
    return result.ok
      ? { content: { kind: 'json', part: result.value }, disagreements: [] }
      : failedResult(result.error);
  };

const failedResult = (error: MergeError): CombineResult => ({
  content: { kind: 'undecided' },
  disagreements: [],
  error,
});

const NO_BASE: MergeError = { ...messageFields(reasonFor('merge-ancestors')), line: undefined };

function mergeContents(base: Content, ours: Content, theirs: Content): CombineResult {
  if (base.kind === 'json' && ours.kind === 'json' && theirs.kind === 'json') {
    const { value, disagreements } = mergeThreeWay(base.part, ours.part, theirs.part);
    return { content: { kind: 'json', part: value }, disagreements };
  }
  const was = comparisonKey(base);
  const here = comparisonKey(ours);
  const there = comparisonKey(theirs);
  if (here !== undefined && (here === there || was === there)) return { content: ours, disagreements: [] };
  if (there !== undefined && was === here) return { content: theirs, disagreements: [] };
  return {
    content: { kind: 'undecided' },
    disagreements: [{ path: '', ours: previewOf(ours), theirs: previewOf(theirs) }],
  };
}

function contentOf(value: Value | undefined): Content {
  switch (value?.type) {
    case undefined:
      return ABSENT;
    case 'json':
      return { kind: 'json', part: value.json };
    case 'string':
      return { kind: 'json', part: value.text };
    case 'bytes':
      return { kind: 'bytes', value };
  }
}

// Returns a string by which contents are compared. Returns undefined for a conflict, which equals nothing.
function comparisonKey(content: Content): string | undefined {
  if (content.kind === 'undecided') return undefined;
  if (content.kind === 'bytes') return `bytes ${digestOf(content.value)}`;
  return content.part === undefined ? 'absent' : `json ${canonicalText(content.part)}`;
}

function previewOf(content: Content): OptionalJson {
  if (content.kind === 'bytes') return `bytes ${summarise(content.value).preview}`;
  return content.kind === 'json' ? content.part : undefined;
}

// Reports a result above the value size limit as a conflict, because the client could not write it back.
function mergedUnlessOversized(content: Content, ancestors: readonly Dot[]): SiblingMerge {
  const value = contentToValue(content);
  const size = value === undefined ? 0 : toTagAndPayload(value).payloadBytes;
  if (size <= MAX_VALUE_BYTES) return { outcome: 'merged', ancestors, value };
  const text = `all of it, ${size} bytes`;
  return { outcome: 'conflict', ancestors, disagreements: [{ path: '', ours: text, theirs: text }] };
}

function contentToValue(content: Content): Value | undefined {
  if (content.kind === 'bytes') return content.value;
  if (content.kind === 'undecided' || content.part === undefined) return undefined;
  return typeof content.part === 'string'
    ? { type: 'string', text: content.part }
    : { type: 'json', json: content.part };
}
