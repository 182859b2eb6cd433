// Imports CouchDB and PouchDB documents. The conflicting leaf revisions of a document become siblings of its `_id`.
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

type Revision = Fields & { readonly _id: string; readonly _rev: string };

/** The fields under which open_revs, _bulk_get, _all_docs, _changes and _find return documents. */
const ENVELOPES = ['ok', 'doc', 'docs', 'rows', 'results'];
const METADATA = [
  '_id',
  '_rev',
  '_revisions',
  '_revs_info',
  '_conflicts',
  '_deleted_conflicts',
  '_local_seq',
  '_deleted',
];

const isRevision = (value: unknown): value is Revision =>
  isObject(value) && typeof value._id === 'string' && typeof value._rev === 'string' && /^\d+-./.test(value._rev);

function unwrapDocuments(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value.flatMap(unwrapDocuments);
  if (!isObject(value) || isRevision(value)) return [value];
  const inner = ENVELOPES.map((name) => value[name]).find((field) => typeof field === 'object' && field !== null);
  return inner === undefined ? [value] : unwrapDocuments(inner);
}

/** Returns undefined unless the JSON contains documents with `_id` and `_rev`. Throws LabError `bad-data`. */
export function parseCouchDbExport({ documents, notes }: Omit<JsonDocuments, 'isLines'>): DataFile | undefined {
  const items = documents
    .flatMap(({ value }) => unwrapDocuments(value))
    .map((value, i) => ({ location: `item ${i + 1}`, value }));
  const revisions = items.filter((item): item is Located<Revision> => isRevision(item.value));
  if (revisions.length === 0) return undefined;
  if (items.length > MAX_ENTRIES) return rejectTooManyEntries('documents');
  const others = items
    .filter(({ value }) => !isRevision(value))
    .map(({ location }) => ({ location, reason: 'it is not a document with _id and _rev' }));
  const columns = fieldNames(revisions);
  const id = columns.indexOf('_id');
  return {
    format: 'CouchDB or PouchDB documents',
    conflicts: () => [...revisionsById(revisions)].flatMap(([key, byRev]) => findLeafConflict(key, byRev)),
    read: ({ key = id }) => {
      // Revisions conflict only if `_id` is the key. If the user picks another key, they are ordinary records.
      const parsed =
        key === id
          ? { columns, key, keySource: '“_id”', ...leafRevisionEntries(revisions) }
          : readRecords(revisions, { key });
      return { ...parsed, skipped: [...others, ...parsed.skipped], notes: [...notes, ...parsed.notes] };
    },
  };
}

function revisionsById(revisions: readonly Located<Revision>[]) {
  const byId = new Map<string, Map<string, Located<Revision>>>();
  for (const item of revisions)
    byId.set(item.value._id, (byId.get(item.value._id) ?? new Map()).set(item.value._rev, item));
  return byId;
}

const revisionGeneration = ({ _rev }: Revision): number => Number.parseInt(_rev, 10);

/** Returns the conflict among a document's leaf revisions, or an empty list if it has only one leaf. */
function findLeafConflict(key: string, byRev: ReadonlyMap<string, Located<Revision>>): readonly StoredConflict[] {
  const all = [...byRev.values()].map(({ value }) => value);
  const ancestors = new Set(all.flatMap(ancestorsOf));
  const [oldest, next] = all.toSorted((a, b) => revisionGeneration(a) - revisionGeneration(b));
  if (oldest === undefined || next === undefined) return [];
  const listed = all.flatMap(({ _conflicts, _deleted_conflicts }) => [_conflicts, _deleted_conflicts].flat());
  // If the file has no revision histories, assume that the revision with the lowest generation is the common ancestor.
  const isAssumed =
    ancestors.size === 0 &&
    all.length > 2 &&
    revisionGeneration(oldest) < revisionGeneration(next) &&
    !listed.includes(oldest._rev) &&
    !oldest._deleted &&
    !oldest._conflicts;
  const leaves = all.filter((one) => !ancestors.has(one._rev) && !(isAssumed && one === oldest));
  // Ignore empty histories, because users often paste a deleted leaf without its history.
  const histories = leaves.map(ancestorsOf).filter((history) => history.length > 0);
  const shared = histories[0]?.filter((rev) => histories.every((history) => history.includes(rev))) ?? [];
  const base = isAssumed ? oldest : shared.flatMap((rev) => all.filter(({ _rev }) => _rev === rev))[0];
  const documentBody = (one: Revision | undefined) =>
    one === undefined || one._deleted === true ? undefined : omitFields(one, METADATA);

  const notes: string[] = [];
  const doubt = isAssumed ? ', judging by its generation. Fetch the leaves with ?revs=true to be sure' : '';
  if (base !== undefined) notes.push(`Revision ${base._rev} is the base${doubt}.`);
  if (listed.some((rev) => typeof rev === 'string' && !byRev.has(rev)))
    notes.push('The document lists conflicts that are not in this file. Fetch them with ?open_revs=all.');
  return leaves.length > 1 ? [{ key, siblings: leaves.map(documentBody), base: documentBody(base), notes }] : [];
}

function leafRevisionEntries(revisions: readonly Located<Revision>[]) {
  const entries: Entry[] = [];
  const skipped: SkippedEntry[] = [];
  const notes: { missing?: string; ancestry?: string } = {};
  for (const [key, byRev] of revisionsById(revisions)) {
    const all = [...byRev.values()];
    const ancestors = new Set(all.flatMap(({ value }) => ancestorsOf(value)));
    const leaves: Revision[] = [];
    for (const { location, value } of all) {
      const name = `revision ${value._rev} of “${key}”`;
      if (ancestors.has(value._rev)) skipped.push({ location, reason: `${name} is an ancestor of another revision` });
      else if (value._deleted === true) skipped.push({ location, reason: `${name} is a deletion` });
      else leaves.push(value);
    }
    if (leaves.some(({ _conflicts }) => Array.isArray(_conflicts) && _conflicts.some((rev) => !byRev.has(rev))))
      notes.missing ??= `Some documents, such as “${key}”, list conflicts that are not in this file. Fetch them with ?open_revs=all.`;
    if (ancestors.size === 0 && new Set(all.map(({ value }) => revisionGeneration(value))).size > 1)
      notes.ancestry ??= `Revisions of different generations, as in “${key}”, are assumed to conflict. Fetch them with ?revs=true to detect ancestors.`;
    const [first, ...rest] = leaves.map((leaf) => omitFields(leaf, METADATA));
    if (first !== undefined) entries.push({ location: all[0]?.location ?? '', key, values: [first, ...rest] });
  }
  const valid = validateEntries(entries);
  return { entries: valid.entries, skipped: [...skipped, ...valid.skipped], notes: Object.values(notes) };
}

/** `_revisions.ids` lists the revision's own hash, then those of its ancestors from newest to oldest. */
function ancestorsOf({ _revisions: path }: Revision): readonly string[] {
  if (!isObject(path) || !Array.isArray(path.ids)) return [];
  const start = Number(path.start);
  return path.ids.slice(1).map((hash, i) => `${start - i - 1}-${hash}`);
}
