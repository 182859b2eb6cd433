// Measures the cards' text in the browser's font.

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
