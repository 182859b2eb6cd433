// Hosts one node: its protocol state machine, storage, network model and event queue. Handles events in order, up to
// the lab time that the conductor grants. Messages, replies and events are released only after the preceding writes are
// durable.

import { assert, assertUnreachable, BrokenInvariant } from '#base/assert.ts';
import { takeAll } from '#base/collections.ts';
import { addTime, type LabTime, type MessageId, type NodeId } from '#base/ids.ts';
import { LabError, thrownReason } from '#base/lab-error.ts';
import { isLabClientRequest, isLoadRequest, isMetricsOnly } from '#base/load-request-ids.ts';
import { isPromise, type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { probe } from '#base/probe.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import { reasonFor } from '#base/reasons.ts';
import type { BootSpec, PreparedBoot } from '#store/protocol/boot.ts';
import type { Input, StorageResult, Timer } from '#store/protocol/inputs.ts';
import type { Message } from '#store/protocol/messages.ts';
import type { ProtocolNode } from '#store/protocol/node.ts';
import type { ClientReply, Output, StorageCommand } from '#store/protocol/outputs.ts';
import { DISK_FULL } from '#store/storage/disk/disk.ts';
import type { Engine } from '#store/storage/engine/engine.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import type { StorageEvent } from '#store/storage/storage-event.ts';
import type { Batch } from '../wire/envelope';
import {
  type ForeignTraffic,
  FROM_CONDUCTOR,
  FROM_SELF,
  type Grant,
  type HostCommand,
  type HostFailure,
  type HostReport,
  LEFT,
  type StartReport,
  type StartSpec,
  type TimedReply,
} from '../wire/grant';
import type { NodeQuery, NodeResultOf } from '../wire/inspection';
import { type EventBody, type LabEvent, stampEvent } from '../wire/lab-event';
import { clockUsAt, type NodeClock } from '../wire/node-clock';
import { encodeWatermark, type Watermark } from '../wire/watermark';
import { Arrivals } from './arrivals';
import { loadMergeCompiler, loadOverrides } from './custom-function/load';
import { EventQueue, type QueuedEvent } from './event-queue';
import { inspectNode } from './inspect-node';
import { LoadClients } from './load-clients';
import { configuredLinksFrom, NetworkModel } from './network-model';
import { NodeStorage, type OpenEngine } from './node-storage';
import { Outboxes } from './outboxes';
import { TraceFilter } from './trace-filter';

/** Upper bound on messages duplicated by the user in one session. */
const MAX_MANUAL_DUPLICATES = 1_000_000;

export interface HostPorts {
  /** Builds the node from its stored records. */
  readonly boot: (spec: BootSpec) => PreparedBoot;
  readonly openEngine: OpenEngine;
  /** Sends a batch of messages. It arrives before the destination runs its next window. */
  readonly post: (batch: Batch) => void;
}

export class NodeHost {
  readonly #spec: StartSpec;
  readonly #ports: HostPorts;
  readonly #queue = new EventQueue(undefined, (event) => this.#isStaleTimeout(event));
  readonly #network: NetworkModel;
  #node: ProtocolNode | undefined;
  #engine: Engine | undefined;
  #storage: NodeStorage | undefined;
  /** The time of the event being handled, used as the timestamp of the trace events that it emits. */
  #now: LabTime;
  #nextSeq: number;
  #clock: NodeClock;
  /** Number of events handled at `#now`. */
  #handled = 0;
  /** The current window's start time and the number of commands applied so far, for the disk's watermark. */
  #window: Pick<Watermark, 'from' | 'commands'>;
  /** The next `order` value, which breaks ties between queued events. */
  #nextOrder = 0;
  readonly #arrivals = new Arrivals();
  /** A fatal error that occurred between two simulation windows. */
  #pendingError: LabError | undefined;
  #events: LabEvent[] = [];
  #replies: TimedReply[] = [];
  readonly #outboxes = new Outboxes();
  readonly #loads: LoadClients;
  readonly #traceFilter = new TraceFilter();

  constructor(spec: StartSpec, ports: HostPorts) {
    this.#spec = spec;
    this.#ports = ports;
    this.#now = spec.at;
    this.#nextSeq = spec.firstSeq;
    this.#clock = spec.clock;
    this.#window = { from: spec.at, commands: spec.logged };
    const { node: self, seed, session, start, links, lastNumbers } = spec;
    const defaultLinkTo = configuredLinksFrom(spec.settings, self);
    const networkOptions = { self, seed, session, start, defaultLinkTo, links, lastNumbers };
    this.#network = new NetworkModel(networkOptions, (event) => this.#trace(event));
    this.#loads = new LoadClients({
      self,
      seed,
      session,
      start,
      schedule: (turn, at) => this.#queue.push({ kind: 'Turn', at, source: FROM_SELF, order: this.#nextOrder++, turn }),
    });
  }

  /** Number of messages that were sent to this node in earlier windows and have not arrived yet. */
  missingMessageCount({ window, expect }: Grant): number {
    return expect - this.#arrivals.countBefore(window);
  }

  /** Queues a batch. Returns false if the batch was sent before the node last started. */
  receive(batch: Batch): boolean {
    if (batch.session !== this.#spec.session || batch.window < this.#spec.window) return false;
    const { source } = batch;
    for (const { id, order, due, message, untraced = false } of batch.envelopes) {
      this.#queue.push({ kind: 'Message', at: due, source, order, from: batch.from, id, message, untraced });
    }
    this.#arrivals.recordArrival(batch.window, batch.envelopes.length);
    return true;
  }

  start(): MaybePromise<StartReport> {
    return runSteps(this.#start());
  }

  /** Processes the events of one granted window. REQUIRES: the node has started and is not already running a window. */
  run(grant: Grant, foreign?: ForeignTraffic): MaybePromise<HostReport> {
    return runSteps(this.#run(grant, foreign));
  }

  /** Exports the durable data. REQUIRES: the node has started, and is not running a window. */
  exportFiles(): MaybePromise<readonly ExportedFile[]> {
    return this.#openStorage.exportFiles();
  }

  /** Answers a read-only query. REQUIRES: the node has started and is not running a window. */
  inspect<Q extends NodeQuery>(query: Q): MaybePromise<NodeResultOf<Q>> {
    assert(this.#engine !== undefined, 'the engine is open once a node runs');
    const { node, settings } = this.#spec;
    return runSteps(inspectNode({ node, settings, engine: this.#engine, index: this.#node?.merkleIndex }, query));
  }

  /** Makes the node crash with this error when it next runs. */
  crashOnNextRun(error: LabError): void {
    this.#pendingError ??= error;
  }

  get #openStorage(): NodeStorage {
    assert(this.#storage !== undefined, 'the storage of a running node must be open');
    return this.#storage;
  }

  *#start(): Steps<StartReport> {
    const { node: self, settings, seed, session, start, incarnation, at, window, disk } = this.#spec;
    const randomStreamFor = (purpose: string): RandomStream =>
      randomStream(seed, `session ${session} start ${start} ${purpose} ${self}`);
    try {
      let logWasCut = false;
      const onEvent = (event: StorageEvent): void => {
        if (event.kind === 'EngineRecovered' && event.lostBytes > 0) logWasCut = true;
        this.#trace(event);
      };
      const engine = yield* wait(this.#ports.openEngine(onEvent, () => !this.#traceFilter.inUntracedRequest));
      const storage = new NodeStorage(engine, disk, randomStreamFor('disk'), at, () => this.#encodeCurrentWatermark());
      this.#engine = engine;
      this.#storage = storage;
      const recovered = yield* storage.readStartupRecords();
      const ownMerge = settings.mergeFunction && (yield* wait((yield* wait(loadMergeCompiler()))(settings)));
      const { writes, node, freshDisk } = this.#ports.boot({
        ...this.#spec,
        self,
        recovered,
        logWasCut,
        random: randomStreamFor('node'),
        ownMerge: ownMerge || undefined,
        overridesOf: settings.customFunction && (yield* wait(loadOverrides())),
      });
      const written = yield* storage.tryFirstCommit(writes, this.#spec.neededBytes);
      this.#node = node;
      this.#performOutputs(node.start(at, written.kind === 'Failed' ? written.reason : undefined));
      for (const load of this.#spec.loads) this.#loads.startLoad(load, at);
      return { ...this.#buildReport(window, undefined, undefined), incarnation: node.incarnation(), freshDisk };
    } catch (thrown) {
      const failure = toHostFailure(thrown, at, this.#spec);
      return { ...this.#buildReport(window, undefined, failure), incarnation, freshDisk: false };
    }
  }

  *#run(grant: Grant, foreign: ForeignTraffic | undefined): Steps<HostReport> {
    assert(this.missingMessageCount(grant) === 0, 'all messages must have arrived before a node runs');
    const firstSeq = this.#nextSeq;
    let failure: HostFailure | undefined;
    try {
      this.#advanceClockTo(grant.from);
      this.#window = { from: grant.from, commands: grant.logged };
      if (this.#pendingError !== undefined) throw this.#pendingError;
      for (let i = 0; i < grant.skippedTimeouts; i++) this.#queue.popBefore(Number.POSITIVE_INFINITY);
      this.#applyCommands(grant);
      this.#queue.throwIfOverloaded();
      for (let left = grant.maxEvents ?? Number.POSITIVE_INFINITY; left > 0; left--) {
        const next = this.#queue.popBefore(grant.until);
        if (next === undefined) break;
        if (next.at < this.#now) probe('backlog-of-a-pause');
        this.#advanceClockTo(next.at); // after a pause, overdue events run at the current time
        this.#handled++;
        this.#traceFilter.inUntracedRequest = isFromUntracedRequest(next);
        if (next.kind === 'Storage') {
          const result = this.#openStorage.execute(next.command);
          this.#completeStorageCommand(next.command, isPromise(result) ? yield* wait(result) : result);
        } else this.#dispatchEvent(next);
        this.#queue.throwIfOverloaded();
      }
      if (grant.maxEvents === undefined) this.#advanceClockTo(grant.until);
    } catch (thrown) {
      failure = toHostFailure(thrown, this.#now, this.#spec);
    }
    try {
      const committed = this.#storage?.commit();
      if (isPromise(committed)) yield* wait(committed);
    } catch (thrown) {
      this.#discardWindow(firstSeq);
      failure = toHostFailure(thrown, grant.from, this.#spec);
    }
    if (failure?.code === DISK_FULL) failure = { ...failure, neededBytes: this.#storage?.refusedBytes };
    return this.#buildReport(grant.window, foreign, failure);
  }

  #advanceClockTo(time: LabTime): void {
    if (time <= this.#now) return;
    this.#now = time;
    this.#handled = 0;
  }

  /** Encodes how far the node has run. Each commit stores this watermark. */
  #encodeCurrentWatermark(): Uint8Array {
    const { session, start } = this.#spec;
    const { from, commands } = this.#window; // a spread is slow enough here to show in the benchmark
    return encodeWatermark({ from, commands, session, start, until: this.#now, events: this.#handled });
  }

  #applyCommands({ commands }: Grant): void {
    for (const command of commands) {
      switch (command.kind) {
        case 'Link':
          this.#network.applyLinkChange(command.change);
          break;
        case 'Message':
          this.#replaceQueuedMessage(command);
          break;
        case 'Disk':
          this.#storage?.setLatency(command.latency);
          break;
        case 'Clock':
          this.#clock = command.clock;
          break;

        case 'Client':
        case 'ChangeRing':
        case 'Operate':
          this.#queue.push({ ...command, source: FROM_CONDUCTOR, order: this.#nextOrder++ });
          break;
        case 'Load':
          this.#loads.startLoad(command.load, command.at);
          break;
        case 'LoadOperation':
          this.#loads.perform(command.load, command.operation, command.at);
          break;

        case 'RingRequests':
        case 'RecoverRing':
          this.#stepProtocol(command);
          break;
        case 'StopLoad':
          this.#loads.stop(command.load);
          break;
        default:
          assertUnreachable(command);
      }
    }
  }

  // Replaces a queued message after the user drops, delays or duplicates it. A duplicate gets a fractional `order`,
  // which sorts it after the original and earlier duplicates but before the link's next message.
  #replaceQueuedMessage({ id, into, copies }: Extract<HostCommand, { kind: 'Message' }>): void {
    const taken = this.#queue.takeMessage(id);
    if (taken === undefined) return;
    for (const [i, { id: name, due }] of into.entries())
      this.#queue.push({
        ...taken,
        id: name,
        at: due,
        order: taken.order + (i === 0 ? 0 : copies / MAX_MANUAL_DUPLICATES),
      });
  }

  #dispatchEvent(event: Exclude<QueuedEvent, { kind: 'Storage' }>): void {
    switch (event.kind) {
      case 'Message':
        this.#deliver(event.from, event.id, event.message);
        return;
      case 'Timer':
        this.#stepProtocol({ kind: 'Timer', timer: event.timer });
        return;
      case 'Client':
        this.#stepProtocol({ kind: 'Client', request: event.request });
        return;
      case 'ChangeRing':
        this.#stepProtocol({ kind: 'ChangeRing', change: event.change });
        return;
      case 'Operate':
        this.#stepProtocol({ kind: 'Operate', request: event.request });
        return;
      case 'Turn': {
        const request = this.#loads.nextRequest(event.turn, event.at, this.#now);
        if (request === undefined) return;
        this.#traceFilter.inUntracedRequest = isMetricsOnly(request.request);
        this.#stepProtocol({ kind: 'Client', request });
        return;
      }
      default:
        assertUnreachable(event);
    }
  }

  #deliver(from: NodeId, id: MessageId, message: Message): void {
    const isTraced = !this.#traceFilter.inUntracedRequest;
    if (this.#network.isLinkCutFrom(from)) {
      if (isTraced)
        this.#trace({ kind: 'MessageLost', id, from, to: this.#spec.node, type: message.kind, because: 'cut' });
      return;
    }
    if (isTraced) this.#trace({ kind: 'MessageDelivered', id, from, type: message.kind });
    this.#stepProtocol({ kind: 'Message', from, message });
  }

  #completeStorageCommand(command: StorageCommand, result: StorageResult): void {
    if (command.kind === 'Write' && result.kind !== 'Failed') this.#performOutputs(command.release);
    this.#stepProtocol({ kind: 'StorageDone', op: command.op, result });
  }

  #stepProtocol(input: Input): void {
    assert(this.#node !== undefined, 'a node must be started before it handles events');
    this.#performOutputs(
      this.#node.step(input, this.#now, clockUsAt(this.#clock, this.#now), this.#traceFilter.inUntracedRequest),
    );
  }

  #performOutputs(outputs: readonly Output[]): void {
    for (const output of outputs) {
      switch (output.kind) {
        case 'Send':
          this.#network.send(
            output.to,
            output.message,
            this.#now,
            this.#outboxes.outboxFor(output.to),
            this.#traceFilter.hidesMessage(output.message),
          );
          break;
        case 'Read':
        case 'Scan':
        case 'Write':
        case 'Maintain':
          this.#issueStorageCommand(output);
          break;
        case 'SetTimer':
          this.#setTimer(output.afterUs, output.timer);
          break;
        case 'Reply':
          this.#routeReply(output.reply);
          break;
        case 'Event':
          this.#trace(output.event);
          break;
        case 'Leave':
          throw new LabError(LEFT, `${this.#spec.node} has left the cluster.`);
        default:
          assertUnreachable(output);
      }
    }
  }

  /** A load's clients run on this node, unless they are the lab's. */
  #routeReply(reply: ClientReply): void {
    if (this.#loads.onReply(reply, this.#now)) return;
    if (!isLoadRequest(reply.request) || isLabClientRequest(reply.request))
      this.#replies.push({ at: this.#now, reply });
  }

  #issueStorageCommand(command: StorageCommand): void {
    const at = this.#openStorage.completionTime(this.#now);
    const untraced = this.#traceFilter.inUntracedRequest;
    const event = { kind: 'Storage', at, source: FROM_SELF, order: this.#nextOrder++, command, untraced } as const;
    this.#queue.push(event, 'storage');
  }

  // The minimum delay of 1 µs ensures that lab time advances even if a timer keeps renewing itself. Request timers with
  // equal delays fire in order, so they share a FIFO lane.
  #setTimer(afterUs: number, timer: Timer): void {
    const at = addTime(this.#now, Math.max(1, Math.round(afterUs)));
    const event = { kind: 'Timer', at, source: FROM_SELF, order: this.#nextOrder++, timer } as const;
    this.#queue.push(event, 'request' in timer ? afterUs : undefined);
  }

  // True for the timeout of a request that has finished. Most requests finish long before their timeouts, so dropping
  // these keeps the queue small, and the conductor need not wake the node for them.
  #isStaleTimeout(event: QueuedEvent): boolean {
    return event.kind === 'Timer' && 'request' in event.timer && this.#node?.isOver(event.timer.request) === true;
  }

  #trace(event: EventBody): void {
    if (this.#traceFilter.hidesEvent(event)) return;
    this.#events.push(stampEvent(event, this.#now, this.#spec.node, this.#nextSeq++));
  }

  // Drops the output of a simulation window whose commit failed, so that it is never observed.
  #discardWindow(firstSeq: number): void {
    probe('window-forgotten');
    this.#events = [];
    this.#replies = [];
    this.#outboxes.clear();
    this.#loads.takeTallies();
    this.#nextSeq = firstSeq;
  }

  #buildReport(window: number, foreign: ForeignTraffic | undefined, failure: HostFailure | undefined): HostReport {
    const { node: from, session, source } = this.#spec;
    const lastNumberTo = (to: NodeId): number => this.#network.lastMessageNumberTo(to);
    const sent = this.#outboxes.postAll({ session, window, from, source }, lastNumberTo, this.#ports.post);
    const events = this.#events;
    this.#events = [];
    const replies = takeAll(this.#replies);
    const upcoming = this.#queue.upcoming();
    const nextAt = upcoming.nextAt === undefined ? undefined : clampToNow(upcoming.nextAt, this.#now);
    const staleTimeouts = upcoming.obsoleteAt.map((at) => clampToNow(at, this.#now));
    const busy = this.#node?.busy() ?? false;
    const isOnlyComparingRoots = busy && this.#node?.isOnlyComparingRoots();
    const loads = this.#loads.takeTallies();
    const vote = this.#node?.vote?.();
    return { events, replies, loads, sent, nextAt, staleTimeouts, busy, isOnlyComparingRoots, vote, foreign, failure };
  }
}

function isFromUntracedRequest(event: QueuedEvent): boolean {
  switch (event.kind) {
    case 'Storage':
    case 'Message':
      return event.untraced;
    case 'Timer':
      return isUntracedTimer(event.timer);
    case 'Client':
      return isMetricsOnly(event.request.request);
    default:
      return false;
  }
}

function isUntracedTimer(timer: Timer): boolean {
  if (timer.kind === 'ServiceTurn') return timer.serves !== undefined && isMetricsOnly(timer.serves);
  return 'request' in timer && isMetricsOnly(timer.request);
}

const clampToNow = (at: LabTime, now: LabTime): LabTime => (at < now ? now : at);

const toHostFailure = (thrown: unknown, at: LabTime, { seed }: StartSpec): HostFailure => ({
  at,
  code: thrown instanceof LabError ? thrown.code : 'crash',
  reason:
    thrown instanceof BrokenInvariant ? reasonFor('broken-invariant', thrown.invariant, seed) : thrownReason(thrown),
});
