// Detects JSON numbers that lose precision when parsed as a double.
import { compareNumber } from 'lossless-json';

const DECIMAL = /^-?(\d+(?:\.\d+)?)(?:e[+-]?\d+)?$/i;
/** The limit of `toPrecision`, and more digits than are needed to distinguish any two doubles. */
const MAX_PRECISION = 100;

/**
 * True if `written` is a double in its shortest form (0.1) or a longer one (0.10000000000000001). The library's
 * `isSafeNumber` would reject that, and also 1e25, which a saved run can contain.
 */
export function parsesLosslessly(written: string): boolean {
  const value = Number(written);
  const [, digits] = DECIMAL.exec(written) ?? [];
  if (digits === undefined || !Number.isFinite(value)) return false;

  const precision = Math.min(MAX_PRECISION, digits.replace(/^[0.]+|\./g, '').length || 1);
  return [String(value), value.toPrecision(precision)].some((printed) => compareNumber(printed, written) === 0);
}
