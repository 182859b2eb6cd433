// Limits the rate of history writes with a token bucket. WebKit throws after 100 writes in ten seconds; Firefox throws,
// and Chromium ignores writes, after 200. Writes over the limit are merged into one, which follows a moment later.

export interface Entry {
  readonly hash: string;
  readonly state: Readonly<Record<string, unknown>>;
}

type Write = 'push' | 'replace';

export interface BrowserHistory {
  read(): Entry;
  write(how: Write, entry: Entry): void;
}

/** Together these allow 90 writes in ten seconds, which leaves 10 for `flush`. */
const BURST_WRITES = 50;
const REFILL_MS = 250;

export class HistoryWriter {
  #tokens = BURST_WRITES;
  #refill: ReturnType<typeof setTimeout> | undefined;
  /** The current entry, if the browser does not have it yet. Several delayed pushes become one. */
  #delayed: { readonly how: Write; readonly entry: Entry } | undefined;

  constructor(private readonly history: BrowserHistory) {}

  /** Returns the current entry, including changes that are still delayed. */
  read(): Entry {
    return this.#delayed?.entry ?? this.history.read();
  }

  write(how: Write, change: Partial<Entry>): void {
    const { hash, state } = this.read();
    const entry = { hash: change.hash ?? hash, state: { ...state, ...change.state } };
    this.#delayed = { how: this.#delayed?.how === 'push' ? 'push' : how, entry };
    if (this.#tokens > 0) this.flush();
  }

  /** Tries the delayed write now, because the page is about to leave its entry. */
  flush(): void {
    const delayed = this.#delayed;
    if (delayed === undefined) return;
    this.#delayed = undefined;
    this.#tokens = Math.max(0, this.#tokens - 1);
    this.#scheduleRefill();
    try {
      this.history.write(delayed.how, delayed.entry);
    } catch (thrown) {
      if (!(thrown instanceof DOMException && thrown.name === 'SecurityError')) throw thrown;
      // The browser's limit is lower, or it also counted navigations. The next refill tries again.
      this.#delayed = delayed;
      this.#tokens = 0;
    }
  }

  /** Drops the delayed write, because the user has left its entry. */
  discard(): void {
    this.#delayed = undefined;
  }

  #scheduleRefill(): void {
    this.#refill ??= setTimeout(() => {
      this.#refill = undefined;
      this.#tokens += 1;
      if (this.#tokens < BURST_WRITES) this.#scheduleRefill();
      this.flush();
    }, REFILL_MS);
  }
}
