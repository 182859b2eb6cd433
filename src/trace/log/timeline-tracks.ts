// Builds the timeline's data incrementally from the trace: an arrow per message, a span per request and a bar per
// fault. It retains more history than ClusterView, which keeps only the last few thousand messages.
import { append, countWhile } from '../../base/collections';
import type { LabTime, MessageId, NodeId, RequestId } from '../../base/ids';
import type { EventOf, LabEvent, MessageKind } from '../events/event';
import { isRoutineMessage } from '../events/routine';
import { pushWithLimit } from '../views/bounded';
import { FaultHistory } from './fault-history';
import { type GrowingTrace, MAX_EVENTS } from './trace-log';

export interface Arrow {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: MessageKind;
  readonly key: string | undefined;
  readonly request: RequestId | undefined;
  readonly sentAt: LabTime;
  due: LabTime;
  endedAt: LabTime | undefined;
  lost: EventOf<'MessageLost'>['because'] | undefined;
}

export interface Span {
  readonly request: RequestId;
  readonly op: 'put' | 'get' | 'delete';
  readonly key: string;
  /** The lane to draw in: the coordinator, or the entry node until one is chosen; 'lab' if no node accepted it. */
  node: NodeId | 'lab';
  readonly from: LabTime;
  to: LabTime | undefined;
  outcome: 'running' | 'ok' | 'failed' | 'unknown';
}

/** Enough arrows and spans for a full trace, because a message produces two events and a request at least four. */
const MAX_ARROWS = MAX_EVENTS / 2;
const MAX_SPANS = MAX_EVENTS / 4;
const MAX_RELOADS = 4_000;

export class TimelineTracks {
  /** Each list is sorted by start time. */
  readonly arrows: Arrow[] = [];
  readonly spans: Span[] = [];
  private readonly faults = new FaultHistory();
  readonly downtimes = this.faults.downtimes;
  readonly cuts = this.faults.cuts;
  /** Times of page reloads, which abort everything in flight. */
  readonly reloads: LabTime[] = [];
  /** The longest message latency. A search for the arrows in a time window must look back this far. */
  longestFlightUs = 0;
  private longestRequestUs = 0;
  private readonly inFlight = new Map<MessageId, Arrow>();
  private readonly running = new Map<RequestId, Span>();
  private prunedUntil = 0;

  /** True while any request is pending. */
  get busy(): boolean {
    return this.running.size > 0;
  }

  /** Returns the spans that may overlap [from, to], sorted by start time. */
  spansBetween(from: number, to: number): readonly Span[] {
    const since = from - this.longestRequestUs;
    const waiting = [...this.running.values()].filter((span) => span.from < since);
    return [...waiting, ...itemsStartingBetween(this.spans, (span) => span.from, since, to + 1)];
  }

  /** True if the node left the cluster after `time`. */
  hasLeftSince(node: NodeId, time: number): boolean {
    return (this.faults.leftAt(node) ?? time) > time;
  }

  /** Index of the next event to process. */
  seen: number;

  /** `begins` is the index of the first event to process. */
  constructor(readonly begins = 0) {
    this.seen = begins;
  }

  /** Processes up to `maxEvents` new events, skipping any that the trace has already dropped. */
  catchUp(trace: GrowingTrace, maxEvents = Number.POSITIVE_INFINITY): void {
    this.seen = Math.max(this.seen, trace.firstIndex);
    for (let left = maxEvents; left > 0 && this.seen < trace.length; left--) {
      const event = trace.eventAt(this.seen);
      if (event !== undefined) this.apply(event);
      this.seen = trace.nextIndex(this.seen);
    }
    this.faults.readUntil(trace, this.seen);
    if (trace.beginsAt > this.prunedUntil) this.pruneUntil(trace.beginsAt);
  }

  /** Drops arrows and spans that ended before `time`. Fault bars are few, so they are kept. */
  private pruneUntil(time: number): void {
    this.prunedUntil = time;
    this.arrows.splice(
      0,
      countBefore(this.arrows, ({ sentAt }) => sentAt, time - this.longestFlightUs),
    );
    this.spans.splice(
      0,
      countBefore(this.spans, ({ from }) => from, time - this.longestRequestUs),
    );
  }

  private apply(event: LabEvent): void {
    switch (event.kind) {
      case 'MessageSent':
        if (event.node !== 'lab') this.beginArrow(event, event.node);
        return;
      case 'MessageCopied':
        this.beginArrow(event, event.from);
        return;
      case 'MessageDelivered':
      case 'MessageLost':
        this.endArrow(event);
        return;
      case 'MessageRetimed':
        this.retimeArrow(event);
        return;
      case 'RequestReceived':
      case 'CoordinationStarted':
      case 'RequestAnswered':
        this.applyRequestEvent(event);
        return;
      case 'LabOpened':
        if (event.session > 1) this.endSession(event.at);
        return;
      default:
    }
  }

