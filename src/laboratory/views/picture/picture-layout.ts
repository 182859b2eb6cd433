// What the views' layouts share. A layout is a pure function from a view's data and its room to boxes and lines. Its
// lengths are in units that `Picture` scales: one unit is one px in a laptop's window.
import type { Size } from '../../browser/use-size';
import type { Box } from './geometry/label-placement';
import type { Point } from './geometry/ring-geometry';
import { estimateWidth } from './geometry/text-fit';

/** The font sizes of values and names, and of all other text. */
export const FONT = { large: 18, small: 14 } as const;

export interface PictureLayout extends Size {
  /** Set if the layout has left out or squeezed something that more room would show. */
  readonly isCrowded?: boolean;
}

export { estimateWidth };

/** Hardly any text is narrower than this, in em per character. */
const NARROW_EM = 0.42;
const MIN_FITTED_CHARACTERS = 3;

/** Returns the longest result of `shorten` that fits into `width`, or else the shortest. */
export function fitText(shorten: (characters: number) => string, width: number, fontSize: number): string {
  let characters = Math.ceil(width / (NARROW_EM * fontSize)) + 1;
  while (characters > MIN_FITTED_CHARACTERS) {
    const text = shorten(characters);
    if (estimateWidth(text, fontSize) <= width) return text;
    characters = Math.min(characters, text.length) - 1;
  }
  return shorten(MIN_FITTED_CHARACTERS);
}

export const rightOf = ({ x, width }: Box): number => x + width;
export const bottomOf = ({ y, height }: Box): number => y + height;

export const pathThrough = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;

/** A room of this size has the scale 1. */
const LAPTOP = { width: 1000, height: 400 };
/** At this scale, small text is 12 px high. */
const MIN_SCALE = 12 / FONT.small;
const MAX_SCALE = 1.6;
const MIN_WIDTH = 335;
/** A window that is wider than this keeps the full text size, and scrolls if it must. */
const NARROW_PX = 700;
const SCALE_STEP = 0.93;

/**
 * A `fixed` picture has one scale, so that its text keeps its size while the cluster changes. One that `shrinks` gives
 * way to details. A lesson's picture `adapts`: it is as large as its few parts allow.
 */
export type Scaling = 'fixed' | 'shrinks' | 'adapts';

/** Returns the scales at which to try a layout, largest first. */
export function scalesFor({ width, height }: Size, textScale: number, scaling: Scaling): readonly number[] {
  const least = Math.max(MIN_SCALE, Math.min(MIN_SCALE * textScale, width / MIN_WIDTH));
  const fitting = Math.min(MAX_SCALE, width / LAPTOP.width, height / LAPTOP.height);
  const usual = Math.max(least, fitting, width < NARROW_PX ? 0 : 1);
  if (scaling === 'fixed') return [usual];

  const largest = scaling === 'shrinks' ? usual : Math.min(MAX_SCALE * textScale, width / (1.5 * MIN_WIDTH));
  const scales: number[] = [];
  for (let scale = largest; scale > least; scale *= SCALE_STEP) scales.push(scale);
  return [...scales, least];
}

export interface Fitted<Layout> {
  readonly layout: Layout;
  /** The px of one unit. */
  readonly scale: number;
}

/** Returns the layout at the first scale at which it fits into `room`, which is in px, or else at the last. */
export function fitLayout<Layout extends PictureLayout>(
  room: Size,
  [scale = 1, ...smaller]: readonly number[],
  layOut: (room: Size) => Layout,
): Fitted<Layout> {
  const layout = layOut({ width: room.width / scale, height: room.height / scale });
  const fits =
    !layout.isCrowded && layout.height * scale <= room.height + 0.5 && layout.width * scale <= room.width + 0.5;
  return fits || smaller.length === 0 ? { layout, scale } : fitLayout(room, smaller, layOut);
}
