// Decides which nodes the Gossip view is about. Where no caption names them, it follows the selection.
import type { NodeId } from '#base/ids.ts';
import { unreachedBy } from '#simulator/trace/facts/partition.ts';
import { type Focus, type GossipState, resolveFocus } from '#simulator/trace/headlines/gossip-focus.ts';
import { gossipHeadline } from '#simulator/trace/headlines/gossip-headline.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Selected } from './subject';

/** Returns the node whose heartbeat the Gossip view follows, and its observer. Undefined for an empty cluster. */
export function gossipSubject(state: GossipState, { node, peer }: Selected, caption?: Beat): Focus | undefined {
  if (node !== undefined && state.nodes.includes(node)) return resolveFocus(state, node, peer);

  // During a partition, any node could be the subject, so the headline is about the one whose round is narrated.
  const ofSender = caption?.subject?.view === 'gossip' ? resolveFocus(state, caption.subject.sender) : undefined;
  if (ofSender !== undefined && unreachedBy(state, ofSender.subject).length > 0) return ofSender;

  const { statement } = caption?.topic === 'failure-detection' ? caption : {};
  const focus =
    statement && 'of' in statement ? resolveFocus(state, statement.of, caption?.nodes[0]) : resolveFocus(state);
  // An isolated observer becomes the subject of the headline, and so of the picture.
  const subject = focus && gossipHeadline(state, focus).subject;
  return subject === focus?.subject ? focus : resolveFocus(state, subject);
}

/** Returns the only node whose routine gossip is drawn: the caption's, or else the selected one if it is running. */
export function gossipSender({ nodes }: ClusterView, { node }: Selected, caption?: Beat): NodeId | undefined {
  if (caption?.subject?.view === 'gossip') return caption.subject.sender;

  const { state, paused } = (node && nodes.get(node)) ?? {};
  return state === 'live' && !paused && caption?.topic !== 'failure-detection' ? node : undefined;
}
