// Recognises and orders timestamps: numbers, ISO 8601 and Postgres times, and hybrid logical clocks (HLC).
import { dateMs, isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';

/** A hybrid logical clock as text (wall time, counter, optional node): `2026-04-02T06:00:00.000Z-0001-phone`. */
export const HLC_TEXT = /^(\d{4}-\d\d-\d\dT[\d:.]+Z|[\da-f]{11,16})([-:_.|])([\da-z]{1,10})(?:([-:_.|@])(.+))?$/i;
const HLC_COUNTER = /^(c|ctr|counter|logical|seq)$/;
/** September 2001 in Unix seconds. Any larger number is treated as a possible Unix time, in any unit. */
const MIN_EPOCH = 1e9;

const isEpochNumber = (value: unknown): boolean => typeof value === 'number' && value >= MIN_EPOCH;
export const isWallTime = (value: unknown): boolean => isEpochNumber(value) || isDate(value);

/** The property names of an HLC object such as `{ wall, counter, node }`, in order of significance. */
export function hlcFields(value: unknown): readonly string[] | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const entries = Object.entries(value);
  const wall = entries.find(([, part]) => isEpochNumber(part));
  const counter = entries.find(([name, part]) => HLC_COUNTER.test(name) && Number.isInteger(part));
  const node = entries.filter(([, part]) => typeof part === 'string').slice(0, 1);
  return wall && counter && entries.length === 2 + node.length
    ? [wall, counter, ...node].map(([name]) => name)
    : undefined;
}

/** Guesses the radix of an HLC's wall time. Epoch milliseconds have 13 decimal digits, but only 11 hexadecimal ones. */
export const radixOf = (wall: string): number => (/^0*[1-9]\d{11,}$/.test(wall) ? 10 : 16);

/** The parts of a timestamp in order of significance. Undefined for any other value. */
export function clockParts(value: Json | undefined): readonly (number | string)[] | undefined {
  if (typeof value === 'number') return [value];
  if (typeof value !== 'string')
    return hlcFields(value)?.map((name) => (value as Record<string, number | string>)[name] ?? '');
  if (isDate(value) as boolean) return [dateMs(value)];
  const [, wall, , counter = '', , node = ''] = HLC_TEXT.exec(value) ?? [];
  if (wall === undefined) return undefined;
  // Base 36 also orders decimal and hexadecimal counters correctly.
  return [wall.includes('T') ? dateMs(wall) : Number.parseInt(wall, radixOf(wall)), Number.parseInt(counter, 36), node];
}

export const isTimestampValue = (value: Json | undefined): boolean => clockParts(value) !== undefined;
export const isHlc = (value: Json | undefined): boolean => (clockParts(value)?.length ?? 0) > 1;
