// Reads from the trace how one node's heartbeat spread to its peers, and what the latest gossip exchange changed.
import type { LabTime, NodeId } from '../../../base/ids';
import type { LabEvent } from '../../../trace/events/event';
import type { GrowingTrace } from '../../../trace/log/timeline-tracks';

export interface HeartbeatSample {
  readonly at: LabTime;
  /** Undefined if the observer stopped or restarted at this time, which breaks its line in the chart. */
  readonly heartbeat: number | undefined;
}

export interface FaultPeriod {
  readonly kind: 'cut' | 'down' | 'paused';
  readonly from: number;
  to: number | undefined;
}

/** The most events that one search of the trace reads. Under heavy load, the chart therefore covers less time. */
const MAX_EVENTS_READ = 100_000;
const MAX_SAMPLES = 256;
const MAX_PERIODS = 32;

/** The history of one node's heartbeat up to a trace index. Seeking forward reads only the new events. */
export class HeartbeatHistory {
  /** By observer, oldest first. The subject's own counter is included. */
  readonly samples = new Map<NodeId, HeartbeatSample[]>();
  /** When the subject was down, paused or had cut links. Omits periods that began before `since`. */
  readonly periods: FaultPeriod[] = [];
  /** The time of the first event read. */
  since = 0;
  private readonly cuts = new Set<string>();
  private index = Number.POSITIVE_INFINITY;
  private firstIndex = 0;

  constructor(
    private readonly trace: GrowingTrace,
    private readonly subject: NodeId,
  ) {}

  /** Updates the history so that it covers the trace events before `index`. */
  seek(index: number): this {
    const { trace } = this;
    if (index < this.index || index - this.index > MAX_EVENTS_READ || trace.firstIndex < this.firstIndex) {
      this.samples.clear();
      this.cuts.clear();
      this.periods.length = 0;
      this.index = Math.max(trace.firstIndex, index - MAX_EVENTS_READ);
      this.since = this.index === trace.firstIndex ? trace.beginsAt : (trace.eventAt(this.index)?.at ?? 0);
    }
    this.firstIndex = trace.firstIndex;
    for (; this.index < index; this.index++) {
      const event = trace.eventAt(this.index);
      if (event !== undefined) this.apply(event);
    }
    return this;
  }

  private apply(event: LabEvent): void {
    const { subject } = this;
    const { at } = event;
    switch (event.kind) {
      case 'HeartbeatRaised':
        if (event.node === subject) this.recordSample(subject, at, event.heartbeat);
        return;
      case 'MembershipMerged': {
        const row = event.rose.find(([node]) => node === subject);
        if (row !== undefined && event.node !== 'lab') this.recordSample(event.node, at, row[2]);
        return;
      }
      case 'NodeKilled':
      case 'NodeCrashed':
      case 'NodeLeft':
      case 'NodeStarted':
        this.recordSample(event.subject, at, undefined);
        if (event.subject !== subject) return;
        this.updateFaultPeriod('paused', false, at);
        this.updateFaultPeriod('down', event.kind !== 'NodeStarted', at);
        return;
      case 'NodePaused':
      case 'NodeResumed':
        if (event.subject === subject) this.updateFaultPeriod('paused', event.kind === 'NodePaused', at);
        return;
      case 'LinkCut':
      case 'LinkHealed':
        if (event.from !== subject && event.to !== subject) return;
        if (event.kind === 'LinkCut') this.cuts.add(`${event.from}>${event.to}`);
        else this.cuts.delete(`${event.from}>${event.to}`);
        this.updateFaultPeriod('cut', this.cuts.size > 0, at);
        return;
      default:
    }
  }

  private recordSample(observer: NodeId, at: LabTime, heartbeat: number | undefined): void {
    const samples = this.samples.get(observer) ?? [];
    if (heartbeat === undefined && samples.length === 0) return;
    samples.push({ at, heartbeat });
    if (samples.length > MAX_SAMPLES) samples.shift();
    this.samples.set(observer, samples);
  }

  private updateFaultPeriod(kind: FaultPeriod['kind'], isActive: boolean, at: LabTime): void {
    const open = this.periods.find((period) => period.kind === kind && period.to === undefined);
    if (isActive && open === undefined) this.periods.push({ kind, from: at, to: undefined });
    if (!isActive && open !== undefined) open.to = at;
    if (this.periods.length > MAX_PERIODS) this.periods.shift();
  }
}

export interface ExchangeChange {
  readonly node: NodeId;
  /** The receiver's previous heartbeat value for this node, if the search of the trace found one. */
  readonly before: number | undefined;
  /** The new heartbeat, or `down` if the receiver adopted the sender's down status. */
  readonly after: number | 'down';
}

export interface Exchange {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly at: LabTime;
  readonly changes: readonly ExchangeChange[];
}

/** Returns the last message before `index` that changed its receiver's membership table. */
export function latestExchange(trace: GrowingTrace, index: number): Exchange | undefined {
  let exchange: Omit<Exchange, 'changes'> | undefined;
  const changes = new Map<NodeId, ExchangeChange>();
  const withoutBefore = new Set<NodeId>();
  for (let i = index - 1; i >= Math.max(trace.firstIndex, index - MAX_EVENTS_READ); i--) {
    const event = trace.eventAt(i);
    if (event === undefined) break;
    if (exchange !== undefined && event.at < exchange.at && withoutBefore.size === 0) break;
    if (event.kind === 'NodeStarted' && event.subject === exchange?.to) break;
    if ((event.kind !== 'MembershipMerged' && event.kind !== 'VerdictLearned') || event.node === 'lab') continue;
    exchange ??= { from: event.from, to: event.node, at: event.at };
    if (event.node !== exchange.to) continue;
    const isPart = event.at === exchange.at && event.from === exchange.from;
    if (event.kind === 'VerdictLearned') {
      if (isPart) changes.set(event.of, { node: event.of, before: undefined, after: 'down' });
      continue;
    }
    for (const [node, , heartbeat] of event.rose) {
      const change = changes.get(node);
      if (change === undefined && isPart) {
        changes.set(node, { node, before: undefined, after: heartbeat });
        withoutBefore.add(node);
      } else if (change !== undefined && withoutBefore.delete(node))
        changes.set(node, { ...change, before: heartbeat });
    }
  }
  return exchange && { ...exchange, changes: [...changes.values()] };
}
