// Checks the failure detector (rules 22–24): incarnations never decrease, every gossiped heartbeat was really issued,
// marking a node down needs confirmations, an isolated node marks nobody down, and a refutation raises the incarnation.
// Must hold at all times.
import type { MessageId, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent } from '../../trace/events/event';
import { type Heartbeat, isNewerHeartbeat, MembershipViews } from '../trace-model/membership-views';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf } from '../trace-model/verdict';

interface CheckState {
  readonly olderThanTrace: boolean;
  readonly views: MembershipViews;
  /** The AnswerSuspicion messages sent by nodes that considered themselves isolated. */
  readonly sentInDoubt: Set<MessageId>;
  /** For each node that is handling a message from `sentInDoubt`: the isolated node that sent it. */
  readonly handlingDoubt: Map<NodeId, NodeId>;
  readonly lastSeq: Map<NodeId, number>;
  /** If the trace has dropped idle gossip: the nodes whose heartbeat it has shown since. */
  raisedSinceGap?: Set<NodeId>;
}

const EXAMINED_KINDS: ReadonlySet<LabEvent['kind']> = new Set([
  'MembershipMerged',
  'SuspicionConfirmed',
  'NodeDeclaredDown',
  'VerdictLearned',
  'NodeSeenUp',
  'SuspicionRefuted',
]);

export function checkGossipSanity({ events, olderThanTrace }: Run): CheckResult {
  const state: CheckState = {
    olderThanTrace,
    views: new MembershipViews(),
    sentInDoubt: new Set(),
    handlingDoubt: new Map(),
    lastSeq: new Map(),
  };
  const violations = events.flatMap((event) => {
    const wrong = event.node === 'lab' ? checkStartIncarnation(state, event) : checkEvent(state, event.node, event);
    state.views.apply(event);
    return wrong.map((message) => ({ at: event.at, node: nodeOf(event.node), message }));
  });
  return { examined: events.filter(({ kind }) => EXAMINED_KINDS.has(kind)), violations };
}

function checkStartIncarnation({ views }: CheckState, event: LabEvent): readonly string[] {
  if (event.kind !== 'NodeStarted') return [];
  const before = views.ownHeartbeat(event.subject);
  if (before === undefined || event.incarnation > before.incarnation) return [];
  return [`${event.subject} started with incarnation ${event.incarnation}, but had ${before.incarnation} before`];
}

function noteGap(state: CheckState, node: NodeId, { seq, kind }: LabEvent): void {
  if (seq < 0) return; // derived events are numbered separately

  if (seq > (state.lastSeq.get(node) ?? seq) + 1) state.raisedSinceGap = new Set();
  state.lastSeq.set(node, seq);
  if (kind === 'HeartbeatRaised') state.raisedSinceGap?.add(node);
}

function checkEvent(state: CheckState, node: NodeId, event: LabEvent): readonly string[] {
  noteGap(state, node, event);

  switch (event.kind) {
    case 'HeartbeatRaised':
      return checkOwnHeartbeat(state, node, event);
    case 'MembershipMerged':
      return event.rose.flatMap(([of, incarnation, heartbeat]) =>
        checkReceivedHeartbeat(state, node, of, { incarnation, heartbeat }),
      );
    case 'MessageSent':
      if (event.type === 'AnswerSuspicion' && state.views.viewOf(node).isIsolated) state.sentInDoubt.add(event.id);
      return [];
    case 'MessageDelivered':
      state.handlingDoubt.delete(node);
      if (state.sentInDoubt.has(event.id)) state.handlingDoubt.set(node, event.from);
      return [];
    case 'SuspicionConfirmed':
      return state.handlingDoubt.get(node) === event.by
        ? [`${event.by} confirmed to ${node} that ${event.of} is silent, but considered itself isolated`]
        : [];
    case 'NodeDeclaredDown':
      return checkMarkedDown(state, node, event);
    case 'VerdictLearned':
      return checkGossipedDown(state, event);
    case 'NodeSeenUp':
      return checkMarkedUp(state, node, event);
    case 'SuspicionRefuted':
      return checkRefutation(state, node, event);
    default:
      return [];
  }
}

