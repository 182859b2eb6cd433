// One run of a cluster: drives lab time, faults and the command log. Nodes process events only within the windows of
// lab time that this class grants them.
//
// This is conservative parallel simulation (Chandy & Misra 1979). A window is no longer than the minimum link latency,
// so nodes need not synchronise within it. The trace depends only on the settings, seed and log, not on window
// boundaries.
//
// Events at the same instant run in this order: crashes from the previous µs, commands in submission order, automatic
// restarts, held and generated requests, messages due at dead nodes, then each node's events, by node number.

import { isLargeCluster } from '#base/cluster-size.ts';
import { addTime, type LabTime, labTime, type NodeId, type RequestId } from '#base/ids.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { reportLabTime } from '#base/time-meter.ts';
import { operationEnded } from '#store/protocol/operator/operation.ts';
import { CORRUPT } from '#store/storage/format/corruption.ts';
import { pacedLatencyMs, type Scene } from '../../wire/auto-speed';
import type { Executor } from '../../wire/executor';
import type { TimedReply } from '../../wire/grant';
import type { Query, ResultOf } from '../../wire/inspection';
import type { EventBody, LabEvent } from '../../wire/lab-event';
import { offsetAt } from '../../wire/node-clock';
import type { Command, LoggedCommand } from '../commands/command';
import { CommandLog } from '../commands/command-log';
import { inspectCluster } from '../inspection/inspect-cluster';
import type { ClusterSnapshot, HostSnapshot } from '../journal/cluster-snapshot';
import { type LoggedSession, readLog } from '../journal/journal-pages';
import { applyCommand, checkCommands, checkSavedCommands } from './apply-command';
import { ClusterState, captureSnapshot, type RunOptions } from './cluster-state';
import { runScheduledRestart, startNodes } from './lifecycle';
import { describePendingWork, hasPendingWork, isIdle } from './pending-work';
import { emitNodeAdded } from './ring-changes';
import { runWindow } from './window';

/** When choosing the `auto` playback speed, consider at most this many in-flight messages. */
const MAX_FOLLOWED_MESSAGES = 16;

/** The scene while the load generator runs. It keeps playback from slowing down for individual messages. */
const LOAD_SCENE: Scene = { followedMs: undefined, busy: false, unsettled: true };

/** Enough hex digits of a trace hash to detect a replay that differs. */
const KEPT_HASH_DIGITS = 16;

const DISK_CHANGING_COMMANDS: ReadonlySet<Command['kind']> = new Set(['Wipe', 'FlipBit', 'ImportDisk']);

/**
 * True for a failure that a replay would not reproduce, such as a full disk, or corruption without a `FlipBit` command.
 * The code `crash` means that the node's own code threw, which a replay does reproduce.
 */
function isExternalFailure(event: LabEvent, flips: number): boolean {
  if (event.kind !== 'NodeCrashed') return event.kind === 'DiskFull';
  return event.code === CORRUPT ? flips === 0 : event.code !== 'crash';
}

/** REQUIRES: method calls do not overlap; await each result before the next call. */
export class ClusterRun {
  readonly #state: ClusterState;
  readonly #log: CommandLog;
  /** For each command, the beginning of the trace hash just before it. Only a run with a journal keeps them. */
  readonly hashesBeforeCommands: string[] = [];
  readonly #awaited = new Set<NodeId>();
  /** All events before this time have been processed. */
  #now: LabTime;
  /** Some events at `#now` have already run (after a single step), so new commands must wait for the next instant. */
  #insideInstant = false;

