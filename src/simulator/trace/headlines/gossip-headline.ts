// The Gossip view's headline: what has happened to one node, and what its peers believe about it.

import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { isCutEitherWay, isResponsive } from '../facts/faults';
import { sidesOf, unreachedBy } from '../facts/partition';
import { timeSpanText } from '../text/units';
import { cutsBySender } from '../views/cut-matrix';
import { gossipFinding, gossipFindingText } from './gossip-finding';
import {
  type Belief,
  type Focus,
  type GossipState,
  hasRecentlyRecovered,
  lastSuspicion,
  MAX_FULLY_MONITORED,
  peerEntriesFor,
  recoveryReason,
  suspectedSinceByNode,
} from './gossip-focus';

/** The truth about the subject, which its peers cannot see. */
interface Condition {
  readonly actual: 'running' | 'paused' | 'down';
  /** The running peers that its heartbeats cannot reach. */
  readonly unreached: readonly NodeId[];
}

export type GossipHeadline = { readonly subject: NodeId } & (
  | { readonly kind: 'alone' }
  | { readonly kind: 'quiet'; readonly nodes: number }
  | { readonly kind: 'unsuspected'; readonly cutFrom: NodeId | undefined }
  | { readonly kind: 'isolated'; readonly suspects: number }
  | ({ readonly kind: 'unnoticed'; readonly isMonitored: boolean } & Condition)
  | ({
      readonly kind: 'suspected';
      readonly by: NodeId;
      readonly silentUs: number;
      readonly canAsk: boolean;
    } & Condition)
  | ({
      readonly kind: 'marked-down';
      readonly by: readonly NodeId[];
      /** The subject's heartbeats can be relayed to the nodes `by`, but its own link to each of them is cut. */
      readonly isRefutationBlocked: boolean;
    } & Condition)
  /** The subject has crashed, but that is not why the nodes `by` marked it down. */
  | {
      readonly kind: 'marked-earlier';
      readonly by: readonly NodeId[];
      /** Whether a partition cut them all off first. Otherwise their verdicts are only known to precede the crash. */
      readonly isPartition: boolean;
      /** The other peers that are furthest in detecting the crash, and what they believe. */
      readonly others: readonly NodeId[];
      readonly othersBelieve: Belief['status'];
    }
  | { readonly kind: 'refuted' | 'restarted' | 'heard'; readonly by: NodeId; readonly incarnation: number }
);

export function gossipHeadline(state: GossipState, focus: Focus): GossipHeadline {
  const { view, nodes } = state;
  const { subject, observer } = focus;
  const unreached = unreachedBy(state, subject);
  const trouble = isolation(state, focus, unreached) ?? failure(state, focus, unreached);
  if (trouble !== undefined) return trouble;

  const last = lastSuspicion(state, focus);
  if (last?.ended?.incarnation !== undefined && hasRecentlyRecovered(state, last))
    return { kind: recoveryReason(state, last), subject, by: last.believer, incarnation: last.ended.incarnation };
  if (nodes.length === 1) return { kind: 'alone', subject };

  const isQuiet =
    view.links.cut.size === 0 &&
    nodes.every((node) => isResponsive(view, node)) &&
    suspectedSinceByNode(state).size === 0;
  if (isQuiet) return { kind: 'quiet', subject, nodes: nodes.length };
  return { kind: 'unsuspected', subject, cutFrom: view.links.cut.has(`${subject}>${observer}`) ? observer : undefined };
}

/** An observer or subject that receives no messages, and therefore considers itself isolated. */
function isolation(state: GossipState, { subject, observer }: Focus, unreached: readonly NodeId[]) {
  const { view, nodes } = state;
  if (!isResponsive(view, subject) || nodes.length === 1) return undefined;

  const isSuspected = observer !== undefined && view.membership.get(observer)?.get(subject)?.status === 'suspected';
  const isHeard = unreached.length === 0 && !suspectedSinceByNode(state).has(subject);
  const node = isSuspected ? observer : isHeard ? subject : undefined;
  if (node === undefined || !isResponsive(view, node) || view.nodes.get(node)?.selfDoubt !== true) return undefined;

  const suspects = [...(view.membership.get(node)?.values() ?? [])].filter(({ status }) => status === 'suspected');
  return { kind: 'isolated', subject: node, suspects: suspects.length } as const;
}

