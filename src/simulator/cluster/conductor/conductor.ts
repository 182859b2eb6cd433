// The conductor is the simulation's control API. ClusterRun decides what happens, and Driver decides when the clock
// advances. All arguments and results are plain data, so that the conductor can run in a worker.

import { assert } from '#base/assert.ts';
import { addTime, type LabTime, labTime, type NodeId, type RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Inspected, Query } from '../wire/inspection';
import type { Command, LoggedCommand } from './commands/command';
import type {
  ConductorListeners,
  ConductorPorts,
  ConductorState,
  OpenedSession,
  OpenOptions,
  RequestStage,
  RewindSource,
  SessionDisks,
  WakeConditions,
} from './conductor-api';
import { loadDiskImageModule } from './disk-images/lazy-disk-image';
import { Driver } from './driver';
import { MAX_LOG_BYTES } from './journal/journal';
import { openSession } from './open-session';
import type { ReplaySession } from './replay/replay-sessions';
import type { Rewinder } from './rewind';
import { ClusterRun } from './run/cluster-run';
import type { Goal } from './scheduling/goals';
import type { Narration } from './scheduling/narrated-pace';
import type { Speed } from './scheduling/pacer';

const DEFAULT_STALL_MS = 10_000;
/** Lab time after which an unfinished request counts as stuck. */
const STUCK_AFTER_US = 3_600_000_000;

export class Conductor {
  readonly #ports: ConductorPorts;
  #opened: Driver | undefined;
  #startDisks: SessionDisks | undefined;
  /** Set until a rewind is committed. */
  #rewinder: Rewinder | undefined;

  constructor(ports: ConductorPorts) {
    this.#ports = ports;
  }

