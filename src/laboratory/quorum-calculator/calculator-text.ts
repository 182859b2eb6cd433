// Text for the quorum calculator: quorum guarantees, availability and staleness.

import type { Availability } from '#simulator/analysis/quorum-calculator/partition-availability.ts';
import type { QuorumPrediction } from '#simulator/analysis/staleness/prediction.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { durationText } from '../format/numbers';

/** Explains what these values of N, R and W do and do not guarantee. */
export function explainQuorum({ n, r, w, consistency, hintedHandoff }: Settings): readonly string[] {
  if (consistency === 'cp')
    return [
      `R = ${r} and W = ${w} are majorities of N = ${n}: every read sees the latest write, and a side without a majority rejects requests.`,
    ];
  if (consistency === 'ca')
    return [
      `All ${n} replicas must respond: they always agree, but one unreachable replica makes its keys unavailable.`,
    ];
  const overlap = r + w - n;
  return [
    overlap > 0
      ? `R + W = ${r + w} is more than N = ${n}: a read and a write have at least ${overlap === 1 ? 'one replica' : `${overlap} replicas`} in common, so a read sees the last write${hintedHandoff ? ', unless fallbacks were used' : ''}.`
      : `R + W = ${r + w} is not more than N = ${n}: a read may reach only replicas that missed the last write and return a stale value.`,
    ...(2 * w > n
      ? []
      : [
          `W = ${w} is not more than half of N: two concurrent writes may have no replica in common and create siblings.`,
        ]),
  ];
}

/** Says how many responses a request needs and how many nodes, including fallbacks, would respond. */
export function responseCountText({ through, answer }: Availability): string {
  const { coordinator, needed, copies } = answer;
  if (coordinator === undefined) return 'no node on this side can coordinate the write';
  const fallbackCount = copies.filter(({ standsInFor }) => standsInFor !== undefined).length;
  const fallbacks = fallbackCount === 0 ? '' : ` (${fallbackCount} ${fallbackCount === 1 ? 'fallback' : 'fallbacks'})`;
  const counted = `${needed} needed, ${copies.length} ${copies.length === 1 ? 'responds' : 'respond'}${fallbacks}`;
  return through === 'some' ? `fails via some nodes: ${counted}` : counted;
}

/** Describes how likely a read is to see a write at once, and how long that probability takes to reach 99.9 %. */
export function describeFreshness({ fresh: [atOnce = 0], freshAfterMs }: QuorumPrediction): string {
  if (freshAfterMs === 0) return 'Without faults, a read sees a write as soon as the write is acknowledged.';
  return `Without faults, ${percentText(atOnce)} of reads see a write immediately after it is acknowledged, and 99.9\u00a0% see it ${durationText(freshAfterMs)} later.`;
}

/** Formats a fraction as a percentage, using `< 1 %` and `> 99 %` instead of rounding to 0 or 100. */
export function percentText(share: number): string {
  if (share > 0.995 && share < 0.99999) return '> 99\u00a0%';
  if (share > 0 && share < 0.005) return '< 1\u00a0%';
  return `${Math.round(100 * share)}\u00a0%`;
}
