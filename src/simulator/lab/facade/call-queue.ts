// Sends the façade's calls to the conductor. These invariants make a program's trace independent of machine speed:
//
// 1. Calls run one at a time, in the order in which they were made.
// 2. A call resolves only after the page or program has received every event that it caused.
// 3. Commands submitted in one tick share one lab time, and requests awaited in one tick share one run of the clock.
// 4. In on-demand mode, lab time advances only while a result is awaited (awaited-promise.ts) or a client program waits.
// 5. Responses are held while the clock runs, and delivered in trace order when it stops. A playing lab delivers them as
//    they arrive.
// 6. The clock stops whenever a client program can resume, and continues once all are blocked (client-programs.ts).
//
// The conductor has its own call queue, but that one only stops a call from interrupting a batch of simulated events.

import { type LabTime, labTime, type RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Command, Link, LoggedCommand, RequestCommand } from '../../cluster/conductor/commands/command';
import { LinkInterner } from '../../cluster/conductor/commands/link-interner';
import type { WakeConditions } from '../../cluster/conductor/conductor-api';
import { realClock } from '../../cluster/wall-clock';
import type { CallName, CallResult, ConductorPort, FeedPosition } from '../conductor-client/conductor-port';
import type { ClientPrograms } from './client-programs';
import type { PendingOperations } from './pending-operations';

const SECOND_US = 1_000_000;

type Work = (port: ConductorPort) => Promise<CallResult<CallName>>;
type RunName = 'runUntil' | 'runUntilDone' | 'runUntilIdle';
/** Advances the clock towards a target. Its result is `false` if it stopped early to resume a client program. */
type Run<Name extends RunName> = (
  port: ConductorPort,
  moments: WakeConditions | undefined,
) => Promise<CallResult<Name>>;
type RunResult<Name extends RunName> = Exclude<CallResult<Name>['value'], false>;

export interface CallQueuePorts {
  /** Returns the connection to the conductor. Throws LabError `closed` after the lab is closed. */
  readonly port: () => ConductorPort;
  readonly now: () => LabTime;
  readonly isOnDemand: () => boolean;
  /** True if a caller awaits a response that is delivered only when the clock stops. */
  readonly hasHeldCallers: () => boolean;
  readonly operations: PendingOperations;
  readonly programs: ClientPrograms;
  /** Called when a call begins to wait for the earlier ones. */
  readonly onCall: () => void;
  /** Called after commands are appended to the log, which can be after their events were emitted. */
  readonly onLogged: () => void;
  /** Rejects the given requests and loads, which will never complete. */
  readonly abandon: (reason: unknown, requests: Iterable<RequestId>) => void;
}

interface Batch {
  readonly commands: Command[];
  /** The error for each rejected command. */
  readonly refusals: Map<Command, unknown>;
}

export class CallQueue {
  readonly progress = new FeedProgress();
  readonly log: LoggedCommand[] = [];
  readonly #links = new LinkInterner();
  /** Returns the reason a command is not allowed, or undefined if it is allowed. */
  refusalOf: (command: Command) => string | undefined = () => undefined;
  /** Resolves when the last queued call settles; never rejects. */
  #last: Promise<unknown> = Promise.resolve();
  /** Commands submitted in the same tick form one batch and share one lab time. */
  #batch: (Batch & { readonly done: Promise<void> }) | undefined;
  /** The batches whose events may not be in the trace yet. */
  readonly #unapplied = new Set<Batch>();
  /** Requests awaited in the same tick, which share one run of the clock. */
  #awaited: Set<RequestId> | undefined;
  /** Number of unfinished calls that advance the clock. */
  #runs = 0;
  #runsForPrograms = false;

  constructor(private readonly ports: CallQueuePorts) {}

  /** True while a call that advances the clock is running or queued. */
  get isRunning(): boolean {
    return this.#runs > 0;
  }

  call(work: Work): Promise<void> {
    this.ports.onCall();
    return this.callEventually(work);
  }

  /** Like `call`, for work that is no reason to hurry the earlier calls. */
  callEventually(work: Work): Promise<void> {
    return this.#enqueue(work).then(() => undefined);
  }

  /** Queues a call and returns the conductor's result. */
  query<Name extends CallName>(
    work: (port: ConductorPort) => Promise<CallResult<Name>>,
  ): Promise<CallResult<Name>['value']> {
    this.ports.onCall();
    return this.#enqueue(work).then(({ value }) => value);
  }

