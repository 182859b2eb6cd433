// Reads ISO 8601 and Postgres times, independently of the host's time zone.

const DATE = /^\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:\d\d(\.\d+)?)? ?(Z|[+-]\d\d(:?\d\d)?)?)?$/;

/** Returns the time zone suffix of a date, such as `Z`, `+02` or `-05:00`. Empty if it has none. */
export const zoneOf = (date: string): string => /(?<=:\d\d(\.\d+)? ?)(Z|[+-]\d\d(:?\d\d)?)$/.exec(date)?.[0] ?? '';

export function offsetMinutes(zone: string): number {
  const [, sign, hours = '0', minutes = '0'] = /([+-])(\d\d):?(\d\d)?/.exec(zone) ?? [];
  return (sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes));
}

/** Parses a date to epoch milliseconds. A time without a zone is UTC, as in the sandbox. */
export function dateMs(text: string): number {
  const zone = zoneOf(text);
  const local = text.slice(0, text.length - zone.length).trimEnd();
  // biome-ignore lint/style/noRestrictedGlobals: parses a given time and does not read the clock
  return Date.parse(local.length > 10 ? `${local.replace(' ', 'T')}Z` : local) - offsetMinutes(zone) * 60_000;
}

export const isDate = (value: unknown): value is string =>
  typeof value === 'string' && DATE.test(value) && !Number.isNaN(dateMs(value));

/** True for a date that has a time of day. */
export const isDateTime = (value: unknown): value is string => isDate(value) && value.includes(':');