/** A subject that has failed, is unreachable or is believed to have failed. */
function failure(state: GossipState, focus: Focus, unreached: readonly NodeId[]): GossipHeadline | undefined {
  const { view, at } = state;
  const { subject, observer } = focus;
  const shown = view.nodes.get(subject);
  const actual = shown === undefined || isResponsive(view, subject) ? 'running' : shown.paused ? 'paused' : 'down';
  const condition = { subject, actual, unreached } as const;

  const beliefs = peerEntriesFor(state, subject);
  const own = beliefs.find((belief) => belief.observer === observer && belief.status === 'suspected');
  const by = beliefs.filter(({ status }) => status === 'down').map((belief) => belief.observer);
  if (own === undefined && by.length > 0) {
    const earlier = actual === 'down' ? markedEarlier(state, subject, beliefs) : undefined;
    const isRefutationBlocked =
      actual === 'running' && unreached.length === 0 && by.every((node) => isCutEitherWay(view, node, subject));
    return earlier ?? { ...condition, kind: 'marked-down', by, isRefutationBlocked };
  }

  const open = own ?? beliefs.find(({ status }) => status === 'suspected');
  if (open !== undefined) {
    const canAsk = view.nodes.get(open.observer)?.selfDoubt !== true;
    return { ...condition, kind: 'suspected', by: open.observer, silentUs: at - open.roseAt, canAsk };
  }

  if (actual === 'running' && unreached.length === 0) return undefined;
  return { ...condition, kind: 'unnoticed', isMonitored: beliefs.length > 0 };
}

/** Finds the verdicts on a crashed node that its crash does not explain. */
function markedEarlier(
  { view, nodes }: GossipState,
  subject: NodeId,
  beliefs: readonly Belief[],
): GossipHeadline | undefined {
  const crashedAt = view.nodes.get(subject)?.since ?? 0;
  const lastHeartbeatAt = view.membership.get(subject)?.get(subject)?.roseAt ?? 0;
  const side = sidesOf(nodes, view).find((each) => each.includes(subject));
  const cuts = cutsBySender(view.links.cut);
  const cutAt = Math.max(...(side ?? []).map((node) => cuts.get(node)?.since ?? 0));

  // The partition came first if it kept a heartbeat from the peer, which had no verdict until then.
  const wasCutOff = ({ observer, statusSince }: Belief) =>
    side?.includes(observer) === false && cutAt < Math.min(lastHeartbeatAt, statusSince);
  const verdicts = beliefs.filter(({ status }) => status === 'down');
  const before = verdicts.filter(({ statusSince }) => statusSince < crashedAt);
  const isPartition = before.every(wasCutOff);
  const earlier = isPartition ? verdicts.filter(wasCutOff) : before;
  if (earlier.length === 0) return undefined;

  const rest = beliefs.filter(
    (belief) => !earlier.includes(belief) && !(isPartition && side?.includes(belief.observer) === false),
  );
  const othersBelieve =
    (['down', 'suspected'] as const).find((each) => rest.some(({ status }) => status === each)) ?? 'up';
  const others = rest.filter(({ status }) => status === othersBelieve).map(({ observer }) => observer);
  const by = earlier.map(({ observer }) => observer);
  return { kind: 'marked-earlier', subject, by, isPartition, others, othersBelieve };
}

/** Formats a duration in tenths of a second, or in whole seconds from 10 s up, so that the text does not flicker. */
export const ageText = (us: number): string =>
  us < 9_950_000 ? `${(Math.max(0, us) / 1e6).toFixed(1)} s` : timeSpanText(Math.round(us / 1e6) * 1e6);

const nodesText = (nodes: readonly NodeId[]): string =>
  nodes.length > 3 ? countOf(nodes.length, 'node') : joinWithAnd(nodes);

export function gossipHeadlineText(headline: GossipHeadline): string {
  const { subject } = headline;
  switch (headline.kind) {
    case 'alone':
      return `${subject} has no peers`;
    case 'quiet':
      return `All ${headline.nodes} nodes are running, and none is suspected`;
    case 'unsuspected':
      return `No peer suspects ${subject}`;
    case 'isolated':
      return `${subject} receives no messages and suspects ${countOf(headline.suspects, 'peer')}`;

    case 'unnoticed': {
      const { actual, unreached, isMonitored } = headline;
      const condition = actual === 'running' ? `cut off from ${nodesText(unreached)}` : actual;
      return `${subject} is ${condition}, but no peer suspects it${isMonitored ? ' yet' : ''}`;
    }
    case 'suspected':
      return `${headline.by} suspects ${subject}: no new heartbeat for ${ageText(headline.silentUs)}`;
    case 'marked-down': {
      const { actual, by } = headline;
      const marked = `${nodesText(by)} ${by.length === 1 ? 'has' : 'have'} marked it down`;
      if (actual === 'down') return `${subject} crashed and its heartbeat stopped: ${marked}`;
      return `${subject} is ${actual}, but ${marked}`;
    }
    case 'marked-earlier': {
      const { by, isPartition, others, othersBelieve } = headline;
      const marked = `${nodesText(by)} marked ${subject} down ${isPartition ? 'because of the partition' : 'before it crashed'}`;
      if (others.length === 0) return isPartition ? `${marked}, and cannot see its crash` : marked;

      const isOne = others.length === 1;
      const progress = {
        up: `${isOne ? 'does' : 'do'} not suspect its crash yet`,
        suspected: `now ${isOne ? 'suspects' : 'suspect'} it`,
        down: 'did so after its crash',
      };
      return `${marked}; ${nodesText(others)} ${progress[othersBelieve]}`;
    }

    case 'refuted':
      return `${subject} refuted the suspicion and is considered up again`;
    case 'restarted':
      return `${subject} restarted and is considered up again`;
    case 'heard':
      return `${headline.by} no longer suspects ${subject}`;
    default:
      return assertUnreachable(headline);
  }
}

