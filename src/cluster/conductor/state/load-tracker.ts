// Tracks load generator runs: their clients on each node, their results and their completion. Metrics are traced at
// fixed multiples of COUNT_EVERY_US, so they do not depend on simulation window boundaries.

import { getOrInsert } from '../../../base/collections';
import { addTime, type LabTime, labTime, type NodeId, type RequestId, usFromMs } from '../../../base/ids';
import { histogramOf } from '../../../base/latency-histogram';
import type { LoadCount } from '../../wire/lab-event';
import { COUNT_EVERY_US, type HostLoad, type LoadPlan, type LoadTally, reportingIntervalOf } from '../../wire/load';
import type { TraceRecorder } from './trace-recorder';

/** One node's metrics for one reporting interval. */
interface IntervalCount {
  asked: number;
  ok: number;
  refused: number;
  unknown: number;
  lost: number;
  siblings: number;
  readonly latencies: Map<number, number>;
}

interface RunningLoad {
  /** Empty for a load with failover, whose clients belong to no node. */
  readonly hosts: ReadonlyMap<NodeId, HostLoad>;
  /** When the clients stop sending requests. */
  until: LabTime;
  /** Number of unanswered requests per node, as of that node's last report. */
  readonly open: Map<NodeId, number>;
  /** Unanswered requests on all nodes, as of the last traced interval. */
  openReported: number;
  /** Metrics not yet traced, by interval number. */
  readonly counts: Map<number, Map<NodeId, IntervalCount>>;
}

export const sendingEndOf = (plan: LoadPlan, startedAt: LabTime): LabTime =>
  plan.untilStopped ? labTime(Number.MAX_SAFE_INTEGER) : addTime(startedAt, usFromMs(plan.durationMs));

export class LoadTracker {
  readonly #running = new Map<RequestId, RunningLoad>();
  /** When metrics are traced next; Infinity while no load is running. */
  nextAt = Number.POSITIVE_INFINITY;

  get isEmpty(): boolean {
    return this.#running.size === 0;
  }

  isRunning(load: RequestId): boolean {
    return this.#running.has(load);
  }

  get names(): readonly RequestId[] {
    return [...this.#running.keys()];
  }

  /** Starts a load and returns each node's share of it. */
  startLoad(plan: LoadPlan, nodes: readonly NodeId[], at: LabTime): ReadonlyMap<NodeId, HostLoad> {
    const until = sendingEndOf(plan, at);
    const { clients = 0, perSecond } = plan;
    const gapUs = perSecond === undefined ? undefined : (nodes.length * 1e6) / perSecond;
    const hosts = new Map(
      nodes.map((node, i) => [
        node,
        { plan, until, clients: Math.floor((clients + nodes.length - 1 - i) / nodes.length), gapUs },
      ]),
    );
    this.#running.set(plan.load, { hosts, until, open: new Map(), openReported: 0, counts: new Map() });
    if (this.nextAt === Number.POSITIVE_INFINITY) this.nextAt = (reportingIntervalOf(at) + 1) * COUNT_EVERY_US;
    return hosts;
  }

  stop(load: RequestId, at: LabTime): void {
    const running = this.#running.get(load);
    if (running !== undefined && running.until > at) running.until = at;
  }

  /** Returns this node's share of each running load, so that its clients resume when it restarts. */
  loadsOn(node: NodeId, at: LabTime): readonly HostLoad[] {
    return [...this.#running.values()].flatMap(({ hosts, until }) => (until > at ? (hosts.get(node) ?? []) : []));
  }

  addTallies(node: NodeId, tallies: readonly LoadTally[]): void {
    for (const { load, count: number, asked, ok, refused, unknown, siblings, latencies } of tallies) {
      const running = this.#running.get(load);
      if (running === undefined) continue;
      const count = intervalMetricsFor(running, number, node);
      count.asked += asked;
      count.ok += ok;
      count.refused += refused;
      count.unknown += unknown;
      count.siblings += siblings;
      for (const bucket of latencies) count.latencies.set(bucket, (count.latencies.get(bucket) ?? 0) + 1);
      running.open.set(node, (running.open.get(node) ?? 0) + asked - latencies.length);
    }
  }

  /** Counts the unanswered requests of a node that went down as lost. */
  countOpenRequestsAsLost(node: NodeId, at: LabTime): void {
    for (const running of this.#running.values()) {
      const lost = running.open.get(node) ?? 0;
      if (lost > 0) intervalMetricsFor(running, reportingIntervalOf(at), node).lost += lost;
      running.open.delete(node);
    }
  }

  /** Emits each load's metrics for the interval that ends at `nextAt`. REQUIRES: its tallies have all been added. */
  emitIntervalMetrics(recorder: TraceRecorder): void {
    const at = labTime(this.nextAt);
    const number = reportingIntervalOf(at) - 1;
    for (const [load, running] of this.#running) {
      const counted = running.counts.get(number) ?? new Map<NodeId, IntervalCount>();
      running.counts.delete(number);
      if (counted.size > 0) {
        const from = labTime(number * COUNT_EVERY_US);
        // The order in which tallies arrive depends on window boundaries, so it must not reach the trace.
        const order = running.hosts.size > 0 ? [...running.hosts.keys()] : [...counted.keys()].sort();
        const nodes = order.flatMap((node) => toLoadCounts(node, counted.get(node)));
        for (const { asked, ok, refused, unknown, lost } of nodes)
          running.openReported += asked - ok - refused - unknown - lost;
        recorder.recordLabEvent(at, { kind: 'LoadCounted', load, from, nodes });
      } else if (at >= running.until && running.openReported === 0) {
        // Wait for one idle interval before ending the load, so that work after the last response can finish.
        this.#running.delete(load);
        recorder.recordLabEvent(at, { kind: 'LoadEnded', load });
      }
    }
    this.nextAt = this.#running.size === 0 ? Number.POSITIVE_INFINITY : at + COUNT_EVERY_US;
  }

  /** The paused node, if any, that keeps a load from finishing. */
  pausedNodeBlockingLoad(load: RequestId, now: LabTime, isPaused: (node: NodeId) => boolean): NodeId | undefined {
    const running = this.#running.get(load);
    if (running === undefined || now < running.until) return undefined;
    const open = [...running.open].flatMap(([node, count]) => (count > 0 ? node : []));
    return open.every(isPaused) ? open[0] : undefined;
  }
}

function intervalMetricsFor({ counts }: RunningLoad, number: number, node: NodeId): IntervalCount {
  const nodes = getOrInsert(counts, number, () => new Map());
  return getOrInsert(nodes, node, () => ({
    asked: 0,
    ok: 0,
    refused: 0,
    unknown: 0,
    lost: 0,
    siblings: 0,
    latencies: new Map(),
  }));
}

function toLoadCounts(node: NodeId, count: IntervalCount | undefined): LoadCount[] {
  if (count === undefined) return [];
  const { asked, ok, refused, unknown, lost, siblings, latencies } = count;
  return [{ node, asked, ok, refused, unknown, lost, siblings, latencies: histogramOf(latencies) }];
}
