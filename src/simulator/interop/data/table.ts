// Imports a table that may have title rows, empty rows or duplicate column names. The key column and number format are
// detected and can be overridden.

import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { PlainValue } from '../../lab/api/lab-api';
import { type Column, columnsOf, countFilled, isFilled, mostCommon, type NumberedRow } from './columns';
import {
  type ImportOptions,
  MAX_ENTRIES,
  type NumberFormat,
  type ParsedData,
  rejectData,
  rejectTooManyEntries,
  type SkippedEntry,
} from './data-file';
import { type Row, rowsToEntries } from './entries';
import { tryParseJsonValue } from './json-documents';
import { findKeyColumn, isKeyName } from './key-column';
import { explainTextColumn, guessNumberFormat, parseNumberCells } from './numbers';

const TOTAL_LABEL = /^(?:(?:grand |sub)?totals?|sum|summe|gesamt|totaal|totale):?$/i;
/** Matches the cells of a units row in non-numeric columns: empty, a dash, the word "unit" or bracketed text. */
const UNIT_PLACEHOLDER = /^(?:|[-–—]+|units?:?|\(.*\)|\[.*\])$/i;
const MAX_COLUMN_NOTES = 5;
const MAX_QUOTED_CHARACTERS = 40;

/** Converts a table's rows to entries. Throws LabError `bad-data`. */
export function readTable(rows: readonly (readonly string[])[], options: ImportOptions): ParsedData {
  const all = rows.map((cells, i): NumberedRow => ({ number: i + 1, cells })).filter((row) => countFilled(row) > 0);
  const { row: header, isAssumed } =
    options.header === undefined ? detectHeader(all) : { row: options.header, isAssumed: false };
  const names = all.find(({ number }) => number === header)?.cells ?? [];
  const body = all.filter(({ number }) => number > header);
  if (body.length === 0) return rejectData(all.length === 0 ? 'it is empty' : 'it has no rows below the header');
  if (body.length > MAX_ENTRIES) return rejectTooManyEntries('rows');

  const { columns, width, notes } = columnsOf(names, body);
  if (columns.length < 2) return rejectData('it has only one column, but an import needs a key and a value');

  const excluded = new Map(findAnnotationRows(body, names));
  for (const row of body.filter(({ cells }) => cells.slice(width).some(isFilled)))
    excluded.set(
      row,
      `it has ${row.cells.length} cells for ${width} columns: quote any text that contains the separator`,
    );

  const parsed = parseTableBody(
    columns,
    body.filter((row) => !excluded.has(row)),
    options,
  );
  const { entries, skipped } = rowsToEntries(parsed.rows);
  return {
    columns: columns.map(({ name }) => name),
    header,
    key: parsed.key,
    keySource: `“${columns[parsed.key]?.name}”`,
    numbers: parsed.numbers,
    entries,
    skipped: [
      ...[...excluded].map(([{ number }, reason]): SkippedEntry => ({ location: `row ${number}`, reason })),
      ...skipped,
    ],
    notes: [
      ...(isAssumed
        ? [`Row ${header} is assumed to be the header. If it is data, set the header to none (--header 0).`]
        : []),
      ...(all.some(({ number }) => number < header) ? [`The text above row ${header} is ignored.`] : []),
      ...notes,
      ...shortRowNotes(
        body.filter((row) => !excluded.has(row)),
        width,
      ),
      ...parsed.notes,
    ],
  };
}

function shortRowNotes(rows: readonly NumberedRow[], width: number): readonly string[] {
  const [first, ...others] = rows.filter(({ cells }) => cells.length < width);
  if (first === undefined) return [];

  const count = `Row ${first.number} has ${first.cells.length} of ${width} cells`;
  if (others.length > 0) return [`${count}. It is the first of ${others.length + 1} rows that lack cells.`];
  return [first === rows.at(-1) ? `${count}, so the file may be cut off.` : `${count}.`];
}

