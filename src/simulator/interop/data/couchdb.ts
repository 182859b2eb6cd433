// Reads CouchDB and PouchDB documents, for the cluster's import, the conflict debugger and the scan of a database. The
// live leaf revisions of a document become siblings of its `_id`.

import { getOrInsert } from '#base/collections.ts';
import {
  ancestorsOf,
  DELETED_BRANCH,
  deletedBranchOf,
  generationOf,
  isDeleted,
  isRevision,
  listedConflicts,
  METADATA,
  NAMED_WINNER,
  nearestCommonAncestor,
  type Revision,
  rankLeaves,
  withoutMetadata,
} from '#base/couchdb-revision.ts';
import type { Json } from '#store/protocol/value.ts';
import { missingLeavesText } from './couchdb-requests';
import {
  type DataFile,
  type Entry,
  MAX_ENTRIES,
  rejectTooManyEntries,
  type SkippedEntry,
  type StoredConflict,
} from './data-file';
import { validateEntries } from './entries';
import type { JsonDocuments } from './json-documents';
import { type Fields, fieldNames, isObject, type Located, omitFields, readRecords } from './records';

export const COUCHDB_FORMAT = 'CouchDB or PouchDB documents';

/** The fields under which open_revs, _bulk_get, _all_docs, _changes and _find return documents. */
const ENVELOPES = ['ok', 'doc', 'docs', 'rows', 'results'];

/** What an export says about one document. */
interface RevisionTree {
  readonly revisions: Map<string, Located<Revision>>;
  /** The leaves that `_conflicts` or a row of `_changes` names. */
  readonly listed: Set<string>;
  /** The revisions that were requested, but that the database does not have. */
  readonly missing: Set<string>;
  /** The revisions that were requested, but that the server failed to read. */
  readonly failed: Set<string>;
  /** The revision that a row of `_all_docs` or `_changes` gives as the document. */
  winner?: string;
}

/** Finds the documents in any response. `items` has everything that stands in a document's place. */
function readResponses(responses: readonly unknown[]) {
  const items: Located[] = [];
  const trees = new Map<string, RevisionTree>();
  const treeOf = (id: string) =>
    getOrInsert(
      trees,
      id,
      (): RevisionTree => ({ revisions: new Map(), listed: new Set(), missing: new Set(), failed: new Set() }),
    );
  const missingWithoutId: string[] = [];

  const visit = (value: unknown): void => {
    const location = `item ${items.length + 1}`;
    if (Array.isArray(value)) {
      for (const item of value) visit(item);
    } else if (isRevision(value)) {
      const { revisions, listed } = treeOf(value._id);
      // A document may occur twice, and only once with its history.
      const { _revisions } = revisions.get(value._rev)?.value ?? value;
      revisions.set(value._rev, { location, value: _revisions ? { ...value, _revisions } : value });
      for (const rev of listedConflicts(value)) listed.add(rev);
      items.push({ location, value });
    } else {
      const fields = isObject(value) ? value : {};
      const { id, changes, error, missing, doc, deleted } = fields;
      // `changes` also lists deleted leaves, so `_conflicts` is the better list.
      if (typeof id === 'string' && Array.isArray(changes) && changes.length > 1 && !deleted && !Object(doc)._conflicts)
        for (const change of changes) treeOf(id).listed.add(String(change?.rev));
      if (isObject(error) && typeof error.error === 'string' && 'rev' in error) {
        const tree = treeOf(String(error.id));
        (error.error === 'not_found' ? tree.missing : tree.failed).add(String(error.rev));
      }
      const winner: unknown = Array.isArray(changes) ? Object(doc)._rev : Object(fields.value).rev;
      if (typeof id === 'string' && typeof winner === 'string') treeOf(id).winner = winner;
      if (typeof missing === 'string') missingWithoutId.push(missing);

      const inner = ENVELOPES.map((name) => fields[name]).find((field) => typeof field === 'object' && field !== null);
      if (inner === undefined) items.push({ location, value });
      else visit(inner);
    }
  };
  visit(responses);
  return { items, trees, missingWithoutId: new Set(missingWithoutId) };
}

/** `leaves` keeps the order of the file, and includes the deleted ones. */
function leavesOf({ revisions }: RevisionTree) {
  const all = [...revisions.values()].map(({ value }) => value);
  const ancestors = new Set(all.flatMap(ancestorsOf));
  return { ancestors, leaves: all.filter(({ _rev }) => !ancestors.has(_rev)) };
}

/** Returns undefined unless the JSON contains documents with `_id` and `_rev`. Throws LabError `bad-data`. */
export function parseCouchDbExport({ documents, notes }: Omit<JsonDocuments, 'isLines'>): DataFile | undefined {
  const responses = documents.map(({ value }) => value);
  const { items, trees } = readResponses(responses);
  const revisions = items.filter((item): item is Located<Fields> => isRevision(item.value));
  if (revisions.length === 0) return undefined;
  if (items.length > MAX_ENTRIES) return rejectTooManyEntries('documents');

  const others = items
    .filter(({ value }) => !isRevision(value))
    .map(({ location }) => ({ location, reason: 'it is not a document with _id and _rev' }));
  const columns = fieldNames(revisions);
  const id = columns.indexOf('_id');
  return {
    format: COUCHDB_FORMAT,
    conflicts: () => findCouchDbConflicts(responses, notes),
    read: ({ key = id }) => {
      // Revisions conflict only if `_id` is the key. If the user picks another key, they are ordinary records.
      const parsed =
        key === id
          ? { columns, key, keySource: '“_id”', ...leafRevisionEntries(trees) }
          : readRecords(revisions, { key });
      return { ...parsed, skipped: [...others, ...parsed.skipped], notes: [...notes, ...parsed.notes] };
    },
  };
}

