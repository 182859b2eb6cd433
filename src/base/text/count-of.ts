/** `toLocaleString` is many times slower. */
const GROUPED = new Intl.NumberFormat('en');

/** Formats a count with its noun: `1 key`, `1,234 keys`. */
export const countOf = (count: number, one: string): string =>
  `${GROUPED.format(count)} ${one}${count === 1 ? '' : 's'}`;
