// Implements the Lab API. It validates arguments, turns them into commands, stores the trace and decides how far the
// clock advances. The conductor, which runs the commands, may be in this thread or in a worker.

import { toBase64 } from '#base/base64.ts';
import { append, haveEqualFields } from '#base/collections.ts';
import { defaultLink } from '#base/default-link.ts';
import {
  addTime,
  type LabTime,
  labTime,
  messageId,
  type NodeId,
  type RequestId,
  requestId,
  usFromMs,
} from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { checkQuorum } from '#store/protocol/quorum-levels.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type {
  Command,
  LoggedCommand,
  MessageFate,
  OperatorCommand,
  RequestCommand,
} from '../../cluster/conductor/commands/command';
import type { OpenedSession, OpenOptions, WakeConditions } from '../../cluster/conductor/conductor-api';
import type { Narration } from '../../cluster/conductor/scheduling/narrated-pace';
import type { Inspected, Query } from '../../cluster/wire/inspection';
import { type LinkSettings, linkKey } from '../../cluster/wire/link';
import type { LabEvent } from '../../trace/events/event';
import { TRACE_LIMITS, type TraceHead, TraceLog } from '../../trace/log/trace-log';
import { lastResponseOf } from '../../trace/projections/client-contexts';
import type { LoadResult } from '../../trace/projections/load-metrics';
import type { ClusterView, ViewName } from '../../trace/views/views';
import {
  applyLinkPatch,
  linksAcrossGroups,
  linksBetween,
  parseClockPatch,
  parseDiskPatch,
  parseDurationMs,
  parseFileStore,
  parseMessageFate,
  parseSpeed,
  requireNode,
  requireZipBytes,
  selectLinks,
  sortLinks,
} from '../api/arguments';
import { buildDelete, buildGet, buildPut, parseClientName, type RequestBuilder } from '../api/client-requests';
import type { ClockPatch, DiskPatch, LinkPatch } from '../api/fault-options';
import type {
  AddNodeOptions,
  DamagedFile,
  EventFilter,
  ExecutorName,
  GetOptions,
  LabClient,
  LabListeners,
  LabStatus,
  ObservableLab,
  OperationResult,
  OperatorResult,
  PutOptions,
  Speed,
} from '../api/lab-api';
import { Listeners } from '../api/listeners';
import type { LoadOptions } from '../api/load-options';
import { viewOf } from '../api/view-lookup';
import type { CallResult, ConductorPort, Feed } from '../conductor-client/conductor-port';
import { warnInConsole } from '../warnings/console';
import {
  RingChangeWarnings,
  ringWaitNote,
  Warnings,
  warnIfNothingFlipped,
  warnOnMergeProblems,
  warnOnUnknownEvent,
  warnOnUnknownKind,
  warnOnUnknownOptions,
} from '../warnings/warnings';
import { AwaitedPromise, rejectOnThrow } from './awaited-promise';
import { CallQueue } from './call-queue';
import { ClientPrograms } from './client-programs';
import { LabNodes } from './lab-nodes';
import { Loads } from './loads';
import { OperatorCalls } from './operator-calls';
import { PendingOperations } from './pending-operations';

/** `whenIdle` gives up after this much lab time, because a hint for an unreachable owner may be retried forever. */
const IDLE_LIMIT_MS = 120_000;

/** In a larger cluster, `heal()` names only the links that are cut, because a run file takes at most a million. */
const MAX_NODES_TO_HEAL_ALL = 1000;

/** The maximum number of pending items listed in one warning; the rest are only counted. */
const MAX_LISTED = 5;
const PAUSED =
  'The lab is paused, so the awaited call cannot finish. Call play() to resume, or step(), runFor() or whenIdle() to advance lab time.';

type CallName = Parameters<typeof warnOnUnknownOptions>[1];

/** Opens a conductor, which calls `feed` until it is closed. */
export type OpenConductor = (
  options: OpenOptions,
  feed: (part: Feed) => void | Promise<void>,
) => Promise<ConductorPort>;

