// The revisions of a CouchDB or PouchDB document: their metadata, their history, and which of them wins.

import { isRecord } from './collections';
import { LabError } from './lab-error';

export interface Revision {
  readonly _id: string;
  /** The generation and a hash, such as `2-a1`. */
  readonly _rev: string;
  readonly [field: string]: unknown;
}

/** The field in which Ringside notes a leaf's `deletedBranchOf`, so that a form or a link with that leaf has it too. */
export const DELETED_BRANCH = '_deleted_branch';

/** The field in which Ringside marks the leaf that the database named as the winner, if another has a higher `_rev`. */
export const NAMED_WINNER = '_winner';

/** The fields that a document has only if a request asks for its history or its other leaves. */
export const REQUESTED_METADATA = [
  '_revisions',
  '_revs_info',
  '_conflicts',
  '_deleted_conflicts',
  '_local_seq',
  DELETED_BRANCH,
  NAMED_WINNER,
];
/** `_attachments` is data. */
export const METADATA = ['_id', '_rev', ...REQUESTED_METADATA];

export const isRevision = (value: unknown): value is Revision =>
  isRecord(value) && typeof value._id === 'string' && typeof value._rev === 'string' && /^\d+-./.test(value._rev);

export const isDeleted = (value: unknown): boolean => isRevision(value) && value._deleted === true;

export const generationOf = ({ _rev }: Revision): number => Number.parseInt(_rev, 10);

export const shortRevisionId = (rev: string): string => rev.replace(/(?<=^\d+-.{6}).+/s, '…');

/** Leaves any value but an object as it is. */
export function withoutMetadata<T>(value: T, names: readonly string[] = METADATA): T {
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name))) as T;
}

const winnerFirst = (a: Revision, b: Revision): number =>
  Number(isDeleted(a)) - Number(isDeleted(b)) ||
  generationOf(b) - generationOf(a) ||
  Number(a._rev < b._rev) - Number(a._rev > b._rev);

/**
 * Sorts leaves as the database ranks them: a live one first, then the longer history, then the higher hash. CouchDB
 * compares hashes of different lengths in another way, so a winner that the database has named goes first.
 */
export const rankLeaves = <Leaf extends Revision>(leaves: readonly Leaf[], namedWinner?: string): Leaf[] =>
  leaves.toSorted((a, b) => Number(b._rev === namedWinner) - Number(a._rev === namedWinner) || winnerFirst(a, b));

/** The ids of a revision's ancestors, newest first. Empty if it was fetched without `revs=true`. Throws LabError `bad-data`. */
export function ancestorsOf({ _revisions: path }: Revision): readonly string[] {
  if (!isRecord(path) || !Array.isArray(path.ids)) return [];

  if (path.start instanceof Object || path.ids.some((hash) => hash instanceof Object))
    throw new LabError(
      'bad-data',
      '`_revisions.start` must be a number, and `_revisions.ids` a list of strings. Fetch the document again with revs=true',
    );

  const start = Number(path.start);
  return path.ids.slice(1).map((hash, i) => `${start - i - 1}-${hash}`);
}

export function nearestCommonAncestor(leaves: readonly Revision[]): string | undefined {
  const [first = [], ...others] = leaves.map(ancestorsOf);
  const histories = others.map((history) => new Set(history));
  return first.find((rev) => histories.every((history) => history.has(rev)));
}

/**
 * The newest ancestor that a live leaf shares with a deleted leaf, but not with all live ones. Resolving a conflict
 * deletes the leaf that it merged, so another live leaf may already have the edits up to this revision.
 */
export function deletedBranchOf(leaf: Revision, leaves: readonly Revision[]): string | undefined {
  const deleted = new Set(leaves.filter(isDeleted).flatMap(ancestorsOf));
  const fork = ancestorsOf(leaf).find((rev) => deleted.has(rev));
  return fork === undefined || leaves.every((one) => isDeleted(one) || ancestorsOf(one).includes(fork))
    ? undefined
    : fork;
}

/** The ids of the other live leaves, if the revision was fetched with `conflicts=true`. */
export const listedConflicts = ({ _conflicts }: Revision): readonly string[] =>
  Array.isArray(_conflicts) ? _conflicts.map(String) : [];

const INVENTED_GENERATIONS = 3;

/** An id that depends only on the content. Unless the generation is given, that varies with the content too. */
export function inventRevisionId(content: unknown, generation?: number): string {
  const hash = [...JSON.stringify(content)].reduce((sum, one) => Math.imul(sum, 31) + one.charCodeAt(0), 7) >>> 0;
  return `${generation ?? 2 + (hash % INVENTED_GENERATIONS)}-${hash.toString(16).padStart(32, '0')}`;
}
