// The model of the Gossip view: whose heartbeat it follows, its headline, and the round of messages that it draws.
import { type Focus, type GossipState, gossipingNodes } from '../../../trace/headlines/gossip-focus';
import { type GossipHeadline, gossipHeadline } from '../../../trace/headlines/gossip-headline';
import { gossipSender, gossipSubject } from '../../selectors/subject';
import type { ViewChoices } from '../../state/view-choices';
import type { Moment } from '../common/moment';
import { lastRoundIndex, type Round, recentRounds, roundsOf, roundToShow } from './gossip-rounds';

export interface GossipChoices {
  readonly entry?: ViewChoices['gossip'];
  /** Whose rounds are drawn. A lesson draws any node's, and the matrix none. */
  readonly rounds?: 'selected' | 'any' | 'none';
}

export interface GossipModel {
  readonly state: GossipState;
  readonly focus: Focus;
  readonly headline: GossipHeadline;
  readonly round: Round | undefined;
}

/** Returns undefined for a cluster without nodes. */
export function gossipModel(
  moment: Moment,
  { entry, rounds = 'selected' }: GossipChoices = {},
): GossipModel | undefined {
  const { trace, view, at, index, settings, selection, caption } = moment;
  const { node, peer = entry?.node === node ? entry?.peer : undefined } = selection;
  const state = { view, at, nodes: gossipingNodes(moment), settings };
  const focus = gossipSubject(state, { node, peer }, caption);
  if (focus === undefined) return undefined;

  const recent = rounds === 'none' ? [] : recentRounds(trace, lastRoundIndex(trace, index, caption));
  const sender = rounds === 'selected' ? gossipSender(view, selection, caption) : undefined;
  const round = roundToShow(roundsOf(recent, sender), caption?.messages ?? []);
  return { state, focus, headline: gossipHeadline(state, focus), round };
}
