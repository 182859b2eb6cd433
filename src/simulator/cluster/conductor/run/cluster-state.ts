// The mutable state of one run, and the bookkeeping that updates it for each trace event.

import type { LabTime, NodeId } from '#base/ids.ts';
import type { MaybePromise } from '#base/maybe-promise.ts';
import { reasonFields, reasonFor } from '#base/reasons.ts';
import { leavingNodeOf, type RingChange } from '#store/protocol/ring/configuration.ts';
import type { DiskLatency, Settings } from '#store/protocol/settings.ts';
import type { Executor } from '../../wire/executor';
import { type HostFailure, LEFT } from '../../wire/grant';
import { LAB, type LabEvent } from '../../wire/lab-event';
import type { NodeClock } from '../../wire/node-clock';
import type { ClusterSnapshot, HostSnapshot } from '../journal/cluster-snapshot';
import type { Journal } from '../journal/journal';
import { LabClients } from '../requests/lab-clients';
import { LoadBalancer } from '../requests/load-balancer';
import { RequestRouter } from '../requests/request-router';
import { DataLossTracker } from '../state/data-loss-tracker';
import { HeldHints } from '../state/held-hints';
import { type InFlightMessage, InFlightMessages, messageEventFields } from '../state/in-flight-messages';
import { LinkTable } from '../state/link-table';
import { LoadTracker } from '../state/load-tracker';
import { OpenOperations } from '../state/open-operations';
import { ResurrectionTracker } from '../state/resurrection-tracker';
import { RingTracker } from '../state/ring-tracker';
import { type NodeRecord, Roster } from '../state/roster';
import { StalledClients } from '../state/stalled-clients';
import { TraceRecorder } from '../state/trace-recorder';

export interface RunOptions {
  readonly settings: Settings;
  readonly seed: number;
  /** The state at the end of the previous session on these disks; undefined for a new cluster with empty disks. */
  readonly standing: ClusterSnapshot | undefined;
  /** Persists the run's state and commands; undefined for a run that will not be resumed. */
  readonly journal?: Journal;
  /** Whether to compute the trace hash. */
  readonly hashing: boolean;
  /** See `OpenOptions.traceBacklog`. */
  readonly traceBacklog?: number | undefined;
}

export const newClusterOptions = (settings: Settings, seed: number, hashing: boolean): RunOptions => ({
  settings,
  seed,
  standing: undefined,
  hashing,
});

/** A node crash that has not been traced yet. `at` is 1 µs after the node's last event. */
export interface Crash {
  readonly at: LabTime;
  readonly record: NodeRecord;
  readonly failure: HostFailure;
}

export interface ScheduledRestart {
  /** The size of the commit that failed because the disk was full. */
  readonly neededBytes: number | undefined;
  readonly at: LabTime;
  readonly record: NodeRecord;
}

export class ClusterState {
  readonly options: RunOptions;
  /** Replaced once, if the run is handed over from a replay to workers. */
  executor: Executor;
  /** The session number: 1 for a new cluster, incremented each time the same disks are reopened. */
  readonly session: number;
  readonly recorder: TraceRecorder;
  readonly roster: Roster;
  readonly links: LinkTable;
  /** Per-node overrides of the configured disk latency. */
  readonly diskLatencies = new Map<NodeId, DiskLatency>();
  /** Clocks of nodes that were given an offset or drift. All other nodes' clocks show lab time. */
  readonly clocks = new Map<NodeId, NodeClock>();
  readonly inFlight = new InFlightMessages();
  readonly router: RequestRouter;
  readonly operations: OpenOperations;
  readonly ring: RingTracker;
  readonly dataLoss: DataLossTracker;
  readonly resurrections: ResurrectionTracker;
  readonly hints = new HeldHints();
  readonly stalled: StalledClients;
  readonly loads: LoadTracker;
  readonly clients: LabClients;
  readonly balancer: LoadBalancer;
  /** Crashes waiting to be traced, in trace order; at most one per node. */
  readonly crashes: Crash[] = [];
  /** Scheduled restarts of nodes that crashed on a full disk, in time order. They come back read-only. */
  readonly restarts: ScheduledRestart[] = [];
  /** Number of bit flips so far, so that the next `FlipBit` command corrupts a different bit. */
  flips: number;
  /** Number of messages that the user has duplicated. Each duplicate's ID includes this number. */
  manualDuplicates = 0;
  /** Number of commands that have taken effect in this session. */
  logged = 0;
  /** True if the cluster snapshot has unsaved changes that no command caused, such as a crash or a new ring. */
  #isDirty = false;
  /**
   * The current window number, incremented for each simulation window and each node start. Nodes use it to tell which
   * window a message was sent in. It is not part of the trace.
   */
  window = 0;

