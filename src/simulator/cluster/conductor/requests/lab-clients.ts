// The clients of loads with `timeoutMs`, `retries` or `dc`. They run in the conductor, so they can give up on a node
// that is paused, and go to another.
import TinyQueue from 'tinyqueue';
import { outcomeAfterAttempt, outcomeWithoutResponse, retryId } from '#base/attempts.ts';
import { addTime, type LabTime, type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import { isTracedLoadRequest, loadRequestId } from '#base/load-request-ids.ts';
import type { Outcome } from '#store/protocol/coordinator/outcome.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import type { TimedReply } from '../../wire/grant';
import { LAB } from '../../wire/lab-event';
import {
  emptyTally,
  FAILURE_BACKOFF_US,
  isTracedRequest,
  type LoadOperation,
  type LoadPlan,
  tallyResponse,
} from '../../wire/load';
import type { LinkTable } from '../state/link-table';
import type { LoadTracker } from '../state/load-tracker';
import type { Roster } from '../state/roster';
import type { TraceRecorder } from '../state/trace-recorder';
import type { RequestRouter } from './request-router';

interface ClientPorts {
  readonly roster: Roster;
  readonly router: RequestRouter;
  readonly links: LinkTable;
  readonly loads: LoadTracker;
  readonly recorder: TraceRecorder;
}

/** What the clients need of their load. */
export interface ClientLoad {
  readonly plan: LoadPlan;
  readonly isSending: (at: LabTime) => boolean;
  /** Numbers the load's requests. */
  readonly nextNumber: () => number;
  /** Returns the node for a retry after `failed` did not serve the request. */
  readonly nodeAfter: (failed: NodeId, home: NodeId, number: number) => NodeId;
}

/** Called when a closed loop's client is ready for its next operation. */
type OnReady = ((at: LabTime) => void) | undefined;

/** One request, through all of its attempts. */
interface Call {
  readonly load: ClientLoad;
  readonly operation: LoadOperation;
  readonly onReady: OnReady;
  readonly number: number;
  readonly dueAt: LabTime;
  /** The node for which the request is counted: that of the first attempt, unless it is in another datacenter. */
  readonly entry: NodeId;
  /** The latest attempt and its node. */
  request: ClientRequest;
  via: NodeId;
  attempts: number;
  /** The outcome of the attempts that have ended. */
  outcome: Outcome | undefined;
  /** The latest attempt's way to another datacenter, and whether it is still on it. */
  oneWayUs?: number;
  isTravelling?: boolean;
}

/** A client's usual node, and the node to which it sends a request now. */
interface Route {
  readonly home: NodeId;
  readonly via: NodeId;
}

type Response = Pick<ClientReply, 'outcome' | 'siblings' | 'merged' | 'context'> & { readonly isLost?: boolean };

interface Action {
  readonly at: LabTime;
  /** Breaks ties. Actions are scheduled in the order of their causes, which window boundaries do not change. */
  readonly order: number;
  readonly run: () => void;
  /** For a timeout or an arrival: the attempt, which may have ended since. */
  readonly attempt?: RequestId;
}

const withoutResult = (outcome: Outcome): Response => ({ outcome, siblings: undefined, context: [] });

export class LabClients {
  /** By the ID of the attempt that awaits a response. */
  readonly #open = new Map<RequestId, Call>();
  readonly #actions = new TinyQueue<Action>([], (a, b) => a.at - b.at || a.order - b.order);
  #nextOrder = 0;

  constructor(private readonly ports: ClientPorts) {}

  /** The time of the next action, or Infinity if there is none. */
  get nextAt(): number {
    for (let next = this.#actions.peek(); next !== undefined; next = this.#actions.peek()) {
      if (next.attempt === undefined || this.#open.has(next.attempt)) return next.at;
      this.#actions.pop();
    }
    return Number.POSITIVE_INFINITY;
  }

  /** REQUIRES: all events before `at` have run. */
  runDueActions(at: LabTime): void {
    while (this.nextAt === at) this.#actions.pop()?.run();
  }

  schedule(at: LabTime, run: () => void, attempt?: RequestId): void {
    this.#actions.push({ at, order: this.#nextOrder++, run, ...(attempt && { attempt }) });
  }

  /** Begins an operation: a read, a blind write, or a read and then a write. */
  perform(load: ClientLoad, operation: LoadOperation, { home, via }: Route, at: LabTime, onReady?: OnReady): void {
    const isBlindWrite = operation.text !== undefined && load.plan.blind;
    const entry = this.#distanceUs(load, home, via) > 0 ? home : via;
    this.#begin({ load, operation, onReady, entry, via }, isBlindWrite ? [] : undefined, at);
  }

  onReply({ at, reply }: TimedReply): void {
    const call = this.#open.get(reply.request);
    if (call !== undefined) this.#endAttempt(call, reply, at);
  }

  /** `undelivered` lists the requests that had not reached the node. */
  handleNodeDown(node: NodeId, undelivered: ReadonlySet<RequestId>, at: LabTime): void {
    for (const [request, call] of this.#open) {
      if (call.via !== node || call.isTravelling) continue;

      const lost = { ...withoutResult(outcomeWithoutResponse(call.request.op)), isLost: true };
      this.#endAttempt(call, undelivered.has(request) ? withoutResult('failed') : lost, at);
    }
  }

  /** Sends a put if there is a `context`, which is empty for a blind write, and otherwise a get. */
  #begin(
    client: Pick<Call, 'load' | 'operation' | 'onReady' | 'entry' | 'via'>,
    context: Clock | undefined,
    at: LabTime,
  ): void {
    const { load, operation, onReady, entry, via } = client;
    const { key, text = '' } = operation;
    const { load: name, trace, quorum } = load.plan;

    const number = load.nextNumber();
    const common = { request: loadRequestId(name, LAB, number, isTracedRequest(trace, number)), key, quorum };
    const request: ClientRequest =
      context === undefined
        ? { ...common, op: 'get' }
        : { ...common, op: 'put', value: { type: 'string', text }, context: context.length > 0 ? context : undefined };

    this.ports.loads.addTally(entry, { ...emptyTally(name, at), asked: 1 });
    const progress = { request, via, attempts: 1, outcome: undefined };
    this.#send({ load, operation, onReady, number, dueAt: at, entry, ...progress }, at);
  }

  /** A client that lives in a datacenter pays for the distance to another. */
  #distanceUs({ plan }: ClientLoad, home: NodeId, via: NodeId): number {
    const { links } = this.ports;
    const isRemote = plan.dc !== undefined && links.datacenterOf(home) !== links.datacenterOf(via);
    return isRemote ? usFromMs(links.meanLatencyMs(home, via)) : 0;
  }

  #send(call: Call, at: LabTime): void {
    const { request, entry: home, via, load } = call;
    const { timeoutMs } = load.plan;
    const oneWayUs = this.#distanceUs(load, home, via);
    this.#open.set(request.request, call);
    call.oneWayUs = oneWayUs;
    call.isTravelling = oneWayUs > 0;

    if (timeoutMs !== undefined) {
      const deadline = addTime(at, usFromMs(timeoutMs));
      this.schedule(deadline, () => this.#giveUp(call, timeoutMs, deadline), request.request);
    }
    if (oneWayUs === 0) {
      this.#deliver(call, at);
      return;
    }

    const { request: id, op, key } = request;
    if (isTracedLoadRequest(id))
      this.ports.recorder.recordLabEvent(at, { kind: 'ClientFailedOver', request: id, op, key, home, via, oneWayUs });
    const arrival = addTime(at, oneWayUs);
    this.schedule(arrival, () => this.#deliver(call, arrival), id);
  }

  #deliver(call: Call, at: LabTime): void {
    const { roster, router, loads } = this.ports;
    const { load, request, entry, via } = call;
    call.isTravelling = false;
    loads.beginAttempt(load.plan.load, request.request, { entry, via });

    if (isTracedLoadRequest(request.request)) router.sendTo(request, via, at);
    else roster.enqueue(roster.recordOf(via), { kind: 'Client', at, request });
    if (!roster.isLive(via)) this.#endAttempt(call, withoutResult('failed'), at);
  }

  #giveUp(call: Call, afterMs: number, at: LabTime): void {
    const { request, op, key } = call.request;
    if (isTracedLoadRequest(request))
      this.ports.recorder.recordLabEvent(at, { kind: 'ClientTimedOut', request, op, key, via: call.via, afterMs });
    call.oneWayUs = 0;
    this.#endAttempt(call, withoutResult(outcomeWithoutResponse(op)), at);
  }

  // A client acts at least one minimum link latency after a response. By then the response's simulation window has
  // ended, so the time does not depend on window boundaries.
  #endAttempt(call: Call, response: Response, at: LabTime): void {
    const { load, operation, request, onReady } = call;
    const isOk = response.outcome === 'ok';
    const next = addTime(at, Math.max(this.ports.links.lookaheadUs, call.oneWayUs ?? 0, isOk ? 0 : FAILURE_BACKOFF_US));
    this.#open.delete(request.request);
    this.ports.loads.endAttempt(load.plan.load, request.request);
    call.outcome = outcomeAfterAttempt(call.outcome, response.outcome);

    if (!isOk && call.attempts <= (load.plan.retries ?? 0)) {
      this.schedule(next, () => this.#retry(call, next));
      return;
    }

    this.#count(call, { ...response, outcome: call.outcome }, at);
    const willWrite = isOk && request.op === 'get' && operation.text !== undefined;
    if (!willWrite && onReady === undefined) return;

    this.schedule(next, () => {
      if (!load.isSending(next)) return;
      if (willWrite) this.#begin(call, response.context, next);
      else onReady?.(next);
    });
  }

  #retry(call: Call, at: LabTime): void {
    call.attempts++;
    call.request = { ...call.request, request: retryId(call.request.request, call.attempts) };
    call.via = call.load.nodeAfter(call.via, call.entry, call.number + call.attempts);
    this.#send(call, at);
  }

  #count({ load, request, entry, dueAt, attempts, oneWayUs = 0 }: Call, response: Response, at: LabTime): void {
    const tally = { ...emptyTally(load.plan.load, at), retries: attempts - 1 };
    if (response.isLost) {
      tally.lost = 1;
      tally.lostWrites = Number(request.op !== 'get');
    } else tallyResponse(tally, response, at + oneWayUs - dueAt);

    this.ports.loads.addTally(entry, tally);
  }
}
