// The type of the cards: the sizes of their text, and the classes that they share.

import type { Box } from './geometry/label-placement';

export const MIN_FONT_PX = 12;
export const NAME_EM = 1.15;
/** A chip's border and padding. */
export const CHIP_FRAME_EM = 0.95;
/** The space between a card's edges and its chips. */
export const CARD_PADDING_EM = 1.1;

/** The class of secondary text, and its size. It is never smaller than `MIN_FONT_PX`. */
export const SMALL_TEXT = 'text-[max(12px,0.85em)]';
export const smallTextEm = (fontPx: number): number => Math.max(0.85, MIN_FONT_PX / fontPx);

/** The class of the values in a picture in which some are long, and its size. */
export const LONG_VALUE_TEXT = 'text-[max(12px,0.8em)]';
export const longValueEm = (fontPx: number): number => Math.max(0.8, MIN_FONT_PX / fontPx);

export const CARD_SHAPE = 'flex-col rounded-[0.75em] px-[0.38em]';
export const TILE_SHAPE = 'flex-col items-center justify-center rounded-[0.5em]';
export const CARD_NAME = 'truncate text-[1.15em] font-bold';
export const CARD_LOOKS = {
  plain: 'border-ink-2',
  acting: 'border-accent ring-[0.1em] ring-accent',
  bystander: 'border-line-strong text-ink-2',
  down: 'border-dashed border-bad bg-bad-soft text-bad',
} as const;

export const CARD_FRAME = 'pointer-events-auto absolute flex leading-tight whitespace-nowrap';

export const boxStyle = ({ x, y, width, height }: Box, fontSize: number) => ({
  left: Math.round(x),
  top: Math.round(y),
  width,
  height,
  fontSize,
});