/** Can hold back the events of a replay. */
export interface FeedThrottle {
  /** The conductor waits for the returned promise. */
  afterEvents(events: readonly LabEvent[]): Promise<void> | undefined;
  /** Called when a call is queued behind the replay, or the lab closes. */
  end(): void;
}

export class ClusterLab implements ObservableLab {
  readonly config: Settings;
  readonly seed: number;
  readonly executor: ExecutorName;
  private readonly operations = new PendingOperations();
  private readonly programs = new ClientPrograms(this.operations);
  private readonly loads: Loads;
  private readonly operatorCalls: OperatorCalls;
  private readonly queue: CallQueue;
  readonly warnings: Warnings;
  private readonly ringWarnings: RingChangeWarnings;
  private readonly listeners = new Listeners<LabListeners>();
  private current: LabStatus;
  /** The latest link settings, including those of commands not yet applied. */
  private readonly links = new Map<string, LinkSettings>();
  private readonly nodes: LabNodes;
  private requests = 0;
  /** During `replayPaused`: the status that the queued calls will set. The page plays the history with it meanwhile. */
  private upcoming: Pick<LabStatus, 'transport' | 'speed'> | undefined;

  /** The time at which the cluster should resume if the page is reloaded now. */
  resumeAt = labTime(0);

  /** Set it after the calls of a replay have been queued. */
  throttle: FeedThrottle | undefined;

  private constructor(
    private readonly port: ConductorPort,
    readonly trace: TraceLog,
    private readonly replayedSessions: OpenOptions['sessions'],
  ) {
    const { settings, seed, executor } = port.opening.value.cluster;
    this.config = settings;
    this.seed = seed;
    this.executor = executor;
    this.nodes = new LabNodes(settings, executor);
    this.operations.isLastWriteWins = settings.conflicts === 'last-write-wins';
    this.current = {
      phase: 'open',
      problem: undefined,
      transport: 'on-demand',
      speed: 'auto',
      pace: 0,
      now: labTime(0),
      executor,
      unsaved: undefined,
    };

    this.warnings = new Warnings((message) => {
      warnInConsole(message);
      this.listeners.emit('warning', message);
    });
    this.ringWarnings = new RingChangeWarnings(this.warnings, () => this.trace.latest());

    this.loads = new Loads({
      settings,
      session: port.opening.value.session,
      submit: (command) => this.queue.submit(command),
      nodeNamed: (name) => this.requireNode(name),
      view: () => this.trace.latest(),
      now: this.now,
    });

    this.operatorCalls = new OperatorCalls(port.opening.value.session, (command) => this.queue.submit(command));

    this.queue = new CallQueue({
      port: () => this.requireOpenPort(),
      now: this.now,
      // A paused lab emits no further events, so notify listeners now or they would miss the last logged command.
      onLogged: () => {
        if (this.current.transport === 'paused') this.listeners.emit('status', this.current);
      },
      onCall: () => this.endThrottle(),
      isOnDemand: () => this.current.transport === 'on-demand',
      hasHeldCallers: () =>
        this.current.transport !== 'playing' &&
        (this.operations.someOpen || this.loads.someOpen || this.operatorCalls.someOpen),
      operations: this.operations,
      programs: this.programs,
      abandon: (reason, asked) => {
        const names = [...asked];
        this.operations.abandon(reason, names);
        this.loads.abandon(reason, names);
        this.operatorCalls.abandon(reason, names);
      },
    });
  }

