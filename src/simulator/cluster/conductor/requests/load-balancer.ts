// Generates the operations of loads with failover, timeouts, retries or datacenters, and chooses a node for each. An
// open loop's times, keys and values depend only on the seed and the load, so any cluster can get the same demand.
import { addTime, type LabTime, type NodeId, type RequestId } from '#base/ids.ts';
import { loadRequestId } from '#base/load-request-ids.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import { reasonFor } from '#base/reasons.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import { LAB } from '../../wire/lab-event';
import {
  emptyTally,
  type HostLoad,
  hasLabClients,
  isTracedRequest,
  type LoadOperation,
  type LoadPlan,
} from '../../wire/load';
import { createKeyChooser, sampleGapUs, uniformFraction } from '../../wire/load-sampling';
import type { LinkTable } from '../state/link-table';
import { type LoadTracker, sendingEndOf } from '../state/load-tracker';
import type { RingTracker } from '../state/ring-tracker';
import type { Roster } from '../state/roster';
import type { ClientLoad, LabClients } from './lab-clients';
import type { RequestRouter } from './request-router';

interface BalancerPorts {
  readonly roster: Roster;
  readonly ring: RingTracker;
  readonly router: RequestRouter;
  readonly loads: LoadTracker;
  readonly clients: LabClients;
  readonly links: LinkTable;
}

interface Source {
  readonly load: HostLoad;
  readonly random: RandomStream;
  readonly chooseKey: (random: RandomStream) => number;
  /** Undefined for a closed loop. */
  readonly meanGapUs: number | undefined;
  /** Undefined if the nodes run the clients. */
  readonly clientLoad: ClientLoad | undefined;
  /** The number of operations generated so far. */
  count: number;
  /** The time of an open loop's next operation, or of the load's end if that is earlier. */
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
    for (const { nextAt, load } of this.#sources.values())
      if (nextAt < load.until) earliest = Math.min(earliest, nextAt);
    return earliest;
  }

  start(plan: LoadPlan, at: LabTime): void {
    for (const [name, { load }] of this.#sources) if (load.until <= at) this.stop(name);

    const until = sendingEndOf(plan, at);
    const source: Source = {
      load: { plan, until, clients: 0, gapUs: undefined },
      random: randomStream(this.#seed, `${plan.load} operations`),
      chooseKey: createKeyChooser(plan),
      meanGapUs: plan.perSecond && 1e6 / plan.perSecond,
      clientLoad: hasLabClients(plan) ? this.#clientLoadOf(plan, until) : undefined,
      count: 0,
      nextAt: at,
    };
    this.#sources.set(plan.load, source);
    this.#scheduleNext(source);

    const nodes = this.#homesOf(plan);
    for (let i = 0; i < (plan.clients ?? 0); i++) this.#startClosedLoop(source, nodes[i % nodes.length] as NodeId, at);
  }

  stop(load: RequestId): void {
    this.#sources.delete(load);
  }

  /** Sends the operations that are due at `at`. REQUIRES: all events before `at` have run. */
  sendDueOperations(at: LabTime): void {
    for (const source of this.#sources.values()) {
      if (source.nextAt !== at || at >= source.load.until) continue;
      this.#route(source, drawOperation(source), at);
      this.#scheduleNext(source);
    }
  }

  #scheduleNext(source: Source): void {
    const { random, meanGapUs, load } = source;
    source.nextAt = meanGapUs === undefined ? load.until : addTime(source.nextAt, sampleGapUs(random, meanGapUs));
  }

  #startClosedLoop(source: Source, node: NodeId, at: LabTime): void {
    const { clients } = this.#ports;
    const { clientLoad } = source;
    const performNext = (now: LabTime): void => {
      if (clientLoad?.isSending(now))
        clients.perform(clientLoad, drawOperation(source), { home: node, via: node }, now, performNext);
    };
    clients.schedule(at, () => performNext(at));
  }

  #clientLoadOf(plan: LoadPlan, until: LabTime): ClientLoad {
    let requests = 0;
    return {
      plan,
      isSending: (at) => at < until && this.#sources.has(plan.load),
      nextNumber: () => ++requests,
      nodeAfter: (failed, home, number) => {
        const others = plan.failover ? this.#runningNodes(plan, home, failed) : [];
        return others[number % others.length] ?? failed;
      },
    };
  }

  #isRunning(node: NodeId): boolean {
    const { roster, ring } = this.#ports;
    return roster.isLiveAndUnpaused(node) && ring.acceptsRequests(node);
  }

  /** The nodes among which the load's clients are spread. */
  #homesOf({ via, dc }: LoadPlan): readonly NodeId[] {
    const { ring, links } = this.#ports;
    if (dc === undefined) return via ?? ring.ring.nodes;
    return ring.ring.nodes.filter((node) => dc.includes(links.datacenterOf(node) ?? ''));
  }

  /** Returns the running nodes to which a client of `home` turns: its load's or its datacenter's, or else others. */
  #runningNodes({ via, dc }: LoadPlan, home: NodeId, except?: NodeId): readonly NodeId[] {
    const { ring, links } = this.#ports;
    const running = (nodes: readonly NodeId[] = []) => nodes.filter((node) => this.#isRunning(node));
    let nodes = running(via);
    if (nodes.length === 0) nodes = running(ring.ring.nodes);

    if (dc !== undefined) {
      const isLocal = (node: NodeId) => links.datacenterOf(node) === links.datacenterOf(home);
      const distanceTo = (node: NodeId) => (isLocal(node) ? 0 : links.meanLatencyMs(home, node));
      const least = nodes.reduce((nearest, node) => Math.min(nearest, distanceTo(node)), Number.POSITIVE_INFINITY);
      nodes = nodes.filter((node) => distanceTo(node) === least);
    }
    return nodes.filter((node) => node !== except);
  }

  #route(source: Source, operation: LoadOperation, at: LabTime): void {
    const { roster, clients } = this.#ports;
    const { load, random, clientLoad } = source;

    // Both numbers are always drawn, so that a fault does not change the later operations.
    const own = pickAt(this.#homesOf(load.plan), uniformFraction(random)) as NodeId;
    const secondChoice = uniformFraction(random);
    const staysPut = !load.plan.failover || this.#isRunning(own);
    const node = staysPut ? own : pickAt(this.#runningNodes(load.plan, own), secondChoice);

    if (clientLoad !== undefined) clients.perform(clientLoad, operation, { home: own, via: node ?? own }, at);
    else if (node === undefined) this.#reject(source, operation, own, at);
    else roster.enqueue(roster.recordOf(node), { kind: 'LoadOperation', at, load, operation });
  }

  /** Fails the operation's first request, which counts for the node that its client tried first. */
  #reject(source: Source, { key, text }: LoadOperation, node: NodeId, at: LabTime): void {
    const { router, loads } = this.#ports;
    const { load, trace, blind, quorum } = source.load.plan;

    loads.addTally(node, { ...emptyTally(load, at), asked: 1, refused: 1, otherLatencies: [0] });
    if (!isTracedRequest(trace, source.count)) return;

    const common = { request: loadRequestId(load, LAB, source.count, true), key, quorum };
    const request: ClientRequest =
      blind && text !== undefined
        ? { ...common, op: 'put', value: { type: 'string', text }, context: undefined }
        : { ...common, op: 'get' };
    router.reject(request, reasonFor('all-nodes-down'), node, at);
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
