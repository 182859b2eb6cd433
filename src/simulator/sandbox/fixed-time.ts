// Chooses the time at which the sandbox's clock is stopped. It depends only on the data, so all nodes agree on it.
import { dateMs, isDate } from '#base/text/date-text.ts';

/** The greatest number or date in a value that is below `limit`. */
export function latestTimeIn(value: unknown, limit = Infinity): number {
  if (typeof value === 'object' && value !== null)
    return Object.values(value).reduce<number>((latest, part) => Math.max(latest, latestTimeIn(part, limit)), 0);

  const time = isDate(value) ? dateMs(value) : value;
  return typeof time === 'number' && time < limit ? Math.ceil(time) : 0;
}

const MINUTE_MS = 60_000;

/** The time of the sandbox's clock: just after the data's latest time, so that nothing in it has expired. */
export function fixedTimeFor(values: readonly unknown[]): number {
  const latest = latestTimeIn(values, dateMs('2100-01-01'));
  return latest > dateMs('2000-01-01') ? latest + MINUTE_MS : dateMs('2030-01-01');
}
