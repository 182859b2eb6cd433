// Chooses which node (the subject) the Gossip view explains, and from which peer's viewpoint (the observer).

import { type NodeId, usFromMs } from '#base/ids.ts';
import type { Settings } from '../events/event';
import { isResponsive } from '../facts/faults';
import { nodesRemovedBy } from '../projections/ring';
import { cutsBySender } from '../views/cut-matrix';
import type { ClusterView, MemberStatusView, SuspicionView } from '../views/views';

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

/** Membership tables omit removed nodes. */
export function gossipingNodes({ view, nodes }: Pick<GossipState, 'view' | 'nodes'>): readonly NodeId[] {
  const removed = nodesRemovedBy(view.ring.changes);
  return nodes.filter((node) => !removed.has(node));
}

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

export const hasRecentlyRecovered = ({ at, settings }: GossipState, { ended }: SuspicionView): boolean =>
  ended?.incarnation !== undefined && at - ended.at < RECENT_TIMEOUTS * usFromMs(settings.suspectAfterMs);

/** Returns the nodes that a running peer suspects or has marked down, and since when. */
export function suspectedSinceByNode({ view, nodes }: GossipState): Map<NodeId, number> {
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

/** Returns why a suspicion ended: the subject refuted it, the subject restarted, or a new heartbeat arrived. */
export function recoveryReason(
  { view, settings }: GossipState,
  suspicion: SuspicionView,
): 'refuted' | 'restarted' | 'heard' {
  const { subject, since, lastRoseAt, verdict, ended } = suspicion;
  const from = lastRoseAt ?? since;
  const refutation = view.suspicions.refutations.findLast(
    ({ node, incarnation }) => node === subject && incarnation === ended?.incarnation,
  );
  if (refutation !== undefined && (verdict !== undefined || refutation.at >= from)) return 'refuted';

  // A verdict about an earlier incarnation can still spread after the restart.
  const earliest =
    verdict === undefined ? from : Math.max(0, from - RECENT_TIMEOUTS * usFromMs(settings.suspectAfterMs));
  const startedAt = view.nodes.get(subject)?.startedAt ?? 0;
  return startedAt > earliest && startedAt <= (ended?.at ?? 0) ? 'restarted' : 'heard';
}
