// Keeps the newest events of a long history, and the view that the older ones lead to. After a reload, a worker does this,
// so that the page does not have to receive and project events that it would drop.
import type { LabEvent } from '../events/event';
import { applyEvent, type FoldState, initialState } from '../projections/cluster-fold';

const MAX_EVENTS = 200_000;
/** Few enough events for the page to process within a frame. */
const BATCH_SIZE = 500;

export interface HistoryBatch {
  readonly session: number;
  readonly events: LabEvent[];
  /** On the first batch: the view before its events. */
  readonly before?: FoldState;
}

export class HistoryTail {
  private readonly kept: HistoryBatch[] = [];
  private readonly before = initialState();
  private count = 0;

  constructor(private readonly limit = MAX_EVENTS) {}

  add(session: number, events: readonly LabEvent[]): void {
    for (const event of events) {
      const last = this.kept.at(-1);
      if (last?.session === session && last.events.length < BATCH_SIZE) last.events.push(event);
      else this.kept.push({ session, events: [event] });
    }
    this.count += events.length;

    while (this.count > this.limit) {
      const dropped = this.kept.shift()?.events ?? [];
      for (const event of dropped) applyEvent(this.before, event);
      this.count -= dropped.length;
    }
  }

  batches(): readonly HistoryBatch[] {
    return this.kept.map((batch, i) => (i === 0 ? { ...batch, before: this.before } : batch));
  }
}
