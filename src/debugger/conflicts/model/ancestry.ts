// What the revision histories of conflicting CouchDB documents say about their base.
import {
  ancestorsOf,
  DELETED_BRANCH,
  generationOf,
  isDeleted,
  isRevision,
  listedConflicts,
  NAMED_WINNER,
  nearestCommonAncestor,
  REQUESTED_METADATA,
  type Revision,
  shortRevisionId,
  withoutMetadata,
} from '#base/couchdb-revision.ts';
import { LabError } from '#base/lab-error.ts';
import { leavesRequest, missingLeavesText, pathOf } from '#simulator/interop/data/couchdb-requests.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Conflict, isArray, isPresent, propertyOf } from './field';
import { mapConflict } from './json-strings';
import type { ModelSpec } from './model-spec';

export interface Ancestry {
  /** `unverified`: the leaves lack the histories that would show whether the base is their nearest common ancestor. */
  readonly base: 'given' | 'unverified' | 'not fetched' | 'gone' | 'never existed';
  readonly documentId: string;
  /** The nearest common ancestor of all leaves, if their histories name it. */
  readonly rev: string | undefined;
  readonly hasHistories: boolean;
  /** True if some pair of leaves has a nearer ancestor than that. */
  readonly hasSeveralForks: boolean;
  /** The last revision of a leaf's branch that may have been merged into another leaf already. */
  readonly deletedBranch: string | undefined;
  /** The `_rev` of the leaf that is marked as the database's winner. */
  readonly namedWinner?: string | undefined;
}

/** Says what is wrong with the base, and what to do about it. Empty if nothing is. */
export function ancestryText({ base, documentId, rev, hasSeveralForks }: Ancestry): string {
  const askForHistories = `Fetch the leaves’ histories with ${leavesRequest(documentId)}.`;
  const askForBase = rev === undefined ? askForHistories : `Fetch it with GET ${pathOf(documentId)}?rev=${rev}`;
  const texts = {
    given: '',
    unverified: `The base may not be the nearest common ancestor. ${askForHistories}`,
    'not fetched': `The base was not fetched. ${askForBase}`,
    gone: `The database lacks the base${rev ? ` ${rev}` : ''}: compaction removes old revisions, and replication copies only leaves.`,
    'never existed': 'There never was a base: the sides created the document separately.',
  };
  const forks = hasSeveralForks ? 'Pairs of leaves have different ancestors, so no single base shows every edit. ' : '';
  return (forks + texts[base]).trim();
}

/** Says why a merge with this base may repeat edits. Undefined if the revision tree shows no such risk. */
export const mergedBeforeText = (ancestry: Ancestry | undefined): string | undefined =>
  ancestry?.deletedBranch &&
  `A leaf continues a branch that was deleted after ${shortRevisionId(ancestry.deletedBranch)}, and may have been merged before. Merging it again would apply its earlier edits twice.`;

/** For siblings without a base: true if there never was one, because they created the key. */
export const isNewKey = (ancestry: Ancestry | undefined, { missingBase = false }: ModelSpec): boolean =>
  ancestry ? ancestry.base === 'never existed' : missingBase;

/** True if the values are a database's documents, whose metadata is never an edit. */
export const hasMetadata = ({ siblings }: Conflict): boolean =>
  siblings.some((one) => typeof propertyOf(one, '_rev') === 'string');

/** True if the text of a data model refers to a metadata field, which the model's data must then keep. */
export const namesMetadata = (modelText: string): boolean => /\b_(id|rev)\b/.test(modelText);

export const bodiesOf = (conflict: Conflict): Conflict =>
  hasMetadata(conflict) ? mapConflict(conflict, (value) => withoutMetadata(value)) : conflict;

function reject(message: string): never {
  throw new LabError('bad-arguments', message);
}

/** Throws LabError `bad-arguments` if a sibling lists a conflicting revision that is not among them. */
export function requireAllLeaves(siblings: readonly unknown[]): void {
  const leaves = siblings.filter(isRevision);
  const isMissing = (rev: string) => !leaves.some(({ _rev }) => _rev === rev);
  const listing = leaves.find((leaf) => listedConflicts(leaf).some(isMissing));
  if (listing !== undefined) reject(missingLeavesText(listing._id));
}

