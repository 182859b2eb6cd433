// Shortens a text to the words in which it differs from others. Only an overlong word is cut, and never a number.

/** No JSON number is longer. A longer run of digits is an identifier, which may be cut. */
const MAX_NUMBER_CHARACTERS = 25;
const NUMBERS = /(-?\d+(?:[.,]\d+)*(?:e[+-]\d+)?)/;
const graphemes = new Intl.Segmenter();

/** Returns `please send the…`, or beside a rival with the same start, `…blue one by…`. */
export function excerptOf(text: string, rivals: readonly string[], characters: number): string {
  if (text.length <= characters) return text;

  const units = text
    .split(/(?<= )/)
    .flatMap((word) => (word.trim().length + '……'.length > characters ? piecesOf(word) : word));
  const between = (from: number, to: number) => {
    const middle = units.slice(from, to).join('').trim();
    return `${from > 0 ? '…' : ''}${middle}${to < units.length ? '…' : ''}`;
  };
  const fits = (from: number, to: number) => between(from, to).length <= characters;

  const difference = Math.max(0, ...rivals.map((rival) => firstDifference(units, rival)));
  let to = difference + 1;
  let from = fits(0, to) ? 0 : difference;
  while (to < units.length && fits(from, to + 1)) to++;
  while (from > 0 && fits(from - 1, to)) from--;
  return between(from, to);
}

/** Splits a word at every place where it may be cut. */
function piecesOf(word: string): readonly string[] {
  return word.split(NUMBERS).flatMap((piece, i) => {
    const isNumber = i % 2 === 1 && piece.length <= MAX_NUMBER_CHARACTERS;
    if (isNumber) return piece;
    // Segmenting is slow, and printable ASCII does not need it.
    return /^[ -~…]*$/.test(piece) ? [...piece] : Array.from(graphemes.segment(piece), ({ segment }) => segment);
  });
}

/** Returns the index of the first unit that `rival` does not share, or 0 if the two agree as far as both are known. */
function firstDifference(units: readonly string[], rival: string): number {
  let offset = 0;
  for (const [index, unit] of units.entries()) {
    if (!`${rival} `.startsWith(unit, offset)) {
      const isCutOff = rival.endsWith('…') && (unit.endsWith('…') || offset + unit.length >= rival.length);
      return isCutOff ? 0 : index;
    }
    offset += unit.length;
  }
  return offset === rival.length ? 0 : units.length - 1;
}
