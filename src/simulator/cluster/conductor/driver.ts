// The loop that advances lab time. Each iteration runs queued calls, notifies listeners and resolves finished goals
// (calls that wait for a condition). It then runs at full speed towards a goal, plays at wall-clock pace, or sleeps.

import { haveEqualFields } from '#base/collections.ts';
import { addTime, type LabTime, labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { isPromise, type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import type { WallClock } from '../wall-clock';
import { isAutoSpeed } from '../wire/auto-speed';
import type { ConductorListeners, ConductorState } from './conductor-api';
import { LabHealth, toLabError } from './lab-health';
import type { ClusterRun } from './run/cluster-run';
import { type Goal, Goals } from './scheduling/goals';
import { NarratedPace, type Narration } from './scheduling/narrated-pace';
import { labSecondsPerWallSecond, Pacer, RepetitionSpeedup, type Speed } from './scheduling/pacer';
import { PendingCalls } from './scheduling/pending-calls';

/** How long to simulate, in wall-clock time, before yielding to the event loop. */
const SLICE_MS = 10;
/** The shortest interval between playback updates, about one frame. Used while a request or repair is in progress. */
const MIN_TICK_MS = 16;
/** The longest interval between playback updates. The page interpolates between updates. */
const MAX_TICK_MS = 125;
/**
 * Replaces `SLICE_MS` for nodes in workers, while playback updates are `MAX_TICK_MS` apart. Waiting for a worker already
 * frees the event loop, and each further slice would cost the page an update.
 */
const WORKERS_SLICE_MS = MAX_TICK_MS;
/** Maximum lab time to simulate before yielding to the event loop. Each such slice ends at a multiple of this value. */
const MAX_SLICE_US = 1_000_000;
/** How long `close` waits for the journal to finish writing. */
const JOURNAL_CLOSE_TIMEOUT_MS = 3000;

export interface DriverPorts {
  readonly run: ClusterRun;
  readonly listeners: ConductorListeners;
  readonly clock: WallClock;
  readonly stallAfterMs: number;
}

export class Driver {
  readonly run: ClusterRun;
  readonly #ports: DriverPorts;
  readonly #health: LabHealth;
  readonly #calls = new PendingCalls();
  readonly #goals = new Goals();
  #transport: ConductorState['transport'] = 'on-demand';
  #speed: Speed = 'auto';
  /** The current playback rate, in lab seconds per wall-clock second. */
  #pace = 0;
  #pacer: Pacer;
  readonly #speedup = new RepetitionSpeedup();
  readonly narrated = new NarratedPace();
  /** The number of finished requests at the last update of `#speedup`. */
  #seenRequests = 0;
  #yieldedAtMs = Number.NEGATIVE_INFINITY;
  #reportedState: ConductorState | undefined;
  #wake: () => void = () => {};

  constructor(ports: DriverPorts) {
    const { run, clock, stallAfterMs } = ports;
    this.run = run;
    this.#ports = ports;
    this.#pacer = new Pacer(clock.nowMs());
    const onStall = (): void => void this.#reportState();
    this.#health = new LabHealth({ clock, stallAfterMs, awaited: () => run.awaited, onStall });
  }

  get transport(): ConductorState['transport'] {
    return this.#transport;
  }

  get speed(): Speed {
    return this.#speed;
  }

  state(): ConductorState {
    const { phase, problem } = this.#health;
    const pace = this.#transport === 'playing' ? this.#pace : 0;
    const { now, unsaved } = this.run;
    return { phase, problem, transport: this.#transport, speed: this.#speed, pace, now, unsaved };
  }

  /** Starts the nodes, then the loop. Rejects when the lab cannot be opened. */
  async startNodesAndLoop(): Promise<void> {
    try {
      await this.#health.watchForStall(this.run.open());
      await this.#notifyListeners();
    } catch (thrown) {
      await this.#shutDown('failed', toLabError(thrown));
      throw thrown;
    }
    void this.#loop();
  }

  /**
   * Runs `check`, then `work`, while no node is processing events. An error from `check` rejects only this call; an
   * error from `work` fails the whole lab.
   */
  runBetweenWindows<T>(work: () => MaybePromise<T>, check: () => MaybePromise<void> = () => {}): Promise<T> {
    if (this.#health.endError !== undefined) return Promise.reject(this.#health.endError);
    const result = this.#calls.add(check, () => this.#health.watchForStall(work()));
    this.#wake();
    return result;
  }

  /** Resolves to whether the goal was met by its time limit. */
  runUntilGoal(goal: Goal): Promise<boolean> {
    if (this.#health.endError !== undefined) return Promise.reject(this.#health.endError);
    const result = this.#goals.add(goal);
    this.#wake();
    return result;
  }

  play(speed: Speed): void {
    if (this.#transport !== 'playing') this.#pacer = new Pacer(this.#ports.clock.nowMs());
    this.#transport = 'playing';
    this.#speed = speed;
  }

  pause(): void {
    this.#transport = 'paused';
  }

  setSpeed(speed: Speed): void {
    this.#speed = speed;
  }

  narrate(narration: Narration | undefined): void {
    const nowMs = this.#ports.clock.nowMs();
    // With the allowance that is left of a hurry, the lab would run on before the action's command arrives.
    if (narration?.waitingId !== this.narrated.waitingId) this.#pacer = new Pacer(nowMs);
    this.narrated.set(narration, nowMs);
    this.#wake();
  }

  async close(): Promise<void> {
    if (this.#health.phase === 'closed') return;
    await this.#shutDown('closed', new LabError('closed', 'This lab is closed. Create a new one.'));
  }

  async #loop(): Promise<void> {
    try {
      while (this.#health.endError === undefined) {
        await this.#calls.runAll(() => this.#notifyListeners());
        this.#goals.resolveEndedGoals(this.run.now);
        if (this.#calls.count > 0) continue;
        const goal = this.#goals.earliestClockDrivingLimit();
        if (goal !== undefined) await this.#runUnpaced(goal);
        else if (this.#transport === 'playing') await this.#playOneSlice();
        else await this.#sleep(undefined);
      }
    } catch (thrown) {
      if (this.#health.endError === undefined) await this.#shutDown('failed', toLabError(thrown));
    }
  }

  async #runUnpaced(limit: LabTime): Promise<void> {
    const hasAnyGoalEnded = (): boolean => this.#goals.hasEndedGoal(this.run.now);
    await this.#health.watchForStall(runSteps(this.#runSlice(limit, hasAnyGoalEnded)));
    await this.#notifyListeners();

    // An idle cluster simulates a slice in less time than a turn of the event loop and a page update take.
    const { clock } = this.#ports;
    if (hasAnyGoalEnded() || clock.nowMs() - this.#yieldedAtMs < SLICE_MS) return;
    await clock.yieldToEventLoop();
    this.#yieldedAtMs = clock.nowMs();
  }

  async #playOneSlice(): Promise<void> {
    const { clock } = this.#ports;
    const { run } = this;
    const { now: from, closedRequests } = run;
    const startedMs = clock.nowMs();
    const isAuto = isAutoSpeed(this.#speed);
    const isNarrated = isAuto || this.narrated.hurries;
    const narrated = isNarrated && this.#goals.count === 0 ? this.narrated : undefined; // never delays a caller
    const waitMs = narrated?.waitMs(startedMs) ?? 0;
    if (waitMs > 0) return this.#sleep(waitMs);
    const speedup = this.#speedup.updateMultiplier(startedMs, closedRequests - this.#seenRequests);
    this.#seenRequests = closedRequests;
    const choosePace = () =>
      labSecondsPerWallSecond(this.#speed, narrated?.adjustScene(run.scene) ?? run.scene, speedup);
    const chosen = choosePace();
    const { pace = chosen, limit = Number.POSITIVE_INFINITY } =
      narrated?.adjust(chosen, from, run.nextAt, startedMs) ?? {};
    const unpaced = pace === Number.POSITIVE_INFINITY;
    if (!unpaced) this.#pace = pace;
    const allowed = addTime(from, unpaced ? MAX_SLICE_US : this.#pacer.refillAllowance(startedMs, pace));
    const mustStop = (): boolean =>
      (isAuto && choosePace() !== chosen) || narrated?.lastStop(run.untakenEvents) !== undefined;
    const workersSliceMs = this.#playbackDelayMs(pace) === MAX_TICK_MS ? WORKERS_SLICE_MS : SLICE_MS;
    const slice = this.#runSlice(labTime(Math.min(allowed, limit)), mustStop, narrated, workersSliceMs);
    const hadMore = await this.#health.watchForStall(runSteps(slice));
    const ranUs = this.run.now - from;
    if (unpaced) this.#pace = ranUs / 1000 / Math.max(0.001, clock.nowMs() - startedMs);
    else this.#pacer.spend(ranUs);
    await this.#notifyListeners();
    if (this.#calls.count > 0) return;

    const overrunMs = clock.nowMs() - startedMs - SLICE_MS;
    const isHurrying = hadMore && ranUs > 0 && narrated?.hurries === true;
    if (hadMore && (unpaced || overrunMs >= 0)) await clock.yieldToEventLoop();
    else if (!isHurrying)
      await this.#sleep(Math.max(MIN_TICK_MS, this.#playbackDelayMs(pace) - Math.max(0, overrunMs)));
  }

  #playbackDelayMs(pace: number): number {
    const { scene, nextAt, now } = this.run;
    if (pace === Number.POSITIVE_INFINITY) return MIN_TICK_MS;
    if (pace === 0 || (!scene.busy && scene.followedMs === undefined)) return MAX_TICK_MS;
    return Math.min(MAX_TICK_MS, Math.max(MIN_TICK_MS, (nextAt - now) / 1000 / pace));
  }

  // Simulates one time slice, up to lab time `limit` at most. Returns false if no events remain in that slice.
  *#runSlice(
    limit: LabTime,
    mustStop: () => boolean,
    narrated?: NarratedPace,
    workersSliceMs = SLICE_MS,
  ): Steps<boolean> {
    const { clock } = this.#ports;
    const startedMs = clock.nowMs();
    // End slices at fixed lab-time boundaries, so that the lab time at which a wait ends is independent of CPU speed.
    const sliceEnd = (Math.floor(this.run.now / MAX_SLICE_US) + 1) * MAX_SLICE_US;
    const end = labTime(Math.min(limit, sliceEnd));
    let sliceMs = SLICE_MS;
    for (;;) {
      const windowEnd = narrated === undefined ? end : labTime(Math.min(end, narrated.windowEnd(this.run.nextAt)));
      const advancing = this.run.advance(windowEnd);
      if (isPromise(advancing)) sliceMs = workersSliceMs;
      const more = (isPromise(advancing) ? yield* wait(advancing) : advancing) || windowEnd < end;
      if (!more || mustStop() || this.#calls.count > 0 || this.#health.endError !== undefined) return more;
      if (clock.nowMs() - startedMs >= sliceMs) return more;
    }
  }

  // Flushes the journal first, so that listeners never see anything that a browser crash could undo.
  async #notifyListeners(): Promise<void> {
    const { events: onEvents, replies: onReplies } = this.#ports.listeners;
    const settled = this.run.flushJournal();
    if (isPromise(settled)) await this.#health.watchForStall(settled);
    const events = this.run.takeEvents();
    const replies = this.run.takeReplies();
    this.narrated.noteSent(events, this.#ports.clock.nowMs());
    if (events.length > 0) await onEvents(events);
    if (replies.length > 0) await onReplies(replies);
    await this.#reportState();
  }

  async #reportState(): Promise<void> {
    const state = this.state();
    if (this.#reportedState !== undefined && haveEqualFields(this.#reportedState, state)) return;
    this.#reportedState = state;
    await this.#ports.listeners.status(state);
  }

  #sleep(atMostMs: number | undefined): Promise<void> {
    return new Promise((resolve) => {
      const cancel = atMostMs === undefined ? () => {} : this.#ports.clock.after(atMostMs, resolve);
      this.#wake = () => {
        cancel();
        resolve();
      };
    });
  }

  async #shutDown(phase: 'failed' | 'closed', error: LabError): Promise<void> {
    this.#health.end(phase, error);
    this.#calls.rejectAll(error);
    this.#goals.rejectAll(error);
    this.#wake();
    await this.run.executor.close();
    await this.#closeJournal(phase === 'closed');
    await this.#reportState();
  }

  async #closeJournal(isHealthy: boolean): Promise<void> {
    const closing = this.run.closeJournal(isHealthy);
    if (!isPromise(closing)) return;
    await new Promise<void>((resolve) => {
      const cancel = this.#ports.clock.after(JOURNAL_CLOSE_TIMEOUT_MS, resolve);
      void closing.then(() => {
        cancel();
        resolve();
      });
    });
  }
}