/** Reads the database's response to a request for the base. */
function readBase(response: OptionalJson): { readonly base: OptionalJson; readonly isGone: boolean } {
  const item = isArray(response) && response.length === 1 ? response[0] : response;
  const revision = [item, propertyOf(item, 'ok')].find((one): boolean => isRevision(one));
  if (revision !== undefined) return { base: revision, isGone: false };

  const [error, name, reason, missing] = ['error', 'name', 'reason', 'missing'].map((key) => propertyOf(item, key));
  const isGone = /^\d+-\w+$/.test(String(missing)) || ([error, name].includes('not_found') && reason === 'missing');
  if (!isGone && typeof error === 'string' && typeof reason === 'string' && Object.keys(item ?? {}).length === 2)
    reject(`The base is an error of the database (${error}: ${reason}). Correct the request, and fetch it again.`);
  return { base: isGone ? undefined : response, isGone };
}

/** Without histories, an ancestor is certain to be the nearest only if every pair of leaves includes a child of it. */
function isCertainlyNearest(base: Revision, leaves: readonly Revision[]): boolean {
  const distances = leaves.map((leaf) => generationOf(leaf) - generationOf(base));
  return distances.every((one) => one > 0) && distances.filter((one) => one > 1).length < 2;
}

function findAncestry(documentId: string, leaves: readonly Revision[], base: unknown, isGone: boolean): Ancestry {
  const hasHistories = leaves.length > 1 && leaves.every(({ _revisions }) => _revisions !== undefined);
  const rev = hasHistories ? nearestCommonAncestor(leaves) : undefined;
  const hasSeveralForks =
    hasHistories && leaves.some((a, i) => leaves.slice(i + 1).some((b) => nearestCommonAncestor([a, b]) !== rev));
  // The database cuts a history off at its `_revs_limit`.
  const areWhole = leaves.length > 1 && leaves.every((leaf) => ancestorsOf(leaf).length === generationOf(leaf) - 1);
  const deletedBranch = leaves.map((leaf) => leaf[DELETED_BRANCH]).find((one) => typeof one === 'string');
  const withBase = (state: Ancestry['base']) => ({
    base: state,
    documentId,
    rev,
    hasHistories,
    hasSeveralForks,
    deletedBranch,
    namedWinner: leaves.find((leaf) => leaf[NAMED_WINNER] === true)?._rev,
  });

  if (base === undefined) {
    if (rev === undefined && areWhole) return withBase('never existed');
    return withBase(isGone || (hasHistories && rev === undefined) ? 'gone' : 'not fetched');
  }
  if (!isRevision(base)) return withBase('given');

  if (rev !== undefined && base._rev !== rev)
    reject(
      `The base is revision ${base._rev}, but the leaves’ nearest common ancestor is ${rev}. Fetch it with GET ${pathOf(documentId)}?rev=${rev}`,
    );
  if (rev === undefined && hasHistories && areWhole)
    reject(`The base is revision ${base._rev}, but the leaves have no common ancestor. Remove the base.`);
  if (isDeleted(base)) return withBase('never existed');
  return withBase(rev !== undefined || isCertainlyNearest(base, leaves) ? 'given' : 'unverified');
}

/**
 * Turns a database's responses into the documents that a function gets. Returns other values as they are. Throws
 * LabError `bad-arguments` if they are not all leaves of one document, or if the base is not their nearest ancestor.
 */
export function readRevisions(given: Conflict): Conflict & { readonly ancestry?: Ancestry } {
  const present: readonly unknown[] = given.siblings.filter(isPresent);
  requireAllLeaves(present);
  const leaves = present.filter(isRevision);
  const [first] = leaves;
  if (first === undefined) return given;

  const { base, isGone } = readBase(given.base);
  const stranger = [...present, base].filter(isRevision).find(({ _id }) => _id !== first._id);
  if (stranger !== undefined)
    reject(`"${first._id}" and "${stranger._id}" are different documents. Give the revisions of one document.`);

  // A deletion is often typed by hand, without its history.
  const traced = leaves.filter((leaf) => !isDeleted(leaf) || leaf._revisions !== undefined);
  const documentOf = (value: OptionalJson) =>
    isDeleted(value) ? undefined : withoutMetadata(value, REQUESTED_METADATA);
  return {
    ...mapConflict({ base, siblings: given.siblings }, documentOf),
    ancestry: findAncestry(first._id, traced, base, isGone),
  };
}
