// Detects the type of a user-supplied file from its content. The file name is used only when the content is ambiguous.

import { beginsWith, utf8 } from '#base/bytes.ts';
import { decodeText } from '#base/text/decode-text.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { isZip } from '#base/zip-entries.ts';
import { looksLikeScript } from '../../lab/scripts/script';
import { parseCouchDbExport } from '../data/couchdb';
import { parseCsvRows } from '../data/csv-rows';
import { checkFileSize, type DataFile, rejectData } from '../data/data-file';
import { detectDatabaseExport, parseResponseBody } from '../data/database-export';
import { parseDynamoDbExport } from '../data/dynamodb';
import { fixedLayoutFile } from '../data/entries';
import { jsonToDataFile } from '../data/json-data';
import { isJsonOrJsonLines, parseJsonDocuments } from '../data/json-documents';
import { readLevelDbFiles, readZippedLevelDb } from '../data/leveldb-data';
import { parseSiblingsResponse, rejectBinaryResponse } from '../data/multipart';
import { isObject } from '../data/records';
import { isRingsideCsv, keysFromJson, keysFromTable } from '../data/ringside-format';
import { readTable } from '../data/table';
import { detectHistoryFormat, type HistorySource } from '../histories/history-file';
import { decodeJepsenLog } from '../histories/jepsen-events';
import type { FileType } from './file-type';
import type { InputFormat, OpenOptions } from './input-formats';

