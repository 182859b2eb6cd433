// Decides what a request's record counts as. Marks, counts, the story and a load's result all use this one definition.
import { addHistograms, bucketOf } from '#base/latency-histogram.ts';
import type { LoadCount } from '../../cluster/wire/lab-event';
import { returnedVersions } from '../events/response-values';
import type {
  ClusterView,
  MarkKind,
  RequestRecord,
  TrafficCounts,
  TrafficMark,
  TrafficPeriod,
  TrafficTotals,
  TrafficView,
} from '../views/views';

export const NO_COUNTS: TrafficCounts = {
  requests: 0,
  unanswered: 0,
  retries: 0,
  failed: 0,
  unknown: 0,
  interrupted: 0,
  rejected: 0,
  siblings: 0,
  reads: 0,
  stale: 0,
  backward: 0,
  writes: 0,
  lost: 0,
  unchecked: 0,
};

export const NO_TOTALS: TrafficTotals = { counts: NO_COUNTS, latencies: [] };

export const totalsWith = (counts: Partial<TrafficCounts>): TrafficTotals => ({
  counts: { ...NO_COUNTS, ...counts },
  latencies: [],
});

/** Every request that has ended or is unanswered. Those that a running node is working on are not counted yet. */
export const offeredIn = ({ requests, unanswered }: TrafficCounts): number => requests + unanswered;

/** A response from another datacenter still has to travel to its client. */
function latencyUsOf({ at, end, oneWayUs = 0 }: RequestRecord): number {
  if (end === undefined) return 0;
  return end.at - at + (end.kind === 'RequestAnswered' ? oneWayUs : 0);
}

/** `isFollowed`: whether the views still have enough about a write to follow its fate. */
export function totalsOfRecord(record: RequestRecord, isFollowed = true): TrafficTotals {
  const { op, outcome, end, attempts, isInterrupted } = record;
  if (end === undefined) return totalsWith({ unanswered: Number(outcome === 'unanswered') });

  const counts = { ...NO_COUNTS, requests: 1, retries: attempts - 1 };
  if (outcome !== 'ok' || end.kind === 'ClientTimedOut') {
    counts.failed = 1;
    counts.unknown = Number(outcome === 'unknown');
    counts.interrupted = Number(isInterrupted === true);
    counts.rejected = Number(outcome === 'failed' && !isInterrupted);
    return { counts, latencies: [] };
  }

  counts.siblings = Number(returnedVersions(end).length > 1);
  counts.stale = Number(record.missed !== undefined);
  counts.backward = Number(record.wentBack !== undefined);
  if (op === 'get') counts.reads = 1;
  else counts[isFollowed ? 'writes' : 'unchecked'] = 1;
  return { counts, latencies: [[bucketOf(latencyUsOf(record)), 1]] };
}

/** The same totals for requests that are not traced, from their clients' counters. */
export function totalsOfCount({ ok, refused, unknown, lost, siblings, latencies, details }: LoadCount): TrafficTotals {
  const { okLatencies = latencies, merged = 0, lostWrites = 0, retries = 0 } = details ?? {};
  const failed = refused + unknown + lost;
  const failures = { failed, unknown: unknown + lostWrites, interrupted: lost, rejected: refused };

  return {
    counts: { ...NO_COUNTS, requests: ok + failed, retries, ...failures, siblings: siblings - merged, unchecked: ok },
    latencies: okLatencies,
  };
}

/** Returns the worst outcome among the counted requests. */
export function worstResponse({
  unanswered,
  failed,
  stale,
  backward,
  siblings,
}: TrafficCounts): TrafficMark['response'] {
  if (unanswered > 0) return 'unanswered';
  if (failed > 0) return 'failed';
  if (stale > 0) return 'stale';
  if (backward > 0) return 'backward';
  return siblings > 0 ? 'siblings' : 'ok';
}

