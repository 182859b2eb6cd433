// Measures text in the browser's font, or estimates its width for a pure layout.

export const LABEL_FONT_PX = 12;
export const CENTRED = { textAnchor: 'middle', dominantBaseline: 'central' } as const;

const MAX_CACHED_WIDTHS = 2000;

let context: CanvasRenderingContext2D | null | undefined;
/** The cards measure the same texts with each view. */
const widths = new Map<string, number>();

/** Width in px at `LABEL_FONT_PX`. */
export function textWidth(text: string, weight = 500): number {
  if (context === undefined) {
    context = document.createElement('canvas').getContext('2d');
    document.fonts.addEventListener('loadingdone', () => widths.clear());
  }
  if (context === null) return text.length * LABEL_FONT_PX;

  const name = `${weight} ${text}`;
  const known = widths.get(name);
  if (known !== undefined) return known;

  context.font = `${weight} ${LABEL_FONT_PX}px "Inter Variable", sans-serif`;
  const { width } = context.measureText(text);
  if (widths.size >= MAX_CACHED_WIDTHS) widths.clear();
  if (document.fonts.status === 'loaded') widths.set(name, width);
  return width;
}

/** Upper estimates of Inter's semibold glyphs, in em. Any other character may be as wide as it is high. */
const GLYPH_WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ ijlI.,:;'’|!·]/, 0.29],
  [/[frt()[\]/-]/, 0.41],
  [/[mwMW@%]/, 0.98],
  [/[a-z]/, 0.6],
  [/[A-Z]/, 0.73],
  [/[!-~“”]/, 0.66],
];

/** Estimates a text's width without a browser. */
export function estimateWidth(text: string, fontSize: number): number {
  let em = 0;
  for (const character of text) em += GLYPH_WIDTHS.find(([glyphs]) => glyphs.test(character))?.[1] ?? 1;
  return Math.ceil(em * fontSize);
}

/** Keeps a translator from an SVG element. React's types have this attribute only for HTML. */
export const UNTRANSLATED = { translate: 'no' } as const;
