// The progress of a replay that continues while the page shows its lab.

/** A caption can depend on what happens next, so playback stays this far behind a replay. */
export const SETTLED_AFTER_US = 5_000_000;

export class ReplayProgress {
  /** Never rejects. */
  readonly finished: Promise<void>;
  #resolve: () => void = () => undefined;
  #percent: number | undefined = 0;
  readonly #listeners = new Set<() => void>();

  constructor() {
    this.finished = new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  /** Returns a whole number, or undefined once the replay has ended. */
  readonly percent = (): number | undefined => this.#percent;

  /** Calls the listener when `percent` changes. Returns a function that unsubscribes. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** `done` is from 0 to 1. */
  readonly report = (done: number): void => this.#set(Math.floor(100 * done));

  finish(): void {
    this.#set(undefined);
    this.#resolve();
  }

  #set(percent: number | undefined): void {
    if (this.#percent === undefined || percent === this.#percent) return;
    this.#percent = percent;
    for (const listener of this.#listeners) listener();
  }
}
