// Reads from the trace how one node's heartbeat spread to its peers.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { FaultHistory, type FaultPeriod } from './fault-history';
import type { GrowingTrace } from './trace-log';

export interface HeartbeatSample {
  readonly at: LabTime;
  /** Undefined if the observer stopped or restarted at this time, which breaks its line in the chart. */
  readonly heartbeat: number | undefined;
}

/** The most events that one search of the trace reads. Under heavy load, the chart therefore covers less time. */
const MAX_EVENTS_READ = 100_000;
const MAX_SAMPLES = 256;

/** The history of one node's heartbeat up to a trace index. Seeking forward reads only the new events. */
export class HeartbeatHistory {
  /** By observer, oldest first. The subject's own counter is included. */
  readonly samples = new Map<NodeId, HeartbeatSample[]>();
  /** The time of the first event read. */
  since = 0;
  private readonly faults = new FaultHistory();
  private index = Number.POSITIVE_INFINITY;
  private firstIndex = 0;

  constructor(
    private readonly trace: GrowingTrace,
    private readonly subject: NodeId,
  ) {}

  /** When the subject was down, was paused or had cut links. */
  get periods(): readonly FaultPeriod[] {
    return this.faults.periodsOf(this.subject);
  }

  /** Updates the history so that it covers the trace events before `index`. */
  seek(index: number): this {
    const { trace } = this;
    if (index < this.index || index - this.index > MAX_EVENTS_READ || trace.firstIndex < this.firstIndex) {
      this.samples.clear();
      this.index = Math.max(trace.firstIndex, index - MAX_EVENTS_READ);
      this.since = this.index === trace.firstIndex ? trace.beginsAt : (trace.eventAt(this.index)?.at ?? 0);
    }
    this.firstIndex = trace.firstIndex;
    this.faults.readUntil(trace, index);
    for (; this.index < index; this.index++) {
      const event = trace.eventAt(this.index);
      if (event !== undefined) this.apply(event);
      else this.skipGap();
    }
    return this;
  }

  /** The trace has dropped idle gossip here, so the lines cannot continue across it. */
  private skipGap(): void {
    const next = this.trace.nextIndex(this.index);
    this.samples.clear();
    this.since = this.trace.eventAt(next)?.at ?? this.since;
    this.index = next - 1;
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
}
