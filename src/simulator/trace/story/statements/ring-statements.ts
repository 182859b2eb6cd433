// Statements about ring changes: the request, the keys on their way, and one total at the end.
import type { NodeId } from '#base/ids.ts';
import { LAB, type RingChange } from '../../events/event';
import type { RingWaitCause } from '../../facts/ring-wait';
import { ringChangeText, ringWaitCauseText } from '../../text/ring-text';
import { countText, percentText, shareText } from '../../text/units';
import type { KeyName, Wording } from './terms';
import { agree, briefReason, type Failure, nodesText, shortReason } from './wording';

type Nodes = readonly NodeId[];
type OfNode = { readonly node: NodeId };
type Reported = OfNode & { readonly reported: Failure };

export const subjectOf = (change: RingChange): NodeId => (change.kind === 'remove' ? change.node : change.member.id);

export const RING_WORDINGS = {
  'node-added': ({ node, seed, replaces }: OfNode & { seed: NodeId; replaces: NodeId | undefined }) => {
    const goal = replaces === undefined ? 'join the ring' : `replace ${replaces}`;
    return `A new node, ${node}, asks ${seed} to let it ${goal}. A majority of the nodes must agree first.`;
  },
  'node-bridges': ({ node }: OfNode) => `No link of ${node} is cut, so it can carry gossip and data across the cut.`,
  'removal-proposed': ({ node, leaving }: OfNode & { leaving: NodeId }) =>
    `${node} proposes to remove ${leaving} from the ring.`,
  'ring-change-begun': changeBegunText,
  'ring-change-rejected': ({ node, reported }: Reported) =>
    `${node === LAB ? 'The ring cannot change' : `${node} rejects the ring change`}: ${shortReason(reported)}.`,

  /** `change` is set if other changes are queued behind it. */
  'ring-change-waits': ({ node, reported, change }: Reported & { change: RingChange | undefined }) => {
    const waits = `${change === undefined ? 'The ring change' : ringChangeText(change).replace('the', 'The')} waits`;
    return [`${waits}: ${shortReason(reported)}.`, `${waits}: ${briefReason(reported)}.`, `${waits} at ${node}.`];
  },
  'claimant-awaited': ({ node, from, obstacle }: OfNode & { from: NodeId; obstacle: 'down' | 'paused' | 'cut' }) =>
    `The ring change waits: the claimant, ${node}, which begins each change, is ${obstacle === 'cut' ? `cut off from ${from}` : obstacle}.`,
  'ring-change-blocked': (cause: RingWaitCause) => [
    `The ring change is delayed because ${ringWaitCauseText(cause)}.`,
    `Delayed: ${ringWaitCauseText(cause)}.`,
  ],
  'claimant-appointed': ({ node, because }: OfNode & { because: 'abandoned' | 'votes-lost' }) => {
    const why = because === 'abandoned' ? 'without the abandoned nodes' : 'because too few nodes can still vote';
    return `${node} is appointed claimant, to lead ring changes ${why}.`;
  },
  'node-abandoned': ({ nodes }: { nodes: Nodes }) =>
    `${nodesText(nodes)} ${agree(nodes, 'is', 'are')} abandoned: ring changes stop waiting for ${agree(nodes, 'its vote and its', 'their votes and their')} data.`,

  'stream-started': ({ node }: OfNode) =>
    `${node} needs the keys in its new ranges, so it asks the nodes that store them now.`,
  'keys-sent': ({ to }: { to: NodeId }) =>
    `The current owners send ${to} only the keys in its new ranges, if there are any.`,
  'key-copied': ({ node, key }: OfNode & { key: KeyName }) =>
    `${node} now stores ${key.text}, which lies in its new ranges.`,
  'key-handed-off': ({ node, key, to, isClockwise }: OfNode & { key: KeyName; to: Nodes; isClockwise: boolean }) => [
    ...(isClockwise && to.length > 1
      ? [
          `${node} hands ${key.text} to the next ${to.length} range owners clockwise, now ${nodesText(to)}, and then deletes its copy.`,
        ]
      : []),
    `${node} hands ${key.text} to ${nodesText(to)}, where the new ring puts it, and then deletes its copy.`,
    `${node} hands ${key.text} to its new replicas, and then deletes its copy.`,
  ],

  'ring-changed': ringChangedText,
  'data-left-behind': ({ node, reported }: Reported) => [
    `${node} does not hand off its data: ${shortReason(reported)}.`,
    `${node} does not hand off its data: ${briefReason(reported)}.`,
    `${node} leaves without handing off all its data.`,
  ],
  'node-left': ({ node, hasHandedOff }: OfNode & { hasHandedOff: boolean }) =>
    `${node} ${hasHandedOff ? 'has finished its handoffs and ' : ''}shuts down.`,
};

/** `moduloShare`: with modulo placement, the share of all key hashes that change owner. */
function changeBegunText(
  begun: OfNode & { change: RingChange; gainers: Nodes; moduloShare: number | undefined },
): string {
  const { node, change, gainers, moduloShare } = begun;
  const subject = subjectOf(change);
  if (change.kind !== 'remove' && change.isDropped)
    return `${node} drops the unfinished join of ${subject}, so every key keeps its replicas.`;
  if (moduloShare !== undefined)
    return `${node} announces a ring ${change.kind === 'add' ? 'with' : 'without'} ${subject}. With modulo placement, ${percentText(moduloShare)} of all key hashes change owner.`;
  if (change.kind === 'remove')
    return `${node} announces a ring without ${subject}${gainers.length === 0 ? '' : `: ${nodesText(gainers)} ${agree(gainers, 'takes', 'take')} over ranges`}.`;
  return `${node} announces a new ring, in which ${subject} takes over ${change.kind === 'add' ? 'some of the other nodes’' : `${change.node}’s`} ranges of key hashes.`;
}

/**
 * `copied` is undefined if there were too many keys to count. `moduloKeys` is the number of all keys, with modulo
 * placement. `ranges` describes a join of a large cluster. `lacksData` is set if a dead node's join was completed.
 */
function ringChangedText(done: {
  change: RingChange;
  copied: number | undefined;
  moduloKeys: number | undefined;
  ranges: { readonly sources: number; readonly share: number } | undefined;
  lacksData: boolean;
}): Wording {
  const { change, copied, moduloKeys, ranges, lacksData } = done;
  const subject = subjectOf(change);
  if (lacksData) return `${subject} has joined the ring without its data, so that it can be removed or replaced.`;

  const result = {
    add: `${copied === 0 ? '' : 'has the keys of its ranges, and '}has joined the ring`,
    remove: 'is no longer in the ring',
    replace: 'has taken its place in the ring',
  };
  const total = copied ? ` In all, ${countText(copied, 'key was', 'keys were')} copied.` : '';
  const text =
    moduloKeys === undefined
      ? `${subject} ${result[change.kind]}.${total}`
      : `${subject} has ${change.kind === 'add' ? 'joined' : 'left'} the ring. Modulo placement moved ${copied} of the ${countText(moduloKeys, 'key')}.`;

  if (ranges === undefined) return text;
  return [
    `${subject} has joined the ring. ${countText(ranges.sources, 'node')} sent it ranges, with ${shareText(ranges.share)} of all key hashes.`,
    text,
  ];
}