  constructor(options: RunOptions, executor: Executor) {
    this.options = options;
    this.executor = executor;
    this.recorder = new TraceRecorder(options.hashing, options.traceBacklog);
    const { settings, standing } = options;
    this.session = (standing?.session ?? 0) + 1;
    this.flips = standing?.flips ?? 0;
    this.roster = new Roster(settings);
    this.ring = new RingTracker(settings, standing);
    this.dataLoss = new DataLossTracker(settings);
    this.resurrections = new ResurrectionTracker(settings);
    this.links = new LinkTable(settings);
    for (const { joining } of standing?.hosts ?? [])
      if (joining !== undefined && joining.change.kind !== 'remove') this.links.addNode(joining.change.member);
    for (const { from, to, state } of standing?.links ?? []) this.links.set(from, to, state);
    for (const host of standing?.hosts ?? []) this.#restoreHost(host);
    this.router = new RequestRouter(settings, this.roster, this.recorder, this.ring, this.links);
    this.operations = new OpenOperations(this.roster, this.recorder);
    this.stalled = new StalledClients({ seed: options.seed, session: this.session }, this.recorder);
    this.loads = new LoadTracker(this.roster, this.stalled, this.recorder);
    this.clients = new LabClients(this);
    this.balancer = new LoadBalancer(options.seed, this);
  }

  /** Saves the cluster snapshot and the logged commands to the journal. Resolves when they are durable. */
  saveSnapshot(at: LabTime): MaybePromise<void> {
    this.#isDirty = false;
    const { journal } = this.options;
    if (journal === undefined) return;
    journal.setSnapshot(captureSnapshot(this, at));
    return journal.flush();
  }

  /** Resolves when the journal is durable. Saves a new snapshot first if the cluster state has changed. */
  flushJournal(at: LabTime): MaybePromise<void> {
    return this.#isDirty ? this.saveSnapshot(at) : this.options.journal?.flush();
  }

  /** Records a node's event and updates the trackers. */
  observe(event: LabEvent): void {
    this.recorder.record(event);
    this.ring.observe(event);
    this.hints.observe(event);
    const resurrection = this.resurrections.detectResurrection(event, this.ring.ring);
    if (resurrection !== undefined) this.recorder.recordDerivedEvent(event, resurrection);
    for (const subject of this.dataLoss.observe(event, this.ring.ring)) {
      this.#isDirty = true;
      this.recorder.recordLabEvent(event.at, { kind: 'DiskRebuilt', subject });
    }
    switch (event.kind) {
      case 'MessageSent':
        if (event.node !== LAB) this.inFlight.add(event, this.roster.isReachable(event.to));
        return;
      case 'MessageDelivered':
      case 'MessageLost':
        this.inFlight.stopTracking(event.id);
        return;
      case 'SuspicionRefuted':
        // Track incarnations, so that a node restarted on an empty disk never reuses one.
        if (event.node !== LAB) this.roster.noteIncarnation(event.node, event.incarnation);
        this.#isDirty = true;
        return;
      case 'ClaimantSought':
      case 'RingAdopted':
      case 'RingChangeRefused':
        this.#isDirty = true;
        return;
      case 'OperationEnded':
        this.operations.close(event.operation);
        this.#isDirty = true;
        return;
      case 'DiskHasRoom':
        if (event.node !== LAB) this.markDiskWritten(this.roster.recordOf(event.node));
        return;
      case 'RequestReceived':
      case 'RequestAnswered':
      case 'RequestClosed':
        this.router.observe(event);
        return;
    }
  }

  markDiskWritten(record: NodeRecord): void {
    if (record.hasStored) return;
    record.hasStored = true;
    this.#isDirty = true;
  }

  /**
   * Emits the events that no node reports: load metrics, stalled requests and crashes up to `time`, and MessageLost for
   * messages that are due at a dead node before `undeliverableBefore`.
   */
  emitDueEvents(time: number, undeliverableBefore: number): void {
    for (;;) {
      const countAt = this.loads.nextAt;
      const firstAt = Math.min(countAt, this.crashes[0]?.at ?? Number.POSITIVE_INFINITY);
      const isDue = firstAt <= time && firstAt <= this.inFlight.nextUndeliverableAt;

      if (isDue && firstAt === countAt) this.loads.emitIntervalMetrics();
      else if (isDue) this.#emitCrash(this.crashes.shift() as Crash);
      else if (!this.emitLossAtDeadNode(undeliverableBefore)) break;
    }
    this.stalled.traceRequestsDueBefore(time);
  }

  /** Emits load metrics for every reporting interval that ends by `time`, and the requests that stalled before it. */
  emitLoadMetrics(time: number): void {
    while (this.loads.nextAt <= time) this.loads.emitIntervalMetrics();
    this.stalled.traceRequestsDueBefore(time);
  }

  /** Emits the loss of one message due at a dead node before `time`. Returns false if there is none. */
  emitLossAtDeadNode(time: number): boolean {
    const lost = this.inFlight.dropNextUndeliverable(time);
    if (lost === undefined) return false;

    this.stalled.traceRequestsDueBefore(lost.due);
    this.#emitMessageLost(lost, lost.due);
    return true;
  }

