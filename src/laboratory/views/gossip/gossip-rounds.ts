// Reads the latest rounds of gossip and of confirmation requests from the trace. The trace does not record what a
// message contains, so its counters are reconstructed from the sender's table at the time it was sent.

import type { LabTime, MessageId, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent } from '#simulator/trace/events/event.ts';
import type { GossipState } from '#simulator/trace/headlines/gossip-focus.ts';
import type { GrowingTrace, TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Loss } from '../common/loss-position';

/** A table entry: a heartbeat counter, or the mark that the node is down. */
export type Counter = number | 'down';

export interface Flight {
  readonly id: MessageId;
  readonly type: 'Gossip' | 'AskSuspicion' | 'AnswerSuspicion';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: LabTime;
  due: LabTime;
  /** Undefined while the message is in flight. */
  end: { readonly at: LabTime; readonly how: 'delivered' | Loss } | undefined;
  /** The entries of the receiver's table that the message changed. */
  readonly changed: Map<NodeId, Counter>;
  /** For a response that the receiver acted on: whether it confirmed the suspicion. */
  confirms?: boolean;
}

/** The messages that one node sent at one time, and for confirmation requests also the responses. */
export interface Round {
  readonly kind: 'gossip' | 'confirmation';
  readonly sender: NodeId;
  readonly at: LabTime;
  /** The trace index of the first message. */
  readonly index: number;
  readonly flights: Flight[];
}

/** The most events that one search of the trace reads. */
const MAX_EVENTS_READ = 3000;
const MAX_MESSAGES = 48;

const isDrawn = (type: string): type is Flight['type'] =>
  type === 'Gossip' || type === 'AskSuspicion' || type === 'AnswerSuspicion';

/** Returns the last few rounds before the trace index, oldest first. A node's start outdates the earlier ones. */
export function recentRounds(trace: GrowingTrace, index: number): readonly Round[] {
  let start = index;
  for (let sent = 0; sent < MAX_MESSAGES && start > Math.max(trace.firstIndex, index - MAX_EVENTS_READ);) {
    const event = trace.eventAt(--start);
    if (event?.kind === 'MessageSent' && isDrawn(event.type)) sent++;
  }
  let rounds: Round[] = [];
  const flights = new Map<MessageId, Flight>();
  let arrived: Flight | undefined;
  for (let i = start; i < index; i++) {
    const event = trace.eventAt(i);
    if (event === undefined) break;
    if (event.kind === 'MessageSent') {
      const flight = addFlight(rounds, event, i);
      if (flight !== undefined) flights.set(flight.id, flight);
    } else if (event.kind === 'MessageDelivered' || event.kind === 'MessageLost' || event.kind === 'MessageRetimed') {
      const flight = flights.get(event.id);
      if (event.kind === 'MessageDelivered') arrived = flight;
      if (flight === undefined) continue;
      if (event.kind === 'MessageRetimed') flight.due = event.due;
      else flight.end = { at: event.at, how: event.kind === 'MessageLost' ? event.because : 'delivered' };
    } else if (event.kind === 'NodeStarted') {
      rounds = [];
    } else if (arrived?.to === event.node && arrived.end?.at === event.at) recordEffect(arrived, event);
  }
  return rounds;
}

function addFlight(rounds: Round[], event: EventOf<'MessageSent'>, index: number): Flight | undefined {
  const { id, type, node: from, to, at, due } = event;
  if (!isDrawn(type) || from === 'lab' || event.copyOf !== undefined) return undefined;
  const flight: Flight = { id, type, from, to, sentAt: at, due, end: undefined, changed: new Map() };
  const kind = type === 'Gossip' ? 'gossip' : 'confirmation';
  const isResponse = type === 'AnswerSuspicion';
  const round = rounds.findLast(
    (each) => each.kind === kind && (isResponse ? each.sender === to : each.sender === from && each.at === at),
  );
  if (round !== undefined) round.flights.push(flight);
  else if (!isResponse) rounds.push({ kind, sender: from, at, index, flights: [flight] });
  return flight;
}

function recordEffect(flight: Flight, event: LabEvent): void {
  if (event.kind === 'MembershipMerged')
    for (const [node, , heartbeat] of event.rose) flight.changed.set(node, heartbeat);
  else if (event.kind === 'VerdictLearned') flight.changed.set(event.of, 'down');
  else if (event.kind === 'SuspicionConfirmed') flight.confirms = true;
  else if (event.kind === 'SuspicionDenied') flight.confirms = false;
}

/** Leaves out the gossip of all nodes but `sender`. */
export const roundsOf = (rounds: readonly Round[], sender: NodeId | undefined): readonly Round[] =>
  rounds.filter((round) => round.kind !== 'gossip' || round.sender === (sender ?? round.sender));

