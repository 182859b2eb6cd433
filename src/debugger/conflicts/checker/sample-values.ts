// Generates values that have the type and format of the user's data.

import { dateMs, isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import { isWallTime } from '../model/clock';
import { isArray, isObject } from '../model/field';

const MAX_DECIMALS = 6;

/** The words that each client types. No two clients share one, so that every word identifies its edit. */
export const WORDS = [
  ['basil', 'window', 'violet', 'Monday', 'lemon', 'garden'],
  ['pepper', 'harbour', 'silver', 'Friday', 'candle', 'thyme'],
  ['walnut', 'meadow', 'orange', 'Sunday', 'ladder', 'fennel'],
];

const ALL_WORDS = WORDS.flat();

/** Returns a different word for each `n`. When the words run out, it joins several. */
function nthWord(n: number): string {
  return ALL_WORDS[n] ?? `${nthWord(Math.floor(n / ALL_WORDS.length) - 1)}-${ALL_WORDS[n % ALL_WORDS.length]}`;
}

// biome-ignore lint/style/noRestrictedGlobals: formats a given time and does not read the clock
export const isoText = (ms: number): string => new Date(ms).toISOString();

export const decimalsOf = (samples: readonly Json[]): number =>
  Math.min(
    MAX_DECIMALS,
    Math.max(0, ...samples.map((one) => (typeof one === 'number' ? (String(one).split('.')[1]?.length ?? 0) : 0))),
  );

export const roundTo = (value: number, decimals: number): number => Number(value.toFixed(decimals)) + 0;

/** Shifts a date by `steps` times its smallest unit (day, minute or second). Keeps its format and time zone. */
export function shiftDate(date: string, steps: number): string {
  const [local = ''] = /^.{10}(.\d\d:\d\d(:\d\d)?)?/.exec(date) ?? [];
  const unitMs = local.length === 10 ? 86_400_000 : local.length === 16 ? 60_000 : 1000;
  const shifted = isoText(dateMs(local) + steps * unitMs).slice(0, local.length);
  return shifted.replace('T', date.charAt(10)) + date.slice(local.length);
}

/** Returns the value at `index` in an endless, deterministic sequence: first the samples, then variations of them. */
export function nthValue(samples: readonly Json[], index: number): Json {
  return samples[index] ?? varyValue(samples[index % samples.length] ?? 'item', index - samples.length);
}

function varyValue(value: Json, n: number): Json {
  if (value === null) return null;
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return n === 0 ? 0 : roundTo(value + n * (n % 3 === 0 ? 37 : 1), decimalsOf([value]));
  if (typeof value === 'string') return varyText(value, n);
  if (isArray(value)) return value.map((item, i) => (i === n % value.length ? varyValue(item, n) : item));
  if (!isObject(value)) return value;
  // Vary one property. Always change ids and times too, because either may identify the object.
  return Object.fromEntries(
    Object.entries(value).map(([name, part], i, all) => {
      if (/^(_?id|uuid|tag)$/.test(name)) return [name, typeof part === 'number' ? 1_000_000 + n : `${part}-${n}`];
      if (isWallTime(part)) return [name, isDate(part) ? shiftDate(part, n + 1) : Number(part) + n + 1];
      return [name, i === n % all.length ? varyValue(part, n) : part];
    }),
  );
}

/** Returns the nth variation of a string. Variations sort before or after it, contain it, or differ only in case. */
function varyText(text: string, n: number): string {
  if (isDate(text) as boolean) return shiftDate(text, n % 2 === 0 ? n + 1 : -n);
  if (/\d$/.test(text))
    return text.replace(/\d{1,9}$/, (digits) => String(Number(digits) + 3 * n + 1).padStart(digits.length, '0'));
  if (n === 2) return text === text.toUpperCase() ? text.toLowerCase() : text.toUpperCase();
  const word = nthWord(n);
  const capitalised = word.charAt(0).toUpperCase() + word.slice(1);
  // Replace only one word, and never a URL's scheme, so that an address or a path keeps its form.
  const varied = text.replace(/\p{L}+(?![\p{L}:])/u, (old) => (/^\p{Lu}/u.test(old) ? capitalised : word));
  return n % 4 === 3 || varied === text ? `${text}${/\s/.test(text) ? ' ' : '-'}${word}` : varied;
}