function parseTableBody(columns: readonly Column[], body: readonly NumberedRow[], options: ImportOptions) {
  const raw = columns.map(({ at }) => body.map(({ cells }) => cells[at] ?? ''));
  const all = raw.map((cells) => cells.map(unwrapExcelText));
  const key = options.key ?? findKeyColumn(columns.map(({ name }, i) => ({ name, cells: all[i] ?? [] })));
  const values = columns.flatMap(({ name, at }, i) => (i === key ? [] : { name, at, cells: all[i] ?? [] }));
  const trimmed = raw.filter((_, i) => i !== key).map((cells) => cells.map((cell) => cell.trim()));
  const guess = guessNumberFormat(trimmed);
  const numbers = options.numbers ?? guess.numbers;
  const found = trimmed.map((cells) => parseNumberCells(cells, numbers));
  const keys = all[key] ?? [];
  const jsonNotes: string[] = [];
  const rows = body.map(
    ({ number, cells: written }, row): Row => ({
      location: `row ${number}`,
      key: keys[row]?.trim() ?? '',
      fields: values.map(({ name, at, cells }, i) => {
        // An empty cell is left out of an object. As the whole value, it is an empty text.
        const empty = values.length === 1 && at < written.length ? '' : undefined;
        return [name, found[i]?.[row] ?? parseCellValue(cells[row] ?? '', jsonNotes) ?? empty];
      }),
    }),
  );
  const isAmbiguous = options.numbers === undefined && guess.ambiguity !== undefined;
  const isCommaGuessed =
    options.numbers === undefined &&
    guess.decimalComma !== undefined &&
    found.some((cells, i) => cells !== undefined && trimmed[i]?.some((cell) => cell.includes(',')));
  const shortened = keys.find((cell) => /^\d[.,]\d+E\+\d+$/.test(cell.trim()));
  const textColumns = values.flatMap(({ name }, i) => (found[i] ? [] : { name, cells: trimmed[i] ?? [] }));
  const notes = [
    ...(isAmbiguous ? [`${guess.ambiguity}, so such numbers are imported as text.`] : []),
    ...(isCommaGuessed
      ? [
          `Commas are read as decimal marks, as in ${guess.decimalComma}. To keep the text, set Numbers to “keep as text” (--numbers text).`,
        ]
      : []),
    ...textColumnNotes(textColumns, body, numbers),
    ...jsonNotes,
    ...(shortened === undefined
      ? []
      : [`A spreadsheet has rounded some keys, such as ${shortened}. Format the column as text and export it again.`]),
  ];
  return { key, numbers, rows, notes };
}

/** Names the cell that has turned each column of numbers into text. */
function textColumnNotes(
  columns: readonly { readonly name: string; readonly cells: readonly string[] }[],
  body: readonly NumberedRow[],
  numbers: NumberFormat,
): readonly string[] {
  const notes = columns.flatMap(({ name, cells }) => {
    const obstacle = explainTextColumn(cells, numbers);
    if (obstacle === undefined) return [];

    const { row, reason } = obstacle;
    const cell = truncateMiddle(cells[row] ?? '', MAX_QUOTED_CHARACTERS);
    return `The column “${name}” is imported as text, because “${cell}” in row ${body[row]?.number} ${reason}.`;
  });

  const unlisted = notes.length - MAX_COLUMN_NOTES;
  if (unlisted <= 0) return notes;
  return [
    ...notes.slice(0, MAX_COLUMN_NOTES),
    `The numbers of ${countOf(unlisted, 'more column')} are imported as text.`,
  ];
}

/** Unwraps the ="0012" notation that forces a spreadsheet to treat a cell as text. */
const unwrapExcelText = (cell: string): string => /^="([^"]*)"$/.exec(cell.trim())?.[1] ?? cell;

