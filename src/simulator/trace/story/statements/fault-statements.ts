// Statements about injected faults, their repair, and the life cycle of nodes.
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { EventOf, MessageKind, Operation } from '../../events/event';
import type { Sides } from '../../facts/partition';
import { describeEvent } from '../../text/describe-event';
import { linkEffectsText } from '../../text/lab-text';
import { MESSAGE_NAMES } from '../../text/message-names';
import { countText } from '../../text/units';
import type { KeyName, Wording } from './terms';
import { agree, clientText, type Failure, nodesText, shortReason } from './wording';

type Nodes = readonly NodeId[];
type OfNode = { readonly node: NodeId };

/** The number of node pairs whose link changed at one instant, and the last of those links. */
type ChangedLinks = {
  readonly pairs: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isBothWays: boolean;
};

/** This many links change over several frames of the page, so a count would be only that of a part. */
const MANY_LINKS = 2_000;

/** Each text follows the name of a node. */
const NODE_CHANGES = {
  'node-paused': ' is paused: it handles no message until it resumes.',
  'disk-wiped': '’s disk is wiped, so it loses everything that it stored.',
  'disk-kept': ' stays down: its corrupt disk may hold the only copy of some data.',
  'disk-replaced': '’s disk is corrupt, so it is replaced with an empty one.',
  'disk-full': '’s disk is full, so it rejects writes.',
  'disk-has-room': '’s disk has space again, so it accepts writes.',
  'data-lost': ' may have lost writes, so it serves no reads until it is rebuilt.',
};

export const FAULT_WORDINGS = {
  reloaded: (_: object) => 'The page was reloaded, so the running nodes restart from their disks.',
  'node-crashed': ({ nodes, reported, wasDown }: { nodes: Nodes; reported?: Failure; wasDown?: boolean }) => {
    const crashes = `${nodesText(nodes)} ${wasDown ? 'stays down' : agree(nodes, 'crashes', 'crash')}`;
    return reported === undefined ? `${crashes}.` : [`${crashes}: ${shortReason(reported)}.`, `${crashes}.`];
  },
  'node-restarted': ({ nodes, disk }: { nodes: Nodes; disk: 'own' | 'empty' | 'imported' }) => {
    const how = { own: '', empty: ' with an empty disk', imported: ' with the imported disk' }[disk];
    return `${nodesText(nodes)} ${agree(nodes, 'restarts', 'restart')}${how}.`;
  },
  'node-changed': ({ node, beat }: OfNode & { beat: keyof typeof NODE_CHANGES }) => node + NODE_CHANGES[beat],
  'node-resumed': ({ node, hasCutLink }: OfNode & { hasCutLink: boolean }) =>
    `${node} resumes and handles the messages that were waiting${hasCutLink ? ', except those on cut links' : ''}.`,
  'request-stalled': ({
    client,
    op,
    key,
    via,
  }: {
    client: string | undefined;
    op: Operation;
    key: KeyName;
    via: NodeId;
  }) =>
    `${client === undefined ? 'The' : `${clientText(client)}’s`} ${op} of ${key.text} gets no response, because ${via} is paused. It waits until ${via} resumes.`,
  'conditions-changed': ({ change }: { change: EventOf<'DiskChanged' | 'NodeClockSet'> }) =>
    `${describeEvent(change)}.`,

  'disk-corrupted': ({ node, file }: OfNode & { file: string }) => `One bit of ${file} on ${node}’s disk is flipped.`,
  'disk-imported': ({ node, records }: OfNode & { records: number }) =>
    `An import with ${countText(records, 'record')} replaces ${node}’s disk.`,
  'disk-rebuilt': ({ node, isCp }: OfNode & { isCp: boolean }) =>
    isCp
      ? `${node} is rebuilt from other replicas and serves reads again.`
      : `${node} has compared all its ranges with other replicas, so it is rebuilt.`,

  'link-cut': linkCutText,
  'link-healed': (links: ChangedLinks & { isLastCut: boolean }) =>
    links.isLastCut ? 'The network heals: no link is cut any more.' : `${linksText(links)} healed.`,
  'link-changed': linkChangedText,
  'message-changed': (change: {
    from: NodeId;
    to: NodeId;
    type: MessageKind;
    fate: 'dropped' | 'rescheduled' | 'duplicated';
  }) => `The message from ${change.from} to ${change.to} (${MESSAGE_NAMES[change.type]}) is ${change.fate} by hand.`,
};

