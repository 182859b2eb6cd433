// Chooses which node (the subject) the gossip view explains and from which peer's viewpoint (the observer). Also builds
// the view's headline.

import { type NodeId, usFromMs } from '../../../base/ids';
import type { Settings } from '../../../trace/events/event';
import { cutsBySender } from '../../../trace/views/cut-matrix';
import type { ClusterView, MemberStatusView, SuspicionView } from '../../../trace/views/views';
import { countText, durationText, nodeListText } from '../../format/numbers';
import { isIsolated, isResponsive } from '../../selectors/node-conditions';
import { ageText } from './membership-text';

export interface GossipState {
  readonly view: ClusterView;
  readonly at: number;
  readonly nodes: readonly NodeId[];
  readonly settings: Pick<Settings, 'suspectAfterMs' | 'gossipIntervalMs' | 'fanout' | 'confirmations'>;
}

export interface Focus {
  readonly subject: NodeId;
  /** Undefined if the subject has no running peer. */
  readonly observer: NodeId | undefined;
}

export interface Belief extends MemberStatusView {
  readonly observer: NodeId;
}

/** Up to this cluster size, all nodes monitor each other. Above it, each node has only a few monitors (rule 22). */
export const MAX_FULLY_MONITORED = 64;
/** After a suspicion ends, the view keeps showing it for this many suspicion timeouts. */
const RECENT_TIMEOUTS = 2;

/** Returns the running peers' membership entries for `subject`, omitting peers that do not monitor it. */
export function peerEntriesFor({ view, at, nodes, settings }: GossipState, subject: NodeId): readonly Belief[] {
  const overdueUs = usFromMs(settings.suspectAfterMs + settings.gossipIntervalMs);
  return nodes.flatMap((observer) => {
    const entry = view.membership.get(observer)?.get(subject);
    if (entry === undefined || observer === subject || view.nodes.get(observer)?.state !== 'live') return [];
    const isUnmonitored = nodes.length > MAX_FULLY_MONITORED && entry.status === 'up' && at - entry.roseAt > overdueUs;
    return isUnmonitored ? [] : [{ ...entry, observer }];
  });
}

/** Returns the candidate with the highest rank, comparing ranks element by element. The first wins a tie. */
function highestRanked<T>(candidates: readonly T[], rankOf: (candidate: T) => readonly number[]): T | undefined {
  let top: { readonly candidate: T; readonly rank: readonly number[] } | undefined;
  for (const candidate of candidates) {
    const rank = rankOf(candidate);
    const leader = top?.rank ?? [];
    const differs = rank.findIndex((value, i) => value !== leader[i]);
    if (top === undefined || (rank[differs] ?? 0) > (leader[differs] ?? 0)) top = { candidate, rank };
  }
  return top?.candidate;
}

const hasRecentlyRecovered = ({ at, settings }: GossipState, { ended }: SuspicionView): boolean =>
  ended?.incarnation !== undefined && at - ended.at < RECENT_TIMEOUTS * usFromMs(settings.suspectAfterMs);

/** Returns the nodes that a running peer suspects or has marked down, and since when. */
function suspectedSinceByNode({ view, nodes }: GossipState): Map<NodeId, number> {
  const since = new Map<NodeId, number>();
  for (const observer of nodes) {
    if (view.nodes.get(observer)?.state !== 'live') continue;
    for (const [subject, { status, statusSince }] of view.membership.get(observer) ?? [])
      if (status !== 'up') since.set(subject, Math.min(statusSince, since.get(subject) ?? statusSince));
  }
  return since;
}

/**
 * Picks the node to explain. Failed or suspected nodes rank first, then nodes that have a cut link or have recovered.
 * The latest fault wins a tie. The time since the last heartbeat is ignored, so that the choice does not flicker.
 */
function pickSubject(state: GossipState): NodeId | undefined {
  const { view, nodes } = state;
  const cuts = cutsBySender(view.links.cut);
  const suspectedSince = suspectedSinceByNode(state);
  const recoveredFrom = new Map<NodeId, number>();
  for (const suspicion of view.suspicions.suspicions) {
    const { subject, since, ended } = suspicion;
    if (ended === undefined && since < (suspectedSince.get(subject) ?? 0)) suspectedSince.set(subject, since);
    else if (hasRecentlyRecovered(state, suspicion)) recoveredFrom.set(subject, since);
  }
  return highestRanked(nodes, (node) => {
    const cut = cuts.get(node);
    const suspected = suspectedSince.get(node);
    const recovered = recoveredFrom.get(node);
    if (view.nodes.has(node) && !isResponsive(view, node)) return [2, view.nodes.get(node)?.since ?? 0, 0];
    if (suspected !== undefined) return [2, cut?.since ?? suspected, -suspected];
    if (cut !== undefined) return [1, cut.since, cut.count];
    return recovered === undefined ? [0, 0, 0] : [1, recovered, 0];
  });
}

