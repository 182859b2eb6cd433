// Formats lab times, durations, speeds, sizes, counts and lists of nodes.

import type { Speed } from '../../lab/api/lab-api';
import { instantText } from '../../trace/text/units';

/** Formats a lab time: `12.480 s`, `2:57:17.691`. The time can be negative on a skewed clock. */
export function clockText(us: number, decimals: 3 | 6 = 3): string {
  if (us < 0) return `−${clockText(-us, decimals)}`;
  const fraction = String(Math.floor(us % 1_000_000)).padStart(6, '0');
  return instantText(`${Math.floor(us / 1_000_000)}.${fraction.slice(0, decimals)}`);
}

/** Formats a duration with at most one decimal, e.g. `4 ms`, `1.2 s` or `3 min`. */
export function durationText(ms: number): string {
  if (ms < 10 && !Number.isInteger(ms)) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${Number((ms / 1000).toFixed(1))} s`;
  if (ms < 3_600_000) return `${Number((ms / 60_000).toFixed(1))} min`;
  if (ms < 86_400_000) return `${Number((ms / 3_600_000).toFixed(1))} h`;
  return `${Number((ms / 86_400_000).toFixed(1))} d`;
}

/** Formats a speed, such as `0.25×`, `max`, `auto` or `auto 3 s`. */
export function speedText(speed: Speed): string {
  if (typeof speed === 'number') return `${Number(speed.toPrecision(2))}×`;
  return typeof speed === 'string' ? speed : `auto ${speed.messageSeconds} s`;
}

/** Formats a size, such as `812 B`, `4.1 KiB` or `2.0 MiB`. */
export function bytesText(bytes: number): string {
  if (bytes < 1024) return `${bytes} B`;
  if (bytes < 1024 * 1024) return `${(bytes / 1024).toFixed(1)} KiB`;
  return `${(bytes / 1024 / 1024).toFixed(1)} MiB`;
}

/** One shared formatter, because constructing one costs more than formatting a thousand numbers. */
const grouped = new Intl.NumberFormat('en');

/** Formats a count with its noun, such as `1 key` or `3 keys`. */
export const countText = (count: number, noun: string): string =>
  `${grouped.format(count)} ${noun}${count === 1 ? '' : 's'}`;

const MAX_NAMES = 3;

/** Lists nodes as `n1`, `n1 and n2` or `n1, n2 and n3`, and counts a longer list: `4 nodes`. */
export function nodeListText(nodes: readonly string[]): string {
  if (nodes.length > MAX_NAMES) return countText(nodes.length, 'node');
  return nodes.length < 2 ? nodes.join('') : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`;
}
