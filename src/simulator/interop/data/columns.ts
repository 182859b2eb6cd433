// Detects a table's column names and width.

type Cells = readonly string[];

export interface NumberedRow {
  /** Row number as a spreadsheet shows it, starting at 1. */
  readonly number: number;
  readonly cells: Cells;
}

export interface Column {
  readonly name: string;
  /** Index of the column's cell in each row. */
  readonly at: number;
}

interface Columns {
  readonly columns: readonly Column[];
  /** The table's width in cells. Cells beyond it belong to no column. */
  readonly width: number;
  readonly notes: readonly string[];
}

export const isFilled = (cell: string | undefined): boolean => cell !== undefined && cell.trim() !== '';
export const countFilled = ({ cells }: NumberedRow): number => cells.filter(isFilled).length;

/** Returns the most frequent value. Ties go to the one that occurs first. */
export function mostCommon<Value>(values: readonly Value[]): Value | undefined {
  const counts = new Map<Value, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

/** Determines the table's columns and width. `names` is the header row, or empty if there is none. */
export function columnsOf(names: Cells, body: readonly NumberedRow[]): Columns {
  const filled: number[] = [];
  for (const { cells } of body)
    for (const [at, cell] of cells.entries()) if (isFilled(cell)) filled[at] = (filled[at] ?? 0) + 1;
  const declared =
    names.length > 0 ? names.findLastIndex(isFilled) + 1 : mostCommon(body.map(({ cells }) => cells.length));
  const width = Math.max(declared ?? 0, filled.findLastIndex((count) => count > body.length / 2) + 1);
  const used = new Map<string, number>();
  const notes: string[] = [];
  const columns: Column[] = [];
  for (let at = 0; at < width; at++) {
    const heading = names[at]?.trim() ?? '';
    if (heading === '' && (filled[at] ?? 0) === 0) continue;
    const name = heading === '' ? `column ${columnLetter(at)}` : heading;
    const count = (used.get(name) ?? 0) + 1;
    used.set(name, count);
    if (count === 2) notes.push(`Several columns are named “${name}”. The second is imported as “${name} (2)”.`);
    columns.push({ name: count === 1 ? name : `${name} (${count})`, at });
  }
  return { columns, width, notes };
}

/** Returns a column's spreadsheet name: A, B … Z, AA. */
const columnLetter = (at: number): string =>
  (at < 26 ? '' : columnLetter(Math.floor(at / 26) - 1)) + String.fromCharCode(65 + (at % 26));