  /** Starts every node. Call it once, and wait for it. Rejects with a LabError when the lab cannot be opened. */
  async open(options: OpenOptions, listeners: ConductorListeners): Promise<OpenedSession> {
    if (this.#opened !== undefined) throw new LabError('already-open', 'This conductor is already running a cluster.');
    const onHistory = options.withHistory === true ? listeners.history : undefined;
    this.#rewinder = options.rewind && new (await import('./rewind')).Rewinder(options, options.rewind, this.#ports);
    const setup = this.#rewinder?.open() ?? openSession(options, this.#ports, onHistory);
    const { opened, run, executor, startDisks } = await setup;
    this.#startDisks = startDisks;

    const { clock, stallAfterMs = DEFAULT_STALL_MS } = this.#ports;
    this.#opened = new Driver({
      run: new ClusterRun({ ...run, traceBacklog: options.traceBacklog }, executor, options.log),
      listeners,
      clock,
      stallAfterMs,
    });
    await this.#opened.startNodesAndLoop();
    return opened;
  }

  /**
   * Applies the commands in order, before any other event at the current lab time. If one is invalid, none is applied.
   */
  submit(commands: readonly Command[]): Promise<readonly LoggedCommand[]> {
    const { run } = this.#driver;
    const apply = () => {
      this.#driver.narrated.skipAhead();
      return run.apply(commands);
    };
    return this.#driver.runBetweenWindows(apply, () => run.checkCanApply(commands));
  }

  /** Runs all events before `time` at full speed, whether the lab is playing or paused. */
  runUntil(time: LabTime, wakeConditions?: WakeConditions): Promise<boolean> {
    return this.#runUntilGoalOrWake({ limit: time, drivesClock: () => true, isMet: () => false }, wakeConditions);
  }

  /**
   * Runs until one of the `answered` requests has a response, or until lab time `at`. Rejects with LabError `paused` if
   * only a paused node could respond.
   */
  async runToMoment({ answered, at }: WakeConditions): Promise<void> {
    const { run } = this.#driver;
    const isAnswered = (request: RequestId): boolean => run.isAnswered(request);
    const stuckRequest = (): RequestId | undefined =>
      at === undefined && answered.every((request) => run.blockingPausedNode(request) !== undefined)
        ? answered[0]
        : undefined;
    await this.#driver.runUntilGoal({
      limit: at ?? addTime(run.now, STUCK_AFTER_US),
      drivesClock: () => true,
      isMet: () => answered.some(isAnswered) || stuckRequest() !== undefined,
    });
    const waiting = answered.some(isAnswered) ? undefined : stuckRequest();
    if (waiting !== undefined) throw pausedError(waiting, run.blockingPausedNode(waiting));
    if (at === undefined && !answered.some(isAnswered)) throw stuckError(answered);
  }

  /**
   * Waits until every request has reached `stage`. In on-demand mode this advances the clock, and rejects with LabError
   * `paused` if a request is blocked on a paused node. In other modes something else must advance the clock.
   */
  async runUntilDone(
    requests: readonly RequestId[],
    stage: RequestStage = 'closed',
    wakeConditions?: WakeConditions,
  ): Promise<boolean> {
    const driver = this.#driver;
    const { run } = driver;
    const isDone = (request: RequestId): boolean =>
      stage === 'closed' ? !run.isOpen(request) : run.isAnswered(request);
    const drivesClock = (): boolean => driver.transport === 'on-demand';
    // If another script will wake up later, it may resume a paused node, so a request waiting there is not stuck.
    const isStuck = (request: RequestId): boolean =>
      drivesClock() && wakeConditions?.at === undefined && run.blockingPausedNode(request) !== undefined;
    const limit = addTime(run.now, STUCK_AFTER_US);
    const isMet = (): boolean => requests.every((request) => isDone(request) || isStuck(request));
    if (!(await this.#runUntilGoalOrWake({ limit, drivesClock, isMet }, wakeConditions))) return false;
    const stuck = requests.find((request) => !isDone(request) && isStuck(request));
    if (stuck !== undefined) throw pausedError(stuck, run.blockingPausedNode(stuck));
    if (!isMet()) throw stuckError(requests);
    return true;
  }

  /**
   * Waits until the cluster is idle: only gossip remains, and no stored hint can be delivered. Advances the clock
   * unless the lab is playing. Returns descriptions of the work still pending at `limit`, or false if a wake condition
   * is met first.
   */
  async runUntilIdle(limit: LabTime, wakeConditions?: WakeConditions): Promise<readonly string[] | false> {
    const driver = this.#driver;
    const { run } = driver;
    const drivesClock = (): boolean => driver.transport !== 'playing';
    let idle = false;
    const isMet = (): boolean => {
      idle = run.idle;
      return idle;
    };
    if (!(await this.#runUntilGoalOrWake({ limit, drivesClock, isMet }, wakeConditions))) return false;
    return idle ? [] : run.pendingWorkDescriptions();
  }

  /** Runs exactly the next event. Returns false if no event is scheduled. */
  step(): Promise<boolean> {
    const { run } = this.#driver;
    return this.#driver.runBetweenWindows(() => run.step());
  }

  /** Makes lab time follow the wall clock at the given speed. */
  play(speed: Speed = this.#driver.speed): Promise<void> {
    return this.#driver.runBetweenWindows(
      () => this.#driver.play(speed),
      () => checkSpeed(speed),
    );
  }

  pause(): Promise<void> {
    return this.#driver.runBetweenWindows(() => this.#driver.pause());
  }

  /** Paces the `auto` speed to the page's captions, or stops doing so. */
  narrate(narration: Narration | undefined): void {
    this.#driver.narrate(narration);
  }

  setSpeed(speed: Speed): Promise<void> {
    return this.#driver.runBetweenWindows(
      () => this.#driver.setSpeed(speed),
      () => checkSpeed(speed),
    );
  }

  /**
   * Exports a node's durable data as a zipped LevelDB directory, even if the node is down. Rejects if it is unreadable.
   */
  async exportDisk(node: NodeId): Promise<Uint8Array> {
    const { run } = this.#driver;
    const files = await this.#readBetweenWindows(async () => {
      run.checkNode(node);
      return run.executor.exportDisk(node);
    });
    const { packDisk } = await loadDiskImageModule();
    return packDisk(files);
  }

  /** Answers a read-only query while no node is processing events. */
  async inspect(query: Query): Promise<Inspected<Query>> {
    const { run } = this.#driver;
    return this.#readBetweenWindows(async () => ({ at: run.now, result: await run.inspect(query) }));
  }

  state(): ConductorState {
    return this.#driver.state();
  }

  /** The time at which the cluster should resume if the page is reloaded now. */
  resumeAt(): LabTime {
    return this.#driver.run.resumeAt;
  }

  /** Returns the hex SHA-256 of the trace so far (one JSON line per event), without `ForeignMessageIgnored` events. */
  hash(): string {
    return this.#driver.run.hash();
  }

  commandLog(): readonly LoggedCommand[] {
    return this.#driver.run.log;
  }

  /** Returns the saved log of every session (page load), or undefined if it is incomplete or exceeds `maxBytes`. */
  async sessions(maxBytes: number): Promise<readonly ReplaySession[] | undefined> {
    return this.#driver.run.readLoggedSessions(maxBytes);
  }

  /** Returns undefined if the log is incomplete. Throws a LabError with the reason if none could be started. */
  async rewindSource(): Promise<RewindSource | undefined> {
    const { run } = this.#driver;
    const sessions = await run.readLoggedSessions(MAX_LOG_BYTES);
    return sessions && { sessions, startDisks: this.#startDisks, hashes: run.hashesBeforeCommands };
  }

  /** Replays the rewind that the conductor was opened with. If this rejects, the stored cluster is unchanged. */
  async prepareRewind(): Promise<void> {
    assert(this.#rewinder !== undefined, 'the conductor must have been opened with a rewind');
    await this.#rewinder.prepare(this.#driver);
  }

  /** Replaces the stored cluster. If this rejects, the lab has failed, and storage has the old state or the new one. */
  async commitRewind(): Promise<void> {
    const rewinder = this.#rewinder;
    assert(rewinder !== undefined, 'the conductor must have been opened with a rewind');
    this.#rewinder = undefined;
    await this.#driver.runBetweenWindows(() => rewinder.commit(this.#driver.run));
  }

  /** Stops every node. Pending calls are rejected with LabError `closed`. */
  async close(): Promise<void> {
    await this.#opened?.close();
  }

  /** A failure, such as an unreadable disk, rejects only this call and does not fail the lab. */
  async #readBetweenWindows<T>(read: () => Promise<T>): Promise<T> {
    const [outcome] = await this.#driver.runBetweenWindows(() => Promise.allSettled([read()]));
    if (outcome.status === 'rejected') throw outcome.reason;
    return outcome.value;
  }

  /** Returns true when the goal is met or times out, and false if a wake condition is met first. */
  async #runUntilGoalOrWake(goal: Goal, wakeConditions: WakeConditions | undefined): Promise<boolean> {
    const driver = this.#driver;
    if (wakeConditions === undefined) {
      await driver.runUntilGoal(goal);
      return true;
    }
    const { answered, at = goal.limit } = wakeConditions;
    let met = false;
    const isMet = (): boolean => {
      met = goal.isMet();
      return met || answered.some((request) => driver.run.isAnswered(request));
    };
    const stoppedEarly = await driver.runUntilGoal({ ...goal, limit: labTime(Math.min(goal.limit, at)), isMet });
    return met || (!stoppedEarly && goal.limit <= at);
  }

  get #driver(): Driver {
    if (this.#opened === undefined) throw new LabError('not-open', 'Open the lab first.');
    return this.#opened;
  }
}

const pausedError = (request: RequestId, node: NodeId | undefined): LabError =>
  new LabError('paused', `${request} is waiting for ${node}, which is paused: resume it.`);

const stuckError = (requests: readonly RequestId[]): LabError =>
  new LabError('stuck', `${requests.join(', ')} did not finish within an hour of lab time.`);

function checkSpeed(speed: Speed): void {
  if (typeof speed === 'number' && !(speed > 0 && speed <= 10_000)) {
    throw new LabError(
      'bad-speed',
      `The speed is ${speed}; it must be more than 0 and at most 10000, or 'auto' or 'max'.`,
    );
  }
}
