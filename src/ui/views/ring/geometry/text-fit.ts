// Measures and shortens SVG text, which has no `text-overflow`.
import { truncateMiddle } from '../../../format/truncate';

export const LABEL_FONT_PX = 12;
export const CENTRED = { textAnchor: 'middle', dominantBaseline: 'central' } as const;

let context: CanvasRenderingContext2D | null | undefined;

/** Width in px at `LABEL_FONT_PX`. */
export function textWidth(text: string, weight = 500): number {
  context ??= document.createElement('canvas').getContext('2d');
  if (context === null) return text.length * LABEL_FONT_PX;
  context.font = `${weight} ${LABEL_FONT_PX}px "Inter Variable", sans-serif`;
  return context.measureText(text).width;
}

export function truncateToWidth(text: string, width: number, weight?: number): string {
  let length = Math.min(text.length, Math.ceil(width / 3));
  let shown = truncateMiddle(text, length);
  while (length > 2 && textWidth(shown, weight) > width) shown = truncateMiddle(shown, --length);
  return shown;
}
