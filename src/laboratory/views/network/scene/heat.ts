// The data of a large ring's heat map: counts of keys and recent requests in equal slices of the token space.
import { type Point, type RingLayout, TURN } from '../../picture/geometry/ring-geometry';

export interface HeatSlice {
  readonly index: number;
  readonly keys: number;
  /** Counted over the last 500 requests. */
  readonly requests: number;
  /** The slice's most requested key, or undefined if the slice is empty. */
  readonly hottest: string | undefined;
}

export const SLICES = 120;
export const SHADES = 5;

/** Returns 0 for a zero count, otherwise 1 to `SHADES` in proportion to the peak. */
export const shadeOf = (count: number, peak: number): number => (peak === 0 ? 0 : Math.ceil((SHADES * count) / peak));

/** Returns the index of the heat map slice under a point, if any. */
export function sliceAt({ centre, inner, outer }: RingLayout, { x, y }: Point): number | undefined {
  const distance = Math.hypot(x - centre.x, y - centre.y);
  if (distance < inner - REQUEST_BAND.gap - REQUEST_BAND.thick || distance > outer) return undefined;
  const angle = (Math.atan2(x - centre.x, centre.y - y) + TURN) % TURN;
  return Math.min(SLICES - 1, Math.floor((angle / TURN) * SLICES));
}

/** The gap and thickness, in px, of the heat map's inner band, which shows requests. */
export const REQUEST_BAND = { gap: 3, thick: 9 } as const;
