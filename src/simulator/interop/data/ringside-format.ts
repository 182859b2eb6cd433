// Reads and writes Ringside's own JSON and CSV key-value formats. Both round-trip losslessly, and the CSV escapes
// spreadsheet formulas.

import { hexToBytes } from '@noble/hashes/utils.js';
import { stringify } from 'csv-stringify/browser/esm/sync';
import { z } from 'zod';
import { fromBase64, toBase64 } from '#base/base64.ts';
import { hexOf } from '#base/bytes.ts';
import { keepsDigits, quoteLongNumbers } from '#base/text/json-number.ts';
import { parseFile } from '#base/text/parse-file.ts';
import type { PlainValue } from '../../lab/api/lab-api';
import { isFilled } from './columns';
import type { Entry, ParsedData, SkippedEntry } from './data-file';
import { tryParseJsonValue } from './json-documents';
import type { StoredKey } from './stored-keys';

const FORMAT = 'ringside-data';
const VERSION = 1;

/** Writes JSON with one key per line. */
export function keysAsJson(stored: readonly StoredKey[]): string {
  const lines = stored.map(({ key, values }) => {
    const [first, ...others] = values.map(encodeValue);
    return `\n    ${JSON.stringify(others.length === 0 ? { key, ...first } : { key, siblings: [first, ...others] })}`;
  });
  return `{\n  "format": "${FORMAT}",\n  "version": ${VERSION},\n  "keys": [${lines.join(',')}\n  ]\n}\n`;
}

const encodeValue = (value: PlainValue) => (value instanceof Uint8Array ? { bytes: toBase64(value) } : { value });

const valueSchema = z.object({ value: z.json().optional(), bytes: z.base64().optional() });
const hasValue = ({ value, bytes }: z.output<typeof valueSchema>): boolean =>
  value !== undefined || bytes !== undefined;

const siblingSchema = valueSchema.refine(hasValue, 'a sibling needs “value” or “bytes”');
const keySchema = z
  .object({ key: z.string(), ...valueSchema.shape, siblings: z.array(siblingSchema).min(1).optional() })
  .refine((key) => key.siblings !== undefined || hasValue(key), 'a key needs “value”, “bytes” or “siblings”');
const fileSchema = z.object({
  version: z.literal(VERSION, `is not supported: this release reads version ${VERSION}`),
  keys: z.array(keySchema),
});

/** Throws LabError `bad-data` with the location of the error. */
export function keysFromJson(text: string): Pick<ParsedData, 'entries' | 'notes'> {
  const notes: string[] = [];
  const { keys } = parseFile(quoteLongNumbers(text, notes, keepsDigits), fileSchema, 'bad-data', 'it is invalid');
  const entries = keys.map(({ key, siblings, ...only }, i): Entry => {
    const [first, ...others] = (siblings ?? [only]).map(decodeValue);
    return { location: `key ${i + 1}`, key, values: [first as PlainValue, ...others] };
  });
  return { entries, notes };
}

const decodeValue = ({ value, bytes }: z.output<typeof valueSchema>): PlainValue =>
  bytes === undefined ? (value ?? null) : fromBase64(bytes);

const COLUMNS = ['key', 'type', 'value'];

/** Writes siblings as separate rows with the same key. */
export const keysAsCsv = (stored: readonly StoredKey[]): string =>
  stringify(
    stored.flatMap(({ key, values }) => values.map((value) => [escapeFormula(key), ...encodeCell(value)])),
    { header: true, columns: COLUMNS, bom: true },
  );

function encodeCell(value: PlainValue): readonly [type: string, text: string] {
  if (value instanceof Uint8Array) return ['bytes', `0x${hexOf(value)}`];
  // JSON is never a formula: only a number can begin with a sign.
  return typeof value === 'string' ? ['text', escapeFormula(value)] : ['json', JSON.stringify(value)];
}

// A leading apostrophe stops a spreadsheet from evaluating a formula. Text that already looks escaped gets another
// apostrophe, so that escaping is reversible.
const FORMULA = String.raw`[=+\-@\t\r\uff1d\uff0b\uff0d\uff20]`;
const escapeFormula = (text: string): string => (new RegExp(`^'*${FORMULA}`).test(text) ? `'${text}` : text);
const unescapeFormula = (text: string): string => (new RegExp(`^'+${FORMULA}`).test(text) ? text.slice(1) : text);

type Cells = readonly string[];

/** Number of rows searched for the header, since users may add titles above it. */
const HEADER_SEARCH_ROWS = 20;
const TYPES: readonly string[] = ['text', 'json', 'bytes'];

const typeCellOf = ([, type = '']: Cells): string => type.trim().toLowerCase();

const isHeader = (cells: Cells): boolean => COLUMNS.every((name, i) => cells[i]?.trim().toLowerCase() === name);
const headerRowIndex = (rows: readonly Cells[]): number => rows.slice(0, HEADER_SEARCH_ROWS).findIndex(isHeader);

/** Other tables may have the same column names as Ringside's CSV export, so every value must have one of its types. */
export function isRingsideCsv(rows: readonly Cells[]): boolean {
  const header = headerRowIndex(rows);
  if (header === -1) return false;

  // A footnote or a row that is cut off has no value, and joined files repeat the header.
  const body = rows.slice(header + 1).filter((cells) => cells.some(isFilled) && !isHeader(cells));
  const hasOwnType = (cells: Cells): boolean => TYPES.includes(typeCellOf(cells));
  const hasOtherType = (cells: Cells): boolean =>
    !hasOwnType(cells) && cells.length >= COLUMNS.length && cells.slice(1).some(isFilled);
  return body.length === 0 || (body.some(hasOwnType) && !body.some(hasOtherType));
}

/** Rows with the same key become siblings. REQUIRES: the rows are in Ringside's own CSV format. */
export function keysFromTable(rows: readonly Cells[]): Pick<ParsedData, 'entries' | 'skipped' | 'notes'> {
  const entries = new Map<string, Entry>();
  const skipped: SkippedEntry[] = [];
  const notes: string[] = [];
  const header = headerRowIndex(rows);
  for (const [i, cells] of rows.entries()) {
    if (i <= header || cells.every((cell) => cell.trim() === '')) continue;
    const [key = '', , text] = cells;
    const location = `row ${i + 1}`;
    if (text === undefined) {
      skipped.push({ location, reason: `it has ${cells.length} of ${COLUMNS.length} cells` });
      continue;
    }
    const type = typeCellOf(cells);
    const value = decodeCell(type, unescapeFormula(text), notes);
    if (value === undefined) {
      skipped.push({ location, reason: `“${text.slice(0, 40)}” is not a value of type “${type}”` });
      continue;
    }
    const name = unescapeFormula(key);
    const known = entries.get(name);
    if (known === undefined) entries.set(name, { location, key: name, values: [value] });
    else entries.set(name, { ...known, values: [...known.values, value] });
  }
  const others = (rows[header] ?? []).slice(COLUMNS.length).filter((name) => name.trim() !== '');
  if (others.length > 0) notes.push(`Columns after “value” are ignored: ${others.join(', ')}.`);
  return { entries: [...entries.values()], skipped, notes };
}

function decodeCell(type: string, text: string, notes: string[]): PlainValue | undefined {
  if (type === 'text') return text;
  if (type === 'bytes') return /^0x([0-9a-f]{2})*$/i.test(text) ? hexToBytes(text.slice(2)) : undefined;
  if (type !== 'json') return undefined;
  // Spreadsheets save booleans in upper case.
  return tryParseJsonValue(/^(TRUE|FALSE)$/.test(text) ? text.toLowerCase() : text, notes, keepsDigits);
}