/** A caption's round is read from the trace until this long after the caption, by when its messages have arrived. */
const NARRATED_ROUND_US = 100_000;

/** Returns the trace index up to which rounds are read. A caption about one round keeps that round on display. */
export const lastRoundIndex = (trace: TraceLog, index: number, caption: Beat | undefined): number =>
  caption?.subject?.view === 'gossip' ? Math.min(index, trace.indexAfter(caption.at + NARRATED_ROUND_US)) : index;

/**
 * Chooses the round to draw: the one that the caption describes, or else the latest. Confirmation requests take
 * precedence until gossip that was sent after them arrives.
 */
export function roundToShow(rounds: readonly Round[], narrated: readonly MessageId[]): Round | undefined {
  const hasArrived = ({ flights }: Round) => flights.some(({ end }) => end?.how === 'delivered');
  const isOvertaken = (asked: Round) =>
    asked.flights.every(({ end }) => end !== undefined) &&
    rounds.some((each) => each.at > asked.at && hasArrived(each));
  const asking = rounds.findLast(({ kind }) => kind === 'confirmation');
  const round =
    rounds.findLast(({ flights }) => flights.some(({ id }) => narrated.includes(id))) ??
    (asking === undefined || isOvertaken(asking) ? rounds.findLast(({ kind }) => kind === 'gossip') : asking);
  if (round === undefined || hasArrived(round)) return round;
  // A node gossips as soon as it marks a peer down, which would hide the confirmation that decided it.
  const isDeciding = ({ confirms, to, end }: Flight) => confirms && to === round.sender && end?.at === round.at;
  return rounds.find(({ flights }) => flights.some(isDeciding)) ?? round;
}

/** Returns the observer's entry for the subject before the trace index, or undefined if none is found. */
function counterBefore(trace: GrowingTrace, index: number, observer: NodeId, subject: NodeId) {
  for (let i = index - 1; i >= Math.max(trace.firstIndex, index - MAX_EVENTS_READ); i--) {
    const event = trace.eventAt(i);
    if (event === undefined || (event.kind === 'NodeStarted' && event.subject === observer)) break;
    if (event.node !== observer) continue;
    if (event.kind === 'HeartbeatRaised' && subject === observer) return event.heartbeat;
    if ((event.kind === 'NodeDeclaredDown' || event.kind === 'VerdictLearned') && event.of === subject) return 'down';
    const row = event.kind === 'MembershipMerged' ? event.rose.find(([node]) => node === subject) : undefined;
    if (row !== undefined) return row[2];
  }
  return undefined;
}

/** Returns the table that a round of gossip carries. It omits nodes that the sender had not heard of. */
export function countersOf(trace: GrowingTrace, { view, nodes }: GossipState, round: Round): Map<NodeId, Counter> {
  const counters = new Map<NodeId, Counter>();
  for (const node of nodes) {
    const entry = view.membership.get(round.sender)?.get(node);
    // An entry that has not changed since saves searching, which may not reach back far enough.
    const isUnchanged = entry !== undefined && Math.max(entry.roseAt, entry.statusSince) < round.at;
    const current = entry?.status === 'down' ? 'down' : entry?.heartbeat;
    const counter = isUnchanged ? current : counterBefore(trace, round.index, round.sender, node);
    if (counter !== undefined && counter !== 0) counters.set(node, counter);
  }
  return counters;
}

/** Returns the nodes that a round of confirmation requests asks about. */
export const suspectsOf = ({ view }: GossipState, { sender, at }: Round): readonly NodeId[] =>
  view.suspicions.suspicions.flatMap(({ believer, subject, suspectedAt, verdict, ended }) =>
    believer === sender && suspectedAt !== undefined && suspectedAt <= at && ((verdict ?? ended)?.at ?? at + 1) > at
      ? subject
      : [],
  );

/** Returns the observer's entries that the round changed, unless a later message has changed them again. */
export function changedAt(
  observer: NodeId,
  round: Round | undefined,
  { membership }: ClusterView,
): ReadonlySet<NodeId> {
  const changes = round?.flights.flatMap(({ to, changed }) => (to === observer ? [...changed] : [])) ?? [];
  const current = changes.filter(([node, counter]) => {
    const entry = membership.get(observer)?.get(node);
    return counter === (entry?.status === 'down' ? 'down' : entry?.heartbeat);
  });
  return new Set(current.map(([node]) => node));
}

/** The name by which a lesson highlights or hides the round's messages. */
export const partOf = ({ kind }: Round) => (kind === 'gossip' ? 'exchange' : 'confirmation');
