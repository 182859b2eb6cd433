// Recognises the output of other databases: CouchDB, PouchDB, Riak and DynamoDB.
import { parseCouchDbExport } from './couchdb';
import type { DataFile } from './data-file';
import { parseDynamoDbExport } from './dynamodb';
import { parseJsonDocuments } from './json-documents';
import { parseMultipartResponse, startsLikeHttpResponse } from './multipart';

/** A quick test that avoids parsing JSON with neither a CouchDB revision nor a typed DynamoDB attribute. */
const MARKER = /"_rev"\s*:|\{\s*"[SNB]"\s*:\s*"/;

/**
 * Returns undefined unless the text is a database export. For a Riak response, whose body lacks the key, `fileName` is
 * the fallback key. Throws LabError `bad-data`.
 */
export function detectDatabaseExport(text: string, fileName = 'siblings'): DataFile | undefined {
  if (startsLikeHttpResponse(text)) return parseMultipartResponse(text, fileName);
  if (!/^\s*[[{]/.test(text) || !MARKER.test(text)) return undefined;
  const json = parseJsonDocuments(text);
  return parseCouchDbExport(json) ?? parseDynamoDbExport(json);
}