  /** Throws a LabError, leaving nothing running, if the nodes' storage cannot be opened. */
  static async open(options: OpenOptions, openConductor: OpenConductor, head?: TraceHead): Promise<ClusterLab> {
    const early: Feed[] = []; // feed parts that arrive before the lab exists
    let lab: ClusterLab | undefined;
    const port = await openConductor(options, (part) => {
      if (lab === undefined) early.push(part);
      else lab.handleFeed(part);
      return lab?.throttle?.afterEvents(part.events);
    });
    const trace = new TraceLog({ ...TRACE_LIMITS, unfolded: options.traceBacklog ?? TRACE_LIMITS.unfolded }, head);
    lab = new ClusterLab(port, trace, options.sessions);
    for (const part of early) lab.handleFeed(part);
    await lab.queue.progress.waitForPosition(port.opening.part);
    lab.readLinks();
    append(lab.queue.log, options.log ?? []);
    // Continue numbering after the replayed commands, so that new ids are unique.
    lab.loads.skipUsedNames(options.log ?? []);
    lab.operatorCalls.skipUsedNames(options.log ?? []);
    lab.requests = (options.log ?? []).reduce((most, logged) => Math.max(most, requestNumberOf(logged)), 0);
    return lab;
  }

  get opened(): OpenedSession {
    return this.port.opening.value;
  }

  put(key: string, value: unknown, options: PutOptions = {}): Promise<OperationResult> {
    return this.sendClientCall('put', options, buildPut(key, value, options));
  }

  get(key: string, options: GetOptions = {}): Promise<OperationResult> {
    return this.sendClientCall('get', options, buildGet(key, options));
  }

  delete(key: string, options: PutOptions = {}): Promise<OperationResult> {
    return this.sendClientCall('delete', options, buildDelete(key, options));
  }

  client(name: string): LabClient {
    const named = parseClientName(name);
    this.programs.active = true;
    return {
      name: named,
      get: (key: string, options: GetOptions = {}) =>
        this.sendClientCall('client.get', options, buildGet(key, options, named)),
      put: (key, value, options = {}) =>
        this.sendClientCall('client.put', options, buildPut(key, value, options, named)),
      delete: (key, options = {}) => this.sendClientCall('client.delete', options, buildDelete(key, options, named)),
      wait: (labMs) => this.wait(labMs),
    };
  }

  load(options: LoadOptions = {}): Promise<LoadResult> {
    return rejectOnThrow(() => {
      const { load, result } = this.loads.beginFinite(options);
      return this.runWhenAwaited(load, result, this.loads);
    });
  }

  async startLoad(options: LoadOptions = {}): Promise<string> {
    const { load, begun } = this.loads.begin(options);
    await begun;
    return load;
  }

  stopLoad = (name?: string): Promise<void> => this.loads.stop(name);

  flush = (node: string): Promise<OperatorResult> =>
    this.operate((operation) => ({ kind: 'Flush', operation, node: this.requireNode(node) }));
  compact = (node: string): Promise<OperatorResult> =>
    this.operate((operation) => ({ kind: 'Compact', operation, node: this.requireNode(node) }));
  repair = (a: string, b: string): Promise<OperatorResult> =>
    this.operate((operation) => ({ kind: 'Repair', operation, node: this.requireNode(a), peer: this.requireNode(b) }));

  kill = (node: string): Promise<void> => this.submitNodeCommand('Kill', node);
  start = (node: string): Promise<void> => this.submitNodeCommand('Start', node);
  wipe = (node: string): Promise<void> => this.submitNodeCommand('Wipe', node);
  flipBit = async (node: string, file: DamagedFile): Promise<void> => {
    const from = this.trace.length;
    await this.submitCommand(() => ({ kind: 'FlipBit', node: this.requireNode(node), store: parseFileStore(file) }));
    warnIfNothingFlipped(this.warnings, this.trace, from, node, file);
  };
  importDisk = (node: string, zip: Uint8Array): Promise<void> =>
    this.submitCommand(() => ({
      kind: 'ImportDisk',
      node: this.requireNode(node),
      zip: toBase64(requireZipBytes(zip)),
    }));
  addNode = (options: AddNodeOptions = {}): Promise<NodeId> => this.joinNode(options, undefined);
  replaceNode = (node: string, options: AddNodeOptions = {}): Promise<NodeId> => this.joinNode(options, node);
  removeNode = (node: string): Promise<void> => this.submitNodeCommand('RemoveNode', node);
  pauseNode = (node: string): Promise<void> => this.submitNodeCommand('PauseNode', node);
  resumeNode = (node: string): Promise<void> => this.submitNodeCommand('ResumeNode', node);
  setDisk = (node: string, disk: DiskPatch): Promise<void> =>
    this.submitCommand(() => ({ kind: 'SetDisk', node: this.requireNode(node), latency: parseDiskPatch(disk) }));

