// The load generator's clients on one node: generates their requests from the seed, and tallies the responses.

import { addTime, type LabTime, type RequestId } from '#base/ids.ts';
import { clientsName, isMetricsOnly, loadRequestId } from '#base/load-request-ids.ts';
import type { RandomStream } from '#base/random.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import {
  emptyTally,
  FAILURE_BACKOFF_US,
  type HostLoad,
  isTracedRequest,
  type LoadOperation,
  type LoadTally,
  reportingIntervalOf,
  tallyResponse,
} from '../wire/load';
import { type ClientsIdentity, clientsRandomStream, createKeyChooser, sampleGapUs } from '../wire/load-sampling';

interface RunningLoad {
  readonly host: HostLoad;
  readonly random: RandomStream;
  readonly choose: (random: RandomStream) => number;
  /** Number of requests sent; used as the suffix of request IDs. */
  asked: number;
  tally: LoadTally | undefined;
  stopped: boolean;
  /** The scheduled turns, other than an open loop's arrivals. The conductor reports them if the node pauses. */
  readonly nextDue: Map<ClientTurn, LabTime>;
}

/** A client's next action. */
export interface ClientTurn {
  readonly load: RunningLoad;
  /** If true, operations are sent at random times, without waiting for earlier responses. */
  readonly isOpenLoop: boolean;
  /** Set between the two steps of a read-modify-write: the key and context that the read returned. */
  readonly read: { readonly key: string; readonly context: Clock } | undefined;
  /** Set if the conductor chose the operation. Otherwise the client draws it. */
  readonly operation?: LoadOperation | undefined;
}

interface OpenRequest {
  readonly turn: ClientTurn;
  readonly key: string;
  readonly since: LabTime;
  readonly willWrite: boolean;
  readonly isWrite: boolean;
}

export interface LoadPorts extends ClientsIdentity {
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

  startLoad(host: HostLoad, at: LabTime): RunningLoad {
    const { plan, clients, gapUs } = host;
    const load: RunningLoad = {
      host,
      random: clientsRandomStream(this.#ports, plan.load),
      choose: createKeyChooser(plan),
      asked: 0,
      tally: undefined,
      stopped: false,
      nextDue: new Map(),
    };
    this.#running.set(plan.load, load);
    for (let i = 0; i < clients; i++) this.#scheduleTurn({ load, isOpenLoop: false, read: undefined }, at);
    if (gapUs !== undefined) this.#scheduleOpenLoopRequest(load, gapUs, at);
    return load;
  }

  /** Runs one operation of a load with failover, which the conductor has routed to this node. */
  perform(host: HostLoad, operation: LoadOperation, at: LabTime): void {
    const load = this.#running.get(host.plan.load) ?? this.startLoad(host, at);
    this.#ports.schedule({ load, isOpenLoop: true, read: undefined, operation }, at);
  }

  stop(name: RequestId): void {
    const load = this.#running.get(name);
    if (load !== undefined) load.stopped = true;
  }

  /**
   * Returns undefined if the load has ended. `due` is the scheduled time, earlier than `now` if the node was paused.
   */
  nextRequest(turn: ClientTurn, due: LabTime, now: LabTime): ClientRequest | undefined {
    const { load, isOpenLoop, read, operation } = turn;
    const { plan, until, gapUs } = load.host;
    load.nextDue.delete(turn);
    if (load.stopped || now >= until) return undefined;
    if (isOpenLoop && read === undefined && gapUs !== undefined) this.#scheduleOpenLoopRequest(load, gapUs, due);

    const key = read?.key ?? operation?.key ?? `${plan.prefix}${load.choose(load.random)}`;
    const writes = read !== undefined || (operation ? operation.text !== undefined : !load.random.chance(plan.reads));
    const willWrite = read === undefined && writes && !plan.blind;
    const request = this.#nextRequestId(load);
    const isWrite = writes && !willWrite;
    this.#open.set(request, { turn, key, since: due, willWrite, isWrite });

    const tally = this.#currentTally(load, now);
    tally.asked++;
    if (isWrite) tally.openWrites++;

    const { quorum } = plan;
    if (!isWrite) return { request, key, op: 'get', quorum };

    const text =
      operation?.text ??
      `${isMetricsOnly(request) ? request.slice(1) : request} `.padEnd(plan.valueBytes, 'x').slice(0, plan.valueBytes);
    const context = read === undefined || read.context.length === 0 ? undefined : read.context;
    return { request, key, op: 'put', value: { type: 'string', text }, context, quorum };
  }

  /** Records a response. Returns false if it is not for an open load request. */
  onReply(reply: ClientReply, now: LabTime): boolean {
    const { request, outcome, context } = reply;
    const open = this.#open.get(request);
    if (open === undefined) return false;
    this.#open.delete(request);

    const { turn, key, since, willWrite, isWrite } = open;
    const { load, isOpenLoop } = turn;
    const tally = this.#currentTally(load, now);
    tallyResponse(tally, reply, now - since);
    if (isWrite) tally.openWrites--;

    if (willWrite && outcome === 'ok') this.#scheduleTurn({ ...turn, read: { key, context } }, addTime(now, 1));
    else if (!isOpenLoop)
      this.#scheduleTurn(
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
    for (const load of this.#running.values()) {
      if (load.tally !== undefined && load.nextDue.size > 0) load.tally.nextDue = [...load.nextDue.values()];
      load.tally = undefined;
    }
    return tallies;
  }

  #scheduleTurn(turn: ClientTurn, at: LabTime): void {
    turn.load.nextDue.set(turn, at);
    this.#ports.schedule(turn, at);
  }

  #scheduleOpenLoopRequest(load: RunningLoad, gapUs: number, after: LabTime): void {
    const at = addTime(after, sampleGapUs(load.random, gapUs));
    this.#ports.schedule({ load, isOpenLoop: true, read: undefined }, at);
  }

  #nextRequestId(load: RunningLoad): RequestId {
    const { self, start } = this.#ports;
    const { load: name, trace } = load.host.plan;
    const number = ++load.asked;
    const isTraced = isTracedRequest(trace, number);
    return loadRequestId(name, clientsName(self, start), number, isTraced);
  }

  #currentTally(load: RunningLoad, now: LabTime): LoadTally {
    if (load.tally?.count === reportingIntervalOf(now)) return load.tally;

    const tally = emptyTally(load.host.plan.load, now);
    load.tally = tally;
    this.#tallies.push(tally);
    return tally;
  }
}