/** Names the sides of a partition, and says what they believe. Returns undefined if a node has also stopped. */
export function partitionHeadlineText(state: GossipState, headline: GossipHeadline): string | undefined {
  const { view, nodes } = state;
  const sides = sidesOf(nodes, view);
  if (sides.length === 0 || !nodes.every((node) => isResponsive(view, node))) return undefined;

  const split = sides.length === 2 ? sides.map(nodesText).join(' from ') : `${sides.length} sides`;
  const finding = gossipFinding(state);
  let belief = gossipHeadlineText(headline);
  if (finding.kind === 'partition-unnoticed') belief = 'no node has noticed yet';
  else if (finding.kind === 'sides-marked-down' && finding.isComplete)
    belief = gossipFindingText(finding).toLowerCase();
  else if (headline.kind === 'suspected') belief = `${headline.by} suspects ${headline.subject}`;
  return `A partition separates ${split}: ${belief}`;
}

function conditionText({ subject, actual, unreached }: Condition & { readonly subject: NodeId }): string {
  if (actual !== 'running')
    return `${subject} has sent no heartbeat since it ${actual === 'down' ? 'stopped' : 'was paused'}.`;
  if (unreached.length === 0) return `${subject} is running and reachable.`;
  return `${subject} still sends heartbeats, but cut links keep them from ${nodesText(unreached)}.`;
}

/** Gives the headline's cause, or what will follow. */
export function gossipDetailText(headline: GossipHeadline, { settings, nodes }: GossipState): string {
  const { subject } = headline;
  const timeout = timeSpanText(settings.suspectAfterMs * 1000);
  const peers = countOf(Math.min(settings.fanout, nodes.length - 1), 'random peer');
  const sent =
    nodes.length > MAX_FULLY_MONITORED
      ? 'it to the few peers that monitor it'
      : `all the counters it knows to ${peers}`;
  const routine = `Every ${timeSpanText(settings.gossipIntervalMs * 1000)}, each node increments its heartbeat counter and sends ${sent}.`;

  switch (headline.kind) {
    case 'alone':
      return 'Gossip needs at least two nodes.';
    case 'quiet':
      return routine;
    case 'unsuspected':
      return headline.cutFrom === undefined
        ? routine
        : `The link from ${subject} to ${headline.cutFrom} is cut, but other nodes pass its heartbeats on.`;
    case 'isolated':
      return `After ${timeout} without any message, ${subject} assumes that it is the one that is isolated, and marks nobody down.`;

    case 'unnoticed':
      return `${conditionText(headline)} A peer suspects it after ${timeout} of silence.`;
    case 'suspected':
      return `${conditionText(headline)} ${headline.by} ${headline.canAsk ? 'asks its peers to confirm' : 'hears from no peer, so nobody can confirm'}.`;
    case 'marked-down': {
      const { actual, unreached, by, isRefutationBlocked } = headline;
      if (isRefutationBlocked)
        return `${nodesText(by)} ${by.length === 1 ? 'ignores' : 'ignore'} ${subject}’s heartbeats until ${subject} refutes being down, but cut links keep it from being told.`;

      const cause = conditionText(headline);
      if (actual === 'down') return `${cause} Its peers cannot see the failure; they infer it from the silence.`;
      if (actual === 'running' && unreached.length === 0)
        return `${cause} It will refute that with a higher incarnation number.`;
      return `${cause} To its peers, that looks the same as a crash.`;
    }
    case 'marked-earlier':
      return `The heartbeats of ${subject} stopped reaching ${nodesText(headline.by)} before it crashed. Only a peer that still heard it can notice the crash.`;

    case 'refuted':
      return `${subject} learned that it was suspected and announced incarnation ${headline.incarnation}, which overrides older gossip about it.`;
    case 'restarted':
      return `Its heartbeat restarts, but incarnation ${headline.incarnation} overrides older gossip about it.`;
    case 'heard':
      return `A newer heartbeat of ${subject} has reached ${headline.by}.`;
    default:
      return assertUnreachable(headline);
  }
}