  /** Drops messages to the node and closes its requests. REQUIRES: the kill or crash event has been recorded. */
  handleNodeDown(record: NodeRecord, at: LabTime): void {
    const undelivered = new Set(
      record.pending.flatMap((command) => (command.kind === 'Client' ? [command.request.request] : [])),
    );
    this.roster.markStopped(record, 'down');
    this.#isDirty = true;
    for (const message of this.inFlight.dropAllTo(record.node)) this.#emitMessageLost(message, at);
    this.router.closeRequestsOfDownNode(record.node, undelivered, at);
    this.clients.handleNodeDown(record.node, undelivered, at);
    this.operations.interruptOn(record.node, at);
    this.stalled.stallNode(record.node, 'down', at);
    this.loads.countOpenRequestsAsLost(record.node, at);
    for (const command of record.pending) if (command.kind === 'ChangeRing') this.submitRingChange(command.change, at);
  }

  /**
   * Sends a ring change to a live, unpaused node. It prefers the claimant (the member that coordinates ring changes),
   * then a member that stays, then the leaving node.
   */
  submitRingChange(change: RingChange, at: LabTime): void {
    const { roster, ring } = this;
    const { nodes } = ring.ring;
    const candidates = [ring.claimant, ...nodes.filter((node) => node !== leavingNodeOf(change)), ...nodes];
    const via = candidates.find((node) => roster.isLiveAndUnpaused(node));
    if (via !== undefined) roster.enqueue(roster.recordOf(via), { kind: 'ChangeRing', at, change });
    else {
      ring.dropRequestedChange(change);
      const reason = reasonFor('all-members-down');
      this.recorder.recordLabEvent(at, { kind: 'RingChangeRefused', change, ...reasonFields(reason) });
    }
    this.announceRingRequests();
  }

  /** Sends every node the unfinished ring changes, so that a change survives the failure of its first recipient. */
  announceRingRequests(): void {
    const { requests, finalMembers } = this.ring;
    for (const record of this.roster.records)
      this.roster.enqueue(record, { kind: 'RingRequests', requests, finalMembers });
  }

  #restoreHost(host: HostSnapshot): void {
    const { node, state, incarnation, hasStored, hasLostData, isAbandoned, disk, clock, joining } = host;
    const record = joining === undefined ? this.roster.recordOf(node) : this.roster.add(node, joining);
    Object.assign(record, { incarnation, hasStored });
    if (state === 'left') this.roster.markStopped(record, 'left');
    if (hasLostData) this.dataLoss.recordDiskLoss(node);
    if (isAbandoned) this.ring.markAbandoned(node);
    if (disk !== undefined) this.diskLatencies.set(node, disk);
    if (clock !== undefined) this.clocks.set(node, clock);
  }

  #emitCrash({ at, record, failure }: Crash): void {
    const { node: subject } = record;
    const { code, reason } = failure;
    this.stalled.traceRequestsDueBefore(at);
    if (code === LEFT) this.recorder.recordLabEvent(at, { kind: 'NodeLeft', subject });
    else this.recorder.recordLabEvent(at, { kind: 'NodeCrashed', subject, code, ...reasonFields(reason) });
    this.handleNodeDown(record, at);
    if (code !== LEFT) return;
    this.roster.markStopped(record, 'left');
    this.links.removeLinksOf(subject);
    this.dataLoss.forgetHints(subject);
  }

  #emitMessageLost(message: InFlightMessage, at: LabTime): void {
    this.recorder.recordLabEvent(at, { kind: 'MessageLost', ...messageEventFields(message), because: 'dead' });
  }
}

export function captureSnapshot(state: ClusterState, at: LabTime): ClusterSnapshot {
  const { options, session, roster, links, ring, flips } = state;
  const operations = state.operations.requests;
  const named = new Set(options.settings.nodes.map(({ id }) => id));
  const hosts = roster.records.filter((record) => record.state !== 'left' || named.has(record.node));
  return {
    session,
    at,
    hosts: hosts.map((record) => captureHostSnapshot(state, record)),
    links: links.changes,
    ring: ring.known,
    ...(ring.recovery && { recovery: ring.recovery }),
    ...(ring.highestTerm > ring.outline.term && { highestTerm: ring.highestTerm }),
    asked: ring.asked,
    ...(operations.length > 0 && { operations }),
    flips,
  };
}

function captureHostSnapshot(
  { restarts, dataLoss, ring, diskLatencies, clocks }: ClusterState,
  record: NodeRecord,
): HostSnapshot {
  const { node, incarnation, hasStored, joining } = record;
  const isUp = record.state === 'live' || restarts.some((restart) => restart.record === record);
  return {
    node,
    state: record.state === 'left' ? 'left' : !isUp ? 'down' : record.paused ? 'paused' : 'up',
    incarnation,
    hasStored,
    hasLostData: dataLoss.nodes.includes(node),
    ...(ring.isAbandoned(node) && { isAbandoned: true }),
    disk: diskLatencies.get(node),
    clock: clocks.get(node),
    joining,
  };
}