  setClock = (node: string, clock: ClockPatch): Promise<void> =>
    this.submitCommand(() => ({ kind: 'SetClock', node: this.requireNode(node), ...parseClockPatch(clock) }));

  cut(a: string, b: string, options: { readonly oneWay?: boolean } = {}): Promise<void> {
    warnOnUnknownOptions(this.warnings, 'cut', options);
    const { oneWay = false } = options;
    return this.submitCommand(() => ({ kind: 'Cut', links: linksBetween(this.nodes.names, a, b, oneWay) }));
  }

  heal(a?: string, b?: string): Promise<void> {
    return this.submitCommand(() => {
      const { names } = this.nodes;
      if ((a ?? b) !== undefined || names.length <= MAX_NODES_TO_HEAL_ALL)
        return { kind: 'Heal', links: selectLinks(names, a, b) };

      return { kind: 'Heal', links: this.cutLinks() };
    });
  }

  partition(groups: readonly (readonly string[])[]): Promise<void> {
    return this.submitCommand(() => ({ kind: 'Cut', links: linksAcrossGroups(this.nodes.names, groups) }));
  }

  killDatacenter = (dc: string): Promise<void> => this.forEachNodeIn(dc, this.kill);
  startDatacenter = (dc: string): Promise<void> => this.forEachNodeIn(dc, this.start);
  isolateDatacenter = (dc: string): Promise<void> => this.submitDatacenterLinks('Cut', dc);
  healDatacenter = (dc: string): Promise<void> => this.submitDatacenterLinks('Heal', dc);

  setLink(a: string, b: string, link: LinkPatch, options: { readonly oneWay?: boolean } = {}): Promise<void> {
    warnOnUnknownOptions(this.warnings, 'setLink', options);
    const { oneWay = false } = options;
    return rejectOnThrow(() => {
      const changes = linksBetween(this.nodes.names, a, b, oneWay).map((one) => {
        const name = linkKey(one.from, one.to);
        const initial = defaultLink(this.config, this.nodes.datacenterOf(one.from), this.nodes.datacenterOf(one.to));
        const settings = applyLinkPatch(this.links.get(name) ?? initial, link);
        return { name, settings, command: { kind: 'SetLink' as const, links: [one], settings } };
      });
      for (const { name, settings } of changes) this.links.set(name, settings);
      return Promise.all(changes.map(({ command }) => this.queue.submit(command))).then(() => undefined);
    });
  }

  message = (id: string, fate: MessageFate): Promise<void> =>
    this.submitCommand(() => ({ kind: 'Message', id: messageId(String(id)), fate: parseMessageFate(fate) }));

  /** Rejects all later commands for which `rule` returns a message. Returns a function that restores the last rule. */
  restrictCommands(rule: (command: Command) => string | undefined): () => void {
    const before = this.queue.refusalOf;
    this.queue.refusalOf = rule;
    return () => {
      this.queue.refusalOf = before;
    };
  }

  play = (): Promise<void> => this.queue.call((port) => port.call('play', this.current.speed));
  pause = (): Promise<void> => this.queue.call((port) => port.call('pause'));
  step = (): Promise<void> => this.queue.call((port) => port.call('step'));

  async speed(speed: Speed): Promise<void> {
    const chosen = parseSpeed(speed);
    if (this.upcoming !== undefined) this.upcoming = { ...this.upcoming, speed: chosen };
    await this.queue.callEventually((port) => port.call('setSpeed', chosen));
  }

  async runFor(labMs: number): Promise<void> {
    const us = usFromMs(parseDurationMs(labMs));
    let end: LabTime | undefined;
    await this.queue.advanceClock((port, moments) => {
      end ??= addTime(this.current.now, us);
      return port.call('runUntil', end, moments);
    });
  }

