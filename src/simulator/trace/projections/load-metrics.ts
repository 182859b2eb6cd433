// A load's result, in total and per node, from the traffic's counts.
import type { LabTime, RequestId } from '#base/ids.ts';
import { quantileMs } from '#base/latency-histogram.ts';
import { addTotals, NO_TOTALS, offeredIn } from '../traffic/outcomes';
import type { ClusterView, TrafficTotals } from '../views/views';
import { sendingEndTime } from './loads';

/** Accompanies the latencies of a load with `clients`, wherever they are reported. */
export const CLOSED_LOOP_NOTE =
  'Closed-loop clients send nothing while they wait, so these latencies understate a stall (coordinated omission). A load with perSecond avoids this.';

export interface LoadFigures {
  /** `requests` and `unanswered` together. A read-modify-write counts as two, or as one if its read does not succeed. */
  readonly offered: number;
  /** Requests that ended: `ok`, `refused`, `unknown` and `lost` together. */
  readonly requests: number;
  /** Those requests and their retries. */
  readonly attempts: number;
  readonly ok: number;
  /** Requests that were rejected, and reads that timed out. */
  readonly refused: number;
  /** Writes with an unknown outcome, which may have taken effect. */
  readonly unknown: number;
  /** Requests whose entry node went down before responding. */
  readonly lost: number;
  /** Requests without a response, because their node was paused or down. */
  readonly unanswered: number;
  /** Responses with more than one value. */
  readonly siblings: number;
  /** Reads that missed a write acknowledged before they began; undefined unless the load is fully traced. */
  readonly staleReads: number | undefined;
  /** Reads that missed a version that an earlier, finished read returned; undefined likewise. */
  readonly backwardReads: number | undefined;
  /** Successful responses per second of lab time. */
  readonly perSecond: number;
  /** Latency of successful requests from when they were due, in lab ms, within 2 %; undefined before the first. */
  readonly p50Ms: number | undefined;
  readonly p95Ms: number | undefined;
  readonly p99Ms: number | undefined;
}

export interface LoadResult extends LoadFigures {
  readonly load: RequestId;
  /** Elapsed lab time in ms. */
  readonly ms: number;
  /** Acknowledged writes that have been lost or discarded so far; undefined unless the load is fully traced. */
  readonly lostWrites: number | undefined;
  /** Metrics for each entry node. */
  readonly nodes: Readonly<Record<string, LoadFigures>>;
  /** Only for a closed loop: says that its latencies suffer from coordinated omission. */
  readonly note?: string;
}

/** Returns a load's metrics from its start until `now`. */
export function computeLoadResult(
  { loads, traffic }: Pick<ClusterView, 'loads' | 'traffic'>,
  name: RequestId,
  now: LabTime,
): LoadResult | undefined {
  const load = loads.all.get(name);
  if (load === undefined) return undefined;

  const us = Math.min(now, sendingEndTime(load)) - load.startedAt;
  const isTraced = load.plan.trace === 'all';
  const byNode = [...(traffic.byLoad.get(name) ?? [])].sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  const all = byNode.reduce((sum, [, totals]) => addTotals(sum, totals), NO_TOTALS);

  return {
    load: name,
    ms: us / 1000,
    ...figuresFrom(all, us, isTraced),
    lostWrites: isTraced ? all.counts.lost : undefined,
    nodes: Object.fromEntries(byNode.map(([node, totals]) => [node, figuresFrom(totals, us, isTraced)])),
    ...(load.plan.perSecond === undefined && { note: CLOSED_LOOP_NOTE }),
  };
}

function figuresFrom({ counts, latencies }: TrafficTotals, us: number, isTraced: boolean): LoadFigures {
  const { requests, retries, failed, rejected, interrupted, unanswered, siblings } = counts;
  const ok = requests - failed;

  return {
    offered: offeredIn(counts),
    requests,
    attempts: requests + retries,
    ok,
    refused: rejected,
    unknown: failed - rejected - interrupted,
    lost: interrupted,
    unanswered,
    siblings,
    staleReads: isTraced ? counts.stale : undefined,
    backwardReads: isTraced ? counts.backward : undefined,
    perSecond: us <= 0 ? 0 : Math.round((10 * ok * 1e6) / us) / 10,
    p50Ms: quantileMs(latencies, 0.5),
    p95Ms: quantileMs(latencies, 0.95),
    p99Ms: quantileMs(latencies, 0.99),
  };
}
