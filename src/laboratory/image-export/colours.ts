// Converts CSS colours to hex, because many SVG editors cannot read `color(srgb …)` or `oklch(…)`.
import { getOrInsert } from '#base/collections.ts';

/** `hex` is `#rrggbb`, and `alpha` ranges from 0 to 1. */
export interface HexColour {
  readonly hex: string;
  readonly alpha: number;
}

const cache = new Map<string, HexColour>();
let pixel: CanvasRenderingContext2D | undefined;

export const toHexColour = (css: string): HexColour => getOrInsert(cache, css, () => convertColourViaCanvas(css));

function convertColourViaCanvas(css: string): HexColour {
  pixel ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true }) ?? undefined;
  if (pixel === undefined) return { hex: '#000000', alpha: 1 };
  pixel.clearRect(0, 0, 1, 1);
  pixel.fillStyle = css;
  pixel.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0, alpha = 255] = pixel.getImageData(0, 0, 1, 1).data;
  const hex = [red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('');
  return { hex: `#${hex}`, alpha: alpha / 255 };
}