function linksText({ pairs, from, to, isBothWays }: ChangedLinks): string {
  if (pairs >= MANY_LINKS) return 'Thousands of links are';
  if (pairs > 1) return `${countText(pairs, 'link')} are`;
  return `The link ${isBothWays ? `between ${to} and ${from}` : `from ${from} to ${to}`} is`;
}

/**
 * `sides` are those of the partition, smallest first, if the cuts make exactly one. `regions` names them if there are
 * two, which consist of whole datacenters. `oneWay` is set if the opposite direction of every link still works.
 */
function linkCutText(
  cut: ChangedLinks & {
    sides: Sides;
    /** The new node whose links these are, if one has just been added. */
    joiner: NodeId | undefined;
    /** The node that has changed sides: its links to one side were healed, and those to another cut. */
    mover?: NodeId | undefined;
    regions: readonly (readonly string[])[] | undefined;
    oneWay: { readonly from: Nodes; readonly to: Nodes } | undefined;
    named: readonly (readonly [NodeId, NodeId])[];
  },
): Wording {
  const { sides, joiner, mover, regions, oneWay } = cut;
  const [smaller = [], larger = []] = sides;
  const [few = [], rest = []] = regions ?? [];
  const plain = `${linksText(cut)} cut.`;

  const newcomer = joiner ?? mover;
  const own = sides.find((side) => newcomer && side.includes(newcomer));
  const peers = own?.filter((node) => node !== newcomer) ?? [];
  if (peers.length > 0 && joiner === undefined) {
    const moves = `${mover} moves to the side of ${nodesText(peers)}`;
    return [`${moves}, and cannot reach ${nodesText(sides.filter((side) => side !== own).flat())}.`, `${moves}.`];
  }
  if (peers.length > 0) return `${joiner} is on the side of ${nodesText(peers)}, so it cannot reach the other nodes.`;

  if (sides.length > 2) return `The network splits into ${sides.length} sides that cannot reach each other.`;
  if (few.length === 1 && rest.length === 1) return [`${few[0]} and ${rest[0]} are cut off from each other.`, plain];
  if (regions !== undefined)
    return [`${joinWithAnd(few)} ${agree(few, 'is', 'are')} cut off from ${joinWithAnd(rest)}.`, plain];
  if (sides.length === 2)
    return [`The network splits: ${nodesText(smaller)} cannot reach ${nodesText(larger)}.`, plain];
  if (cut.named.length > 0) return `The links ${joinWithAnd(cut.named.map((pair) => pair.join('–')))} are cut.`;
  if (oneWay === undefined) return plain;
  return [
    `The links from ${nodesText(oneWay.from)} to ${nodesText(oneWay.to)} are cut, in that direction only.`,
    plain,
  ];
}

/** `change` is the last of the links that changed. With `both-ways`, the opposite link changed in the same way. */
function linkChangedText(links: {
  change: EventOf<'LinkChanged'>;
  extent: 'one-way' | 'both-ways' | 'several';
  nodes: Nodes;
}): string {
  const { change, extent, nodes } = links;
  if (extent === 'several') return `The latency or loss changes on links of ${nodesText(nodes)}.`;

  const { from, to } = change;
  const ends = extent === 'one-way' ? `${from} → ${to}` : `between ${to} and ${from}`;
  return `The link ${ends} now ${linkEffectsText(change.link)}.`;
}
