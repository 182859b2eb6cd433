// Routes client requests: decides when each is sent, with which context and to which node. Responds on behalf of a node
// that is down or goes down.

import { addTime, type LabTime, type NodeId, nodeId, type RequestId } from '#base/ids.ts';
import { isTracedLoadRequest } from '#base/load-request-ids.ts';
import { probe } from '#base/probe.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { emptyReply, responseEvent } from '#store/protocol/coordinator/client-response.ts';
import type { Outcome } from '#store/protocol/coordinator/outcome.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import { quorumField, quorumSizeFor, resolveQuorum } from '#store/protocol/quorum-levels.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { summarise, type Value } from '#store/protocol/value.ts';
import type { TimedReply } from '../../wire/grant';
import { LAB, type LabEvent } from '../../wire/lab-event';
import type { RequestCommand } from '../commands/command';
import type { LinkTable } from '../state/link-table';
import type { RingTracker } from '../state/ring-tracker';
import type { Roster } from '../state/roster';
import type { TraceRecorder } from '../state/trace-recorder';
import { ClientContexts } from './client-contexts';
import { ClientOrder } from './client-order';

export const MAX_OPEN_REQUESTS = 100_000;

/** Stands in for the value of a load generator's put. The router never reads it. */
const PLACEHOLDER_VALUE: Value = { type: 'string', text: '' };

type RequestEvent = Extract<LabEvent, { readonly kind: 'RequestReceived' | 'RequestAnswered' | 'RequestClosed' }>;

interface OpenRequest {
  readonly request: ClientRequest;
  readonly via: NodeId;
  /** Whether RequestReceived has been traced. A node that crashes may lose that event. */
  received: boolean;
  /** Whether RequestStalled has been traced. */
  isStalled: boolean;
  /** The first reply, if any. The request stays open until its final reply. */
  answer: ClientReply | undefined;
}

export class RequestRouter {
  readonly #settings: Settings;
  readonly #roster: Roster;
  readonly #recorder: TraceRecorder;
  readonly #ring: RingTracker;
  readonly #links: LinkTable;
  readonly #open = new Map<RequestId, OpenRequest>();
  readonly #order = new ClientOrder();
  readonly #contexts = new ClientContexts();
  #closed = 0;
  /** Replies that have not been passed to the clients yet. */
  readonly #replies: TimedReply[] = [];

  constructor(settings: Settings, roster: Roster, recorder: TraceRecorder, ring: RingTracker, links: LinkTable) {
    this.#ring = ring;
    this.#links = links;
    this.#settings = settings;
    this.#roster = roster;
    this.#recorder = recorder;
  }

  get openCount(): number {
    return this.#open.size + this.#order.waiting;
  }

  get closedCount(): number {
    return this.#closed;
  }

