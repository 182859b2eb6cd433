// Advances timestamps in the format of the user's data.
import { pick, type RandomStream } from '#base/random.ts';
import { dateMs, isDate, offsetMinutes, zoneOf } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import { clockParts, HLC_TEXT, hlcFields, radixOf } from '../model/clock';
import { distinct, type Field, isObject } from '../model/field';
import { isoText, shiftDate } from './sample-values';

const MINUTE_MS = 60_000;

/**
 * Returns the time zones for generated edits. Empty if all times are UTC: the function may then compare them as text.
 */
export function timeZonesForEdits({ spec, samples }: Field): readonly string[] {
  const seen = distinct(samples.filter(isDate).map(zoneOf)).filter(Boolean);
  const [first] = seen;
  if (first === undefined || !(spec.offsets ?? seen.some((zone) => offsetMinutes(zone) !== 0))) return [];
  return distinct([...seen, ...['+02', '-05'].map((hours) => hours + (first === 'Z' ? ':00' : first.slice(3)))]);
}

function convertToZone(date: string, zone: string): string {
  const [local = ''] = /^.{11}\d\d:\d\d/.exec(date) ?? [];
  const own = zoneOf(date);
  if (own === '') return date;
  const minutes = isoText(dateMs(local) + (offsetMinutes(zone) - offsetMinutes(own)) * MINUTE_MS).slice(0, 16);
  return minutes.replace('T', date.charAt(10)) + date.slice(16, -own.length) + zone;
}

export function advanceDate(field: Field, date: string, step: number, random: RandomStream): string {
  // Sometimes shift only the calendar date, so that times also cross day, month and year boundaries.
  const length = random.chance(0.25) ? 'YYYY-MM-DD'.length : date.length;
  const shifted = shiftDate(date.slice(0, length), step) + date.slice(length);
  const zones = timeZonesForEdits(field);
  return zones.length === 0 ? shifted : convertToZone(shifted, pick(random, zones));
}

/** Advances a hybrid logical clock by wall time (resetting the counter) or by counter. The client becomes its node. */
export function advanceHlc({ samples }: Field, value: Json, step: number, client: number, random: RandomStream): Json {
  const nodes = distinct(samples.map((one) => String(clockParts(one)?.[2] ?? '')));
  const node = nodes[client] ?? `${nodes[0]?.slice(0, -1)}${client}`;
  const isLogical = random.chance(0.5);
  const ticks = Math.min(step, 12);
  if (isObject(value)) {
    const [wall = '', counter = '', name] = hlcFields(value) ?? [];
    const time = isLogical
      ? { [counter]: Number(value[counter]) + ticks }
      : { [wall]: Number(value[wall]) + step, [counter]: 0 };
    return { ...value, ...time, ...(name !== undefined && { [name]: node }) };
  }
  const [, wall = '', separator, counter = '', last] = HLC_TEXT.exec(String(value)) ?? [];
  const radix = /^\d+$/.test(counter) ? 10 : /^[\da-f]+$/i.test(counter) ? 16 : 36;
  const count = (isLogical ? Number.parseInt(counter, radix) + ticks : 0).toString(radix);
  const later = wall.includes('T')
    ? shiftDate(wall, step)
    : (Number.parseInt(wall, radixOf(wall)) + step).toString(radixOf(wall)).padStart(wall.length, '0');
  const width = counter.length > 2 ? counter.length : 1;
  const digits = (/[A-Z]/.test(counter) ? count.toUpperCase() : count).padStart(width, '0');
  return `${isLogical ? wall : later}${separator}${digits}${last === undefined ? '' : last + node}`;
}

/** Converts a time between milliseconds and date text, so that it has the same form as `example`. */
export function inTimeFormatOf(example: Json, time: Json): Json {
  if (typeof example === 'number' && isDate(time)) return dateMs(time);
  return isDate(example) && typeof time === 'number' ? isoText(time) : time;
}
