// Formats lab times and sizes. The output is not localised, so it is identical in tests, the UI and reports.

const UNITS = [
  { unit: 'h', us: 3_600_000_000, from: 7_200_000_000 },
  { unit: 'min', us: 60_000_000, from: 120_000_000 },
  { unit: 's', us: 1_000_000, from: 1_000_000 },
] as const;

/** Formats a duration in µs: `0.3 ms`, `42 ms`, `3.1 s`, `2.5 min`, `3 h`. */
export function timeSpanText(us: number): string {
  const fitting = UNITS.find(({ from }) => us >= from);
  return fitting === undefined ? `${oneDecimal(us / 1000)} ms` : `${oneDecimal(us / fitting.us)} ${fitting.unit}`;
}

/** From ten minutes on, a number of seconds is hard to read. */
const HOURS_FROM_SECONDS = 600;

/** Formats a lab time that is given in decimal seconds, and keeps its decimals: `12.48 s`, `2:57:17.691`. */
export function instantText(seconds: string): string {
  const whole = Math.floor(Number(seconds));
  if (!(whole >= HOURS_FROM_SECONDS)) return `${seconds} s`;

  const twoDigits = (count: number): string => String(Math.floor(count) % 60).padStart(2, '0');
  return seconds.replace(/^\d+/, `${Math.floor(whole / 3600)}:${twoDigits(whole / 60)}:${twoDigits(whole)}`);
}

/** Formats a lab time to a tenth of a second: `3.1 s`. */
export const labTimeText = (us: number): string => instantText(oneDecimal(us / 1_000_000));

/** Formats a lab time to the millisecond: `2.107 s`. */
export const momentText = (us: number): string => instantText((Math.floor(us / 1000) / 1000).toFixed(3));

/** Formats a size: `512 B`, `4.2 KiB`. */
export const sizeText = (bytes: number): string => (bytes < 1024 ? `${bytes} B` : `${oneDecimal(bytes / 1024)} KiB`);

/** Formats a count with its noun: `1 record`, `2 records`. */
export const countText = (count: number, one: string, many = `${one}s`): string =>
  `${count} ${count === 1 ? one : many}`;

export const percentText = (fraction: number): string => `${Math.round(fraction * 1000) / 10} %`;

/** Like `percentText`, with two significant digits, so that a tiny share does not become 0 %. */
export const shareText = (fraction: number): string => `${Number((fraction * 100).toPrecision(2))} %`;

const oneDecimal = (value: number): string => String(Math.round(value * 10) / 10);
