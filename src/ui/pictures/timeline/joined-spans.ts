// Of many requests, those that lie over each other on a lane and have ended alike are one bar.
import type { Span } from '../../../trace/timeline-tracks';

export interface JoinedSpans {
  readonly first: Span;
  /** Infinite while one of them goes on. */
  to: number;
  count: number;
}

/** With no more in sight each has a bar of its own. */
const MOST_APART = 300;
/** What went wrong lies on top. */
const OUTCOMES: readonly Span['outcome'][] = ['ok', 'running', 'unknown', 'failed'];

export const alone = (first: Span): JoinedSpans => ({ first, to: first.to ?? Number.POSITIVE_INFINITY, count: 1 });

/** Closer than `gapUs` they touch; the `selected` one stays apart. REQUIRES: they are in the order of their beginnings. */
export function joinedSpans(spans: readonly Span[], gapUs: number, selected: string | undefined): JoinedSpans[] {
  if (spans.length <= MOST_APART) return spans.map(alone);
  const bars: JoinedSpans[] = [];
  for (const outcome of OUTCOMES) {
    const latest = new Map<string, JoinedSpans>();
    for (const span of spans) {
      if (span.outcome !== outcome || span.request === selected) continue;
      const before = latest.get(span.node);
      const bar = alone(span);
      if (before === undefined || span.from > before.to + gapUs) {
        latest.set(span.node, bar);
        bars.push(bar);
      } else {
        before.to = Math.max(before.to, bar.to);
        before.count++;
      }
    }
  }
  return [...bars, ...spans.filter(({ request }) => request === selected).map(alone)];
}
