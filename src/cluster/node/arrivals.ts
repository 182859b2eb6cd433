// Counts a node's received messages by the simulation window in which they were sent. A node may run only after all
// messages from earlier windows have arrived, so messages from the current window are counted separately.

export class Arrivals {
  #settled = 0;
  /** Counts by window that have not been added to `#settled` yet. */
  readonly #recent = new Map<number, number>();

  recordArrival(window: number, messages: number): void {
    this.#recent.set(window, (this.#recent.get(window) ?? 0) + messages);
  }

  /** Number of messages received from earlier windows. REQUIRES: `window` never decreases between calls. */
  countBefore(window: number): number {
    for (const [sentIn, messages] of this.#recent) {
      if (sentIn >= window) continue;
      this.#settled += messages;
      this.#recent.delete(sentIn);
    }
    return this.#settled;
  }
}
