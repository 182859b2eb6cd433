// Parses localised numbers: 1,234.50 or 1.234,50, also with spaces or apostrophes between thousands. A column is
// numeric only if every cell parses without losing digits.
import { isSafeInData } from '../../base/text/json-number';
import type { NumberFormat } from './data-file';

const THOUSANDS = String.raw`\d{1,3}(?:([ \u00a0\u202f'’])\d{3}(?:\1\d{3})*)`;
/** Includes the Unicode minus sign, which spreadsheets and word processors write. */
const MINUS = '[-−]';
const PATTERNS = {
  point: new RegExp(String.raw`^${MINUS}?(?:${THOUSANDS}|\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?(?:e[+-]?\d+)?$`, 'i'),
  comma: new RegExp(String.raw`^${MINUS}?(?:${THOUSANDS}|\d{1,3}(?:\.\d{3})+|\d+)(?:,\d+)?(?:e[+-]?\d+)?$`, 'i'),
  digits: new RegExp(String.raw`^${MINUS}?\d+$`),
} as const;

type Mark = keyof typeof PATTERNS;

/** Normalises a cell to JSON number syntax; undefined if it is not a number in this format. */
function normaliseNumber(cell: string, mark: Mark): string | undefined {
  if (!PATTERNS[mark].test(cell)) return undefined;
  const digits = cell
    .replace(mark === 'comma' ? /[ \u00a0\u202f'’.]/g : /[ \u00a0\u202f'’,]/g, '')
    .replace(',', '.')
    .replace('−', '-');
  return /^-?0\d/.test(digits) ? undefined : digits;
}

interface Guess {
  readonly numbers: NumberFormat;
  /** Describes an ambiguous cell, or two cells with incompatible formats. */
  readonly ambiguity: string | undefined;
  /** The first cell whose comma is taken for a decimal mark. It might be a list, such as 1,4. */
  readonly decimalComma?: string;
}

/** Infers the number format from the cells that are valid in only one format. */
export function guessNumberFormat(columns: readonly (readonly string[])[]): Guess {
  const only: { point?: string; comma?: string } = {};
  let ambiguous: string | undefined;
  for (const cells of columns) {
    if (!cells.every((cell) => cell === '' || PATTERNS.point.test(cell) || PATTERNS.comma.test(cell))) continue;
    for (const cell of cells) {
      const point = normaliseNumber(cell, 'point');
      const comma = normaliseNumber(cell, 'comma');
      if (point === comma) continue;
      if (point !== undefined && comma !== undefined) ambiguous ??= cell;
      else only[comma === undefined ? 'point' : 'comma'] ??= cell;
    }
  }
  if (only.point !== undefined && only.comma !== undefined)
    return { numbers: 'digits', ambiguity: `The file mixes two number formats, ${only.point} and ${only.comma}` };
  if (only.comma !== undefined) return { numbers: 'comma', ambiguity: undefined, decimalComma: only.comma };
  if (only.point === undefined && ambiguous !== undefined)
    return {
      numbers: 'digits',
      ambiguity: `${ambiguous} may be ${normaliseNumber(ambiguous, 'point')} or ${normaliseNumber(ambiguous, 'comma')}`,
    };
  return { numbers: 'point', ambiguity: undefined };
}

/** Parses a column's non-empty cells. Returns undefined unless all are numbers that convert losslessly. */
export function parseNumberCells(
  cells: readonly string[],
  numbers: NumberFormat,
): readonly (number | undefined)[] | undefined {
  if (numbers === 'text') return undefined;
  const decimals = new Set<number>();
  let endsInZero = false;
  const found: (number | undefined)[] = [];
  for (const cell of cells) {
    const digits = cell === '' ? undefined : normaliseNumber(cell, numbers);
    if (cell !== '' && (digits === undefined || !isSafeInData(digits))) return undefined;
    found.push(digits === undefined ? undefined : Number(digits));
    const fraction = /\.(\d+)$/.exec(digits ?? '')?.[1];
    if (fraction !== undefined) decimals.add(fraction.length);
    endsInZero ||= /\d0$/.test(fraction ?? '');
  }
  // A mix such as 1.10 and 1.9 suggests version numbers, because prices have a fixed number of decimals (1.10, 2.55).
  // 7.0 does not count as ending in zero, because Python and Java write whole floats that way.
  return endsInZero && decimals.size > 1 ? undefined : found;
}