  /** Runs the commands that the lab was opened with, up to `end`. */
  async replayUntil(end: LabTime): Promise<void> {
    await this.queue.advanceClock((port, moments) => port.call('runUntil', end, moments));
    this.readLinks();
  }

  rewindSource = () => this.queue.query((port) => port.call('rewindSource'));
  prepareRewind = (): Promise<void> =>
    this.queue.call((port) => port.call('prepareRewind')).then(() => this.readLinks());
  commitRewind = (): Promise<void> => this.queue.call((port) => port.call('commitRewind'));

  /** Like `replayUntil`, but the lab is paused throughout and afterwards. */
  async replayPaused(end: LabTime): Promise<void> {
    this.upcoming = { transport: 'paused', speed: this.current.speed };
    await Promise.all([this.pause(), this.replayUntil(end)]);
    this.upcoming = undefined;
  }

  async whenIdle(): Promise<void> {
    let limit: LabTime | undefined;
    const untilIdle = (port: ConductorPort, moments?: WakeConditions): Promise<CallResult<'runUntilIdle'>> => {
      limit ??= addTime(this.current.now, usFromMs(IDLE_LIMIT_MS));
      return port.call('runUntilIdle', limit, moments);
    };
    const isPlaying = this.current.transport === 'playing';
    const left = isPlaying ? await this.queue.queryNonBlocking(untilIdle) : await this.queue.advanceClock(untilIdle);
    if (left === false || left.length === 0) return;
    const more = left.length > MAX_LISTED ? `; and ${left.length - MAX_LISTED} more` : '';
    this.warnings.emit(
      `whenIdle gave up after two minutes of lab time: ${left.slice(0, MAX_LISTED).join('; ')}${more}.${ringWaitNote(this.trace.latest())}`,
    );
  }

  now = (): LabTime => this.current.now;
  status = (): LabStatus => this.current;

  events(filter: EventFilter = {}): readonly LabEvent[] {
    warnOnUnknownOptions(this.warnings, 'events', filter);
    warnOnUnknownKind(this.warnings, filter?.kind);
    return this.trace.events(filter);
  }

  view<Name extends ViewName>(name: Name, at?: number): ClusterView[Name] {
    return viewOf(this.trace, name, at);
  }

  async exportDisk(node: string): Promise<Uint8Array> {
    const named = this.requireNode(node);
    return this.queue.query((port) => port.call('exportDisk', named));
  }

  // Bypasses the call queue, because a queued call would split command batches and wait behind long clock runs.
  inspect = async <Q extends Query>(query: Q): Promise<Inspected<Q>> =>
    (await this.requireOpenPort().call('inspect', query)).value as Inspected<Q>;

  narrate = async (narration: Narration | undefined): Promise<void> =>
    void (await this.requireOpenPort().call('narrate', narration));

  sessions = async (maxBytes: number): Promise<CallResult<'sessions'>['value']> =>
    this.replayedSessions ?? this.queue.queryNonBlocking((port) => port.call('sessions', maxBytes));

  prependHistory(earlier: TraceLog): void {
    if (this.trace.prepend(earlier)) this.listeners.emit('status', this.current);
  }

  traceHash = (): Promise<string> => this.queue.query((port) => port.call('hash'));

  commandLog = (): readonly LoggedCommand[] => this.queue.log;

  on<Name extends keyof LabListeners>(event: Name, listener: LabListeners[Name]): () => void {
    warnOnUnknownEvent(this.warnings, event);
    return this.listeners.add(event, listener);
  }