function checkOwnHeartbeat(
  { views }: CheckState,
  node: NodeId,
  { incarnation, heartbeat }: EventOf<'HeartbeatRaised'>,
): readonly string[] {
  const before = views.ownHeartbeat(node);
  if (before === undefined || isNewerHeartbeat({ incarnation, heartbeat }, before)) return [];
  return [`${node} regressed from ${heartbeatText(before)} to ${heartbeatText({ incarnation, heartbeat })}`];
}

function checkReceivedHeartbeat(
  { views, raisedSinceGap }: CheckState,
  node: NodeId,
  of: NodeId,
  heard: Heartbeat,
): readonly string[] {
  const raised = raisedSinceGap?.has(of) === false ? undefined : views.ownHeartbeat(of);
  const before = views.viewOf(node).rows.get(of);
  const gossip = () => `gossip about ${of} (${heartbeatText(heard)})`;
  const problems: string[] = [];
  if (before !== undefined && !isNewerHeartbeat(heard, before))
    problems.push(`${node} accepted ${gossip()} as newer, but already knew ${heartbeatText(before)}`);
  if (raised !== undefined && isNewerHeartbeat(heard, raised))
    problems.push(`${node} received ${gossip()}, but ${of} had only reached ${heartbeatText(raised)}`);
  return problems;
}

function checkMarkedDown(
  { views }: CheckState,
  node: NodeId,
  { of, confirmers }: EventOf<'NodeDeclaredDown'>,
): readonly string[] {
  const suspicion = views.viewOf(node).suspicions.get(of);
  const distinct = new Set(confirmers);
  const needed = suspicion?.needed ?? 1;
  const says = `${node} declared ${of} down`;
  return [
    ...(suspicion === undefined ? [`${says} without having suspected it`] : []),
    ...(distinct.size < needed ? [`${says} with ${distinct.size} of ${needed} confirmations`] : []),
    ...[...distinct]
      .filter((by) => by === node || by === of || suspicion?.confirmedBy.has(by) !== true)
      .map((by) => `${says} and lists ${by} as a confirmer, but ${by} never confirmed`),
    ...(views.viewOf(node).isIsolated ? [`${says} while it considered itself isolated`] : []),
  ];
}

function checkGossipedDown(
  { views, olderThanTrace }: CheckState,
  { node, of, incarnation, from }: EventOf<'VerdictLearned'>,
): readonly string[] {
  if (olderThanTrace || views.everMarkedDown(from, of, incarnation)) return [];
  return [
    `${node} learned from ${from} that ${of} is down (incarnation ${incarnation}), which ${from} had never marked down`,
  ];
}

function checkMarkedUp(
  { views }: CheckState,
  node: NodeId,
  { of, incarnation, was }: EventOf<'NodeSeenUp'>,
): readonly string[] {
  const verdict = views.viewOf(node).verdicts.get(of);
  if (was !== 'down' || verdict === undefined || incarnation > verdict) return [];
  return [
    `${node} sees ${of} up again with incarnation ${incarnation}, although it marked incarnation ${verdict} down`,
  ];
}

function checkRefutation(
  { views }: CheckState,
  node: NodeId,
  { incarnation }: EventOf<'SuspicionRefuted'>,
): readonly string[] {
  const own = views.ownHeartbeat(node)?.incarnation ?? 0;
  return incarnation > own
    ? []
    : [`${node} refuted a suspicion with incarnation ${incarnation}, but already had incarnation ${own}`];
}

const heartbeatText = ({ incarnation, heartbeat }: Heartbeat): string =>
  `incarnation ${incarnation}, heartbeat ${heartbeat}`;
