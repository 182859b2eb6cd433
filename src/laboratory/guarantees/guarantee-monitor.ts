// Tracks whether the store's guarantees hold at the displayed time. A worker runs the checks. Events go to it in small
// batches to avoid dropped frames, and a cooldown after each check limits it to a tenth of a CPU core.
import { isLargeCluster } from '#base/cluster-size.ts';
import { countUpTo } from '#base/collections.ts';
import { thrownMessage } from '#base/lab-error.ts';
import type { GuaranteeState } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { type GuaranteeChecker, openGuaranteeChecker } from '#simulator/lab/guarantees/guarantee-checker.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { replayProgressOf } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { traceIndexOf } from '../state/view-at';

export interface GuaranteeSnapshot {
  /** Empty until the first result. */
  readonly guarantees: readonly GuaranteeState[];
  /** True if the results are for a different time than the one displayed. */
  readonly stale: boolean;
  /** The reason that the guarantees cannot be checked, if any. */
  readonly without?: string;
}

/** Trace events scanned per batch. Most are irrelevant to the checker and are filtered out. */
const BATCH_SIZE = 500;
const BATCH_PAUSE_MS = 10;
/** Runs with more relevant events than this are not checked. */
const MAX_CHECKED_EVENTS = 100_000;
const MIN_COOLDOWN_MS = 500;
/** Ratio of the cooldown to the duration of the preceding check. */
const COOLDOWN_FACTOR = 9;

/** How often to test, during a cooldown, whether the results have become stale. */
const STALE_POLL_MS = 100;

/** During playback, results count as stale once they lag by this much lab time. */
const MAX_LAG_US = 3_000_000;

const EMPTY_SNAPSHOT: GuaranteeSnapshot = { guarantees: [], stale: false };
const TOO_LONG = 'This run is too long to check its guarantees.';
const EARLIER = 'Guarantees are checked only from the last page load onwards.';
const NO_BEGINNING = 'The beginning of this run is not available, so its guarantees cannot be checked.';

export class GuaranteeMonitor {
  readonly #lab: ObservableLab;
  readonly #listeners = new Set<() => void>();
  #shown = { ...EMPTY_SNAPSHOT, stale: true }; // until the first check
  #checker: GuaranteeChecker | undefined;
  /** Index of the next trace event to scan. */
  #next = 0;
  /** The relevant events that wait for a full batch or the next check, because each message wakes the worker. */
  #unsent: LabEvent[] = [];
  /** For each relevant event, the trace index just after it. */
  #traceIndexes: number[] = [];
  /** Number of sent events that the current results cover. */
  #checkedCount = 0;
  #requestedAtMs: number | undefined;
  #cooldownUntilMs = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(lab: ObservableLab) {
    this.#lab = lab;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  readonly snapshot = (): GuaranteeSnapshot => this.#shown;

  /** Starts the checker. Returns a function that stops it. */
  connect(): () => void {
    this.#checker = openGuaranteeChecker();
    [this.#next, this.#traceIndexes, this.#checkedCount, this.#requestedAtMs] = [0, [], 0, undefined];
    this.#unsent = [];
    const stops = [
      // While the lab is paused, new events come from manual steps, so check them at once.
      this.#lab.trace.subscribe(() => (this.#isPlaying() ? this.#scheduleBatch(BATCH_PAUSE_MS) : this.#onSeek())),
      // During playback a result may lag, but once the cluster stops a lagging result must be marked stale.
      this.#lab.on('status', () => {
        if (!this.#isPlaying() && this.#isStale(this.#checkedCount)) this.#onSeek();
      }),
      useUiStore.subscribe((now, before) => {
        if (now.viewPosition !== before.viewPosition) this.#onSeek();
      }),
    ];
    this.#scheduleBatch(BATCH_PAUSE_MS);
    return () => {
      for (const stop of stops) stop();
      this.#shutDown(undefined);
    };
  }

  #scheduleBatch(ms: number): void {
    if (this.#checker !== undefined) this.#timer ??= setTimeout(() => this.#processBatch(), ms);
  }