  /** Like `query`, but later calls do not wait for this one to finish. */
  async queryNonBlocking<Name extends CallName>(
    work: (port: ConductorPort) => Promise<CallResult<Name>>,
  ): Promise<CallResult<Name>['value']> {
    this.ports.onCall();
    await this.#last;
    const { value, part } = await work(this.ports.port());
    await this.progress.waitForPosition(part);
    if (!this.isRunning) this.ports.programs.wake(this.ports.now());
    return value;
  }

  submit(command: Command): Promise<void> {
    const refusal = this.refusalOf(command);
    if (refusal !== undefined) return Promise.reject(new LabError('not-allowed', refusal));
    if (this.#batch === undefined) {
      const batch: Batch = { commands: [], refusals: new Map() };
      const done = this.call((port) => {
        if (this.#batch?.commands === batch.commands) this.#batch = undefined;
        return this.#sendBatchWithRetry(port, batch);
      });
      this.#batch = { ...batch, done };

      const forget = () => this.#unapplied.delete(batch);
      this.#unapplied.add(batch);
      done.then(forget, forget);
    }
    const { commands, refusals, done } = this.#batch;
    commands.push(command);
    const throwIfRejected = (refusal: unknown): void => {
      if (refusal !== undefined) throw refusal;
    };
    return done.then(
      () => throwIfRejected(refusals.get(command)),
      (thrown: unknown) => throwIfRejected(refusals.get(command) ?? thrown),
    );
  }

  /** Returns the links of each `Cut` that is queued, or that a replay may not have reached. */
  upcomingCuts(): readonly (readonly Link[])[] {
    const queued = [...this.#unapplied].flatMap(({ commands }) => commands);
    const logged = this.log.filter(({ at }) => at >= this.ports.now()).map(({ command }) => command);
    return [...queued, ...logged].filter((command) => command.kind === 'Cut').map(({ links }) => links);
  }

  /** Submits a named client's request. If the clock is advancing, the request is sent when the clock next stops. */
  submitForNamedClient(command: RequestCommand): Promise<void> {
    if (this.#runs === 0) return this.submit(command);
    this.ports.programs.enqueue(command);
    return Promise.resolve();
  }

  /** Advances lab time. Without named clients, responses are delivered at each whole lab second and at the end. */
  advanceClock<Name extends RunName>(run: Run<Name>): Promise<RunResult<Name>> {
    const { hasHeldCallers, now, programs } = this.ports;
    return this.#enqueueClockRun(async (port, moments) => {
      if (moments !== undefined || !hasHeldCallers()) return run(port, moments);
      const result = await run(port, { answered: [], at: labTime((Math.floor(now() / SECOND_US) + 1) * SECOND_US) });
      await this.progress.waitForPosition(result.part);
      programs.wake(now());
      await realClock.yieldToEventLoop(); // let resumed callers run before the clock advances or this call resolves
      return result;
    });
  }

  async #enqueueClockRun<Name extends RunName>(run: Run<Name>): Promise<RunResult<Name>> {
    this.#runs++;
    const value = await this.query(async (port) => {
      try {
        return await this.#advanceWithPrograms(port, run);
      } catch (thrown) {
        await this.#deliverArrivedResponses().catch(() => undefined); // this rejects if the lab has been closed
        throw thrown;
      } finally {
        this.#runs--;
        if (this.#runs === 0) this.#submitQueuedRequests();
      }
    });
    return value as RunResult<Name>;
  }

  /** In on-demand mode, runs the clock until every request or load awaited in this tick has completed. */
  runUntilCompleted(request: RequestId): void {
    if (this.#awaited !== undefined) {
      this.#awaited.add(request);
      return;
    }
    const awaited = new Set([request]);
    const ran = this.#enqueueClockRun((port, moments) => {
      if (this.#awaited === awaited) this.#awaited = undefined;
      return port.call('runUntilDone', [...awaited], 'closed', moments);
    });
    this.#awaited = awaited;
    ran.catch((thrown: unknown) => this.ports.abandon(thrown, awaited));
  }