export const lastSuspicion = ({ view }: GossipState, { subject, observer }: Focus): SuspicionView | undefined =>
  view.suspicions.suspicions.findLast((each) => each.subject === subject && each.believer === observer);

/** Picks the observer: a peer whose own suspicion led it to mark `subject` down, or else the peer closest to that. */
function pickObserver(state: GossipState, subject: NodeId): NodeId | undefined {
  const { view, nodes } = state;
  const hasFailed = !isResponsive(view, subject);
  const belief = highestRanked(
    peerEntriesFor(state, subject),
    ({ observer, status, confirmers, statusSince, roseAt }) => {
      if (status === 'down') return [confirmers.length > 0 ? 5 : 3, -statusSince, 0];
      if (status === 'suspected') return [4, confirmers.length, -statusSince];
      if (hasFailed) return [2, -roseAt, 0];
      if (view.links.cut.has(`${subject}>${observer}`)) return [2, 0, 0];
      const last = lastSuspicion(state, { subject, observer });
      return last !== undefined && hasRecentlyRecovered(state, last) ? [1, last.confirmed.length, 0] : [0, 0, 0];
    },
  );
  return belief?.observer ?? nodes.find((node) => node !== subject && isResponsive(view, node));
}

/** Fills in the subject or observer that the user has not chosen. Returns undefined for a cluster without nodes. */
export function resolveFocus(state: GossipState, subject?: NodeId, observer?: NodeId): Focus | undefined {
  const isShown = (node: NodeId | undefined) => node !== undefined && state.nodes.includes(node);
  const shown = isShown(subject) ? subject : pickSubject(state);
  if (shown === undefined) return undefined;
  return { subject: shown, observer: isShown(observer) && observer !== shown ? observer : pickObserver(state, shown) };
}

/** Returns the nodes that the subject's heartbeats can reach, directly or through responsive peers. */
function nodesReachedBy({ view, nodes }: GossipState, subject: NodeId): ReadonlySet<NodeId> {
  const reached = new Set([subject]);
  const remaining = new Set(nodes.filter((node) => node !== subject && isResponsive(view, node)));
  for (const from of reached) {
    for (const to of remaining) {
      if (view.links.cut.has(`${from}>${to}`)) continue;
      remaining.delete(to);
      reached.add(to);
    }
  }
  return reached;
}

export interface GossipSummary {
  readonly headline: string;
  readonly detail: string;
  /** The running peers that the subject's heartbeats cannot reach. */
  readonly unreached: readonly NodeId[];
  /** Nothing has failed and nobody is suspected. */
  readonly isQuiet: boolean;
}

export function summarizeGossip(state: GossipState, focus: Focus): GossipSummary {
  const { view, nodes } = state;
  const reached = nodesReachedBy(state, focus.subject);
  const unreached = nodes.filter((node) => isResponsive(view, node) && !reached.has(node));
  const trouble = describeIsolation(state, focus, unreached) ?? describeFailureOrSuspicion(state, focus, unreached);
  if (trouble !== undefined) return { ...trouble, unreached, isQuiet: false };
  const isQuiet =
    view.links.cut.size === 0 &&
    nodes.every((node) => isResponsive(view, node)) &&
    suspectedSinceByNode(state).size === 0;
  const recovery = recoveryText(state, focus);
  return {
    ...(recovery ?? describeHealthySubject(state, focus, isQuiet)),
    unreached,
    isQuiet: isQuiet && recovery === undefined,
  };
}

type Sentences = Pick<GossipSummary, 'headline' | 'detail'>;

/** Describes an observer or subject that receives no messages and therefore considers itself isolated. */
function describeIsolation(state: GossipState, { subject, observer }: Focus, unreached: readonly NodeId[]) {
  const { view, settings } = state;
  if (!isResponsive(view, subject)) return undefined;
  const isSuspected = observer !== undefined && view.membership.get(observer)?.get(subject)?.status === 'suspected';
  const isHeard = unreached.length === 0 && !suspectedSinceByNode(state).has(subject);
  const node = isSuspected ? observer : isHeard ? subject : undefined;
  if (node === undefined || !isResponsive(view, node) || !isIsolated(view, node)) return undefined;
  const suspects = [...(view.membership.get(node)?.values() ?? [])].filter(({ status }) => status === 'suspected');
  return {
    headline: `${node} receives no messages and suspects ${countText(suspects.length, 'peer')}`,
    detail: `After ${durationText(settings.suspectAfterMs)} without any message, ${node} assumes that it is the one that is isolated, and marks nobody down.`,
  };
}

