// Formats lab times, durations, speeds, sizes and lists of nodes.

import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Speed } from '#simulator/lab/api/lab-api.ts';
import { instantText } from '#simulator/trace/text/units.ts';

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

const MAX_NAMES = 3;

/** Lists nodes as `n1`, `n1 and n2` or `n1, n2 and n3`, and counts a longer list: `4 nodes`. */
export const nodeListText = (nodes: readonly string[]): string =>
  nodes.length > MAX_NAMES ? countOf(nodes.length, 'node') : joinWithAnd(nodes);
