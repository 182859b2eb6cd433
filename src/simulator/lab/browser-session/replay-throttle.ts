// Makes the replay of a long run wait, instead of filling the trace and dropping events that have not been played yet.
import type { LabTime } from '#base/ids.ts';
import type { LabEvent } from '../../trace/events/event';
import { isRoutine } from '../../trace/events/routine';
import { MAX_EVENTS, type TraceLog } from '../../trace/log/trace-log';
import { SETTLED_AFTER_US } from './replay-progress';

/** A full trace keeps at least this share of its limit in the latest events that are not routine. */
const SHARE_AHEAD = 1 / 4;
/** How many marks cover that share. */
const MARKS_AHEAD = 100;
/** The rest of the limit is for the events that are already on their way. */
const FULL_SHARE = 7 / 8;

export class ReplayThrottle {
  /** The times of evenly spaced events among those that are not routine. */
  readonly #marks: LabTime[] = [];
  #sinceMark = 0;
  #playhead: LabTime | undefined;
  #hasEnded = false;
  /** Each part of the feed that waits has a function that resumes it. */
  readonly #waiting: (() => void)[] = [];

  constructor(
    private readonly trace: TraceLog,
    private readonly maxEvents = MAX_EVENTS,
  ) {}

  get isWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Notes the events that the trace has just gained. Returns a promise if the replay must wait for the playhead. */
  afterEvents(events: readonly LabEvent[]): Promise<void> | undefined {
    for (const event of events) {
      if (isRoutine(event) || ++this.#sinceMark < (this.maxEvents * SHARE_AHEAD) / MARKS_AHEAD) continue;
      this.#marks.push(event.at);
      this.#sinceMark = 0;
    }

    return this.#mustWait() ? new Promise((resolve) => this.#waiting.push(resolve)) : undefined;
  }

  /** Protects the events from `playhead` on. Undefined protects none. */
  follow(playhead: LabTime | undefined): void {
    this.#playhead = playhead;
    if (!this.#mustWait()) for (const resume of this.#waiting.splice(0)) resume();
  }

  /** Lets the replay run to its end, because a call is waiting for that. */
  end(): void {
    this.#hasEnded = true;
    this.follow(undefined);
  }

  #mustWait(): boolean {
    const { trace } = this;
    const playhead = this.#playhead;
    if (this.#hasEnded || playhead === undefined) return false;

    const isFull = trace.length - trace.completeFrom >= this.maxEvents * FULL_SHARE;
    const wouldDrop = (this.#marks.at(-MARKS_AHEAD) ?? -1) >= playhead;
    const canPlayOn = trace.lastAt - playhead > 2 * SETTLED_AFTER_US;
    return isFull && wouldDrop && canPlayOn;
  }
}