/** Describes a subject that has failed, is unreachable or is believed to have failed. */
function describeFailureOrSuspicion(state: GossipState, { subject, observer }: Focus, unreached: readonly NodeId[]) {
  const { view, at, settings } = state;
  const beliefs = peerEntriesFor(state, subject);
  const shown = view.nodes.get(subject);
  const actual = shown === undefined || isResponsive(view, subject) ? 'running' : shown.paused ? 'paused' : 'down';
  const cause =
    actual !== 'running'
      ? `${subject} has sent no heartbeat since it ${actual === 'down' ? 'stopped' : 'was paused'}.`
      : unreached.length > 0
        ? `${subject} still sends heartbeats, but cut links keep them from ${nodeListText(unreached)}.`
        : `${subject} is running and reachable.`;

  const own = beliefs.find((belief) => belief.observer === observer);
  const suspicion = own?.status === 'suspected' ? own : undefined;
  const markedDownBy = beliefs.filter(({ status }) => status === 'down').map((belief) => belief.observer);
  if (suspicion === undefined && markedDownBy.length > 0) {
    const marked = `${nodeListText(markedDownBy)} ${markedDownBy.length === 1 ? 'has' : 'have'} marked it down`;
    const outlook =
      actual === 'running' && unreached.length === 0
        ? 'It will refute that with a higher incarnation number.'
        : actual === 'down'
          ? 'Its peers cannot see the failure; they infer it from the silence.'
          : 'To its peers, that looks the same as a crash.';
    return {
      headline: `${subject} is ${actual}, ${actual === 'down' ? 'and' : 'but'} ${marked}`,
      detail: `${cause} ${outlook}`,
    };
  }

  const open = suspicion ?? beliefs.find(({ status }) => status === 'suspected');
  if (open !== undefined) {
    const next = view.nodes.get(open.observer)?.selfDoubt
      ? 'hears from no peer, so nobody can confirm'
      : 'asks its peers to confirm';
    return {
      headline: `${open.observer} suspects ${subject}: no new heartbeat for ${ageText(at - open.roseAt)}`,
      detail: `${cause} ${open.observer} ${next}.`,
    };
  }

  if (actual === 'running' && unreached.length === 0) return undefined;
  return {
    headline: `${subject} is ${actual === 'running' ? `cut off from ${nodeListText(unreached)}` : actual}, but no peer suspects it${beliefs.length > 0 ? ' yet' : ''}`,
    detail: `${cause} A peer suspects it after ${durationText(settings.suspectAfterMs)} of silence.`,
  };
}

function recoveryText(state: GossipState, focus: Focus): Sentences | undefined {
  const last = lastSuspicion(state, focus);
  if (last === undefined || !hasRecentlyRecovered(state, last)) return undefined;
  const { subject, observer } = focus;
  const how = recoveryReason(state, last);
  const incarnation = `incarnation ${last.ended?.incarnation}`;
  return {
    headline: {
      refuted: `${subject} refuted the suspicion and is considered up again`,
      restarted: `${subject} restarted and is considered up again`,
      heard: `${observer} no longer suspects ${subject}`,
    }[how],
    detail: {
      refuted: `${subject} learned that it was suspected and announced ${incarnation}, which overrides older gossip about it.`,
      restarted: `Its heartbeat restarts, but ${incarnation} overrides older gossip about it.`,
      heard: `A newer heartbeat reached ${observer} before enough peers had confirmed the suspicion.`,
    }[how],
  };
}

/** Returns why a suspicion ended: the subject refuted it, the subject restarted, or a new heartbeat arrived. */
export function recoveryReason({ view }: GossipState, suspicion: SuspicionView): 'refuted' | 'restarted' | 'heard' {
  const { subject, since, lastRoseAt, verdict, ended } = suspicion;
  const from = lastRoseAt ?? since;
  const refutation = view.suspicions.refutations.findLast(
    ({ node, incarnation }) => node === subject && incarnation === ended?.incarnation,
  );
  if (refutation !== undefined && (verdict !== undefined || refutation.at >= from)) return 'refuted';
  const startedAt = view.nodes.get(subject)?.since ?? 0;
  return verdict !== undefined || (startedAt > from && startedAt <= (ended?.at ?? 0)) ? 'restarted' : 'heard';
}

function describeHealthySubject(
  { view, nodes, settings }: GossipState,
  { subject, observer }: Focus,
  isQuiet: boolean,
): Sentences {
  if (nodes.length === 1) return { headline: `${subject} has no peers`, detail: 'Gossip needs at least two nodes.' };
  const peers = countText(Math.min(settings.fanout, nodes.length - 1), 'random peer');
  const sends =
    nodes.length > MAX_FULLY_MONITORED
      ? 'it to the few peers that monitor it'
      : `all the counters it knows to ${peers}`;
  return {
    headline: isQuiet ? `All ${nodes.length} nodes are running, and none is suspected` : `No peer suspects ${subject}`,
    detail: view.links.cut.has(`${subject}>${observer}`)
      ? `The link from ${subject} to ${observer} is cut, but other nodes pass its heartbeats on.`
      : `Every ${durationText(settings.gossipIntervalMs)}, each node increments its heartbeat counter and sends ${sends}.`,
  };
}