/** Returns undefined for an empty cell. */
function parseCellValue(cell: string, notes: string[]): PlainValue | undefined {
  if (!isFilled(cell)) return undefined;
  return (/^\s*[[{]/.test(cell) ? tryParseJsonValue(cell, notes) : undefined) ?? cell;
}

const cellAt = ({ cells }: NumberedRow, at: number): string => cells[at]?.trim() ?? '';
const isNumeric = (cell: string): boolean => /^[-−+(]?[$€£]?\s?\d[\d.,'’\s]*(?:e[+-]?\d+)?[$€£%)]?$/i.test(cell);

/**
 * Finds a units row below the header and a total row at the end, and maps each to the reason for skipping it. Such rows
 * would turn numeric columns into text and mislead key detection.
 */
function findAnnotationRows(body: readonly NumberedRow[], names: readonly string[]): ReadonlyMap<NumberedRow, string> {
  const found = new Map<NumberedRow, string>();
  const first = body[0];
  const last = body.at(-1);
  if (first === undefined || last === undefined) return found;
  if (names.length > 0 && isUnitsRow(first, body.slice(1))) found.set(first, 'it lists units of measurement, not data');
  // In a column named "key", a last cell that says "total" is an ordinary key.
  const label = last.cells.findIndex(isFilled);
  if (names[label]?.trim().toLowerCase() !== 'key' && isTotalRow(last, label, body.slice(found.size, -1)))
    found.set(last, 'it is a total row');
  return found;
}

function isUnitsRow(row: NumberedRow, below: readonly NumberedRow[]): boolean {
  const isUnit = row.cells.map((_, at) => {
    const column = below.map((other) => cellAt(other, at)).filter(isFilled);
    return /^\D/.test(cellAt(row, at)) && !isNumeric(cellAt(row, at)) && column.length > 0 && column.every(isNumeric);
  });
  return isUnit.includes(true) && isUnit.every((unit, at) => unit || UNIT_PLACEHOLDER.test(cellAt(row, at)));
}

/**
 * A label such as "total" is not enough: the row must also hold a column's sum, or lack a cell that all others have.
 */
function isTotalRow(row: NumberedRow, label: number, above: readonly NumberedRow[]): boolean {
  const isLabelled = TOTAL_LABEL.test(cellAt(row, label));
  const amounts = row.cells.slice(isLabelled ? label + 1 : label).filter(isFilled);
  if (!amounts.every((cell) => isNumeric(cell.trim()) || cell.startsWith('='))) return false;
  const lacksCell = (at: number): boolean => cellAt(row, at) === '' && above.every((other) => cellAt(other, at) !== '');
  const columnAbove = (at: number) => above.map((other) => cellAt(other, at));
  const hasSum = () => above.length > 1 && row.cells.some((_, at) => isSum(cellAt(row, at), columnAbove(at)));
  return isLabelled ? above[0]?.cells.some((_, at) => lacksCell(at)) === true || hasSum() : lacksCell(0) && hasSum();
}

const isSum = (total: string, cells: readonly string[]): boolean =>
  isNumeric(total) &&
  (['point', 'comma'] as const).some((format) => {
    const parseCell = (cell: string): number =>
      cell === '' ? 0 : (parseNumberCells([cell], format)?.[0] ?? Number.NaN);
    return Math.abs(cells.reduce((sum, cell) => sum + parseCell(cell), 0) - parseCell(total)) < 0.005;
  });

interface Header {
  /** The row number, or 0 if the table has no header. */
  readonly row: number;
  /** True if the row looks like neither a header nor data, and was taken as the header by default. */
  readonly isAssumed: boolean;
}

const SAMPLE_ROWS = 200;
const NULL = /^(?:null|\\N|n\/a|)$/i;
const CELL_TYPES = Object.entries({
  year: /^(?:19|20)\d\d$/,
  number: /^-?\d[\d.,' ]*$/,
  amount: /^[-−+]?[$€£]?\d[\d.,]*\s?[$€£%]?$/,
  date: /^\d{1,4}[-/:]\d\d?[-/:]\d/,
  boolean: /^(?:true|false)$/i,
  hex: /^(?:0x[\da-f]+|[\da-f-]{16,})$/i,
  email: /^[^\s@]+@[^\s@]+$/,
  url: /^\w+:\/\//,
  json: /^(?:\{\s*["'}]|\[\s*["'\d{\]])/,
});

const cellTypeOf = (cell: string): string | undefined => CELL_TYPES.find(([, pattern]) => pattern.test(cell))?.[0];

/** Reduces a cell to its shape, so that `user17` matches `user4` and `cart:ann` matches `cart:bob`. */
const cellPattern = (cell: string): string => cell.replace(/:\S+/, ':').replace(/\d+/g, '0');

/** Compares the first full row with the rows below to decide whether it is a header. REQUIRES: no empty rows. */
function detectHeader(rows: readonly NumberedRow[]): Header {
  const sample = rows.slice(0, SAMPLE_ROWS);
  const width = mostCommon(sample.map(countFilled)) ?? 1;
  // Title rows are narrower than the table. A header may leave only its first cell empty, as pandas does for the index.
  const index = sample.findIndex((row) => countFilled(row) >= width);
  const above = sample[index - 1];
  const hasUnnamedIndex =
    above !== undefined && width > 2 && countFilled(above) === width - 1 && !isFilled(above.cells[0]);
  const [first, ...below] = sample.slice(hasUnnamedIndex ? index - 1 : index);
  const isHeader = first !== undefined && looksLikeHeader(first, below);
  return { row: isHeader === false ? 0 : (first?.number ?? 0), isAssumed: isHeader === undefined };
}

/** Returns undefined if `first` looks as much like a header as like the rows below it. */
function looksLikeHeader(first: NumberedRow, below: readonly NumberedRow[]): boolean | undefined {
  const cells = first.cells.map((cell) => cell.trim());
  if (/^(?:id|key)$/i.test(cells[0] ?? '')) return true;
  const types = cells.map(cellTypeOf);
  if (types.includes('number')) return false;
  // Drop repeats of the header, which occur in concatenated files.
  const body = below.filter((row) => row.cells.join() !== first.cells.join());
  const columns = cells.map((_, at) =>
    body.map((row) => row.cells[at]?.trim() ?? '').filter((cell) => !NULL.test(cell)),
  );
  const votes = cells.reduce((sum, cell, at) => sum + voteForHeader(cell, columns[at] ?? []), 0);
  if (types.filter((type) => type === 'year').length === 1 && votes <= 1) return false;
  return votes === 0 ? undefined : votes > 0;
}

/** Returns 1 if the cell looks like the name of its column, −1 if it looks like one of its values, or else 0. */
function voteForHeader(cell: string, column: readonly string[]): number {
  if (NULL.test(cell)) return 0;
  const type = cellTypeOf(cell);
  const types = column.map(cellTypeOf);
  if (type !== undefined) return column.length === 0 || mostCommon(types) === type ? -1 : 1;
  if (column.some((other) => cellPattern(other) === cellPattern(cell))) return -1;
  return mostCommon(types) !== undefined || isKeyName(cell) ? 1 : 0;
}
