// Decides what a response counts as. Marks, counts, the story and a load's result all use this one definition.
import { addHistograms } from '../../base/latency-histogram';
import type { ResponseEvent } from '../events/event';
import type { MarkKind, RequestView, TrafficCounts, TrafficMark, TrafficTotals, TrafficView } from '../views/views';

export const NO_COUNTS: TrafficCounts = {
  requests: 0,
  failed: 0,
  siblings: 0,
  reads: 0,
  stale: 0,
  writes: 0,
  lost: 0,
  unchecked: 0,
};

export const NO_TOTALS: TrafficTotals = { counts: NO_COUNTS, latencies: [] };

/** `request` is the request's view after the response, or undefined if that view has been evicted. */
export function countResponse(response: ResponseEvent, request: RequestView | undefined): TrafficCounts {
  if (response.outcome !== 'ok') return { ...NO_COUNTS, requests: 1, failed: 1 };

  const hasSiblings = response.merged === undefined && (response.siblings?.length ?? 0) > 1;
  const counts = { ...NO_COUNTS, requests: 1, siblings: Number(hasSiblings) };
  if (request === undefined) return { ...counts, unchecked: 1 };
  if (response.op !== 'get') return { ...counts, writes: 1 };
  return { ...counts, reads: 1, stale: Number(request.missed !== undefined) };
}

/** Returns the worst outcome among the counted responses. */
export function worstResponse({ failed, stale, siblings }: TrafficCounts): TrafficMark['response'] {
  if (failed > 0) return 'failed';
  if (stale > 0) return 'stale';
  return siblings > 0 ? 'siblings' : 'ok';
}

/** Overlapping writes cause a few siblings without any fault. Above this share of requests, they are notable. */
const NOTABLE_SIBLINGS = 0.04;

export const hasManySiblings = ({ siblings, requests }: TrafficCounts): boolean =>
  siblings > NOTABLE_SIBLINGS * requests;

export const kindOfMark = ({ response, lostAt }: TrafficMark): MarkKind => (lostAt === undefined ? response : 'lost');

/** Returns the share of gets that succeeded. Undefined if there were none, or if some requests have no mark. */
export function servedReadShare({ slices }: TrafficView): number | undefined {
  const gets = slices.flatMap(({ marks }) => marks).filter(({ op }) => op === 'get');
  if (gets.length === 0 || slices.some(({ marks, counts }) => marks.length < counts.requests)) return undefined;
  return gets.filter(({ response }) => response !== 'failed').length / gets.length;
}

export function addTotals(one: TrafficTotals, other: TrafficTotals): TrafficTotals {
  const a = one.counts;
  const b = other.counts;
  return {
    counts: {
      requests: a.requests + b.requests,
      failed: a.failed + b.failed,
      siblings: a.siblings + b.siblings,
      reads: a.reads + b.reads,
      stale: a.stale + b.stale,
      writes: a.writes + b.writes,
      lost: a.lost + b.lost,
      unchecked: a.unchecked + b.unchecked,
    },
    latencies: addHistograms([one.latencies, other.latencies]),
  };
}