  hasOpenRequestAt(isAwake: (node: NodeId) => boolean): boolean {
    for (const { via } of this.#open.values()) if (isAwake(via)) return true;
    return false;
  }

  /** Open requests that have been sent to a node, oldest first. */
  get openRequests(): { readonly request: ClientRequest; readonly via: NodeId }[] {
    return [...this.#open.values()];
  }

  isOpen(request: RequestId): boolean {
    return this.#open.has(request) || this.#order.isHeldBack(request);
  }

  isAnswered(request: RequestId): boolean {
    const open = this.#open.get(request);
    return open === undefined ? !this.#order.isHeldBack(request) : open.answer !== undefined;
  }

  /** When the next request that waited for an earlier response will be sent. */
  get nextAt(): number {
    return this.#order.nextAt;
  }

  blockingPausedNode(request: RequestId): NodeId | undefined {
    const via = this.#open.get(request)?.via;
    return via !== undefined && this.#roster.isPaused(via) ? via : undefined;
  }

  takeReplies(): TimedReply[] {
    return this.#replies.splice(0);
  }

  /** Returns the command as it is logged: with its dependencies on earlier responses, so replay timing may differ. */
  toLoggedForm(command: RequestCommand): RequestCommand {
    const { request } = command;
    const busy = this.#order.isAwaitingResponse(request.client) ? ({ meanwhile: true } as const) : undefined;
    const context = request.op === 'get' ? undefined : this.#contexts.toReference(request.key, request.context);
    if (request.op === 'get' || context === request.context)
      return busy === undefined ? command : { ...command, ...busy };
    return { ...command, ...busy, request: { ...request, context } };
  }

  /** Sends a request. In a replay, holds it until its client has received the responses that originally preceded it. */
  submit(command: RequestCommand, at: LabTime): void {
    if (!this.#order.holdIfDependent(command, (request) => !this.isAnswered(request))) this.#send(command, at);
  }

  /** Sends the next request that waited for an earlier response, if it is due at `at`. */
  sendNextHeldRequest(at: LabTime): void {
    const command = this.#order.takeDueRequest(at);
    if (command !== undefined) this.#send(command, at);
  }

  #send({ request: original, via: wanted }: RequestCommand, at: LabTime): void {
    const request =
      original.op === 'get' ? original : { ...original, context: this.#contexts.resolveContext(original) };
    const via = wanted ?? this.#firstAvailableNode(request.key);
    if (via === undefined) this.reject(request, reasonFor('all-nodes-down'), undefined, at);
    else this.sendTo(request, via, at);
  }

  /** Sends a request to a node, or fails it if the node is down. */
  sendTo(request: ClientRequest, via: NodeId, at: LabTime): void {
    if (!this.#roster.isLive(via)) {
      this.reject(request, reasonFor('node-down', via), via, at);
      return;
    }

    this.#open.set(request.request, { request, via, received: false, isStalled: false, answer: undefined });
    this.#roster.enqueue(this.#roster.recordOf(via), { kind: 'Client', at, request });
    if (this.#roster.isPaused(via)) this.#traceStalled(this.#open.get(request.request) as OpenRequest, at);
  }

  /** Fails a request that no node can take. `via` is the node that its client tried. */
  reject(request: ClientRequest, reason: Reason, via: NodeId | undefined, at: LabTime): void {
    this.#traceReceived(request, via, at);
    this.#respondOnBehalfOfNode(request, nodeId(LAB), 'failed', reason, at);
  }

  /** Traces the requests that were sent to the node just before it paused, and that it has not received. */
  handleNodePaused(node: NodeId, at: LabTime): void {
    for (const open of this.#open.values()) if (open.via === node && !open.received) this.#traceStalled(open, at);
  }

  /**
   * Updates a request from a trace event. These events are the only way the router learns of load generator requests.
   */
  observe(event: RequestEvent): void {
    const open = this.#open.get(event.request);
    if (event.kind === 'RequestReceived' && open !== undefined) open.received = true;
    if (!isTracedLoadRequest(event.request) || event.node === LAB) return;
    if (event.kind === 'RequestReceived') {
      const { request, key, op, quorum, node: via } = event;
      const original =
        op === 'put'
          ? { request, key, op, value: PLACEHOLDER_VALUE, context: undefined, quorum }
          : { request, key, op, context: undefined, quorum };
      this.#open.set(request, { request: original, via, received: true, isStalled: false, answer: undefined });
    } else if (event.kind === 'RequestAnswered' && open !== undefined) {
      open.answer = emptyReply(event.request, event.node, { outcome: event.outcome, reason: event.reasonData });
    } else this.#removeOpenRequest(event.request);
  }

  forwardReply(timed: TimedReply): void {
    const open = this.#open.get(timed.reply.request);
    if (open === undefined) return;
    if (open.answer === undefined) this.#recordResponse(open.request, timed.reply, timed.at);
    if (timed.reply.closed) this.#removeOpenRequest(timed.reply.request);
    else open.answer ??= timed.reply;
    this.#replies.push(timed);
  }

  /** Answers and closes the node's open requests. `undelivered` lists the requests that had not reached the node. */
  closeRequestsOfDownNode(node: NodeId, undelivered: ReadonlySet<RequestId>, at: LabTime): void {
    for (const { request, via, received, answer } of this.#open.values()) {
      if (via !== node) continue;
      if (!received) this.#traceReceived(request, node, at);
      if (!received && !undelivered.has(request.request)) probe('receipt-forgotten');
      if (answer !== undefined) this.#closeRequest(request, answer, at);
      else if (undelivered.has(request.request)) {
        probe('request-not-received');
        this.#respondOnBehalfOfNode(request, node, 'failed', reasonFor('node-down-before-receipt', node), at);
      } else if (request.op === 'get') {
        this.#respondOnBehalfOfNode(request, node, 'failed', reasonFor('node-down-during-read', node), at);
      } else {
        this.#respondOnBehalfOfNode(request, node, 'unknown', reasonFor('node-down-during-write', node), at);
      }
    }
  }

  #firstAvailableNode(key: string): NodeId | undefined {
    const { ring } = this.#ring;
    const preference = ring.preference(ring.tokenOf(key), this.#settings.n);
    const isLiveAndUnpaused = (node: NodeId): boolean => this.#roster.isLiveAndUnpaused(node);
    const isAvailable = (node: NodeId): boolean => isLiveAndUnpaused(node) && this.#ring.acceptsRequests(node);

    // If only abandoned nodes run, one of them gives the client the reason.
    return preference.find(isAvailable) ?? ring.nodes.find(isAvailable) ?? ring.nodes.find(isLiveAndUnpaused);
  }

  #traceStalled(open: OpenRequest, at: LabTime): void {
    if (open.isStalled) return;
    open.isStalled = true;

    const { request, op, key, client } = open.request;
    const event = { kind: 'RequestStalled', request, via: open.via, because: 'paused', op, key } as const;
    this.#recorder.recordDerivedEvent({ at, node: LAB }, client === undefined ? event : { ...event, client });
  }

  #traceReceived(request: ClientRequest, via: NodeId | undefined, at: LabTime): void {
    const { request: id, key, op, client } = request;
    const token = this.#ring.ring.displayed(this.#ring.ring.tokenOf(key)).toString();
    const value = request.op === 'put' ? summarise(request.value) : undefined;
    const context = request.op === 'get' ? undefined : request.context;
    this.#recorder.recordLabEvent(at, {
      kind: 'RequestReceived',
      request: id,
      op,
      key,
      token,
      value,
      context,
      client,
      ...quorumField(op, request.quorum),
      ...(isTracedLoadRequest(id) && { via }),
    });
  }

  // Schedules the requests that depend on this response for one minimum link latency later. By then the response's
  // simulation window has ended, so the send time does not depend on window boundaries.
  #recordResponse(request: ClientRequest, reply: ClientReply, at: LabTime): void {
    this.#contexts.recordReply(request, reply);
    this.#order.markAnswered(request, addTime(at, this.#links.lookaheadUs));
  }

  #respondOnBehalfOfNode(
    original: ClientRequest,
    coordinator: NodeId,
    outcome: Outcome,
    reason: Reason,
    at: LabTime,
  ): void {
    const reply = emptyReply(original.request, coordinator, { outcome, reason });
    const { op, quorum: given } = original;
    const quorum = given && resolveQuorum(this.#settings, op, given, this.#links.datacenterOf(coordinator));
    this.#recorder.recordLabEvent(at, responseEvent(original, reply, 0, quorumSizeFor(this.#settings, op, quorum)));
    this.#recordResponse(original, reply, at);
    this.#closeRequest(original, reply, at);
  }

  #closeRequest({ request }: ClientRequest, answer: ClientReply, at: LabTime): void {
    this.#removeOpenRequest(request);
    this.#recorder.recordLabEvent(at, { kind: 'RequestClosed', request, replicas: answer.replicas });
    this.#replies.push({ at, reply: { ...answer, closed: true } });
  }

  #removeOpenRequest(request: RequestId): void {
    if (this.#open.delete(request)) this.#closed++;
  }
}
