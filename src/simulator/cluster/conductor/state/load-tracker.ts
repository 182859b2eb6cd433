// Tracks load generator runs: their clients on each node, their results and their completion. Metrics are traced at
// fixed multiples of COUNT_EVERY_US, so they do not depend on simulation window boundaries.

import { getOrInsert } from '#base/collections.ts';
import { addTime, type LabTime, labTime, type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import { addHistograms, histogramOf } from '#base/latency-histogram.ts';
import { LAB, type LoadCount } from '../../wire/lab-event';
import {
  COUNT_EVERY_US,
  type HostLoad,
  hasLabClients,
  type LoadPlan,
  type LoadTally,
  reportingIntervalOf,
} from '../../wire/load';
import type { NodeRecord, Roster } from './roster';
import type { StalledClients } from './stalled-clients';
import type { TraceRecorder } from './trace-recorder';

const COUNTERS = ['asked', 'ok', 'refused', 'unknown', 'lost', 'lostWrites', 'retries', 'siblings', 'merged'] as const;

type Counters = Pick<LoadTally, (typeof COUNTERS)[number]>;

/** One node's metrics for one reporting interval. The maps count latencies by histogram bucket. */
type IntervalCount = Counters & {
  readonly okLatencies: Map<number, number>;
  readonly otherLatencies: Map<number, number>;
};

interface AttemptRoute {
  /** The node for which the request is counted. */
  readonly entry: NodeId;
  readonly via: NodeId;
}

interface RunningLoad {
  readonly plan: LoadPlan;
  /** Empty if the conductor routes the load's operations, so that its clients belong to no node. */
  readonly hosts: ReadonlyMap<NodeId, HostLoad>;
  /** When the clients stop sending requests. */
  until: LabTime;
  /** The unanswered requests per node, and the writes among them, as of that node's last report. */
  readonly open: Map<NodeId, { requests: number; writes: number }>;
  /** The attempts of the lab's own clients that are at a node, which after a retry is not where they are counted. */
  readonly attempts: Map<RequestId, AttemptRoute>;
  /** Unanswered requests on all nodes, as of the last traced interval. */
  openReported: number;
  /** Metrics not yet traced, by interval number. */
  readonly counts: Map<number, Map<NodeId, IntervalCount>>;
  /** By node: the count in the last LoadStalled event. */
  readonly stalledReported: Map<NodeId, number>;
}

export const sendingEndOf = (plan: LoadPlan, startedAt: LabTime): LabTime =>
  plan.untilStopped ? labTime(Number.MAX_SAFE_INTEGER) : addTime(startedAt, usFromMs(plan.durationMs));

export class LoadTracker {
  readonly #running = new Map<RequestId, RunningLoad>();
  /** When metrics are traced next; Infinity while no load is running. */
  nextAt = Number.POSITIVE_INFINITY;

  constructor(
    private readonly roster: Roster,
    private readonly stalled: StalledClients,
    private readonly recorder: TraceRecorder,
  ) {}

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
    for (const [node, host] of hosts) this.stalled.follow(host, this.roster.recordOf(node), at);

    const metrics = { open: new Map(), openReported: 0, counts: new Map(), stalledReported: new Map() };
    this.#running.set(plan.load, { plan, hosts, until, attempts: new Map(), ...metrics });
    if (this.nextAt === Number.POSITIVE_INFINITY) this.nextAt = (reportingIntervalOf(at) + 1) * COUNT_EVERY_US;
    return hosts;
  }

  stop(load: RequestId, at: LabTime): void {
    const running = this.#running.get(load);
    if (running !== undefined && running.until > at) running.until = at;
    this.stalled.stop(load);
  }

  /** Returns the share of each running load that a starting node takes, so that its clients resume. */
  restartLoadsOn(record: NodeRecord, at: LabTime): readonly HostLoad[] {
    const sending = [...this.#running.values()].filter(({ until }) => until > at);
    for (const running of sending) {
      const { plan, hosts } = running;
      if (this.stalled.isFollowing(plan.load, record.node))
        this.stalled.follow(hosts.get(record.node) ?? routedShareOf(running), record, at);
    }
    return sending.flatMap(({ hosts }) => hosts.get(record.node) ?? []);
  }

  /** Adds what a node reports of its own clients. */
  addNodeTallies(record: NodeRecord, tallies: readonly LoadTally[], at: LabTime): void {
    for (const tally of tallies) {
      const running = this.#running.get(tally.load);
      if (running === undefined) continue;

      const isNew = running.hosts.size === 0 && !this.stalled.isFollowing(tally.load, record.node);
      if (isNew) this.stalled.follow(routedShareOf(running), record, at);
      this.stalled.addTally(record.node, tally);
      this.addTally(record.node, tally);
    }
  }

  addTally(node: NodeId, tally: LoadTally): void {
    const running = this.#running.get(tally.load);
    if (running === undefined) return;

    const count = intervalMetricsFor(running, tally.count, node);
    for (const name of COUNTERS) count[name] += tally[name];
    addBuckets(count.okLatencies, tally.okLatencies);
    addBuckets(count.otherLatencies, tally.otherLatencies);

    const open = getOrInsert(running.open, node, () => ({ requests: 0, writes: 0 }));
    open.requests += tally.asked - tally.ok - tally.refused - tally.unknown - tally.lost;
    open.writes += tally.openWrites;
  }

  /** Notes that an attempt of the lab's own clients waits for a node's response. */
  beginAttempt(load: RequestId, attempt: RequestId, route: AttemptRoute): void {
    this.#running.get(load)?.attempts.set(attempt, route);
  }

  endAttempt(load: RequestId, attempt: RequestId): void {
    this.#running.get(load)?.attempts.delete(attempt);
  }

  /** Counts the unanswered requests of a node that went down as lost. The lab's own clients may still retry theirs. */
  countOpenRequestsAsLost(node: NodeId, at: LabTime): void {
    for (const running of this.#running.values()) {
      const open = running.open.get(node);
      if (open === undefined || open.requests === 0 || hasLabClients(running.plan)) continue;

      const count = intervalMetricsFor(running, reportingIntervalOf(at), node);
      count.lost += open.requests;
      count.lostWrites += open.writes;
      running.open.delete(node);
    }
  }

  /** Emits each load's metrics for the interval that ends at `nextAt`. REQUIRES: its tallies have all been added. */
  emitIntervalMetrics(): void {
    const at = labTime(this.nextAt);
    const number = reportingIntervalOf(at) - 1;
    this.stalled.traceRequestsDueBefore(at);

    for (const [load, running] of this.#running) {
      if (running.plan.trace !== 'all') this.#emitStalledCounts(running, at);

      const counted = running.counts.get(number) ?? new Map<NodeId, IntervalCount>();
      running.counts.delete(number);
      if (counted.size > 0) {
        const from = labTime(number * COUNT_EVERY_US);
        // The order in which tallies arrive depends on window boundaries, so it must not reach the trace.
        const order = running.hosts.size > 0 ? [...running.hosts.keys()] : [...counted.keys()].sort();
        const nodes = order.flatMap((node) => toLoadCounts(node, counted.get(node)));
        for (const { asked, ok, refused, unknown, lost } of nodes)
          running.openReported += asked - ok - refused - unknown - lost;
        this.recorder.recordLabEvent(at, { kind: 'LoadCounted', load, from, nodes });
      } else if (at >= running.until && running.openReported === 0) {
        // Wait for one idle interval before ending the load, so that work after the last response can finish.
        this.#running.delete(load);
        this.stalled.forget(load);
        this.recorder.recordLabEvent(at, { kind: 'LoadEnded', load });
      }
    }
    this.nextAt = this.#running.size === 0 ? Number.POSITIVE_INFINITY : at + COUNT_EVERY_US;
  }

  /** The paused node, if any, that keeps a load from finishing. */
  pausedNodeBlockingLoad(load: RequestId, now: LabTime): NodeId | undefined {
    const running = this.#running.get(load);
    if (running === undefined || now < running.until || running.plan.timeoutMs !== undefined) return undefined;
    const open = [...running.open].filter(([, { requests }]) => requests > 0);
    if (open.some(([entry, { requests }]) => this.#countAtPausedNodes(running, entry) < requests)) return undefined;

    const [attempt] = running.attempts.values();
    return attempt?.via ?? open[0]?.[0];
  }

  /** Of the open requests that are counted for `entry`, returns how many wait at a paused node. */
  #countAtPausedNodes({ plan, open, attempts }: RunningLoad, entry: NodeId): number {
    if (!hasLabClients(plan)) return this.roster.isPaused(entry) ? (open.get(entry)?.requests ?? 0) : 0;
    return [...attempts.values()].filter((each) => each.entry === entry && this.roster.isPaused(each.via)).length;
  }

  #emitStalledCounts(running: RunningLoad, at: LabTime): void {
    const { open, stalledReported } = running;
    const { load } = running.plan;
    for (const via of [...new Set([...this.stalled.nodesOf(load), ...open.keys()])].sort()) {
      const unanswered = this.stalled.unsent(load, via) + this.#countAtPausedNodes(running, via);
      if (unanswered === (stalledReported.get(via) ?? 0)) continue;

      stalledReported.set(via, unanswered);
      this.recorder.recordDerivedEvent({ at, node: LAB }, { kind: 'LoadStalled', load, via, unanswered });
    }
  }
}

/** With `failover`, a node has no clients of its own, but it sends the write that follows a read. */
const routedShareOf = ({ plan, until }: RunningLoad): HostLoad => ({ plan, until, clients: 0, gapUs: undefined });

function addBuckets(counts: Map<number, number>, buckets: readonly number[]): void {
  for (const bucket of buckets) counts.set(bucket, (counts.get(bucket) ?? 0) + 1);
}

function intervalMetricsFor({ counts }: RunningLoad, number: number, node: NodeId): IntervalCount {
  const nodes = getOrInsert(counts, number, () => new Map());
  return getOrInsert(nodes, node, () => ({
    ...(Object.fromEntries(COUNTERS.map((name) => [name, 0])) as Counters),
    okLatencies: new Map(),
    otherLatencies: new Map(),
  }));
}

function toLoadCounts(node: NodeId, count: IntervalCount | undefined): LoadCount[] {
  if (count === undefined) return [];

  const { asked, ok, refused, unknown, lost, siblings, merged, lostWrites, retries } = count;
  const okLatencies = histogramOf(count.okLatencies);
  const hasFailures = count.otherLatencies.size > 0;
  const latencies = hasFailures ? addHistograms([okLatencies, histogramOf(count.otherLatencies)]) : okLatencies;
  const details = { okLatencies, merged, lostWrites, retries };
  return [{ node, asked, ok, refused, unknown, lost, siblings, latencies, details }];
}