  /** `upcoming` holds the commands to replay. Throws LabError `bad-log`. */
  constructor(options: RunOptions, executor: Executor, upcoming: readonly LoggedCommand[] = []) {
    this.#state = new ClusterState(options, executor);
    this.#now = options.standing?.at ?? labTime(0);
    this.#log = new CommandLog(upcoming, this.#now);
    const commands = upcoming.map(({ command }) => command);
    checkSavedCommands(this.#state, commands);
  }

  get executor(): Executor {
    return this.#state.executor;
  }

  /** REQUIRES: the executor's nodes and disks are in the same state as the present one's. */
  continueOn(executor: Executor): void {
    this.#state.executor = executor;
  }

  get now(): LabTime {
    return this.#now;
  }

  /**
   * The time at which another session would start. A replay keeps only the events before that time, so it lies after
   * the current instant if a single step has entered it.
   */
  get resumeAt(): LabTime {
    return this.#insideInstant ? addTime(this.#now, 1) : this.#now;
  }

  /** The state from which another session would resume. */
  get snapshot(): ClusterSnapshot {
    return captureSnapshot(this.#state, this.#now);
  }

  get log(): readonly LoggedCommand[] {
    return this.#log.past;
  }

  /** Nodes that have not finished processing the current window. */
  get awaited(): ReadonlySet<NodeId> {
    return this.#awaited;
  }

  /** Whether a load, request, non-gossip message, storage access, hint delivery or automatic restart is pending. */
  get working(): boolean {
    return hasPendingWork(this.#state);
  }

  /** Whether no work is pending, no stored hint can be delivered and no removed node can hand off its data. */
  get idle(): boolean {
    return isIdle(this.#state);
  }

  pendingWorkDescriptions(): readonly string[] {
    return describePendingWork(this.#state);
  }

  /** The current activity, which sets the playback speed. Omits work for paused nodes, because it may never finish. */
  get scene(): Scene {
    const { roster, inFlight, router, links, loads } = this.#state;
    if (!loads.isEmpty) return LOAD_SCENE;
    const isUnpaused = (node: NodeId): boolean => !roster.isPaused(node);
    const hasRequest = router.hasOpenRequestAt(isUnpaused);
    const unsettled = links.someCut || roster.someUnavailable;
    // Somewhere in a large cluster, there is always a Merkle comparison or a suspicion in flight.
    if (isLargeCluster(roster.records.length) && !hasRequest) return { followedMs: undefined, busy: false, unsettled };

    const latencies = inFlight
      .messagesThatSlowPlayback(isUnpaused, MAX_FOLLOWED_MESSAGES)
      .map(({ node, to }) =>
        pacedLatencyMs(
          links.meanLatencyMs(node as NodeId, to),
          links.datacenterOf(node as NodeId) !== links.datacenterOf(to),
        ),
      );
    return {
      followedMs: latencies.length === 0 ? undefined : Math.min(...latencies),
      busy: inFlight.hasPendingMessageTo(isUnpaused) || hasRequest,
      unsettled,
    };
  }

  get closedRequests(): number {
    return this.#state.router.closedCount;
  }

  /** True if the request, load or operation with this ID is still in progress. */
  isOpen(request: RequestId): boolean {
    const { router, loads, operations } = this.#state;
    return router.isOpen(request) || loads.isRunning(request) || operations.isOpen(request);
  }

  isAnswered(request: RequestId): boolean {
    return this.#state.router.isAnswered(request);
  }

  /** The paused node, if any, that keeps a request, load or operation from finishing. */
  blockingPausedNode(request: RequestId): NodeId | undefined {
    const { router, loads, operations } = this.#state;
    return (
      router.blockingPausedNode(request) ??
      operations.blockingPausedNode(request) ??
      loads.pausedNodeBlockingLoad(request, this.#now)
    );
  }

  /** Returns the hex SHA-256 of the trace so far, without messages from outside the lab. REQUIRES: hashing is on. */
  hash(): string {
    return this.#state.recorder.hash();
  }

  /** Resolves once the journal has saved the cluster state and all commands so far. */
  flushJournal(): MaybePromise<void> {
    return this.#state.flushJournal(this.#now);
  }

  saveSnapshot(): MaybePromise<void> {
    return this.#state.saveSnapshot(this.resumeAt);
  }

  /** The error message if the cluster's state could not be saved to the journal. */
  get unsaved(): string | undefined {
    return this.#state.options.journal?.writeError;
  }

  /**
   * Reads the journalled sessions. Returns undefined if the log is incomplete or exceeds `maxBytes`. Throws a LabError
   * with the reason if no log could be started.
   */
  readLoggedSessions(maxBytes: number): MaybePromise<readonly LoggedSession[] | undefined> {
    const { journal } = this.#state.options;
    if (journal?.noLogError !== undefined) throw journal.noLogError;
    return journal !== undefined && journal.logBytes <= maxBytes ? journal.read(readLog) : undefined;
  }

  /** Saves the state first if `isHealthy`. Otherwise the next session resumes from the last saved state. */
  closeJournal(isHealthy: boolean): MaybePromise<void> {
    if (isHealthy) void this.saveSnapshot();
    return this.#state.options.journal?.close();
  }

  get untakenEvents(): readonly LabEvent[] {
    return this.#state.recorder.untakenEvents;
  }

  takeEvents(): LabEvent[] {
    const { options, recorder, flips } = this.#state;
    const events = recorder.takeEvents();
    if (options.journal !== undefined && events.some((event) => isExternalFailure(event, flips)))
      options.journal.abandonLog();
    return events;
  }

  takeReplies(): TimedReply[] {
    return this.#state.router.takeReplies();
  }

  /** Starts all nodes except those that were down or had left in the previous session. */
  open(): MaybePromise<void> {
    return runSteps(this.#open());
  }

  /** Reads the nodes without changing the run. Fails with a LabError if a node that the query needs cannot be read. */
  inspect<Q extends Query>(query: Q): MaybePromise<ResultOf<Q>> {
    return runSteps(inspectCluster(this.#state.executor, this.#state.options.settings, query));
  }

  checkNode(node: NodeId): void {
    this.#state.roster.checkNode(node);
  }

  checkCanApply(commands: readonly Command[]): MaybePromise<void> {
    this.#log.checkCommandLimit(commands.length);
    return runSteps(checkCommands(this.#state, commands));
  }

  /** Adds commands to replay. REQUIRES: a lab has logged them after the others, and none is before `resumeAt`. */
  addUpcoming(commands: readonly LoggedCommand[]): void {
    this.#log.addUpcoming(commands);
  }

  /** Applies the commands now, in order, before any other event. REQUIRES: they have been validated. */
  apply(commands: readonly Command[]): MaybePromise<LoggedCommand[]> {
    return runSteps(this.#apply(commands));
  }

  /**
   * Runs the next simulation window or replayed command before lab time `limit`. Returns false if there is none.
   * REQUIRES: a finite limit.
   */
  advance(limit: LabTime): MaybePromise<boolean> {
    return runSteps(this.#advance(limit));
  }

  /** Runs exactly the next event. Returns false if no event is scheduled. */
  step(): MaybePromise<boolean> {
    return runSteps(this.#step());
  }

  *#open(): Steps<void> {
    const { options, session, recorder, roster } = this.#state;
    const { settings, seed, standing } = options;
    recorder.recordLabEvent(this.#now, { kind: 'LabOpened', settings, seed, session });
    if (standing !== undefined) emitSnapshot(this.#state, standing, this.#now);
    const stateOf = new Map(standing?.hosts.map(({ node, state }) => [node, state]));
    const isUp = (state: HostSnapshot['state'] = 'up'): boolean => state === 'up' || state === 'paused';
    const paused = roster.records.filter(({ node }) => stateOf.get(node) === 'paused');
    for (const record of paused) roster.markPaused(record); // before the start, which saves a snapshot
    yield* startNodes(
      this.#state,
      roster.records.filter(({ node }) => isUp(stateOf.get(node))),
      this.#now,
    );
    for (const record of paused) {
      if (record.paused) recorder.recordLabEvent(this.#now, { kind: 'NodePaused', subject: record.node });
    }
    for (const request of standing?.operations ?? [])
      recorder.recordLabEvent(this.#now, operationEnded(request, 'interrupted'));
  }

  *#apply(commands: readonly Command[]): Steps<LoggedCommand[]> {
    if (this.#insideInstant) {
      const next = addTime(this.#now, 1);
      while (yield* this.#advance(next));
    }
    const logged: LoggedCommand[] = [];
    for (const given of commands) {
      const command = given.kind === 'Request' ? this.#state.router.toLoggedForm(given) : given;
      const one = this.#log.append(this.#now, command);
      logged.push(one);
      this.#countCommand();
      this.#state.options.journal?.logCommand(one);
      // Make the command durable first, so that a crash cannot leave a disk change that the journal lacks.
      if (DISK_CHANGING_COMMANDS.has(command.kind)) yield* wait(this.#state.options.journal?.flush());
      yield* applyCommand(this.#state, command, this.#now);
    }
    // Not awaited here: the driver waits for this write before it notifies listeners.
    if (commands.some(({ kind }) => kind !== 'Request')) void this.#state.saveSnapshot(this.#now);
    else void this.#state.flushJournal(this.#now);
    return logged;
  }

  #countCommand(): void {
    const { journal, hashing } = this.#state.options;
    this.#state.logged++;
    if (journal !== undefined && hashing) this.hashesBeforeCommands.push(this.hash().slice(0, KEPT_HASH_DIGITS));
  }

  *#advance(limit: LabTime): Steps<boolean> {
    const { roster, links } = this.#state;
    const from = this.nextAt;
    if (from >= limit) {
      this.#state.emitDueEvents(limit, limit);
      this.#advanceClockTo(limit);
      return false;
    }
    if (this.#isConductorActionDue(from)) return yield* this.#runConductorAction(from);
    const barrier = Math.min(limit, this.#log.nextAt, this.#restartAt, this.#requestAt);
    const until = labTime(Math.min(from + links.lookaheadUs, barrier)); // no message sent in the window arrives in it
    const working = roster.nodesDueBefore(until).filter((record) => !roster.skipStaleTimeouts(record, until));
    yield* runWindow(this.#state, working, { from, until, maxEvents: undefined }, this.#awaited);
    reportLabTime(until - this.#now);
    this.#advanceClockTo(until);
    return true;
  }

  *#step(): Steps<boolean> {
    const { roster, crashes } = this.#state;
    const at = this.nextAt;
    if (at === Number.POSITIVE_INFINITY) return false;
    this.#advanceClockTo(at);
    this.#state.emitLoadMetrics(at);
    if (crashes[0]?.at === at) {
      this.#state.emitDueEvents(at, at);
      return true;
    }
    if (this.#isConductorActionDue(at)) return yield* this.#runConductorAction(at);
    this.#insideInstant = true;
    if (this.#state.emitLossAtDeadNode(at + 1)) return true;
    const next = roster.nodeWithNextEvent();
    if (next !== undefined) {
      yield* runWindow(this.#state, [next], { from: at, until: addTime(at, 1), maxEvents: 1 }, this.#awaited);
    }
    return true;
  }

  get #restartAt(): number {
    return this.#state.restarts[0]?.at ?? Number.POSITIVE_INFINITY;
  }

  get #requestAt(): number {
    const { router, balancer, clients } = this.#state;
    return Math.min(router.nextAt, balancer.nextAt, clients.nextAt);
  }

  #isConductorActionDue(at: number): boolean {
    return this.#log.nextAt === at || this.#restartAt === at || this.#requestAt === at;
  }

  /** Runs one action that is due at `at`: a replayed command, else an automatic restart, else a request. */
  *#runConductorAction(at: LabTime): Steps<true> {
    const { router, balancer, clients } = this.#state;
    this.#state.emitDueEvents(at, at);
    this.#advanceClockTo(at);

    if (this.#log.nextAt === at) {
      this.#countCommand();
      yield* applyCommand(this.#state, this.#log.takeNext().command, at);
      return true;
    }

    this.#insideInstant = true;
    if (this.#restartAt === at) yield* runScheduledRestart(this.#state);
    else if (router.nextAt === at) router.sendNextHeldRequest(at);
    else if (clients.nextAt === at) clients.runDueActions(at);
    else balancer.sendDueOperations(at);
    return true;
  }

  /** Time of the next event in the cluster, or Infinity if there is none. */
  get nextAt(): LabTime {
    const { roster, inFlight, crashes } = this.#state;
    const nodesAt = roster.nodeWithNextEvent()?.nextAt ?? Number.POSITIVE_INFINITY;
    const crashAt = crashes[0]?.at ?? Number.POSITIVE_INFINITY;
    return labTime(
      Math.min(nodesAt, inFlight.nextUndeliverableAt, crashAt, this.#log.nextAt, this.#restartAt, this.#requestAt),
    );
  }

  #advanceClockTo(time: LabTime): void {
    if (time <= this.#now) return;
    this.#now = time;
    this.#insideInstant = false;
  }
}

/** Emits a resumed cluster's membership, and each link, disk and clock that differs from the settings. */
function emitSnapshot(state: ClusterState, { hosts, links, ring }: ClusterSnapshot, at: LabTime): void {
  const emit = (event: EventBody): void => state.recorder.recordLabEvent(at, event);
  for (const { joining } of hosts) if (joining !== undefined) emitNodeAdded(state, joining, at);
  for (const { node: subject, state: hostState } of hosts)
    if (hostState === 'left') emit({ kind: 'NodeLeft', subject });
  if (ring !== undefined) emit({ kind: 'RingAdopted', ...ring });
  for (const { from, to, state: link } of links) {
    emit({ kind: 'LinkChanged', from, to, link: link.settings });
    if (link.cut) emit({ kind: 'LinkCut', from, to });
  }
  for (const { node: subject, state: hostState, disk, clock } of hosts) {
    if (hostState === 'left') continue;
    if (disk !== undefined) emit({ kind: 'DiskChanged', subject, latency: disk });
    if (clock === undefined) continue;
    emit({ kind: 'NodeClockSet', subject, offsetMs: offsetAt(clock, at), driftPpm: clock.driftPpm });
  }
}
