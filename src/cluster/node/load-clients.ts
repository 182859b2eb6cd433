// The load generator's clients on one node: generates their requests from the seed, and tallies the responses.

import { countUpTo } from '../../base/collections';
import { addTime, type LabTime, type NodeId, type RequestId } from '../../base/ids';
import { bucketOf } from '../../base/latency-histogram';
import { isMetricsOnly, loadRequestId } from '../../base/load-request-ids';
import { type RandomStream, randomStream } from '../../base/random';
import type { ClientRequest } from '../../protocol/inputs';
import type { ClientReply } from '../../protocol/outputs';
import type { Clock } from '../../protocol/versions/clock';
import { type HostLoad, type LoadPlan, type LoadTally, reportingIntervalOf } from '../wire/load';

const STEPS = 2 ** 30;
/** A rejection takes no lab time, so without this delay a client would retry in a tight loop. */
const FAILURE_BACKOFF_US = 10_000;

interface RunningLoad {
  readonly host: HostLoad;
  readonly random: RandomStream;
  readonly choose: (random: RandomStream) => number;
  /** Number of requests sent; used as the suffix of request IDs. */
  asked: number;
  tally: LoadTally | undefined;
  stopped: boolean;
}

/** A client's next action. */
export interface ClientTurn {
  readonly load: RunningLoad;
  /** If true, operations are sent at random times, without waiting for earlier responses. */
  readonly isOpenLoop: boolean;
  /** Set between the two steps of a read-modify-write: the key and context that the read returned. */
  readonly read: { readonly key: string; readonly context: Clock } | undefined;
}

interface OpenRequest {
  readonly turn: ClientTurn;
  readonly key: string;
  readonly since: LabTime;
  readonly willWrite: boolean;
}

export interface LoadPorts {
  readonly self: NodeId;
  readonly seed: number;
  /** The cluster's session number, and how many times the node has started in that session. */
  readonly session: number;
  readonly start: number;
  readonly schedule: (turn: ClientTurn, at: LabTime) => void;
}

export class LoadClients {
  readonly #ports: LoadPorts;
  readonly #running = new Map<RequestId, RunningLoad>();
  readonly #open = new Map<RequestId, OpenRequest>();
  #tallies: LoadTally[] = [];

  constructor(ports: LoadPorts) {
    this.#ports = ports;
  }

  startLoad(host: HostLoad, at: LabTime): void {
    const { self, seed, session, start, schedule } = this.#ports;
    const { plan, clients, gapUs } = host;
    const random = randomStream(seed, `session ${session} start ${start} ${plan.load} ${self}`);
    const load: RunningLoad = {
      host,
      random,
      choose: createKeyChooser(plan),
      asked: 0,
      tally: undefined,
      stopped: false,
    };
    this.#running.set(plan.load, load);
    for (let i = 0; i < clients; i++) schedule({ load, isOpenLoop: false, read: undefined }, at);
    if (gapUs !== undefined) this.#scheduleOpenLoopRequest(load, gapUs, at);
  }

  stop(name: RequestId): void {
    const load = this.#running.get(name);
    if (load !== undefined) load.stopped = true;
  }

  /**
   * Returns undefined if the load has ended. `due` is the scheduled time, earlier than `now` if the node was paused.
   */
  nextRequest(turn: ClientTurn, due: LabTime, now: LabTime): ClientRequest | undefined {
    const { load, isOpenLoop, read } = turn;
    const { plan, until, gapUs } = load.host;
    if (load.stopped || now >= until) return undefined;
    if (isOpenLoop && read === undefined && gapUs !== undefined) this.#scheduleOpenLoopRequest(load, gapUs, due);
    const key = read?.key ?? `${plan.prefix}${load.choose(load.random)}`;
    const writes = read !== undefined || !load.random.chance(plan.reads);
    const willWrite = read === undefined && writes && !plan.blind;
    const request = this.#nextRequestId(load);
    this.#open.set(request, { turn, key, since: due, willWrite });
    this.#currentTally(load, now).asked++;
    const { quorum } = plan;
    if (!writes || willWrite) return { request, key, op: 'get', quorum };
    const text = `${isMetricsOnly(request) ? request.slice(1) : request} `
      .padEnd(plan.valueBytes, 'x')
      .slice(0, plan.valueBytes);
    const context = read === undefined || read.context.length === 0 ? undefined : read.context;
    return { request, key, op: 'put', value: { type: 'string', text }, context, quorum };
  }

