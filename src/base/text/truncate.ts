// Truncates long keys and values for display.

const graphemes = new Intl.Segmenter();

/** Keeps both ends, because keys often differ only at the end. Never splits a grapheme. */
export function truncateMiddle(text: string, characters: number): string {
  if (text.length <= characters) return text;
  // Segmenting is slow, and printable ASCII does not need it.
  const all = /^[ -~…]*$/.test(text) ? [...text] : Array.from(graphemes.segment(text), ({ segment }) => segment);
  if (all.length <= characters) return text;
  const head = Math.ceil((characters - 1) * 0.6);
  const tail = characters - 1 - head;
  return `${all.slice(0, head).join('')}…${tail > 0 ? all.slice(-tail).join('') : ''}`;
}

export const truncateEnd = (text: string, characters: number): string =>
  text.length > characters ? `${text.slice(0, characters - 1)}…` : text;