export function markOf(record: RequestRecord, counts: TrafficCounts): TrafficMark {
  const { request, op, key, node, via, attempts, obstacle, end } = record;
  const at = end?.at ?? record.stalledAt ?? record.at;
  const isTimedOut = end?.kind === 'ClientTimedOut';
  const response = worstResponse(counts);
  return {
    request,
    op,
    key,
    node,
    via: isTimedOut ? end.via : via,
    attempts,
    obstacle,
    at,
    latencyUs: end === undefined ? at - record.at : latencyUsOf(record),
    response,
    isTimedOut,
  };
}

/** Overlapping writes cause a few siblings without any fault. Above this share of requests, they are notable. */
const NOTABLE_SIBLINGS = 0.04;

export const hasManySiblings = ({ siblings, requests }: TrafficCounts): boolean =>
  siblings > NOTABLE_SIBLINGS * requests;

export const kindOfMark = ({ response, lostAt }: TrafficMark): MarkKind => (lostAt === undefined ? response : 'lost');

/** Whether the request did not succeed, so that it has no latency to compare. */
export const isUnserved = ({ response }: TrafficMark): boolean => response === 'failed' || response === 'unanswered';

/** Undefined if there were no gets, or if some requests have no mark. */
export function marksOfGets({ slices }: TrafficView): readonly TrafficMark[] | undefined {
  const gets = slices.flatMap(({ marks }) => marks).filter(({ op = 'get' }) => op === 'get');
  return gets.length === 0 || slices.some(({ marks, counts }) => marks.length < offeredIn(counts)) ? undefined : gets;
}

export function servedReadShare(traffic: TrafficView): number | undefined {
  const gets = marksOfGets(traffic);
  return gets && gets.filter((mark) => !isUnserved(mark)).length / gets.length;
}

export const addCounts = (a: TrafficCounts, b: TrafficCounts): TrafficCounts => ({
  requests: a.requests + b.requests,
  unanswered: a.unanswered + b.unanswered,
  retries: a.retries + b.retries,
  failed: a.failed + b.failed,
  unknown: a.unknown + b.unknown,
  interrupted: a.interrupted + b.interrupted,
  rejected: a.rejected + b.rejected,
  siblings: a.siblings + b.siblings,
  reads: a.reads + b.reads,
  stale: a.stale + b.stale,
  backward: a.backward + b.backward,
  writes: a.writes + b.writes,
  lost: a.lost + b.lost,
  unchecked: a.unchecked + b.unchecked,
});

export const addTotals = (one: TrafficTotals, other: TrafficTotals): TrafficTotals => ({
  counts: addCounts(one.counts, other.counts),
  latencies: other.latencies.length === 0 ? one.latencies : addHistograms([one.latencies, other.latencies]),
});

/** Returns the traffic of one datacenter's clients. Slices keep only its marks, because their totals are not split. */
export function trafficOfDatacenter(
  { traffic, nodes }: Pick<ClusterView, 'traffic' | 'nodes'>,
  dc: string,
): TrafficView {
  const isOwn = ({ node }: TrafficMark) => node !== 'lab' && nodes.get(node)?.dc === dc;
  const unsplit = { byDc: new Map(), bySide: [], postponed: 0, delayed: 0, earlierLost: 0 };

  return {
    ...traffic,
    slices: traffic.slices.map((slice) => ({ ...slice, ...NO_TOTALS, marks: slice.marks.filter(isOwn) })),
    periods: traffic.periods.map((period) => ({ ...period, ...(period.byDc.get(dc) ?? NO_TOTALS), ...unsplit })),
  };
}

/** Adds up each datacenter's totals over the periods. */
export function datacentersIn(periods: readonly TrafficPeriod[]): Readonly<Record<string, TrafficTotals>> {
  const sums = new Map<string, TrafficTotals>();
  for (const [dc, totals] of periods.flatMap(({ byDc }) => [...byDc]))
    sums.set(dc, addTotals(sums.get(dc) ?? NO_TOTALS, totals));
  return Object.fromEntries([...sums].sort(([a], [b]) => a.localeCompare(b)));
}

/** Whether the outcome is unknown only because of an earlier attempt. */
export const isLastRejected = ({ outcome, end }: RequestRecord): boolean =>
  outcome === 'unknown' && end?.kind === 'RequestAnswered' && end.outcome === 'failed';
