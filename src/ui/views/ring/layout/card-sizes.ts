// The sizes of cards, in units of their font size (em), and the order in which a layout gives up space.
import type { Size } from '../../../browser/use-size';

const CARD_EM = { heading: 2.2, line: 2.05, bottom: 0.3 } as const;
export const MIN_FONT_PX = 12;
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

/** The font size of a client's pill beside cards with this one. */
export const pillFontPx = (fontPx: number): number => Math.max(MIN_FONT_PX, 0.85 * fontPx);

/** `cost` says how much worse a shape is than the first. A font that is a tenth smaller costs 0.1. */
type Shape = readonly [widthEm: number, lines: number, cost: number];

const SHAPES: Readonly<Record<CardStyle['shape'], readonly Shape[]>> = {
  plain: [
    [12.5, 2, 0],
    [10.8, 2, 0.09],
    [12.5, 1, 0.16],
    [10.8, 1, 0.22],
    [8.6, 2, 0.3],
    [8.6, 1, 0.59],
    [7, 1, 0.89],
  ],
  wide: [
    [19.5, 3, 0],
    [19.5, 2, 0.3],
    [14, 3, 0.5],
    [14, 2, 0.7],
    [12, 2, 0.9],
  ],
};

/** The free space between cards: enough for a message's label, or only enough to tell the cards apart. */
const GAPS = [
  { widthEm: 4.5, heightEm: 2.2, cost: 0 },
  { widthEm: 2.4, heightEm: 1, cost: 0.12 },
  { widthEm: 0.7, heightEm: 0.45, cost: 0.4 },
];
const FONT_STEP = 0.94;
/** The least sizes of values on a small, a laptop's and a desktop's screen. Going below one has a cost of its own. */
const READABLE = { fontsPx: [14, LAPTOP_FONT_PX, 24], cost: 0.25 };
/** On a projector, the text shrinks last. */
const LARGE_TYPE_WEIGHT = 12;

export interface CardStyle {
  /** The font size to use if there is room. */
  readonly fontPx: number;
  readonly isLargeType: boolean;
  /** `wide` cards have room for a vector clock beside each value. */
  readonly shape: 'plain' | 'wide';
}

/** Returns the sizes to try, best first. */
export function cardSizes({ fontPx: preferred, isLargeType, shape }: CardStyle) {
  const fonts = [preferred];
  for (let font = preferred; font > MIN_FONT_PX; fonts.push(font)) font = Math.max(MIN_FONT_PX, font * FONT_STEP);

  const costOf = (fontPx: number) => {
    const missed = READABLE.fontsPx.filter((px) => fontPx < px && px <= preferred && preferred >= LAPTOP_FONT_PX);
    return (1 - fontPx / preferred) * (isLargeType ? LARGE_TYPE_WEIGHT : 1) + missed.length * READABLE.cost;
  };

  const options = fonts.flatMap((fontPx) =>
    SHAPES[shape].flatMap(([widthEm, lines, shapeCost]) =>
      GAPS.map((gap) => ({
        cost: costOf(fontPx) + shapeCost + gap.cost,
        size: {
          fontPx,
          lines,
          width: Math.round(widthEm * fontPx),
          height: cardHeight(lines, fontPx),
          gap: { width: gap.widthEm * fontPx, height: gap.heightEm * fontPx },
        },
      })),
    ),
  );

  return options.sort((a, b) => a.cost - b.cost);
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
