// Traces the requests of loads that fall due while their node is paused or down.
import { getOrInsert } from '#base/collections.ts';
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { LAB } from '../../wire/lab-event';
import type { HostLoad, LoadTally } from '../../wire/load';
import type { ClientsIdentity } from '../../wire/load-sampling';
import { ClientSchedule } from './client-schedule';
import type { NodeRecord } from './roster';
import type { TraceRecorder } from './trace-recorder';

interface LoadClients {
  readonly isTraced: boolean;
  readonly byNode: Map<NodeId, ClientSchedule>;
  /** By node: the requests that earlier starts of it never sent. */
  readonly neverSent: Map<NodeId, number>;
  isStopped: boolean;
}

export class StalledClients {
  readonly #loads = new Map<RequestId, LoadClients>();
  readonly #stalled = new Set<ClientSchedule>();
  /** No stalled request is due before this time. */
  #nextAt = Number.POSITIVE_INFINITY;

  constructor(
    private readonly run: Pick<ClientsIdentity, 'seed' | 'session'>,
    private readonly recorder: TraceRecorder,
  ) {}

  /** Follows the node's clients from `at`, when the load or the node starts. */
  follow(host: HostLoad, { node, starts, state, paused }: NodeRecord, at: LabTime): void {
    const clients = getOrInsert(this.#loads, host.plan.load, () => ({
      isTraced: host.plan.trace === 'all',
      byNode: new Map(),
      neverSent: new Map(),
      isStopped: false,
    }));

    const earlier = clients.byNode.get(node);
    if (earlier !== undefined) {
      this.#stalled.delete(earlier);
      clients.neverSent.set(node, this.unsent(host.plan.load, node));
    }

    const schedule = new ClientSchedule(host, { ...this.run, self: node, start: starts }, at);
    clients.byNode.set(node, schedule);
    if (state !== 'live' || paused) this.#stall(schedule, paused ? 'paused' : 'down', at);
  }

  isFollowing(load: RequestId, node: NodeId): boolean {
    return this.#loads.get(load)?.byNode.has(node) === true;
  }

  addTally(node: NodeId, tally: LoadTally): void {
    this.#loads.get(tally.load)?.byNode.get(node)?.addTally(tally);
  }

  stallNode(node: NodeId, obstacle: 'paused' | 'down', at: LabTime): void {
    for (const { byNode, isStopped } of this.#loads.values()) {
      const schedule = byNode.get(node);
      if (schedule !== undefined && !isStopped) this.#stall(schedule, obstacle, at);
    }
  }

  resumeNode(node: NodeId): void {
    for (const schedule of this.#stalled) if (schedule.node === node) this.#stalled.delete(schedule);
  }

  stop(load: RequestId): void {
    const clients = this.#loads.get(load);
    if (clients === undefined) return;

    clients.isStopped = true;
    for (const schedule of clients.byNode.values()) this.#stalled.delete(schedule);
  }

  forget(load: RequestId): void {
    this.stop(load);
    this.#loads.delete(load);
  }

  /** The nodes that host the load's clients. */
  nodesOf(load: RequestId): Iterable<NodeId> {
    return this.#loads.get(load)?.byNode.keys() ?? [];
  }

  /** The number of the load's requests that have been due at the node and not sent. */
  unsent(load: RequestId, node: NodeId): number {
    const clients = this.#loads.get(load);
    return (clients?.neverSent.get(node) ?? 0) + (clients?.byNode.get(node)?.unsent ?? 0);
  }

  /** Call this before any event at `time` is recorded, so that the trace stays in order. */
  traceRequestsDueBefore(time: number): void {
    while (this.#nextAt < time) {
      let first: ClientSchedule | undefined;
      for (const schedule of this.#stalled) if (first === undefined || schedule.nextAt < first.nextAt) first = schedule;

      this.#nextAt = first?.nextAt ?? Number.POSITIVE_INFINITY;
      if (first !== undefined && first.nextAt < time) this.#traceNext(first);
    }
  }

  #stall(schedule: ClientSchedule, obstacle: 'paused' | 'down', at: LabTime): void {
    schedule.stall(obstacle, at);
    this.#stalled.add(schedule);
    this.#nextAt = Math.min(this.#nextAt, schedule.nextAt);
  }

  #traceNext(schedule: ClientSchedule): void {
    const { load, node: via, nextAt: at, obstacle: because = 'down' } = schedule;
    const request = schedule.takeNext();
    if (this.#loads.get(load)?.isTraced)
      this.recorder.recordDerivedEvent({ at, node: LAB }, { kind: 'RequestStalled', request, via, because });
  }
}