  /** In on-demand mode, keeps advancing the clock while a client program waits for a response or a timer. */
  async advanceWhileProgramsWait(): Promise<void> {
    const { programs, isOnDemand, operations } = this.ports;
    if (this.#runsForPrograms) return;
    this.#runsForPrograms = true;
    try {
      for (;;) {
        await this.settled();
        const { moments } = programs;
        if (!isOnDemand() || !programs.waiting || moments === undefined) return;
        await this.call((port) => port.call('runToMoment', moments));
      }
    } catch (thrown) {
      operations.abandon(thrown, operations.byName);
      programs.abandon(thrown);
    } finally {
      this.#runsForPrograms = false;
    }
  }

  async #advanceWithPrograms<Name extends RunName>(port: ConductorPort, run: Run<Name>): Promise<CallResult<Name>> {
    const { programs, now } = this.ports;
    for (;;) {
      if (programs.active) await this.#runPrograms(port);
      const result = await run(port, programs.moments);
      await this.progress.waitForPosition(result.part);
      programs.wake(now());
      if (result.value === false) continue;
      if (programs.active) await this.#runPrograms(port);
      return result;
    }
  }

  /** If advancing the clock fails, delivers the responses that arrived before the failure. */
  async #deliverArrivedResponses(): Promise<void> {
    const { port, programs, now } = this.ports;
    try {
      await this.progress.waitForPosition((await port().call('state')).part);
    } finally {
      programs.wake(now());
    }
  }

  /** Lets client programs run until they block, then submits their requests. */
  async #runPrograms(port: ConductorPort): Promise<void> {
    const { programs, operations } = this.ports;
    await realClock.yieldToEventLoop();
    const requests = programs.takeQueued();
    if (requests.length === 0) return;
    try {
      await this.#sendCommands(port, requests);
    } catch (thrown) {
      operations.abandon(
        thrown,
        requests.map(({ request }) => request.request),
      );
    }
  }

  /** Resolves when no call is pending, so every client program is waiting for lab time or has finished. */
  async settled(): Promise<void> {
    for (let last: unknown; last !== this.#last;) {
      last = this.#last;
      await last;
      await realClock.yieldToEventLoop();
    }
  }

  // Submits named clients' requests that were queued after the clock last stopped. Nothing else would send them.
  #submitQueuedRequests(): void {
    for (const command of this.ports.programs.takeQueued()) {
      const { request } = command.request;
      this.submit(command).catch((thrown: unknown) => this.ports.operations.abandon(thrown, [request]));
    }
  }

  /** The conductor rejects a batch as a whole. Each command is then retried alone, so only the invalid ones fail. */
  async #sendBatchWithRetry(port: ConductorPort, { commands, refusals }: Batch): Promise<CallResult<'submit'>> {
    try {
      return await this.#sendCommands(port, commands);
    } catch (thrown) {
      let result: CallResult<'submit'> | undefined;
      for (const command of commands.length === 1 ? [] : commands) {
        try {
          result = await this.#sendCommands(port, [command]);
        } catch (why) {
          refusals.set(command, why);
        }
      }
      if (result === undefined) throw thrown;
      return result;
    }
  }

  async #sendCommands(port: ConductorPort, commands: readonly Command[]): Promise<CallResult<'submit'>> {
    const result = await port.call('submit', commands);
    for (const { at, command } of result.value) this.log.push({ at, command: this.#links.intern(command) });
    this.ports.onLogged();
    return result;
  }

  #enqueue<Name extends CallName>(work: (port: ConductorPort) => Promise<CallResult<Name>>): Promise<CallResult<Name>> {
    this.#batch = undefined;
    this.#awaited = undefined;
    const { port, programs, now } = this.ports;
    const done = this.#last.then(async () => {
      const result = await work(port());
      await this.progress.waitForPosition(result.part);
      programs.wake(now());
      return result;
    });
    this.#last = done.catch(() => undefined);
    return done;
  }
}

interface Waiting {
  readonly part: FeedPosition;
  readonly resolve: () => void;
  readonly reject: (error: LabError) => void;
}

/** Lets a call wait until the façade has received the event feed up to a given part. */
class FeedProgress {
  #part: FeedPosition = 0;
  #waiting: Waiting[] = [];
  /** The error that ended the feed. */
  #ended: LabError | undefined;

  advance(part: FeedPosition): void {
    this.#part = part;
    const reached = this.#waiting.filter((one) => one.part <= part);
    this.#waiting = this.#waiting.filter((one) => one.part > part);
    for (const { resolve } of reached) resolve();
  }

  waitForPosition(part: FeedPosition): Promise<void> {
    if (this.#part >= part) return Promise.resolve();
    if (this.#ended !== undefined) return Promise.reject(this.#ended);
    return new Promise((resolve, reject) => {
      this.#waiting.push({ part, resolve, reject });
    });
  }

  /** Rejects all current and future waits for parts that have not arrived. */
  abandon(error: LabError): void {
    this.#ended = error;
    for (const { reject } of this.#waiting.splice(0)) reject(error);
  }
}