const FIRST = /^\s*\{[^{[]*"format"\s*:\s*"ringside-(\w+)"/;
const MAX_INTRODUCTION_LINES = 4;

/** Only data files are parsed here. Other files are returned as text for their own parsers. */
export type DetectedFile =
  | RingsideFile
  | AddedFile
  | ({ readonly is: 'history' } & HistorySource)
  | { readonly is: 'data'; readonly data: DataFile };

export interface RingsideFile {
  readonly is: 'run' | 'script' | 'comparison';
  readonly text: string;
}

/** A file of one of the caller's `types`. */
export interface AddedFile {
  readonly is: 'added';
  /** The name of its `FileType`. */
  readonly type: string;
  readonly text: string;
}

interface DetectOptions extends OpenOptions {
  /** Further types to recognise. The first that matches wins. */
  readonly types?: readonly FileType[];
  /** The name of the option that sets the encoding, to mention in error messages. */
  readonly option?: string;
  /** Treats any unrecognised JSON object as a script, even if its fields are misspelt or the `format` option is set. */
  readonly expectsScript?: boolean;
}

/** The bytes of a file, or the files of a folder with their paths. */
export type FileContent = Uint8Array | readonly [path: string, bytes: Uint8Array][];

/** Throws LabError `bad-encoding` or `bad-data`. The message is a clause, such as “it is empty”. */
export function detectFile(name: string, bytes: FileContent, options: DetectOptions = {}): DetectedFile {
  if (!(bytes instanceof Uint8Array)) return { is: 'data', data: readLevelDbFiles(bytes) };
  if (isZip(bytes)) return { is: 'data', data: readZippedLevelDb(bytes) };
  const unsupported = unsupportedReason(bytes);
  if (unsupported !== undefined) return rejectData(unsupported);
  const text = stripCodeFence(decodeFile(bytes, options));
  const { types = [] } = options;
  const own = options.format === undefined || options.expectsScript ? detectOwnFile(text, types) : undefined;
  if (own !== undefined) return own;
  checkFileSize(bytes.length);
  if (text.trim() === '') return rejectData('it is empty');
  if (options.format === undefined && readFormatField(text) === 'data')
    return { is: 'data', data: fixedLayoutFile('Ringside JSON', '“key”', keysFromJson(text)) };
  const unmarked = options.format === undefined ? types.find((type) => type.hasShape?.(text)) : undefined;
  if (unmarked !== undefined) return addedFile(unmarked, text);
  const format = options.format ?? detectHistoryFormat(text, name);
  if (format === 'jepsen' || format === 'shiviz') return { is: 'history', format, text };
  const data = format === undefined ? detectDatabaseExport(text, name) : READERS[format](text, name);
  if (data !== undefined) return { is: 'data', data };
  const isJsonLines = /^\s*\{.*\}\s*[\r\n]\s*\{/.test(text);
  const isNamedAsLines = guessGenericFormat(name, text) === 'jsonl';
  if (options.expectsScript && startsLikeJsonObject(text) && !isJsonLines && !isNamedAsLines)
    return { is: 'script', text };
  return { is: 'data', data: READERS[guessGenericFormat(name, text)](text, name) };
}

function decodeFile(bytes: Uint8Array, options: DetectOptions): string {
  try {
    return decodeText(bytes, options);
  } catch (thrown) {
    rejectBinaryResponse(bytes);
    const log = options.encoding === undefined ? decodeJepsenLog(bytes) : undefined;
    if (log === undefined) throw thrown;
    return log;
  }
}

const READERS: Readonly<
  Record<Exclude<InputFormat, HistorySource['format']>, (text: string, name: string) => DataFile>
> = {
  csv: csvToDataFile,
  json: (text) => jsonToDataFile(text),
  jsonl: (text) => jsonToDataFile(text, true),
  couchdb: (text, name) =>
    parseSiblingsResponse(text, name) ??
    parseCouchDbExport(parseResponseBody(text)) ??
    rejectData('it has no CouchDB documents with _id and _rev'),
  riak: (text, name) =>
    parseSiblingsResponse(text, name) ??
    rejectData('it is not a multipart/mixed response, or one value with Riak’s headers (curl -i)'),
  dynamodb: (text) =>
    parseDynamoDbExport(parseJsonDocuments(text)) ?? rejectData('it has no DynamoDB items such as {"id": {"S": "a"}}'),
};

const startsLikeJsonObject = (text: string): boolean => /^\s*\{\s*[^:\s]/.test(text);

function detectOwnFile(text: string, types: readonly FileType[]): RingsideFile | AddedFile | undefined {
  const format = readFormatField(text);
  if (format === 'run' || format === 'comparison') return { is: format, text };

  const marked = types.find((type) => type.isMarked?.(format, text));
  if (marked !== undefined) return addedFile(marked, text);
  if (isCommandList(text)) return { is: 'run', text };
  return format === undefined && startsLikeJsonObject(text) && isScript(text) ? { is: 'script', text } : undefined;
}

const addedFile = ({ name, rejection }: FileType, text: string): AddedFile =>
  rejection === undefined ? { is: 'added', type: name, text } : rejectData(rejection);

/** Also true for invalid JSON that mentions a list of `steps`. JSON Lines are never a script. */
function isScript(text: string): boolean {
  if (!/"steps"\s*:\s*\[/.test(text)) return false;
  const file = tryParseJson(text);
  return isObject(file) ? looksLikeScript(file) : !isJsonOrJsonLines(text);
}

/** Matches `commandLog()` output, and a bare list of script steps, for which the run parser has a helpful error. */
const isCommandList = (text: string): boolean =>
  /^\s*\[\s*(?:\]|\{\s*"at"\s*:\s*\d+\s*,\s*"command"\s*:\s*\{|\{\s*"(?:put|partition)"\s*:\s*\[)/.test(text);

function guessGenericFormat(name: string, text: string): 'csv' | 'json' | 'jsonl' {
  if (/\.(jsonl|ndjson)$/i.test(name)) return 'jsonl';
  if (/\.[ct]sv$/i.test(name) && !isJsonOrJsonLines(text)) return 'csv';
  return /^\s*[[{]/.test(text) || /\.json$/i.test(name) ? 'json' : 'csv';
}

function csvToDataFile(text: string): DataFile {
  const { rows, dialect } = parseCsvRows(text);
  if (isRingsideCsv(rows)) return fixedLayoutFile('Ringside CSV', '“key”', keysFromTable(rows));
  return { format: `CSV with ${dialect}`, read: (options) => readTable(rows, options) };
}

const PICTURE = 'it is a picture, and not data, a history or a run';

/** File signatures, each with the reason why such a file cannot be opened. */
const UNSUPPORTED_FILES: readonly (readonly [signature: readonly number[], reason: string])[] = [
  [[0xd0, 0xcf, 0x11, 0xe0], 'it is a spreadsheet or office document: export it as CSV'], // Excel and Word before 2007
  [[0x1f, 0x8b], 'it is compressed with gzip: decompress it first'],
  [[...utf8('%PDF-')], 'it is a PDF document: export its data as CSV'],
  [[0x89, ...utf8('PNG')], PICTURE],
  [[0xff, 0xd8, 0xff], PICTURE], // JPEG
  [[...utf8('GIF87a')], PICTURE],
  [[...utf8('GIF89a')], PICTURE],
  [[...utf8('II*'), 0], PICTURE], // TIFF
  [[...utf8('MM'), 0, ...utf8('*')], PICTURE],
];

function unsupportedReason(bytes: Uint8Array): string | undefined {
  // WebP shares its container with audio and video, and names its type after the container's size.
  if (beginsWith(bytes, [...utf8('RIFF')]) && beginsWith(bytes.subarray(8), [...utf8('WEBP')])) return PICTURE;
  return UNSUPPORTED_FILES.find(([signature]) => beginsWith(bytes, signature))?.[1];
}

/**
 * Extracts data that was copied from a chat or a README together with its Markdown code fence. Keeps line numbers by
 * blanking the lines before the data. Throws LabError `bad-data`.
 */
function stripCodeFence(text: string): string {
  const opening = /^(`{3,}|~{3,})[ \t]*(?:[\w-]+[ \t]*)?$/m.exec(text.slice(0, 2000));
  if (opening === null) return text;
  const before = text.slice(0, opening.index);
  const lines = before.split(/\r\n|\r|\n/).length - 1;
  const isInsideValue = before.split('"').length % 2 === 0 || /^--/m.test(before);
  if (isInsideValue || lines > MAX_INTRODUCTION_LINES) return text;
  const [data = '', ...after] = text
    .slice(opening.index + opening[0].length)
    .split(new RegExp(`^${opening[1]}[ \\t]*$`, 'm'));
  if (after.length === 0 && before.trim() !== '') return text;
  if (after.length > 1) return rejectData('it contains several code blocks: keep only the one with the data');
  return '\n'.repeat(lines) + data;
}

/**
 * Returns `run` for `"format": "ringside-run"`, and so on. Falls back to a full parse, because tools that sort JSON
 * keys can move `format` away from the start.
 */
function readFormatField(text: string): string | undefined {
  const first = FIRST.exec(text)?.[1];
  if (first !== undefined || !/^\s*\{/.test(text) || !/"format"\s*:\s*"ringside-/.test(text)) return first;
  const file = tryParseJson(text);
  return isObject(file) ? /^ringside-(\w+)$/.exec(String(file.format))?.[1] : undefined;
}