  /** Ends all open arrows and spans at a page reload. */
  private endSession(at: LabTime): void {
    pushWithLimit(this.reloads, at, MAX_RELOADS);
    for (const arrow of this.inFlight.values()) {
      arrow.endedAt = at;
      arrow.lost = 'dead';
    }
    for (const span of this.running.values()) {
      this.endSpan(span, at, 'unknown');
    }
    for (const unfinished of [this.inFlight, this.running]) unfinished.clear();
  }

  private beginArrow(event: EventOf<'MessageSent' | 'MessageCopied'>, from: NodeId): void {
    const { id, to, type, key, request, at, due } = event;
    const arrow: Arrow = {
      id,
      from,
      to,
      type,
      key,
      request,
      sentAt: at,
      due,
      endedAt: undefined,
      lost: undefined,
    };
    this.longestFlightUs = Math.max(this.longestFlightUs, due - at);
    this.inFlight.set(id, arrow);
    this.arrows.push(arrow);
    if (this.arrows.length > MAX_ARROWS) this.dropOldArrows();
  }

  /** Drops a quarter of the arrows: the routine ones of the older half first, and then the oldest. */
  private dropOldArrows(): void {
    const all = this.arrows.splice(0);
    let excess = MAX_ARROWS / 4;
    const kept = all.filter(({ type }, i) => i >= MAX_ARROWS / 2 || !isRoutineMessage(type) || excess-- <= 0);
    append(this.arrows, kept.slice(Math.max(0, excess)));
  }

  private retimeArrow({ id, due }: EventOf<'MessageRetimed'>): void {
    const arrow = this.inFlight.get(id);
    if (arrow === undefined) return;
    arrow.due = due;
    this.longestFlightUs = Math.max(this.longestFlightUs, due - arrow.sentAt);
  }

  private endArrow(event: EventOf<'MessageDelivered' | 'MessageLost'>): void {
    const arrow = this.inFlight.get(event.id);
    if (arrow === undefined) return;
    this.inFlight.delete(event.id);
    arrow.endedAt = event.at;
    this.longestFlightUs = Math.max(this.longestFlightUs, event.at - arrow.sentAt); // a paused node receives messages after their due time
    if (event.kind === 'MessageLost') arrow.lost = event.because;
  }

  private applyRequestEvent(
    event: LabEvent & { readonly kind: 'RequestReceived' | 'CoordinationStarted' | 'RequestAnswered' },
  ): void {
    const known = this.running.get(event.request);
    if (known === undefined) {
      // A request that no node accepted starts with the lab's response. Any other event here is for a finished request.
      if (event.kind === 'RequestReceived' || (event.kind === 'RequestAnswered' && event.node === 'lab'))
        this.beginSpan(event);
      return;
    }
    if (event.kind === 'CoordinationStarted' && event.node !== 'lab') known.node = event.node;
    if (event.kind !== 'RequestAnswered') return;
    this.endSpan(known, event.at, event.outcome);
    this.running.delete(event.request);
  }

  private endSpan(span: Span, to: LabTime, outcome: Span['outcome']): void {
    span.to = to;
    span.outcome = outcome;
    this.longestRequestUs = Math.max(this.longestRequestUs, to - span.from);
  }

  private beginSpan(event: LabEvent & { readonly kind: 'RequestReceived' | 'RequestAnswered' }): void {
    const answered = event.kind === 'RequestAnswered';
    const span: Span = {
      request: event.request,
      op: event.op,
      key: event.key,
      node: event.node,
      from: event.at,
      to: answered ? event.at : undefined,
      outcome: answered ? event.outcome : 'running',
    };
    pushWithLimit(this.spans, span, MAX_SPANS);
    if (!answered) this.running.set(event.request, span);
  }
}

/** Returns the items that start in [from, to). The list must be sorted by start. */
export function itemsStartingBetween<Item>(
  list: readonly Item[],
  startOf: (item: Item) => number,
  from: number,
  to: number,
): readonly Item[] {
  return list.slice(countBefore(list, startOf, from), countBefore(list, startOf, to));
}

const countBefore = <Item>(list: readonly Item[], startOf: (item: Item) => number, limit: number): number =>
  countWhile(list, (item) => startOf(item) < limit);
