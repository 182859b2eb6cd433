// Recognises the output of other databases: CouchDB, PouchDB, Riak and DynamoDB.
import { couchDbData } from './couchdb';
import type { DataFile } from './data-file';
import { dynamoDbData } from './dynamodb';
import { parseJsonDocuments } from './json-documents';
import { multipartData, startsLikeHttpResponse } from './multipart';

/** A quick test that avoids parsing JSON with neither a CouchDB revision nor a typed DynamoDB attribute. */
const MARKER = /"_rev"\s*:|\{\s*"[SNB]"\s*:\s*"/;

/**
 * Returns undefined for any other text. A Riak response body does not contain its key, so `fileName` is used. Throws
 * LabError `bad-data`.
 */
export function detectDatabaseExport(text: string, fileName = 'siblings'): DataFile | undefined {
  if (startsLikeHttpResponse(text)) return multipartData(text, fileName);
  if (!/^\s*[[{]/.test(text) || !MARKER.test(text)) return undefined;
  const json = parseJsonDocuments(text);
  return couchDbData(json) ?? dynamoDbData(json);
}
