// Computes the load generator's metrics, in total and per node.
import type { LabTime, NodeId, RequestId } from '../../base/ids';
import { quantileUs } from '../../base/latency-histogram';
import type { LoadCount } from '../../cluster/wire/lab-event';
import type { ClusterView, StaleReadCounts } from '../views/views';
import { sendingEndTime, sumLoadCounts } from './loads';

export interface LoadFigures {
  /** Requests sent. A read-modify-write counts as two. */
  readonly requests: number;
  readonly ok: number;
  readonly refused: number;
  /** Writes with an unknown outcome, which may have taken effect. */
  readonly unknown: number;
  /** Requests whose entry node went down before responding. */
  readonly lost: number;
  /** Responses with more than one value. */
  readonly siblings: number;
  /** Reads that missed a write acknowledged before they began; undefined unless the load is fully traced. */
  readonly staleReads: number | undefined;
  /** Successful responses per second of lab time. */
  readonly perSecond: number;
  /** Latency in lab ms, accurate to 2 %; undefined before the first response. */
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
}

/** Returns a load's metrics from its start until `now`. */
export function computeLoadResult(
  { loads: { all, reads }, traffic }: Pick<ClusterView, 'loads' | 'traffic'>,
  name: RequestId,
  now: LabTime,
): LoadResult | undefined {
  const load = all.get(name);
  if (load === undefined) return undefined;
  const us = Math.min(now, sendingEndTime(load)) - load.startedAt;
  const staleReadCountsOf = (node: NodeId): StaleReadCounts | undefined =>
    load.plan.trace === 'all' ? (reads.get(`${name} ${node}`) ?? { judged: 0, stale: 0 }) : undefined;
  const counts = [...load.nodes.values()];
  const stale = counts.map(({ node }) => staleReadCountsOf(node));
  return {
    load: name,
    ms: us / 1000,
    ...computeMetrics(counts, us, stale),
    lostWrites: load.plan.trace === 'all' ? (traffic.lostByLoad.get(name) ?? 0) : undefined,
    nodes: Object.fromEntries(
      counts.map((count, i) => [count.node, computeMetrics([count], us, stale.slice(i, i + 1))]),
    ),
  };
}

function computeMetrics(
  counts: readonly LoadCount[],
  us: number,
  reads: readonly (StaleReadCounts | undefined)[],
): LoadFigures {
  const { asked, ok, refused, unknown, lost, siblings, latencies } =
    counts.length === 0 ? EMPTY_COUNT : sumLoadCounts(counts);
  const quantileMs = (part: number): number | undefined => {
    const found = quantileUs(latencies, part);
    return found === undefined ? undefined : Math.round(found / 100) / 10;
  };
  return {
    requests: asked,
    ok,
    refused,
    unknown,
    lost,
    siblings: reads.reduce((left, one) => Math.max(0, left - (one?.merged ?? 0)), siblings),
    staleReads: reads.reduce<number | undefined>(
      (sum, one) => (sum === undefined || one === undefined ? undefined : sum + one.stale),
      0,
    ),
    perSecond: us <= 0 ? 0 : Math.round((10 * ok * 1e6) / us) / 10,
    p50Ms: quantileMs(0.5),
    p95Ms: quantileMs(0.95),
    p99Ms: quantileMs(0.99),
  };
}

const EMPTY_COUNT: Omit<LoadCount, 'node'> = {
  asked: 0,
  ok: 0,
  refused: 0,
  unknown: 0,
  lost: 0,
  siblings: 0,
  latencies: [],
};
