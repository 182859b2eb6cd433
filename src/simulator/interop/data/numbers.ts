// Parses localised numbers: 1,234.50 or 1.234,50, also with spaces or apostrophes between thousands. A column is
// numeric only if every cell parses without losing digits.
import { isSafeInData } from '#base/text/json-number.ts';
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

const looksNumeric = (cell: string): boolean => PATTERNS.point.test(cell) || PATTERNS.comma.test(cell);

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
    if (!cells.every((cell) => cell === '' || looksNumeric(cell))) continue;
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

/** The cell that keeps a column from being numbers. */
interface Obstacle {
  readonly row: number;
  /** A clause about the cell, such as “is not a number”. */
  readonly reason: string;
}

const OTHER_FORMAT = 'has another number format';

function cellProblem(cell: string, mark: Mark): string | undefined {
  if (!PATTERNS[mark].test(cell)) return OTHER_FORMAT;

  const digits = normaliseNumber(cell, mark);
  if (digits === undefined) return 'would lose its leading zero';
  return isSafeInData(digits) ? undefined : 'would lose precision';
}

/** Returns undefined if all non-empty cells are numbers that convert losslessly. */
function findObstacle(cells: readonly string[], mark: Mark): Obstacle | undefined {
  const word = cells.findIndex((cell) => cell !== '' && !looksNumeric(cell));
  if (word !== -1) return { row: word, reason: 'is not a number' };

  for (const [row, cell] of cells.entries()) {
    const reason = cell === '' ? undefined : cellProblem(cell, mark);
    if (reason !== undefined) return { row, reason };
  }

  // A mix such as 1.10 and 1.9 suggests version numbers, because prices have a fixed number of decimals (1.10, 2.55).
  // 7.0 does not count as ending in zero, because Python and Java write whole floats that way.
  const fractions = cells.map((cell) => /\.(\d+)$/.exec(normaliseNumber(cell, mark) ?? '')?.[1]);
  const lengths = new Set(fractions.flatMap((fraction) => fraction?.length ?? []));
  const version = fractions.findIndex((fraction) => /\d0$/.test(fraction ?? ''));
  return version !== -1 && lengths.size > 1 ? { row: version, reason: 'may be a version number' } : undefined;
}

/** Parses a column's non-empty cells. Returns undefined unless all are numbers that convert losslessly. */
export function parseNumberCells(
  cells: readonly string[],
  numbers: NumberFormat,
): readonly (number | undefined)[] | undefined {
  if (numbers === 'text' || findObstacle(cells, numbers) !== undefined) return undefined;
  return cells.map((cell) => (cell === '' ? undefined : Number(normaliseNumber(cell, numbers))));
}

/** Explains why a column stays text. Returns undefined if it does not, or if most of its cells are text anyway. */
export function explainTextColumn(cells: readonly string[], numbers: NumberFormat): Obstacle | undefined {
  const filled = cells.filter((cell) => cell !== '');
  if (numbers === 'text' || filled.filter(looksNumeric).length < filled.length / 2) return undefined;

  // With `digits`, the user has chosen to keep fractions as text, or the note about an ambiguity says so.
  const obstacle = findObstacle(cells, numbers);
  return numbers === 'digits' && obstacle?.reason === OTHER_FORMAT ? undefined : obstacle;
}