  #processBatch(): void {
    this.#timer = undefined;
    // Which session is the last one shows only at the end of a replay.
    if (replayProgressOf(this.#lab) !== undefined) {
      this.#scheduleBatch(STALE_POLL_MS);
      return;
    }

    this.#scanBatch();
    if (this.#checker === undefined) return;
    if (this.#checkedCount > 0 && !this.#shown.stale && this.#isStale(this.#checkedCount))
      this.#publish({ ...this.#shown, stale: true });
    if (this.#next < this.#lab.trace.length) this.#scheduleBatch(BATCH_PAUSE_MS);
    if (this.#requestedAtMs !== undefined) return; // the loop resumes when the result arrives
    const cooldownMs = this.#cooldownUntilMs - performance.now();
    if (cooldownMs > 0) this.#scheduleBatch(Math.min(cooldownMs, STALE_POLL_MS));
    else this.#requestCheck();
  }

  #scanBatch(): void {
    const { trace } = this.#lab;
    this.#next = Math.max(this.#next, trace.sessionStart);
    // A large cluster's older history lacks the anti-entropy rounds from which the checks estimate when a repair is due.
    const first = isLargeCluster(this.#lab.config.nodes.length) ? trace.completeFrom : trace.firstIndex;
    const isAtStart = this.#next === trace.sessionStart && trace.length > 0;
    if (trace.isPartialCopy || first > this.#next || (isAtStart && trace.eventAt(this.#next)?.kind !== 'LabOpened')) {
      this.#shutDown(NO_BEGINNING);
      return;
    }
    const end = Math.min(trace.length, this.#next + BATCH_SIZE);
    for (; this.#next < end; this.#next = trace.nextIndex(this.#next)) {
      const event = trace.eventAt(this.#next);
      if (event === undefined || !affectsGuarantees(event)) continue;
      this.#unsent.push(event);
      this.#traceIndexes.push(this.#next + 1);
    }
    if (this.#traceIndexes.length > MAX_CHECKED_EVENTS) this.#shutDown(TOO_LONG);
    else if (this.#unsent.length >= BATCH_SIZE / 2) this.#sendEvents();
  }

  #sendEvents(): void {
    if (this.#unsent.length > 0) this.#checker?.call('take', this.#unsent).catch(this.#createFailureHandler());
    this.#unsent = [];
  }

  #requestCheck(): void {
    const shown = traceIndexOf(this.#lab, useUiStore.getState().viewPosition);
    // During playback, check only the events scanned so far, because the trace can grow faster than it is scanned.
    const index = this.#isPlaying() ? Math.min(shown, this.#next) : shown;
    if (index > this.#next) return;
    const count = countUpTo(this.#traceIndexes, index);
    if (count === 0) {
      this.#checkedCount = 0;
      const { firstIndex, sessionStart } = this.#lab.trace;
      this.#publish(firstIndex < sessionStart ? { ...EMPTY_SNAPSHOT, without: EARLIER } : EMPTY_SNAPSHOT);
      return;
    }
    if (count === this.#checkedCount) {
      const stale = this.#isStale(count);
      if (stale !== this.#shown.stale) this.#publish({ ...this.#shown, stale });
      return;
    }
    this.#sendEvents();
    this.#requestedAtMs = performance.now();
    this.#checker
      ?.call('check', count)
      .then((guarantees) => this.#onResult(count, guarantees), this.#createFailureHandler());
  }

  /** Returns an error handler that replaces the guarantees with the error. It ignores errors from an earlier worker. */
  #createFailureHandler(): (thrown: unknown) => void {
    const checker = this.#checker;
    return (thrown) =>
      checker === this.#checker && this.#shutDown(`Guarantees are not being checked. ${thrownMessage(thrown)}`);
  }

  #onResult(count: number, guarantees: readonly GuaranteeState[]): void {
    const nowMs = performance.now();
    // The first check includes the worker's start-up, so its duration says nothing about the next one.
    const tookMs = this.#checkedCount === 0 ? 0 : nowMs - (this.#requestedAtMs ?? nowMs);
    this.#cooldownUntilMs = nowMs + Math.max(MIN_COOLDOWN_MS, COOLDOWN_FACTOR * tookMs);
    this.#requestedAtMs = undefined;
    this.#checkedCount = count;
    const stale = this.#isStale(count);
    if (stale && !this.#isPlaying()) this.#cooldownUntilMs = 0;
    this.#publish({ guarantees, stale });
    this.#scheduleBatch(0);
  }

  /** Whether results for the first `count` sent events are out of date. Playback tolerates `MAX_LAG_US` of lag. */
  #isStale(count: number): boolean {
    const { trace } = this.#lab;
    const index = traceIndexOf(this.#lab, useUiStore.getState().viewPosition);
    if (index <= this.#next && countUpTo(this.#traceIndexes, index) === count) return false;
    if (useUiStore.getState().viewPosition === 'live' && this.#lab.status().transport === 'on-demand') return true;
    const timeOfEventBefore = (place: number): number => trace.eventAt(place - 1)?.at ?? 0;
    return (
      !this.#isPlaying() ||
      timeOfEventBefore(index) - timeOfEventBefore(this.#traceIndexes[count - 1] ?? 0) > MAX_LAG_US
    );
  }

  /** Marks the results stale and skips the cooldown, so that the new playhead position is checked at once. */
  #onSeek(): void {
    const { viewPosition } = useUiStore.getState();
    if (this.#checker === undefined || (viewPosition !== 'live' && viewPosition.playing === true)) return;
    this.#cooldownUntilMs = 0;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#publish({ ...this.#shown, stale: true });
    this.#scheduleBatch(0);
  }

  /** Whether the displayed time is advancing, live or in replay. */
  #isPlaying(): boolean {
    const { viewPosition } = useUiStore.getState();
    return viewPosition === 'live' ? this.#lab.status().transport !== 'paused' : viewPosition.playing === true;
  }

  #publish(shown: GuaranteeSnapshot): void {
    this.#shown = shown;
    for (const listener of this.#listeners) listener();
  }

  #shutDown(without: string | undefined): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#checker?.terminate();
    this.#checker = undefined;
    this.#publish(without === undefined ? EMPTY_SNAPSHOT : { ...EMPTY_SNAPSHOT, without });
  }
}
