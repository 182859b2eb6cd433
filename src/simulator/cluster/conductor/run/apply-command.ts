// Validates commands and applies them to a run.
import { assertUnreachable } from '#base/assert.ts';
import { fromBase64 } from '#base/base64.ts';
import { addTime, type LabTime, type MessageId, messageId, type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import { checkQuorum } from '#store/protocol/quorum-levels.ts';
import type { DiskLatency, Settings } from '#store/protocol/settings.ts';
import type { LinkChange } from '../../wire/link';
import { hasLabClients, type LoadPlan } from '../../wire/load';
import { ACCURATE_CLOCK, applyClockChange, type ClockChange } from '../../wire/node-clock';
import type { Command, Link, MessageFate } from '../commands/command';
import type { DiskImage } from '../disk-images/disk-image';
import { loadDiskImageModule } from '../disk-images/lazy-disk-image';
import { MAX_OPEN_REQUESTS } from '../requests/request-router';
import { type InFlightMessage, messageEventFields } from '../state/in-flight-messages';
import type { ClusterState } from './cluster-state';
import { flipBit, importDisk, killNode, pauseNode, resumeNode, startNodes, wipeNode } from './lifecycle';
import { addNode, removeNode } from './ring-changes';

/** Throws a LabError unless the whole batch of commands can be applied now. */
export function* checkCommands(state: ClusterState, commands: readonly Command[]): Steps<void> {
  const requestIds = new Set<RequestId>();
  const names = new Set<NodeId>();
  for (const command of commands) {
    checkArguments(state, command, names);
    if (command.kind === 'ImportDisk') yield* checkImport(state, command);
    if (command.kind === 'Message' && state.inFlight.find(command.id) === undefined)
      throw new LabError('no-such-message', `The message ${command.id} is not in flight: it has arrived, or was lost.`);
    if (command.kind === 'Load' && state.loads.isRunning(command.plan.load))
      throw new LabError('duplicate-load', `${command.plan.load} is already running.`);
    if ('operation' in command && state.operations.isOpen(command.operation))
      throw new LabError('duplicate-request', `Operation ${command.operation} is already in progress.`);
    if (command.kind !== 'Request') continue;
    const { request } = command.request;
    if (requestIds.has(request) || state.router.isOpen(request)) {
      throw new LabError('duplicate-request', `Request ${request} is already in progress.`);
    }
    requestIds.add(request);
  }
  state.ring.checkRingCommands(commands, state.roster);
  if (state.router.openCount + requestIds.size > MAX_OPEN_REQUESTS) {
    throw new LabError(
      'too-many-requests',
      `At most ${MAX_OPEN_REQUESTS} requests may be open: wait for some to finish before sending more.`,
    );
  }
}

/** Throws a LabError for a mistake in a saved run that shows before its commands are due. */
export function checkSavedCommands(state: ClusterState, commands: readonly Command[]): void {
  const { roster } = state;
  const names = new Set<NodeId>();
  for (const command of commands) {
    const id = command.kind === 'AddNode' ? command.member.id : undefined;
    if (id !== undefined && (names.has(id) || (roster.has(id) && roster.recordOf(id).state !== 'left')))
      throw new LabError(
        'bad-ring-change',
        `${id} is already a member of this cluster: give the new node another name.`,
      );
    checkArguments(state, command, names);
  }
}

type ImportDisk = Extract<Command, { kind: 'ImportDisk' }>;

function* checkImport(state: ClusterState, command: ImportDisk): Steps<void> {
  if (state.roster.recordOf(command.node).state !== 'down') {
    throw new LabError('node-runs', `${command.node} is not down: kill it before its disk is replaced.`);
  }
  yield* readDiskImage(state, command);
}

function* readDiskImage({ ring }: ClusterState, { node, zip }: ImportDisk): Steps<DiskImage> {
  const { unpackDisk } = yield* wait(loadDiskImageModule());
  return unpackDisk(fromBase64(zip), ring.isKnownRing, node);
}

/**
 * Throws a LabError if the command names an unknown node or has an invalid link or quorum. `addedNodes` holds the
 * nodes added by earlier commands and is updated with this command's.
 */
function checkArguments({ roster, options }: ClusterState, command: Command, addedNodes: Set<NodeId>): void {
  if (command.kind === 'Request') checkQuorum(options.settings, command.request.quorum);
  if (command.kind === 'Load') checkLoad(options.settings, command.plan);
  for (const node of nodesNamedIn(command)) if (!addedNodes.has(node)) roster.checkNode(node);
  if (command.kind === 'AddNode') addedNodes.add(command.member.id);
  if (command.kind === 'Start' && roster.has(command.node) && roster.recordOf(command.node).state === 'left') {
    throw new LabError('left', `${command.node} has left this cluster permanently: add a node instead.`);
  }
  if (command.kind === 'Repair' && command.node === command.peer) {
    throw new LabError('bad-arguments', `A repair compares two different nodes, but both are ${command.node}.`);
  }
  if ('links' in command && command.links.some(({ from, to }) => from === to)) {
    throw new LabError('bad-link', 'A link must connect two different nodes.');
  }
}

function checkLoad(settings: Settings, { quorum, dc = [] }: LoadPlan): void {
  checkQuorum(settings, quorum);

  const known = Object.keys(settings.replicasPerDc ?? {});
  const unknown = dc.find((name) => !known.includes(name));
  if (unknown === undefined) return;

  const advice = known.length === 0 ? 'this cluster has no datacenters' : `use one of ${known.join(', ')}`;
  throw new LabError(
    'no-such-datacenter',
    `The load's dc is ${JSON.stringify(unknown)}, which does not exist; ${advice}.`,
  );
}

/** REQUIRES: the command has been checked; all events before `at` have run, and none at `at`. */
export function* applyCommand(state: ClusterState, command: Command, at: LabTime): Steps<void> {
  switch (command.kind) {
    case 'Request':
      state.router.submit(command, at);
      return;

    case 'Flush':
    case 'Compact':
    case 'Repair':
      state.operations.submit(command, at);
      return;

    case 'Kill':
      yield* killNode(state, state.roster.recordOf(command.node), at);
      return;
    case 'Start': {
      const record = state.roster.recordOf(command.node);
      if (record.state === 'down') yield* startNodes(state, [record], at);
      return;
    }

    case 'Wipe':
      yield* wipeNode(state, state.roster.recordOf(command.node), at);
      return;
    case 'FlipBit':
      yield* flipBit(state, state.roster.recordOf(command.node), command.store, at);
      return;
    case 'ImportDisk':
      yield* importDisk(state, state.roster.recordOf(command.node), yield* readDiskImage(state, command), at);
      return;

    case 'PauseNode':
      pauseNode(state, state.roster.recordOf(command.node), at);
      return;
    case 'ResumeNode':
      resumeNode(state, state.roster.recordOf(command.node), at);
      return;
    case 'SetDisk':
      setDiskLatency(state, command.node, command.latency, at);
      return;
    case 'SetClock':
      setClock(state, command.node, command, at);
      return;

    case 'AddNode':
      yield* addNode(state, command, at);
      return;
    case 'RemoveNode':
      yield* removeNode(state, command.node, at);
      return;

    case 'Cut':
      for (const link of command.links) setLinkCut(state, link, true, at);
      return;
    case 'Heal':
      for (const link of command.links) setLinkCut(state, link, false, at);
      return;
    case 'Message':
      applyMessageFault(state, command.id, command.fate, at);
      return;
    case 'SetLink':
      for (const { from, to } of command.links) {
        notifyEndpoints(state, state.links.setSettings(from, to, command.settings));
        state.recorder.recordLabEvent(at, { kind: 'LinkChanged', from, to, link: command.settings });
      }
      return;

    case 'Load':
      beginLoad(state, command.plan, at);
      return;
    case 'StopLoad':
      stopLoad(state, command.load, at);
      return;
    default:
      assertUnreachable(command);
  }
}

function beginLoad({ roster, ring, recorder, loads, balancer }: ClusterState, plan: LoadPlan, at: LabTime): void {
  recorder.recordLabEvent(at, { kind: 'LoadStarted', ...plan });
  if (plan.failover || hasLabClients(plan)) {
    loads.startLoad(plan, [], at);
    balancer.start(plan, at);
    return;
  }

  const remaining = roster.records.filter(({ node, state }) => state !== 'left' && !ring.isRemovedFromRing(node));
  const nodes = plan.via ?? remaining.map(({ node }) => node);
  for (const [node, load] of loads.startLoad(plan, nodes, at))
    roster.enqueue(roster.recordOf(node), { kind: 'Load', at, load });
}

function stopLoad({ roster, recorder, loads, balancer }: ClusterState, load: RequestId, at: LabTime): void {
  if (!loads.isRunning(load)) return;
  loads.stop(load, at);
  balancer.stop(load);
  for (const record of roster.records) roster.enqueue(record, { kind: 'StopLoad', load });
  recorder.recordLabEvent(at, { kind: 'LoadStopped', load });
}

function setDiskLatency(state: ClusterState, node: NodeId, latency: DiskLatency, at: LabTime): void {
  state.diskLatencies.set(node, latency);
  state.roster.enqueue(state.roster.recordOf(node), { kind: 'Disk', latency });
  state.recorder.recordLabEvent(at, { kind: 'DiskChanged', subject: node, latency });
}

function setClock(state: ClusterState, node: NodeId, change: ClockChange, at: LabTime): void {
  const clock = applyClockChange(state.clocks.get(node) ?? ACCURATE_CLOCK, change, at);
  state.clocks.set(node, clock);
  state.roster.enqueue(state.roster.recordOf(node), { kind: 'Clock', clock });
  const { offsetMs, driftPpm } = clock;
  state.recorder.recordLabEvent(at, { kind: 'NodeClockSet', subject: node, offsetMs, driftPpm });
}

function setLinkCut(state: ClusterState, { from, to }: Link, cut: boolean, at: LabTime): void {
  const change = state.links.setCut(from, to, cut);
  if (change === undefined) return;
  notifyEndpoints(state, change);
  state.recorder.recordLabEvent(at, { kind: cut ? 'LinkCut' : 'LinkHealed', from, to });
}

function notifyEndpoints({ roster }: ClusterState, change: LinkChange): void {
  roster.enqueue(roster.recordOf(change.from), { kind: 'Link', change });
  roster.enqueue(roster.recordOf(change.to), { kind: 'Link', change });
}

export function nodesNamedIn(command: Command): NodeId[] {
  switch (command.kind) {
    case 'Message':
    case 'StopLoad':
      return [];
    case 'Load':
      return [...(command.plan.via ?? [])];
    case 'Request':
      return command.via === undefined ? [] : [command.via];
    case 'Kill':
    case 'Start':
    case 'Wipe':
    case 'FlipBit':
    case 'ImportDisk':
    case 'PauseNode':
    case 'ResumeNode':
    case 'SetDisk':
    case 'SetClock':
    case 'RemoveNode':
    case 'Flush':
    case 'Compact':
      return [command.node];
    case 'Repair':
      return [command.node, command.peer];
    case 'AddNode':
      return command.replaces === undefined ? [command.seed] : [command.seed, command.replaces];
    case 'Cut':
    case 'Heal':
    case 'SetLink':
      return command.links.flatMap(({ from, to }) => [from, to]);
    default:
      return assertUnreachable(command);
  }
}

/**
 * Applies a user's fault to one in-flight message: deliver now, drop, delay or duplicate. Ignores a message that is not
 * in flight, because a replay with other settings sends different messages.
 */
function applyMessageFault(state: ClusterState, id: MessageId, fate: MessageFate, at: LabTime): void {
  const { inFlight } = state;
  const message = inFlight.find(id);
  if (message === undefined) return;
  const arrives = !inFlight.isUndeliverable(message);
  const arrivals = traceFaultAndGetArrivals(state, message, fate, at);
  for (const arrival of arrivals) if (arrival !== message) inFlight.add(arrival, arrives);
  if (arrives) replaceQueuedMessage(state, message, arrivals, at);
}

/** Traces the fault. Returns the deliveries that result: none (drop), one (retimed) or two (duplicate). */
function traceFaultAndGetArrivals(
  state: ClusterState,
  message: InFlightMessage,
  fate: MessageFate,
  at: LabTime,
): readonly InFlightMessage[] {
  const { inFlight, recorder } = state;
  const { id } = message;
  if (fate === 'drop') {
    inFlight.stopTracking(id);
    recorder.recordLabEvent(at, { kind: 'MessageLost', ...messageEventFields(message), because: 'hand' });
    return [];
  }
  if (fate === 'duplicate') {
    const copy = { ...message, id: messageId(`${id}*${++state.manualDuplicates}`), copyOf: id };
    const { due, key, request } = copy;
    recorder.recordLabEvent(at, { kind: 'MessageCopied', ...messageEventFields(copy), copyOf: id, due, key, request });
    return [message, copy];
  }
  const due = fate === 'deliver' ? at : addTime(message.due < at ? at : message.due, usFromMs(fate.delayMs));
  inFlight.stopTracking(id);
  recorder.recordLabEvent(at, { kind: 'MessageRetimed', ...messageEventFields(message), due });
  return [{ ...message, due }];
}

/** Instructs the receiver, which has already queued the message, to replace it with `arrivals`. */
function replaceQueuedMessage(
  { roster, manualDuplicates }: ClusterState,
  { id, to }: InFlightMessage,
  arrivals: readonly InFlightMessage[],
  at: LabTime,
): void {
  // A message that waited at a node that has just resumed is overdue, and arrives now.
  const dueOf = ({ due }: InFlightMessage): LabTime => (due < at && !roster.isPaused(to) ? at : due);
  const into = arrivals.map((arrival) => ({ id: arrival.id, due: dueOf(arrival) }));
  roster.enqueue(roster.recordOf(to), { kind: 'Message', id, into, copies: manualDuplicates });
}
