// Counts a node's received messages by the simulation window in which they were sent. A node may run only after all
// messages from earlier windows have arrived, so messages from the current window are counted separately.

export class Arrivals {
  #total = 0;
  /** The latest window from which a message has arrived, and the number of its messages. */
  #newestWindow = 0;
  #newestCount = 0;

  recordArrival(window: number, messages: number): void {
    this.#total += messages;
    if (window > this.#newestWindow) {
      this.#newestWindow = window;
      this.#newestCount = 0;
    }
    if (window === this.#newestWindow) this.#newestCount += messages;
  }

  /** Number of messages received from earlier windows. REQUIRES: no window after `window` has begun. */
  countBefore(window: number): number {
    return window > this.#newestWindow ? this.#total : this.#total - this.#newestCount;
  }
}
