// Scores a day of shop traffic from its trace. Lesson files of version 5 use it through `score` and the `day` stage.

import type { LabTime } from '#base/ids.ts';
import { quantileOf } from '#base/latency-histogram.ts';
import { lossTimeOf, lostWrites } from '#simulator/trace/facts/write-fate.ts';
import type { FactView, RequestView } from '#simulator/trace/views/views.ts';

/** A completed request, or the loss of an acknowledged order. */
export interface DayEntry {
  /** `failed` is a price change that was not acknowledged. It is not counted, because the old price still applies. */
  readonly result: 'ok' | 'failed' | 'rejected' | 'lost' | 'stale';
  readonly request: RequestView;
  /** The time of the response or of the loss. */
  readonly at: LabTime;
}

/** Scores the requests that started after `from`. Every key but `priceKey` is a cart. */
export function scoreDay(view: FactView, priceKey: string, from: LabTime) {
  const requests = [...view.requests.recent.values()].filter(({ startedAt }) => startedAt > from);
  const resultOf = (request: RequestView): DayEntry['result'] => {
    const isPrice = request.key === priceKey;
    if (request.outcome !== 'ok') return isPrice && request.op !== 'get' ? 'failed' : 'rejected';
    return isPrice && request.missed !== undefined ? 'stale' : 'ok';
  };
  const responses = requests.flatMap((request) =>
    request.answeredAt === undefined ? [] : { result: resultOf(request), request, at: request.answeredAt },
  );
  const losses = lostWrites(view).flatMap((fate): DayEntry[] => {
    const request = requests.find((each) => each.request === fate.version.request);
    return request === undefined || fate.key === priceKey ? [] : [{ result: 'lost', request, at: lossTimeOf(fate) }];
  });
  const entries = [...responses, ...losses].sort((a, b) => a.at - b.at);
  const withResult = (wanted: DayEntry['result']) =>
    entries.filter(({ result }) => result === wanted).map(({ request }) => request);
  return {
    /** In order of time. */
    entries,
    /** Requests for a cart, and gets of the price, that did not succeed. Either way the customer could not order. */
    rejected: withResult('rejected'),
    /** Acknowledged puts of a cart that were lost or discarded. Each had added one item. */
    lost: withResult('lost'),
    /** Gets of the price that missed an acknowledged change. */
    stale: withResult('stale'),
    /** The median latency of successful gets or of successful puts, whichever is higher, in whole ms. */
    latencyMs: Math.max(medianLatencyMs(requests, 'get'), medianLatencyMs(requests, 'put')),
  };
}

function medianLatencyMs(requests: readonly RequestView[], wanted: RequestView['op']): number {
  const times = requests
    .filter(({ op, outcome }) => op === wanted && outcome === 'ok')
    .map(({ startedAt, answeredAt = startedAt }) => answeredAt - startedAt)
    .sort((a, b) => a - b);
  return Math.round(quantileOf(times, 0.5) / 1000);
}

/** The limits that the day's goal sets. */
export const BUDGET = { copies: 4, latencyMs: 60 } as const;

/** The periods of the day. Each but the first begins with the first event of the kind `fault`. */
export const PERIODS = [
  {
    title: 'Sale',
    fault: undefined,
    plan: 'The price changes twice. Each time, a customer gets it at once, before it has reached every replica.',
  },
  {
    title: 'Crash',
    fault: 'NodeKilled',
    plan: 'n1, a replica of the price, is down during another change. Customers keep buying.',
  },
  {
    title: 'Partition',
    fault: 'LinkCut',
    plan: 'n5 is cut off, alone, and still takes orders. It is not a replica of every cart. Alice edits hers on both sides.',
  },
  {
    title: 'Lost disk',
    fault: 'DiskWiped',
    plan: 'The network has healed. Before anyone reads the new orders, n5 loses its disk.',
  },
] as const;
