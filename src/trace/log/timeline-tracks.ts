// Builds the timeline's data incrementally from the trace: an arrow per message, a span per request and a bar per
// fault. It retains more history than ClusterView, which keeps only the last few thousand messages.
import { countWhile } from '../../base/collections';
import type { LabTime, MessageId, NodeId, RequestId } from '../../base/ids';
import type { EventOf, LabEvent, MessageKind } from '../events/event';
import { MAX_EVENTS } from './trace-log';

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

/** A period in which a node is down or degraded. */
export interface Downtime {
  readonly node: NodeId;
  readonly from: LabTime;
  to: LabTime | undefined;
  readonly why: 'not started' | 'killed' | 'crashed' | 'paused' | 'full' | 'rebuilding' | 'left';
}

export interface CutBar {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly since: LabTime;
  until: LabTime | undefined;
}

/** Enough arrows and spans for a full trace, because a message produces two events and a request at least four. */
const MAX_ARROWS = MAX_EVENTS / 2;
const MAX_SPANS = MAX_EVENTS / 4;
const MAX_OTHER_ITEMS = 4_000;

/** The subset of TraceLog that the tracks need. */
export interface GrowingTrace {
  readonly length: number;
  readonly firstIndex: number;
  /** The earliest retained lab time. */
  readonly beginsAt: number;
  eventAt(index: number): LabEvent | undefined;
}

