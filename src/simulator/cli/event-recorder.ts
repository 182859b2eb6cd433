// Keeps a run's events as they happen, because the lab's own trace drops the oldest ones of a long run.
import { LabError } from '#base/lab-error.ts';
import type { LabEvent } from '../trace/events/event';
import type { TraceLog } from '../trace/log/trace-log';

/** The largest export of this many events still fits into one string, and the events into Node's default heap. */
const MAX_RECORDED_EVENTS = 1_500_000;

export class EventRecorder {
  #events: LabEvent[] = [];
  /** Why the events are not those of the whole run. */
  #problem: string | undefined;

  constructor(
    private readonly keeps: (event: LabEvent) => boolean,
    private readonly maxEvents = MAX_RECORDED_EVENTS,
  ) {}

  /** Call it before the lab's clock advances. */
  follow(trace: TraceLog): void {
    if (trace.firstIndex > 0) this.#problem = 'The run has too many events before its last reload.';
    this.#add(trace.events({ from: 0 }));
    trace.subscribe((events) => this.#add(events));
  }

  /** Throws LabError `incomplete-trace` unless it has the whole run. */
  events(): readonly LabEvent[] {
    if (this.#problem === undefined) return this.#events;
    throw new LabError(
      'incomplete-trace',
      `Nothing was written, because the output would be incomplete. ${this.#problem}`,
    );
  }

  #add(events: readonly LabEvent[]): void {
    if (this.#problem !== undefined) return;

    for (const event of events) if (this.keeps(event)) this.#events.push(event);
    if (this.#events.length <= this.maxEvents) return;

    this.#events = [];
    this.#problem = `The run has more than ${this.maxEvents.toLocaleString('en')} events to keep. Shorten it.`;
  }
}
