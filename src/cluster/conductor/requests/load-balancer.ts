// Generates the operations of loads with failover, and routes each to a running node. Their times, keys and values depend
// only on the seed and the load, so the same demand can be offered to clusters of any size or design.
import { addTime, type LabTime, type NodeId, type RequestId } from '../../../base/ids';
import { loadRequestId } from '../../../base/load-request-ids';
import { type RandomStream, randomStream } from '../../../base/random';
import { LAB } from '../../wire/lab-event';
import {
  type HostLoad,
  isTracedRequest,
  type LoadOperation,
  type LoadPlan,
  reportingIntervalOf,
} from '../../wire/load';
import { createKeyChooser, sampleGapUs, uniformFraction } from '../../wire/load-sampling';
import { type LoadTracker, sendingEndOf } from '../state/load-tracker';
import type { RingTracker } from '../state/ring-tracker';
import type { Roster } from '../state/roster';
import type { RequestRouter } from './request-router';

interface BalancerPorts {
  readonly roster: Roster;
  readonly ring: RingTracker;
  readonly router: RequestRouter;
  readonly loads: LoadTracker;
}

interface Source {
  readonly load: HostLoad;
  readonly random: RandomStream;
  readonly chooseKey: (random: RandomStream) => number;
  readonly meanGapUs: number;
  /** The number of operations generated so far. */
  count: number;
  /** The time of the next operation, which is before the load's end. */
  nextAt: LabTime;
}

export class LoadBalancer {
  readonly #sources = new Map<RequestId, Source>();
  readonly #seed: number;
  readonly #ports: BalancerPorts;

  constructor(seed: number, ports: BalancerPorts) {
    this.#seed = seed;
    this.#ports = ports;
  }

  /** The time of the next operation, or Infinity if there is none. */
  get nextAt(): number {
    let earliest = Number.POSITIVE_INFINITY;
    for (const { nextAt } of this.#sources.values()) earliest = Math.min(earliest, nextAt);
    return earliest;
  }

  start(plan: LoadPlan, perSecond: number, at: LabTime): void {
    const source: Source = {
      load: { plan, until: sendingEndOf(plan, at), clients: 0, gapUs: undefined },
      random: randomStream(this.#seed, `${plan.load} operations`),
      chooseKey: createKeyChooser(plan),
      meanGapUs: 1e6 / perSecond,
      count: 0,
      nextAt: at,
    };
    this.#sources.set(plan.load, source);
    this.#scheduleNext(source);
  }

  stop(load: RequestId): void {
    this.#sources.delete(load);
  }

  /** Sends the operations that are due at `at`. REQUIRES: all events before `at` have run. */
  sendDueOperations(at: LabTime): void {
    for (const source of this.#sources.values()) {
      if (source.nextAt !== at) continue;
      this.#route(source, drawOperation(source), at);
      this.#scheduleNext(source);
    }
  }

  #scheduleNext(source: Source): void {
    source.nextAt = addTime(source.nextAt, sampleGapUs(source.random, source.meanGapUs));
    if (source.nextAt >= source.load.until) this.stop(source.load.plan.load);
  }

  #route(source: Source, operation: LoadOperation, at: LabTime): void {
    const { roster, ring } = this.#ports;
    const { load, random } = source;
    const members = ring.ring.nodes;
    const preferred = load.plan.via ?? members;

    // Both numbers are always drawn, so that a fault does not change the later operations.
    const own = pickAt(preferred, uniformFraction(random)) as NodeId;
    const secondChoice = uniformFraction(random);

    const isRunning = (node: NodeId) => roster.isLive(node) && !roster.isPaused(node) && ring.acceptsRequests(node);
    const pickRunning = (nodes: readonly NodeId[]) => pickAt(nodes.filter(isRunning), secondChoice);
    const node = isRunning(own) ? own : (pickRunning(preferred) ?? pickRunning(members));

    if (node === undefined) this.#reject(source, operation, own, at);
    else roster.enqueue(roster.recordOf(node), { kind: 'LoadOperation', at, load, operation });
  }

  /** Fails the operation's first request, which counts for the node that its client tried first. */
  #reject(source: Source, { key, text }: LoadOperation, node: NodeId, at: LabTime): void {
    const { router, loads } = this.#ports;
    const { load, trace, blind, quorum } = source.load.plan;

    const count = reportingIntervalOf(at);
    loads.addTallies(node, [{ load, count, asked: 1, ok: 0, refused: 1, unknown: 0, siblings: 0, latencies: [0] }]);
    if (!isTracedRequest(trace, source.count)) return;

    const common = { request: loadRequestId(load, LAB, source.count, true), key, quorum };
    if (blind && text !== undefined)
      router.reject({ ...common, op: 'put', value: { type: 'string', text }, context: undefined }, undefined, at);
    else router.reject({ ...common, op: 'get' }, undefined, at);
  }
}

const pickAt = (nodes: readonly NodeId[], fraction: number): NodeId | undefined =>
  nodes[Math.floor(fraction * nodes.length)];

/** A value is unique and short enough for a caption: operation 17 of `load2` writes `v2-17`, padded to its size. */
function drawOperation(source: Source): LoadOperation {
  const { random } = source;
  const { load, prefix, reads, valueBytes } = source.load.plan;

  source.count++;
  const key = `${prefix}${source.chooseKey(random)}`;
  if (random.chance(reads)) return { key, text: undefined };
  return { key, text: `${load.replace('load', 'v')}-${source.count}`.padEnd(valueBytes, '.') };
}
