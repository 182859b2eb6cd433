// Measures text without a browser, so that layouts are pure and do not change when the font has loaded.

export const LABEL_FONT_PX = 12;
export const CENTRED = { textAnchor: 'middle', dominantBaseline: 'central' } as const;

/** Upper estimates of Inter's semibold glyphs, in em. Any other character may be as wide as it is high. */
const GLYPH_WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ ijlI.,:;'’|!·]/, 0.29],
  [/[frt()[\]/-]/, 0.41],
  [/[mwMW@%]/, 0.98],
  [/[a-z]/, 0.6],
  [/[A-Z]/, 0.73],
  [/[!-~“”]/, 0.66],
];

/** The widths of the ASCII characters, by their codes. */
const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) => glyphWidth(String.fromCharCode(code)));

function glyphWidth(character: string): number {
  return GLYPH_WIDTHS.find(([glyphs]) => glyphs.test(character))?.[1] ?? 1;
}

/** Returns a text's width in em. It errs on the wide side. */
export function textEm(text: string): number {
  let em = 0;
  for (const character of text) em += ASCII_WIDTHS[character.charCodeAt(0)] ?? glyphWidth(character);
  return em;
}

/** Returns that width in whole pixels. */
export const estimateWidth = (text: string, fontSize: number): number => Math.ceil(textEm(text) * fontSize);

/** Keeps a translator from an SVG element. React's types have this attribute only for HTML. */
export const UNTRANSLATED = { translate: 'no' } as const;
