// Writes a report as CSV that is safe to open in a spreadsheet. Exports of keys have a reversible escape of their own.
import { type Options, stringify } from 'csv-stringify/browser/esm/sync';

/** Matches what a spreadsheet would evaluate, also after it has trimmed the cell. A negative number is no formula. */
const FORMULA = /^(?!-\d+(\.\d+)?(e[+-]\d+)?$)([\t\r]|\s*[=+\-@＝＋－＠])/;

const escapeFormula = (text: string): string => (FORMULA.test(text) ? `'${text}` : text);

interface ReportOptions extends Pick<Options, 'columns' | 'delimiter' | 'bom'> {
  readonly decimalMark?: string;
  /** Quotes all text, so that a spreadsheet that expects another separator does not split it into new cells. */
  readonly quotesText?: boolean;
}

/** With `columns`, writes a header row first. An undefined value is an empty cell. */
export function reportCsv(rows: readonly object[], options: ReportOptions): string {
  const { decimalMark = '.', quotesText = false, ...layout } = options;
  return stringify([...rows], {
    ...layout,
    header: layout.columns !== undefined,
    quoted_string: quotesText,
    cast: { string: escapeFormula, number: (value) => String(value).replace('.', decimalMark) },
  });
}
