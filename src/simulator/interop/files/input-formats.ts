// The file formats that a user can choose instead of automatic detection, with their display names.

export const INPUT_FORMATS = {
  csv: 'CSV or TSV',
  json: 'JSON',
  jsonl: 'JSON Lines',
  couchdb: 'CouchDB or PouchDB documents',
  riak: 'Riak HTTP response',
  dynamodb: 'DynamoDB JSON',
  jepsen: 'Jepsen history',
  shiviz: 'ShiViz log',
} as const;

export type InputFormat = keyof typeof INPUT_FORMATS;

export interface OpenOptions {
  readonly encoding?: string | undefined;
  readonly format?: InputFormat | undefined;
}