export const isDesignDocument = (id: string): boolean => id.startsWith('_design/');

/** Puts the content first, where the user looks for it. */
const shownRevision = ({ _id, _rev, _revisions, ...fields }: Revision, deletedBranch = fields[DELETED_BRANCH]): Json =>
  ({
    ...withoutMetadata(fields),
    _id,
    _rev,
    ...(_revisions !== undefined && { _revisions }),
    ...(deletedBranch !== undefined && { [DELETED_BRANCH]: deletedBranch }),
    ...(fields[NAMED_WINNER] === true && { [NAMED_WINNER]: true }),
  }) as Json;

/** Returns the live leaves, with the winner first. It is marked if its `_rev` alone would not make it the winner. */
function rankLiveLeaves(leaves: readonly Revision[], winner: string | undefined): readonly Revision[] {
  const live = rankLeaves(leaves.filter((leaf) => !isDeleted(leaf)));
  const marked = live.map((leaf, rank) =>
    leaf._rev === winner && rank > 0 ? { ...leaf, [NAMED_WINNER]: true } : leaf,
  );
  return rankLeaves(marked, marked.find((leaf) => leaf[NAMED_WINNER] === true)?._rev);
}

/** Returns each document that has several leaves, even if only one is live. The winner is the first sibling. */
export function findCouchDbConflicts(
  responses: readonly unknown[],
  notes: readonly string[] = [],
): readonly StoredConflict[] {
  const { trees, missingWithoutId } = readResponses(responses);

  return [...trees].flatMap(([key, tree]): readonly StoredConflict[] => {
    if (isDesignDocument(key) && trees.size > 1) return [];

    const { ancestors, leaves } = leavesOf(tree);
    const live = rankLiveLeaves(leaves, tree.winner);
    const isAbsentLeaf = (rev: string) => !tree.revisions.has(rev) && !ancestors.has(rev);
    const isAbsentBase = (rev: string) =>
      !tree.revisions.has(rev) && live.length > 1 && rev === nearestCommonAncestor(live);
    const unread = (incomplete: string) => [{ key, base: undefined, siblings: [], notes, incomplete }];
    if ([...tree.failed].some((rev) => isAbsentLeaf(rev) || isAbsentBase(rev)))
      return unread(`The server failed to read "${key}". Try again, and check the server’s log if it fails again.`);
    if ([...tree.listed].some(isAbsentLeaf)) return unread(missingLeavesText(key));
    if (leaves.length < 2) return [];

    // The debugger reads `{ missing }` as a base that is gone, because open_revs reports one so.
    const baseOf = (sides: readonly Revision[]) => {
      const rev = nearestCommonAncestor(sides) ?? '';
      const found = tree.revisions.get(rev)?.value;
      if (found !== undefined) return shownRevision({ ...found, _revisions: undefined });
      return tree.missing.has(rev) || missingWithoutId.has(rev) ? { missing: rev } : undefined;
    };
    const deletedLeaves = rankLeaves(leaves.filter(isDeleted)).map((leaf) => ({
      rev: leaf._rev,
      leaf: shownRevision(leaf),
      base: baseOf([...live, leaf]),
    }));
    const siblings = live.map((leaf) => shownRevision(leaf, deletedBranchOf(leaf, leaves)));
    return [{ key, base: baseOf(live), siblings, deletedLeaves, notes }];
  });
}

function leafRevisionEntries(trees: ReadonlyMap<string, RevisionTree>) {
  const entries: Entry[] = [];
  const skipped: SkippedEntry[] = [];
  const notes: { missing?: string; ancestry?: string } = {};
  for (const [key, tree] of trees) {
    const all = [...tree.revisions.values()];
    const { ancestors, leaves } = leavesOf(tree);
    for (const { location, value } of all) {
      const name = `revision ${value._rev} of “${key}”`;
      if (ancestors.has(value._rev)) skipped.push({ location, reason: `${name} is an ancestor of another revision` });
      else if (isDeleted(value)) skipped.push({ location, reason: `${name} is a deletion` });
    }

    const live = leaves.filter((leaf) => !isDeleted(leaf));
    if (live.flatMap(listedConflicts).some((rev) => !tree.revisions.has(rev)))
      notes.missing ??= `Some documents, such as “${key}”, list conflicts that are not in this file. Fetch them with ?open_revs=all.`;
    if (ancestors.size === 0 && new Set(leaves.map(generationOf)).size > 1)
      notes.ancestry ??= `Revisions of different generations, as in “${key}”, are assumed to conflict. Fetch them with ?revs=true to detect ancestors.`;

    const [first, ...rest] = live.map((leaf) => omitFields(leaf as Fields, [...METADATA, '_deleted']));
    if (first !== undefined) entries.push({ location: all[0]?.location ?? '', key, values: [first, ...rest] });
  }
  const valid = validateEntries(entries);
  return { entries: valid.entries, skipped: [...skipped, ...valid.skipped], notes: Object.values(notes) };
}