export class TimelineTracks {
  /** Each list is sorted by start time. */
  readonly arrows: Arrow[] = [];
  readonly spans: Span[] = [];
  readonly downtimes: Downtime[] = [];
  readonly cuts: CutBar[] = [];
  /** Times of page reloads, which abort everything in flight. */
  readonly reloads: LabTime[] = [];
  /** The longest message latency. A search for the arrows in a time window must look back this far. */
  longestFlightUs = 0;
  private longestRequestUs = 0;
  private readonly inFlight = new Map<MessageId, Arrow>();
  private readonly running = new Map<RequestId, Span>();
  private readonly down = new Map<NodeId, Downtime>();
  /** Whether anti-entropy is enabled. Without it, a node with an empty disk is not rebuilt. */
  private hasAntiEntropy = false;
  /** Ongoing pauses. Kept apart from `down`, because a paused node can also be rebuilding or have a full disk. */
  private readonly pauses = new Map<NodeId, Downtime>();
  /** Nodes whose replaced disks are not yet rebuilt. */
  private readonly replaced = new Set<NodeId>();
  private readonly cut = new Map<string, CutBar>();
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
    const downtime = this.down.get(node);
    return downtime?.why === 'left' && downtime.from > time;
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
    for (const end = Math.min(trace.length, this.seen + maxEvents); this.seen < end; this.seen++) {
      const event = trace.eventAt(this.seen);
      if (event !== undefined) this.apply(event);
    }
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
      case 'LinkCut':
      case 'LinkHealed':
        this.applyLinkEvent(event);
        return;
      case 'LabOpened':
        // After a page reload some nodes stay down, so each node is shown as down until its NodeStarted event.
        if (event.session > 1) this.endSession(event.at);
        this.hasAntiEntropy = event.settings.antiEntropy;
        for (const { id } of event.settings.nodes) this.beginDowntime(id, event.at, 'not started');
        return;
      case 'NodeStarted':
        this.endDowntime(event.subject, event.at);
        if (this.replaced.has(event.subject)) this.beginDowntime(event.subject, event.at, 'rebuilding');
        return;
      case 'DiskPutAside':
        if (this.hasAntiEntropy) this.replaced.add(event.subject);
        return;
      case 'DiskRebuilt':
        this.endRebuilding(event.subject, event.at);
        return;
      case 'CopiesForgotten':
        if (event.node !== 'lab' && this.down.get(event.node)?.why !== 'rebuilding')
          this.beginDowntime(event.node, event.at, 'rebuilding');
        return;
      case 'CopiesRebuilt':
        if (event.node !== 'lab') this.endRebuilding(event.node, event.at);
        return;
      case 'NodeKilled':
        this.beginDowntime(event.subject, event.at, 'killed');
        return;
      case 'NodeCrashed':
        this.beginDowntime(event.subject, event.at, 'crashed');
        return;
      case 'NodePaused':
        this.pauses.set(event.subject, this.addDowntime(event.subject, event.at, 'paused'));
        return;
      case 'NodeResumed':
        this.endPause(event.subject, event.at);
        return;
      case 'DiskFull':
        if (event.node !== 'lab') this.beginDowntime(event.node, event.at, 'full');
        return;
      case 'DiskHasRoom':
        if (event.node !== 'lab') this.endDowntime(event.node, event.at);
        return;
      case 'NodeLeft':
        this.beginDowntime(event.subject, event.at, 'left');
        this.endCutsOfNode(event.subject, event.at);
        return;
      default:
    }
  }

  /** Ends all open arrows, spans and bars at a page reload. The next session reports ongoing faults again. */
  private endSession(at: LabTime): void {
    pushWithLimit(this.reloads, at, MAX_OTHER_ITEMS);
    for (const arrow of this.inFlight.values()) {
      arrow.endedAt = at;
      arrow.lost = 'dead';
    }
    for (const span of this.running.values()) {
      this.endSpan(span, at, 'unknown');
    }
    for (const bar of this.cut.values()) bar.until = at;
    for (const node of [...this.down.keys()]) this.endDowntime(node, at);
    for (const node of [...this.pauses.keys()]) this.endPause(node, at);
    for (const unfinished of [this.inFlight, this.running, this.replaced]) unfinished.clear();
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
    pushWithLimit(this.arrows, arrow, MAX_ARROWS);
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

  private applyLinkEvent(event: LabEvent & { readonly kind: 'LinkCut' | 'LinkHealed' }): void {
    const id = `${event.from}>${event.to}`;
    const existing = this.cut.get(id);
    if (event.kind === 'LinkHealed') {
      if (existing !== undefined) existing.until ??= event.at;
      this.cut.delete(id);
      return;
    }
    if (existing !== undefined && (existing.until ?? event.at) === event.at) {
      existing.until = undefined;
      return;
    }
    const bar: CutBar = { from: event.from, to: event.to, since: event.at, until: undefined };
    this.cut.set(id, bar);
    pushWithLimit(this.cuts, bar, MAX_OTHER_ITEMS);
  }

  /** Ends the cut-link bars of a node that left the cluster, because no event will ever heal those links. */
  private endCutsOfNode(node: NodeId, at: LabTime): void {
    for (const [id, bar] of this.cut) {
      if (bar.from !== node && bar.to !== node) continue;
      bar.until ??= at;
      this.cut.delete(id);
    }
  }

  private beginDowntime(node: NodeId, from: LabTime, why: Downtime['why']): void {
    this.endDowntime(node, from);
    this.endPause(node, from);
    this.down.set(node, this.addDowntime(node, from, why));
  }

  private addDowntime(node: NodeId, from: LabTime, why: Downtime['why']): Downtime {
    const downtime: Downtime = { node, from, to: undefined, why };
    pushWithLimit(this.downtimes, downtime, MAX_OTHER_ITEMS);
    return downtime;
  }

  private endPause(node: NodeId, at: LabTime): void {
    const pause = this.pauses.get(node);
    if (pause !== undefined) pause.to = at;
    this.pauses.delete(node);
  }

  private endRebuilding(node: NodeId, at: LabTime): void {
    this.replaced.delete(node);
    if (this.down.get(node)?.why === 'rebuilding') this.endDowntime(node, at);
  }

  private endDowntime(node: NodeId, at: LabTime): void {
    const downtime = this.down.get(node);
    this.down.delete(node);
    if (downtime === undefined) return;
    downtime.to = at;
    const { why, from } = downtime;
    if (why === 'not started' && from === at) this.downtimes.splice(this.downtimes.lastIndexOf(downtime), 1);
  }
}

/** Appends an item. Above the limit, drops the oldest quarter at once, to amortise the cost of eviction. */
function pushWithLimit<Item>(list: Item[], item: Item, limit: number): void {
  list.push(item);
  if (list.length > limit) list.splice(0, Math.ceil(limit / 4));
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
