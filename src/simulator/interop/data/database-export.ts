// Recognises the output of other databases: CouchDB, PouchDB, Riak and DynamoDB.

import { isRevision } from '#base/couchdb-revision.ts';
import { LabError, thrownMessage, tryIgnoringLabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { COUCHDB_FORMAT, findCouchDbConflicts, parseCouchDbExport } from './couchdb';
import { checkFileSize, type DataFile, rejectData, type StoredConflict } from './data-file';
import { parseDynamoDbExport } from './dynamodb';
import { hasFurtherResponse, parseHttpResponse, startsLikeHttpResponse, withoutCurlProgress } from './http-response';
import { type JsonDocuments, parseJsonDocuments } from './json-documents';
import { parseSiblingsResponse } from './multipart';
import { readLiteral } from './read-literal';
import { isObject } from './records';

/** Matches a CouchDB revision or a typed DynamoDB attribute. Text without either need not be parsed. */
const MARKER = /"_rev"\s*:|\{\s*"[SNB]"\s*:\s*"/;
/** Matches a revision id as a console prints it. */
const LITERAL_MARKER = /[{,]\s*_?rev: ?['"]\d+-/;
/** Matches the responses of CouchDB that may have no document. */
const RESPONSE_MARKER = /"(last_seq|total_rows|bookmark|error)"\s*:/;

/** Removes what curl prints around a JSON body. Returns any other text unchanged. */
export function withoutHttpHeaders(text: string): string {
  if (!startsLikeHttpResponse(text)) return text;

  const transcript = withoutCurlProgress(text);
  const response = parseHttpResponse(transcript);
  if (response !== undefined && hasFurtherResponse(response)) return text;

  const body = (response?.body ?? transcript).trimStart();
  return /^[[{]/.test(body) ? body : text;
}

/** Parses JSON, JSON Lines or a console's output, after any HTTP headers. Throws LabError `bad-data`. */
export function parseResponseBody(text: string, mayBeLiteral = LITERAL_MARKER.test(text)): JsonDocuments {
  const body = withoutHttpHeaders(text);
  if (!mayBeLiteral) return parseJsonDocuments(body);

  const json = tryIgnoringLabError(() => parseJsonDocuments(body));
  const notes: string[] = [];
  try {
    return (
      json ?? { isLines: false, documents: [{ location: 'line 1', value: readLiteral(body, 'it', notes) }], notes }
    );
  } catch (thrown) {
    return rejectData(thrownMessage(thrown).replace(/^Cannot read it |\.$/g, ''));
  }
}

const mayHaveDocuments = (body: string): boolean =>
  /^\s*[[{]/.test(body) && (MARKER.test(body) || LITERAL_MARKER.test(body));

/** `fileName` serves as the key of a Riak response that does not show its URL. Throws LabError `bad-data`. */
export function detectDatabaseExport(text: string, fileName = 'siblings'): DataFile | undefined {
  const file = startsLikeHttpResponse(text) ? parseSiblingsResponse(text, fileName) : undefined;
  if (file !== undefined) return file;

  const body = withoutHttpHeaders(text);
  if (!mayHaveDocuments(body)) return undefined;

  const json = parseResponseBody(body);
  return parseCouchDbExport(json) ?? parseDynamoDbExport(json);
}

/** The most conflicts that are listed and judged at once. */
export const MAX_CONFLICTS = 10_000;

export interface ConflictExport {
  readonly format: string;
  /** If the export is of one document whose other leaves are deleted, it has that document. */
  readonly conflicts: readonly StoredConflict[];
  /** Set if the conflicts were read from a running database. The page then stores none of them. */
  readonly isScanned?: boolean;
  /** For the scan of a database: why it stopped before the end. */
  readonly unfinished?: string | undefined;
  /** The other documents for which `mayHideDelete` holds. A scan has all of their keys, but only the first documents. */
  readonly deletes?: { readonly keys: readonly string[]; readonly documents: readonly StoredConflict[] };
}

/** True for one live leaf beside deleted ones: either a delete competes with an edit, or a conflict was resolved. */
export const mayHideDelete = ({ siblings, deletedLeaves = [] }: StoredConflict): boolean =>
  siblings.length === 1 && deletedLeaves.length > 0;

/** Empty if there is no such document. */
export function deletesText({ deletes }: Pick<ConflictExport, 'deletes'>): string {
  if (!deletes?.keys.length) return '';
  return `Not judged: ${countOf(deletes.keys.length, 'document')} in which a delete may compete with an edit. A resolved conflict looks the same.`;
}

export const isLiveConflict = ({ siblings, incomplete }: StoredConflict): boolean =>
  siblings.length > 1 || incomplete !== undefined;

/** Why a document gets no verdict, if it gets none. */
export const obstacleOf = (conflict: StoredConflict): string | undefined =>
  isLiveConflict(conflict)
    ? conflict.incomplete
    : `"${conflict.key}" has no conflict left: ${conflict.siblings.length === 0 ? 'none' : 'only one'} of its leaves is live.`;

export function deletedLeavesText({ deletedLeaves: { length } = [] }: StoredConflict): string {
  if (length === 0) return '';
  return `${length === 1 ? '1 deleted leaf is' : `${length} deleted leaves are`} left out. Resolving a conflict leaves one, and so does deleting the document.`;
}

const COUCHDB_ERRORS: readonly unknown[] = ['unauthorized', 'forbidden', 'not_found', 'bad_request'];

/** Tells a response of CouchDB from a value that merely holds documents. */
function isCouchDbResponse(value: unknown): boolean {
  if (Array.isArray(value)) return isRevision(value[0]?.ok);
  if (!isObject(value) || isRevision(value)) return false;

  const { results, rows, docs } = value;
  if (Array.isArray(results)) return 'last_seq' in value || Array.isArray(results[0]?.docs);
  return (Array.isArray(rows) && 'total_rows' in value) || (Array.isArray(docs) && 'bookmark' in value);
}

function readJsonConflicts(body: string): ConflictExport | undefined {
  // A literal may begin with comments.
  const isMarked = mayHaveDocuments(body.replace(/^(\s*\/\/.*)+/, ''));
  if (!isMarked && !RESPONSE_MARKER.test(body)) return undefined;

  const { documents = [], notes } =
    (isMarked ? parseResponseBody(body, true) : tryIgnoringLabError(() => parseResponseBody(body))) ?? {};
  const responses = documents.map(({ value }) => value);
  const [first] = responses;
  if (isObject(first) && COUCHDB_ERRORS.includes(first.error) && Object.keys(first).join() === 'error,reason')
    return rejectData(`it is an error of the database (${first.error}: ${first.reason})`);

  const conflicts = findCouchDbConflicts(responses, notes);
  return conflicts.length > 0 || isCouchDbResponse(first) ? { format: COUCHDB_FORMAT, conflicts } : undefined;
}

function readMultipartConflicts(body: string): ConflictExport | undefined {
  const file = detectDatabaseExport(body);
  return file && { format: file.format, conflicts: file.conflicts?.() ?? [] };
}

/** Returns undefined unless the text is a database's export. Throws LabError `bad-data` if it shows no conflict. */
export function readConflictExport(text: string, name = 'The export'): ConflictExport | undefined {
  try {
    checkFileSize(text.length);
    const body = withoutHttpHeaders(text);
    const found = startsLikeHttpResponse(body) ? readMultipartConflicts(body) : readJsonConflicts(body);
    if (found === undefined) return undefined;

    const conflicts = found.conflicts.length > 1 ? found.conflicts.filter(isLiveConflict) : found.conflicts;
    const documents = found.conflicts.length > 1 ? found.conflicts.filter(mayHideDelete) : [];
    const deletes = { keys: documents.map(({ key }) => key), documents };
    if (conflicts.length === 0 && documents.length > 0)
      rejectData(`it shows no conflict between live leaves. ${deletesText({ deletes })} To judge one, export it alone`);

    const advice = found.format === COUCHDB_FORMAT ? '. To list every leaf, use GET /DB/_changes?style=all_docs' : '';
    if (conflicts.length === 0) rejectData(`it shows no conflict${advice}`);
    if (conflicts.length > MAX_CONFLICTS)
      rejectData(`it has more than ${countOf(MAX_CONFLICTS, 'conflict')}: split it`);
    return { ...found, conflicts, deletes };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    throw new LabError('bad-data', `${name} cannot be judged: ${thrown.message}.`, { cause: thrown });
  }
}
