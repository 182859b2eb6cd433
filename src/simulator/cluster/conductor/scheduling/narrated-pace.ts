// Lets the page pace the `auto` speed to its captions. Only the timing of playback changes, never the trace. Every wait
// expires by itself, so a page that stops responding cannot stop the lab.
import { addTime, type LabTime } from '#base/ids.ts';
import type { Scene } from '../../wire/auto-speed';
import type { LabEvent } from '../../wire/lab-event';

export interface Narration {
  /** The time of the last event that the page has seen. */
  readonly seenAt: LabTime;
  /** If given, playback stops after any other kind of event until the page has seen it, since it may start a caption. */
  readonly passes: readonly LabEvent['kind'][] | undefined;
  /** No event runs for this much wall-clock time. */
  readonly holdMs: number;
  /** Whether lab time may meanwhile approach the next event, so that the messages in flight move. */
  readonly glides: boolean;
  /** After the hold, the pace is at most `pace` until this lab time. */
  readonly follow: { readonly until: LabTime; readonly pace: number };
  /** After that, the pace is at least this. */
  readonly minPace: number;
  /** Multiplies the pace of `auto`, for a caption that the user has seen before. */
  readonly speedUp?: number;
  /** An action is waiting. All this then applies at a fixed speed too, and a stop lasts no longer than it must. */
  readonly hurries?: boolean;
  /** Identifies the waiting action. */
  readonly waitingId?: number | undefined;
  /** The faults in force have shown their effects, so they no longer speed up `auto`. */
  readonly isSettled?: boolean;
}

/** How long playback waits for the page to see an event. */
const PAGE_TIMEOUT_MS = 1000;

export class NarratedPace {
  #narration: Narration | undefined;
  #holdsUntilMs = 0;
  #unseen: { readonly at: LabTime; readonly untilMs: number } | undefined;

  set(narration: Narration | undefined, nowMs: number): void {
    this.#narration = narration;
    this.#holdsUntilMs = nowMs + (narration?.holdMs ?? 0);
    if (narration === undefined || narration.seenAt >= (this.#unseen?.at ?? 0)) this.#unseen = undefined;
  }

  get hurries(): boolean {
    return this.#narration?.hurries === true;
  }

  get waitingId(): number | undefined {
    return this.#narration?.waitingId;
  }

  adjustScene(scene: Scene): Scene {
    return this.#narration?.isSettled === true ? { ...scene, unsettled: false } : scene;
  }

  /** Ends the hold, so that a command takes effect at once. */
  skipAhead(): void {
    this.#holdsUntilMs = 0;
  }

  /** Returns the last event after which playback must wait for the page. */
  lastStop(events: readonly LabEvent[]): LabEvent | undefined {
    const passes = this.#narration?.passes;
    return passes && events.findLast(({ kind }) => !passes.includes(kind));
  }

  noteSent(events: readonly LabEvent[], nowMs: number): void {
    const stop = this.lastStop(events);
    if (stop !== undefined) this.#unseen = { at: stop.at, untilMs: nowMs + PAGE_TIMEOUT_MS };
  }

  /** The wall-clock time left to wait for the page; not positive if there is nothing to wait for. */
  waitMs(nowMs: number): number {
    return (this.#unseen?.untilMs ?? nowMs) - nowMs;
  }

  /** Returns the pace in place of `auto`, and the lab time that playback must not pass at that pace. */
  adjust(
    plain: number,
    now: LabTime,
    nextAt: LabTime,
    nowMs: number,
  ): { readonly pace: number; readonly limit: number } {
    const narration = this.#narration;
    if (narration === undefined) return { pace: plain, limit: Number.POSITIVE_INFINITY };
    const { glides, follow, minPace, speedUp = 1 } = narration;
    const auto = plain * speedUp;
    const leftMs = this.#holdsUntilMs - nowMs;
    if (leftMs > 0) return { pace: glides ? Math.min(auto, (nextAt - now) / 1000 / leftMs) : 0, limit: nextAt };
    if (now < follow.until) return { pace: Math.min(auto, follow.pace), limit: follow.until };
    return { pace: Math.max(auto, minPace), limit: Number.POSITIVE_INFINITY };
  }

  /** The end of the next window. To stop exactly after an event, a window may contain only one instant. */
  windowEnd(nextAt: LabTime): number {
    return this.#narration?.passes === undefined ? Number.POSITIVE_INFINITY : addTime(nextAt, 1);
  }
}
