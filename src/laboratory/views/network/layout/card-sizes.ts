// The sizes of a card, a tile and a dock, in units of their font size (em). Each has one shape, which is scaled to fit.
import type { Size } from '#laboratory/browser/use-size.ts';
import { MIN_FONT_PX } from '../../picture/card-text';
import { clamp } from '../../picture/geometry/ring-geometry';

const CARD_EM = { heading: 2.05, line: 1.8, bottom: 0.25, leastWidth: 7, gap: { width: 0.7, height: 0.45 } } as const;
/** `height` is that of a dock with one line, and `plug` the length of its cable. */
export const DOCK_EM = { height: 1.9, line: 1.7, plug: 0.7, padding: 1.05, gap: 0.35, leastWidth: 4.6 } as const;
export const LAPTOP_FONT_PX = 18;

/** The space that each card may fill. A card with less to show is drawn smaller, from the same top left corner. */
export interface CardSize extends Size {
  readonly fontPx: number;
  /** The lines below the heading. */
  readonly lines: number;
  /** The least free space between neighbouring cards, in px. */
  readonly gap: Size;
}

export const cardHeight = (lines: number, fontPx: number): number =>
  Math.round((CARD_EM.heading + (lines === 0 ? 0 : lines * CARD_EM.line + CARD_EM.bottom)) * fontPx);

/** The font size of a dock beside cards with this one. */
export const dockFontPx = (fontPx: number): number => Math.max(MIN_FONT_PX, 0.85 * fontPx);

export interface CardStyle {
  /** The font size to use if there is room. */
  readonly fontPx: number;
  readonly isLargeType: boolean;
  /** `wide` cards have room for a vector clock beside each value. */
  readonly shape: 'plain' | 'wide';
}

const SHAPES = { plain: { maxWidthEm: 15.5, lines: 2 }, wide: { maxWidthEm: 19.5, lines: 3 } } as const;
/** The last widths to try. The first still has room for a word as a name, and a state such as down. */
const NARROW_WIDTHS_EM = [8.2, CARD_EM.leastWidth];
const FONT_STEP = 0.94;
/** A font that is a tenth smaller costs 0.1, or on a projector this many times as much. */
const COSTS = { largeType: 12, fewerLines: 0.2, narrowest: 0.9 };

/** Returns the sizes of a card that is about `widthPx` wide, largest first. */
export function cardSizes({ fontPx: preferred, isLargeType, shape }: CardStyle, widthPx: number, gap?: Size) {
  const { maxWidthEm, lines } = SHAPES[shape];
  const widthEm = clamp(widthPx / preferred, CARD_EM.leastWidth, maxWidthEm);
  const sizeOf = (fontPx: number, em: number, count: number, least?: Size): CardSize => ({
    fontPx,
    lines: count,
    width: Math.floor(em * fontPx),
    height: cardHeight(count, fontPx),
    gap: least ?? { width: CARD_EM.gap.width * fontPx, height: CARD_EM.gap.height * fontPx },
  });

  const fonts = [preferred];
  for (let font = preferred; font > MIN_FONT_PX; fonts.push(font)) font = Math.max(MIN_FONT_PX, font * FONT_STEP);
  const costOf = (fontPx: number) => (1 - fontPx / preferred) * (isLargeType ? COSTS.largeType : 1);

  const sizes = fonts.flatMap((fontPx) => [
    { cost: costOf(fontPx), size: sizeOf(fontPx, widthEm, lines, gap) },
    { cost: costOf(fontPx) + COSTS.fewerLines, size: sizeOf(fontPx, widthEm, lines - 1, gap) },
  ]);
  const narrow = (shape === 'wide' ? [widthEm] : NARROW_WIDTHS_EM).map((em) => ({
    cost: costOf(MIN_FONT_PX) + COSTS.narrowest,
    size: sizeOf(MIN_FONT_PX, Math.min(em, widthEm), lines - 1),
  }));
  return [...sizes.sort((a, b) => a.cost - b.cost), ...narrow];
}

const TILE_EM = { height: 1.9, character: 0.62, padding: 1.2, gap: 0.35 };
/** Large tiles have a second line, for the names of their versions. */
const LARGE_TILES = [
  { maxFontPx: Number.POSITIVE_INFINITY, widthEm: 5.6, heightEm: 3.3, gapEm: 1.3 },
  { maxFontPx: 15, widthEm: 5.2, heightEm: 3.2, gapEm: 1.2 },
  { maxFontPx: 13, widthEm: 4.4, heightEm: 3, gapEm: 1 },
  { maxFontPx: 12, widthEm: 4.2, heightEm: 2.8, gapEm: 0.35 },
  { maxFontPx: 12, widthEm: 2.75, heightEm: 2.7, gapEm: 0.17 },
];
const MAX_TILE_CHARACTERS = 7;
const DOT_PX = [16, 11, 7, 4];

export const isLargeTile = ({ height, fontPx }: CardSize): boolean => fontPx > 0 && height > 2.5 * fontPx;

/** Returns the sizes to try for tiles, largest first. The last are dots without a name: their `fontPx` is 0. */
export function tileSizes(names: readonly string[], preferredPx: number, mayBeLarge = false): readonly CardSize[] {
  const characters = Math.min(MAX_TILE_CHARACTERS, Math.max(2, ...names.map(({ length }) => length)));
  const size = (fontPx: number, width: number, height: number, gap: number): CardSize => ({
    fontPx,
    lines: 0,
    width: Math.round(width),
    height: Math.round(height),
    gap: { width: gap, height: gap },
  });

  const widthEm = characters * TILE_EM.character + TILE_EM.padding;
  const large = LARGE_TILES.map((tile) => {
    const font = Math.min(preferredPx, tile.maxFontPx);
    return size(font, Math.max(tile.widthEm, widthEm - 0.7) * font, tile.heightEm * font, tile.gapEm * font);
  });
  const small = [...(mayBeLarge ? [] : [Math.max(MIN_FONT_PX, 0.9 * preferredPx)]), MIN_FONT_PX];
  return [
    ...(mayBeLarge ? large : []),
    ...small.map((font) => size(font, widthEm * font, TILE_EM.height * font, TILE_EM.gap * font)),
    size(MIN_FONT_PX, (widthEm - 0.7) * MIN_FONT_PX, 1.5 * MIN_FONT_PX, 2),
    ...DOT_PX.map((side) => size(0, side, side, 2)),
  ];
}
