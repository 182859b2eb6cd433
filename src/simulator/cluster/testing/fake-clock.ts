// A wall clock that moves only when a test says so.
import { realClock, type WallClock } from '../wall-clock';

export class FakeClock implements WallClock {
  #nowMs = 0;
  #timers: { readonly dueMs: number; readonly run: () => void }[] = [];

  /** Time added by each clock read, to simulate a slow machine. */
  msPerRead = 0;

  epochMs = (): number => this.#nowMs;

  nowMs = (): number => {
    this.#nowMs += this.msPerRead;
    return this.#nowMs;
  };

  after = (delayMs: number, run: () => void): (() => void) => {
    const timer = { dueMs: this.#nowMs + delayMs, run };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  };

  yieldToEventLoop = (): Promise<void> => realClock.yieldToEventLoop();

  /** Advances the clock by `ms` in 1 ms steps, yielding to the event loop whenever a timer fires. */
  async pass(ms: number): Promise<void> {
    await this.yieldToEventLoop();
    const endMs = this.#nowMs + ms;
    while (this.#nowMs < endMs) {
      this.#nowMs++;
      if (this.#fire()) await this.yieldToEventLoop();
    }
  }

  /** Simulates a hidden tab: skips `ms` without running timers, then runs the overdue ones. */
  async freeze(ms: number): Promise<void> {
    await this.yieldToEventLoop();
    this.#nowMs += ms;
    this.#fire();
    await this.yieldToEventLoop();
  }

  #fire(): boolean {
    const due = this.#timers.filter(({ dueMs }) => dueMs <= this.#nowMs);
    this.#timers = this.#timers.filter(({ dueMs }) => dueMs > this.#nowMs);
    for (const { run } of due) run();
    return due.length > 0;
  }
}
