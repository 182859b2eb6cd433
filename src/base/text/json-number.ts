// Decides which written numbers may become doubles, and keeps the others as text.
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

/** True for a plain integer beyond the safe range, such as a 64-bit id. Some programs write it with `.0`. */
export const isLongInteger = (written: string): boolean =>
  /^[-+]?\d+(?:\.0+)?$/.test(written) && !Number.isSafeInteger(Number(written));

/**
 * True if data from another program may be read as a number. A long integer never is, even if a double holds it:
 * 1700000000000000256 is a double, but prints as 1700000000000000300, and the next id is not a double at all.
 */
export const isSafeInData = (written: string): boolean => !isLongInteger(written) && parsesLosslessly(written);

/**
 * Like `isSafeInData`, but also true for a long integer that prints with the same digits. It is for text that Ringside
 * may have printed from a stored double, which must stay a number.
 */
export const keepsDigits = (written: string): boolean => isSafeInData(written) || String(Number(written)) === written;

export const longNumberNote = (example: string): string =>
  `Numbers that would lose precision, such as ${example}, are read as text.`;

/** The shortest long integer, 9007199254740992, has this many digits. */
const MIN_LONG_LENGTH = 16;

const replaceLongNumbers = (json: string, replace: (written: string) => string): string =>
  json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (found) =>
    found.length >= MIN_LONG_LENGTH && DECIMAL.test(found) ? replace(found) : found,
  );

/** Turns the numbers of a JSON text that are not `isExact` into strings. An empty `notes` gets a note about the first. */
export const quoteLongNumbers = (json: string, notes: string[] = [], isExact = isSafeInData): string =>
  replaceLongNumbers(json, (written) => {
    if (isExact(written)) return written;

    notes[0] ??= longNumberNote(written);
    return `"${written}"`;
  });

/** Like `JSON.stringify`, but gives large doubles an exponent, so that a reader of data takes them for numbers again. */
export const stringifyData = (value: unknown, indent?: number): string =>
  replaceLongNumbers(JSON.stringify(value, undefined, indent), (written) =>
    isLongInteger(written) ? Number(written).toExponential() : written,
  );
