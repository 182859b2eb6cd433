// The model of the Gossip view: whose heartbeat it follows, its headline, and the round of messages that it draws.

import type { HeartbeatTrail } from '#simulator/trace/facts/heartbeat-trail.ts';
import { type Focus, type GossipState, gossipingNodes, resolveFocus } from '#simulator/trace/headlines/gossip-focus.ts';
import { type GossipHeadline, gossipDetailText, gossipHeadline } from '#simulator/trace/headlines/gossip-headline.ts';
import { type Beat, trailOf } from '#simulator/trace/story/beat.ts';
import type { DiagramPart } from '../../guidance/parts';
import { gossipSender, gossipSubject } from '../../selectors/gossip-subject';
import type { ViewChoices } from '../../state/view-choices';
import type { Moment } from '../common/moment';
import { lastRoundIndex, type Round, recentRounds, roundsOf, roundToShow } from './gossip-rounds';
import { type ShownGossip, shownGossipOf } from './shown-gossip';

export interface GossipChoices {
  readonly entry?: ViewChoices['gossip'];
  /** Whose rounds are drawn. A lesson draws any node's, and the matrix none. */
  readonly rounds?: 'selected' | 'any' | 'none';
  readonly hidden?: readonly DiagramPart[];
  /** The story's captions. A trail stays through those that are about neither gossip nor a fault. */
  readonly captions?: readonly Beat[];
}

export interface GossipModel {
  readonly state: ShownGossip;
  /** With the hidden entries, for the headline's explanation and the steps of a suspicion. */
  readonly whole: GossipState;
  readonly focus: Focus;
  readonly headline: GossipHeadline;
  readonly round: Round | undefined;
  /** The followed heartbeat, which takes the place of the round. */
  readonly trail: HeartbeatTrail | undefined;
}

const DRAWN_TOPICS: readonly Beat['topic'][] = ['gossip', 'failure-detection', 'fault'];

function trailAt({ caption, index }: Moment, captions: readonly Beat[]): HeartbeatTrail | undefined {
  if (caption !== undefined && DRAWN_TOPICS.includes(caption.topic)) return trailOf(caption);
  return trailOf(captions.findLast((beat) => beat.index <= index && DRAWN_TOPICS.includes(beat.topic)));
}

/** Explains a verdict that outlasts its cause, even while the view is about another node. */
export function blockedRefutationText({
  whole,
  headline,
}: Pick<GossipModel, 'whole' | 'headline'>): string | undefined {
  const picked = resolveFocus(whole);
  const blocked = [headline, picked && gossipHeadline(whole, picked)].find(
    (each) => each?.kind === 'marked-down' && each.isRefutationBlocked,
  );
  return blocked && gossipDetailText(blocked, whole);
}

/** Returns undefined for a cluster without nodes. */
export function gossipModel(
  moment: Moment,
  { entry, rounds = 'selected', hidden = [], captions = [] }: GossipChoices = {},
): GossipModel | undefined {
  const { trace, view, at, index, settings, selection, caption } = moment;
  const { node, peer = entry?.node === node ? entry?.peer : undefined } = selection;
  const state = { view, at, nodes: gossipingNodes(moment), settings };
  const trail = trailAt(moment, captions);
  const focus = gossipSubject(state, { node: trail?.node ?? node, peer }, caption);
  if (focus === undefined) return undefined;

  const recent =
    rounds === 'none' || trail !== undefined ? [] : recentRounds(trace, lastRoundIndex(trace, index, caption));
  const sender = rounds === 'selected' ? gossipSender(view, selection, caption) : undefined;
  const round = roundToShow(roundsOf(recent, sender), caption?.messages ?? []);
  const shown = shownGossipOf(state, hidden);
  return {
    state: shown,
    whole: state,
    focus,
    headline: gossipHeadline(state, focus),
    round: round && shown.showsRound(round) ? round : undefined,
    trail,
  };
}
