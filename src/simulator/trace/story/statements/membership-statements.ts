// Statements about gossip and failure detection: what nodes believe about each other, and why.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { labTimeText, timeSpanText } from '../../text/units';
import { agree, nodesText } from './wording';

type Nodes = readonly NodeId[];
type Belief = { readonly node: NodeId; readonly of: NodeId };

export const MEMBERSHIP_WORDINGS = {
  'node-suspected': ({ node, suspects, silenceUs }: { node: NodeId; suspects: Nodes; silenceUs: number }) => {
    const silence = `${node} has seen no new heartbeat of ${nodesText(suspects)} for ${timeSpanText(silenceUs)}`;
    return [
      `${silence}, so it suspects ${agree(suspects, `${suspects[0]}`, 'them')} and asks its peers.`,
      `${silence}, so it suspects them.`,
    ];
  },
  'suspicion-confirmed': ({ by, of, count, needed }: Belief & { by: NodeId; count: number; needed: number }) =>
    `${by} has not heard from ${of} either: confirmation ${count} of ${needed}.`,
  /** `isPartition`: the node that is marked down is running, on another side of a partition. */
  'marked-down': ({ node, of, confirmers }: Belief & { confirmers: Nodes; isPartition: boolean }) =>
    `${nodesText(confirmers)} ${agree(confirmers, 'confirms', 'confirm')} the silence, so ${node} marks ${of} as down and gossips the news.`,
  'seen-up': ({ node, of, isDown, was }: Belief & { isDown: boolean; was: 'suspected' | 'down' }) => {
    const reaction = was === 'down' ? `marks ${of} as up again` : `stops suspecting ${of}`;
    return isDown
      ? `${of} is down, but an old heartbeat of it reaches ${node}, which ${reaction}.`
      : `${node} sees a new heartbeat of ${of}, so it ${reaction}.`;
  },

  'gossip-sent': ({ node, heartbeat, to }: { node: NodeId; heartbeat: number; to: Nodes }) =>
    `${node} raises its heartbeat to ${heartbeat} and sends its table to ${nodesText(to)}.`,
  'gossip-merged': (merge: { node: NodeId; from: NodeId; risen: Nodes; silent: NodeId | undefined }) => {
    const { node, from, risen, silent } = merge;
    const copied =
      risen.length === 0
        ? `${from}’s table has nothing newer than ${node}’s.`
        : `${node} copies the newer ${agree(risen, 'heartbeat', 'heartbeats')} of ${nodesText(risen)}.`;
    return silent === undefined ? copied : [`${copied} The heartbeat of ${silent} does not increase.`, copied];
  },

  /** `cutOff`: the running peers to which the node's link is cut. */
  'heartbeat-raised': ({ node, heartbeat, cutOff }: { node: NodeId; heartbeat: number; cutOff: Nodes }) =>
    cutOff.length === 0
      ? `${node} raises its heartbeat to ${heartbeat}. No other table has it yet.`
      : `${node} raises its heartbeat to ${heartbeat}, but cannot send it directly to ${nodesText(cutOff)}.`,
  /** `isLater`: the table has skipped the followed heartbeat, and gets this one instead. */
  'heartbeat-learned': (hop: Belief & { from: NodeId; heartbeat: number; isLater: boolean }) => {
    const { node, of, from, heartbeat, isLater } = hop;
    const learns = isLater ? `${node} skips ahead to heartbeat ${heartbeat}` : `${node} learns heartbeat ${heartbeat}`;
    return from === of ? `${learns} directly from ${of}.` : `${learns} of ${of} from ${from}, which passes it on.`;
  },
  'heartbeat-relayed': ({ node, of, from }: Belief & { from: NodeId }) =>
    `${from} relays the heartbeat to ${node}, around the cut link. That is why ${node} does not suspect ${of}.`,

  // Each of these two texts stays true until the next, which a count would not.
  'news-spreading': ({ of, isMostlyKnown }: { of: NodeId; isMostlyKnown: boolean }) =>
    isMostlyKnown
      ? `Most nodes already know about ${of}, so the spread slows.`
      : `Each node that hears about ${of} tells others, so the count multiplies.`,
  'news-complete': ({ of, running, afterUs }: { of: NodeId; running: number; afterUs: number }) =>
    `All ${countOf(running, 'running node')} have marked ${of} as down, ${labTimeText(afterUs)} after the first did.`,
  'more-marked-down': ({ count }: { count: number }) => `Monitors have marked ${countOf(count, 'more node')} as down.`,
};