  async close(problem = 'This lab is closed.'): Promise<void> {
    if (this.current.phase === 'closed') return;
    this.current = { ...this.current, phase: 'closed', problem, pace: 0 };
    this.endThrottle();
    await this.port.close();
    this.programs.wake(this.current.now);
    this.operations.abandon(closedError());
    this.loads.abandon(closedError());
    this.operatorCalls.abandon(closedError());
    this.programs.abandon(closedError());
    this.queue.progress.abandon(closedError());
    this.listeners.emit('status', this.current);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  private endThrottle(): void {
    this.throttle?.end();
    this.throttle = undefined;
  }

  private readLinks(): void {
    this.links.clear();
    for (const [name, { link }] of this.trace.latest().links.changed) this.links.set(name, link);
  }

  private requireNode(name: string): NodeId {
    return requireNode(this.nodes.names, name);
  }

  private sendClientCall(
    call: CallName,
    options: GetOptions | PutOptions,
    build: RequestBuilder,
  ): Promise<OperationResult> {
    warnOnUnknownOptions(this.warnings, call, options);
    const { via } = options;
    return rejectOnThrow(() => this.submitRequest(via, build));
  }

  private submitRequest(via: string | undefined, build: RequestBuilder): Promise<OperationResult> {
    const { session } = this.opened;
    const request = requestId(`r${session === 1 ? '' : `${session}.`}${this.requests + 1}`);
    const node = via === undefined ? undefined : this.requireNode(via);
    const command: RequestCommand = { kind: 'Request', request: this.withRestoredContext(build(request)), via: node };
    checkQuorum(this.config, command.request.quorum);
    this.requests += 1;
    const result = this.operations.register(command.request);
    result.catch(() => undefined); // avoids an unhandled rejection: nothing awaits `result` if the command is rejected
    const isNamed = command.request.client !== undefined;
    const submitted = isNamed ? this.queue.submitForNamedClient(command) : this.queue.submit(command);
    submitted.catch(() => this.operations.forget(request));
    const sent = submitted.then(() => result);
    return AwaitedPromise.of(sent, () => {
      if (!this.operations.isOpen(request)) return;
      if (isNamed) this.advanceForClientPrograms();
      else if (this.current.transport === 'on-demand') this.queue.runUntilCompleted(request);
      this.warnIfPaused(() => this.operations.isOpen(request));
    });
  }

  private operate(build: (operation: RequestId) => OperatorCommand): Promise<OperatorResult> {
    return rejectOnThrow(() => {
      const { operation, result } = this.operatorCalls.begin(build);
      return this.runWhenAwaited(operation, result, this.operatorCalls);
    });
  }

  /** In on-demand mode, awaiting the returned promise advances the clock until the load or operation has ended. */
  private runWhenAwaited<T>(name: RequestId, result: Promise<T>, calls: Loads | OperatorCalls): Promise<T> {
    return AwaitedPromise.of(result, () => {
      if (!calls.isOpen(name)) return;
      if (this.current.transport === 'on-demand') this.queue.runUntilCompleted(name);
      this.warnIfPaused(() => calls.isOpen(name));
    });
  }

  // The conductor knows only this session's contexts, so a context from before a reload is sent, and logged, explicitly.
  private withRestoredContext(request: RequestCommand['request']): RequestCommand['request'] {
    if (this.opened.session === 1 || request.op === 'get' || request.context !== 'known') return request;
    const known = lastResponseOf(this.view('requests'), request.client ?? '', request.key);
    const isRestored = known !== undefined && !known.request.startsWith(`r${this.opened.session}.`);
    return isRestored ? { ...request, context: known.context } : request;
  }

  /** Implements `client.wait`: resolves after this much lab time. */
  private wait(labMs: number): Promise<void> {
    return rejectOnThrow(() => {
      this.requireOpenPort();
      const at = addTime(this.current.now, usFromMs(parseDurationMs(labMs)));
      return AwaitedPromise.of(this.programs.sleepUntil(at), () => {
        this.advanceForClientPrograms();
        this.warnIfPaused(() => this.current.now < at);
      });
    });
  }

  private advanceForClientPrograms(): void {
    if (this.current.transport === 'on-demand') void this.queue.advanceWhileProgramsWait();
  }

  // Warns that an awaited call cannot finish. Waits for queued calls first, since one of them may advance the clock.
  private warnIfPaused(isWaiting: () => boolean): void {
    if (this.current.transport !== 'paused') return;
    void this.queue.settled().then(() => {
      if (this.current.transport === 'paused' && this.current.phase !== 'closed' && isWaiting())
        this.warnings.warnOnce('paused', PAUSED);
    });
  }

  private async joinNode(options: AddNodeOptions, replaces: string | undefined): Promise<NodeId> {
    const added = this.nodes.prepareNode(options, replaces, this.trace.latest());
    this.nodes.add(added);
    try {
      await this.queue.submit({ kind: 'AddNode', ...added });
    } catch (thrown) {
      this.nodes.forget(added);
      throw thrown;
    }
    return added.member.id;
  }

  private async forEachNodeIn(dc: string, act: (node: string) => Promise<void>): Promise<void> {
    await Promise.all(this.nodes.inDatacenter(dc).map(act));
  }

  private submitCommand(build: () => Command): Promise<void> {
    return rejectOnThrow(() => this.queue.submit(build()));
  }

  private submitNodeCommand(kind: 'Kill' | 'Start' | 'Wipe' | 'RemoveNode' | 'PauseNode' | 'ResumeNode', node: string) {
    return this.submitCommand(() => ({ kind, node: this.requireNode(node) }));
  }

  private submitDatacenterLinks(kind: 'Cut' | 'Heal', dc: string): Promise<void> {
    const { nodes } = this;
    return this.submitCommand(() => {
      const members = nodes.inDatacenter(dc);
      if (kind === 'Cut' || nodes.names.length <= MAX_NODES_TO_HEAL_ALL)
        return { kind, links: linksAcrossGroups(nodes.names, [members]) };

      const inside = new Set(members);
      return { kind, links: this.cutLinks().filter(({ from, to }) => inside.has(from) !== inside.has(to)) };
    });
  }

  /** Returns the links that are cut, or that a queued command will cut. */
  private cutLinks() {
    return sortLinks(this.nodes.names, [this.trace.latest().links.cut.values(), ...this.queue.upcomingCuts()]);
  }

  private requireOpenPort(): ConductorPort {
    if (this.current.phase === 'closed') throw closedError();
    return this.port;
  }

  private handleFeed({ part, events, replies, status: state, resumeAt, isHistory }: Feed): void {
    const status = { ...state, ...this.upcoming, executor: this.executor };
    this.trace.append(events);
    const own = isHistory === true ? [] : events;
    this.nodes.applyEvents(own);
    this.ringWarnings.applyEvents(own);
    if (this.config.mergeFunction !== undefined) warnOnMergeProblems(this.warnings, this.config, own);
    const changed = !haveEqualFields<LabStatus>(status, this.current);
    if (this.current.phase !== 'closed') this.current = status;
    this.resumeAt = resumeAt;
    for (const event of own) {
      if (event.kind === 'LoadEnded') this.programs.holdResponse(() => this.loads.end(event.load));
      if (event.kind === 'OperationEnded') this.programs.holdResponse(() => this.operatorCalls.end(event));
    }
    for (const reply of replies) this.programs.holdResponse(() => this.operations.handleReply(reply));
    if (!this.shouldHoldResponses(status)) this.programs.wake(status.now);
    if (events.length > 0) this.listeners.emit('events', events);
    if (changed) this.listeners.emit('status', this.current);
    this.queue.progress.advance(part);
  }

  // True if responses must be held until the clock stops, which makes their delivery independent of machine speed. A
  // playing lab never stops, so it normally delivers them immediately.
  private shouldHoldResponses({ transport }: LabStatus): boolean {
    if (this.programs.active) return transport !== 'playing' || this.queue.isRunning;
    return transport !== 'playing' && this.queue.isRunning;
  }
}

const requestNumberOf = ({ command }: LoggedCommand): number =>
  command.kind === 'Request' ? Number(command.request.request.split('.').at(-1)?.replace('r', '')) : 0;

const closedError = (): LabError => new LabError('closed', 'This lab is closed: create a new one.');
