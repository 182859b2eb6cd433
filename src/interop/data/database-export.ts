// Recognises the output of other databases: CouchDB, PouchDB, Riak and DynamoDB.
import { parseCouchDbExport } from './couchdb';
import type { DataFile } from './data-file';
import { parseDynamoDbExport } from './dynamodb';
import { parseJsonDocuments } from './json-documents';
import { parseMultipartResponse, startsLikeHttpResponse } from './multipart';

/** Matches a CouchDB revision or a typed DynamoDB attribute. Text without either need not be parsed. */
const MARKER = /"_rev"\s*:|\{\s*"[SNB]"\s*:\s*"/;

/** `fileName` serves as the key of a Riak response that does not show its URL. Throws LabError `bad-data`. */
export function detectDatabaseExport(text: string, fileName = 'siblings'): DataFile | undefined {
  if (startsLikeHttpResponse(text)) return parseMultipartResponse(text, fileName);
  if (!/^\s*[[{]/.test(text) || !MARKER.test(text)) return undefined;
  const json = parseJsonDocuments(text);
  return parseCouchDbExport(json) ?? parseDynamoDbExport(json);
}
