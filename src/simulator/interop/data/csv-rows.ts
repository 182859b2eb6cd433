// Parses CSV text into rows, detecting the separator and line endings.
import Papa from 'papaparse';
import { filledLines } from '#base/text/lines.ts';
import { mostCommon } from './columns';
import { MAX_ENTRIES, rejectData, rejectTooManyEntries } from './data-file';

interface CsvRows {
  /** Includes empty rows, so that row numbers match a spreadsheet's. */
  readonly rows: readonly (readonly string[])[];
  /** Display name of the separator and quoting style, such as `semicolons`. */
  readonly dialect: string;
}

/** Candidate separators; the earlier one wins a tie. The comma is last because it also occurs in numbers and prose. */
const SEPARATORS = { '\t': 'tabs', ';': 'semicolons', '|': 'pipes', ',': 'commas' } as const;
type Separator = keyof typeof SEPARATORS;

const SAMPLE_ROWS = 200;
const SAMPLE_CHARACTERS = 10_000;
/** Rows allowed beyond the entry limit, to make room for titles, empty rows and the header. */
const SPARE_ROWS = 100;
const MAX_ROWS = MAX_ENTRIES + SPARE_ROWS;
/** Papa's fast mode splits the whole text into lines, however few rows it is asked for. */
const PARSER_OPTIONS = { newline: '\n', fastMode: false } as const;

/** Splits CSV text into rows of cells. Throws LabError `bad-data`. */
export function parseCsvRows(text: string): CsvRows {
  rejectLongTable(text);

  const standard = parseRows(text);
  if (!('error' in standard)) return standard;
  // Backslash escapes are only a fallback, because in RFC 4180 a backslash is an ordinary character: "C:\temp\".
  const escaped = text.includes('\\"') ? parseRows(withDoubledQuotes(text)) : standard;
  return 'error' in escaped
    ? rejectData(standard.error)
    : { ...escaped, dialect: `${escaped.dialect} and backslash quoting` };
}

/**
 * Throws if the beginning of the text already has too many rows, because normalising all of it would take many times
 * its memory. A quoted cell can span lines, so the number of lines alone does not decide.
 */
function rejectLongTable(text: string): void {
  let linesToRead = 2 * MAX_ROWS;
  for (const { number, start } of filledLines(text)) {
    if (number <= linesToRead) continue;

    parseRows(text.slice(0, start));
    linesToRead = 2 * number;
  }
}

/** Converts the backslash escapes that cqlsh, MySQL and Spark write in quoted cells to RFC 4180. */
const withDoubledQuotes = (text: string): string =>
  text.replace(/(?<=^|[,;|\t\r\n] ?)"[^"\\]*(?:\\.[^"\\]*)*"/gs, (cell) =>
    cell.replace(/\\(["\\])/g, (_, character) => (character === '"' ? '""' : character)),
  );

/** Returns a syntax error, but throws if there are too many rows. */
function parseRows(text: string): CsvRows | { readonly error: string } {
  const lines = withLineFeeds(text);
  const [sepLine = '', named] = /^sep=([^\n]+)\n/i.exec(lines) ?? [];
  const table = lines.slice(sepLine.length);
  if (named !== undefined && !(named in SEPARATORS))
    return rejectData(`“${sepLine.trim()}” on line 1 names an unsupported separator: save the file with commas`);
  const separator = (named as Separator | undefined) ?? detectSeparator(table);
  const { data, errors } = Papa.parse<string[]>(stripSeparatorPadding(table, separator), {
    ...PARSER_OPTIONS,
    delimiter: separator,
    preview: MAX_ROWS,
  });
  const above = sepLine === '' ? 0 : 1;
  const [error] = errors;
  if (error !== undefined) {
    const row = (error.row ?? 0) + 1 + above;
    return {
      error:
        error.code === 'MissingQuotes'
          ? `row ${row} has an unclosed quote: close it, or write a literal quote as ""`
          : `row ${row} has text after a closing quote: write quotes inside a quoted cell as ""`,
    };
  }
  if (data.length >= MAX_ROWS) return rejectTooManyEntries('rows');
  return { rows: [...Array.from({ length: above }, () => []), ...data], dialect: SEPARATORS[separator] };
}

// Normalises line endings, because the parser handles only one kind per file. Quoted cells are left unchanged.
const withLineFeeds = (text: string): string =>
  text.includes('\r')
    ? text.replace(/(?<=^|[,;|\t\r\n] ?)"[^"]*(?:""[^"]*)*"|\r\n?/g, (found) => (found.startsWith('"') ? found : '\n'))
    : text;

const parseSample = (text: string, delimiter: string): readonly string[][] =>
  Papa.parse<string[]>(text, { ...PARSER_OPTIONS, delimiter, preview: SAMPLE_ROWS, skipEmptyLines: true }).data;

/** Picks the separator that splits the most rows into equally many columns (two or more). More columns win a tie. */
function detectSeparator(text: string): Separator {
  const guesses = (Object.keys(SEPARATORS) as Separator[]).map((separator) => {
    const widths = parseSample(text, separator)
      .map((row) => row.length)
      .filter((length) => length > 1);
    const width = mostCommon(widths) ?? 1;
    return { separator, width, rows: widths.filter((length) => length === width).length };
  });
  const best = guesses.reduce((a, b) => (b.rows > a.rows || (b.rows === a.rows && b.width > a.width) ? b : a));
  return best.rows === 0 ? ',' : best.separator;
}

/** Removes spaces after separators if most separators have one, as in hand-typed `a, b, c`. */
function stripSeparatorPadding(text: string, separator: Separator): string {
  if (separator === '\t') return text;
  const head = text.slice(0, SAMPLE_CHARACTERS).replace(/"[^"]*"/g, '""');
  const all = head.split(separator).length - 1;
  if (head.split(`${separator} `).length - 1 <= all / 2) return text;
  const spaced = new RegExp(`"[^"]*(?:""[^"]*)*"|\\${separator} +`, 'g');
  return text.replace(spaced, (found) => (found.startsWith('"') ? found : separator));
}