  /** Records a response. Returns false if it is not for an open load request. */
  onReply({ request, outcome, siblings, context }: ClientReply, now: LabTime): boolean {
    const open = this.#open.get(request);
    if (open === undefined) return false;
    this.#open.delete(request);
    const { turn, key, since, willWrite } = open;
    const { load, isOpenLoop } = turn;
    const tally = this.#currentTally(load, now);
    tally[outcome === 'failed' ? 'refused' : outcome]++;
    if (siblings !== undefined && siblings.length > 1) tally.siblings++;
    tally.latencies.push(bucketOf(now - since));
    const isRead = willWrite && outcome === 'ok';
    if (isRead) this.#ports.schedule({ load, isOpenLoop, read: { key, context } }, addTime(now, 1));
    else if (!isOpenLoop)
      this.#ports.schedule(
        { load, isOpenLoop, read: undefined },
        addTime(now, outcome === 'ok' ? 1 : FAILURE_BACKOFF_US),
      );
    return true;
  }

  /** Returns the metrics collected since the last call. */
  takeTallies(): readonly LoadTally[] {
    const tallies = this.#tallies;
    if (tallies.length === 0) return tallies;
    this.#tallies = [];
    for (const load of this.#running.values()) load.tally = undefined;
    return tallies;
  }

  #scheduleOpenLoopRequest(load: RunningLoad, gapUs: number, after: LabTime): void {
    const at = addTime(after, Math.max(1, Math.round(sampleExponential(load.random) * gapUs)));
    this.#ports.schedule({ load, isOpenLoop: true, read: undefined }, at);
  }

  #nextRequestId(load: RunningLoad): RequestId {
    const { self, start } = this.#ports;
    const { load: name, trace } = load.host.plan;
    const number = ++load.asked;
    const isTraced = trace === 'all' || (trace !== 'counts' && number % trace === 0);
    return loadRequestId(name, start === 1 ? self : `${self}.${start}`, number, isTraced);
  }

  #currentTally(load: RunningLoad, now: LabTime): LoadTally {
    const count = reportingIntervalOf(now);
    if (load.tally?.count === count) return load.tally;
    const tally = {
      load: load.host.plan.load,
      count,
      asked: 0,
      ok: 0,
      refused: 0,
      unknown: 0,
      siblings: 0,
      latencies: [],
    };
    load.tally = tally;
    this.#tallies.push(tally);
    return tally;
  }
}

/** Uniform in [0, 1). */
const uniformFraction = (random: RandomStream): number => random.integer(0, STEPS - 1) / STEPS;

/** Caches one `harmonicSums` result for all nodes in this thread. Concurrent loads usually share a key count. */
let sums: Float64Array = new Float64Array(0);

/** The harmonic numbers: running sums of 1/1, 1/2, 1/3, … */
function harmonicSums(count: number): Float64Array {
  if (sums.length === count) return sums;
  sums = new Float64Array(count);
  let sum = 0;
  for (let i = 0; i < count; i++) {
    sum += 1 / (i + 1);
    sums[i] = sum;
  }
  return sums;
}

/**
 * Returns a function that picks a key number from 1 to `keys`, with a uniform or Zipf distribution. Uses only basic
 * arithmetic, because powers and logarithms round differently between browsers and would break determinism.
 */
export function createKeyChooser({ skew, keys }: Pick<LoadPlan, 'skew' | 'keys'>): (random: RandomStream) => number {
  if (skew === 'uniform') return (random) => random.integer(1, keys);
  const upTo = harmonicSums(keys);
  const all = upTo[keys - 1] ?? 0;
  return (random) => Math.min(keys, countUpTo(upTo, uniformFraction(random) * all) + 1);
}

/** Samples an exponential distribution with mean 1: the gap between Poisson arrivals (von Neumann 1951). */
export function sampleExponential(random: RandomStream): number {
  for (let whole = 0; ; whole++) {
    const first = uniformFraction(random);
    let falling = 1;
    for (
      let [last, next] = [first, uniformFraction(random)];
      next < last;
      [last, next] = [next, uniformFraction(random)]
    )
      falling++;
    if (falling % 2 === 1) return whole + first;
  }
}
