// Statements about what a client is told, and about why a response is stale, has siblings or is not a success.
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { EventOf, Operation } from '../../events/event';
import type { Change } from '../../facts/sibling-changes';
import type { QuorumGap } from '../../facts/stale-reads';
import { changeListText } from '../../text/change-text';
import { type Undone, undoneText } from './fate-statements';
import { type ClientOperation, operationText } from './request-statements';
import { type KeyName, type Named, type Quorum, quorumText, versionsText, type Wording, writeText } from './terms';
import { agree, briefReason, clientText, type Failure, nodesText, shortReason } from './wording';

type Nodes = readonly NodeId[];

/** `values` leaves out tombstones. After a merge it has the merged value. */
export interface ReadResult {
  readonly node: NodeId;
  readonly client: string | undefined;
  readonly values: readonly Named[];
}

/** `readers` responded to the read in time, and `writers` counted towards the missed write's quorum. */
export interface Miss {
  readonly missed: Named | undefined;
  readonly readers: Nodes;
  readonly writers: Nodes;
  readonly gap: QuorumGap | undefined;
}

/** `by` made the quorum, and `stopped` are those of them that are now down or paused. `stragglers` were asked too, and can still respond. */
type Responses = { readonly by: Nodes; readonly stopped: Nodes; readonly stragglers: Nodes; readonly quorum: Quorum };

type UnsuccessfulRequest = {
  readonly client: string | undefined;
  readonly op: Operation;
  readonly reported: Failure;
};

export const RESPONSE_WORDINGS = {
  'write-succeeded': (
    write: Responses & { node: NodeId; client: string | undefined; op: Operation; value?: ClientOperation['value'] },
  ) =>
    quorumTexts(
      write,
      'acknowledged',
      `${write.node} tells ${clientText(write.client)} that the ${write.op} succeeded`,
    ),
  'routine-write': routineWriteText,
  'routine-read': (read: ReadResult & { key: KeyName; by: Nodes; quorum: Quorum }) => {
    const responds = `${nodesText(read.by)} ${agree(read.by, 'responds', 'respond')} to ${clientText(read.client)}’s get of ${read.key.text}`;
    return [`${responds}, which returns ${valuesText(read)}.`, `${responds}.`];
  },

  'read-returned': readReturnedText,
  'read-resurrected': (read: ReadResult & { tombstone: Undone }) =>
    returnsTexts(read, `, although it was deleted: ${undoneText(read.tombstone)}.`),
  'read-survivor': (read: ReadResult) => returnsTexts(read, ': it survives a delete that had not seen it.'),
  'read-reveals-write': (read: ReadResult) =>
    returnsTexts(read, ', so the put whose outcome was unknown did take effect.'),
  'read-overlaps-write': (read: ReadResult & { write: Named }) =>
    returnsTexts(read, `: ${writeText(read.write)} was still on its way when this get began.`),
  'read-merged': (read: ReadResult & { siblings: number }) =>
    [valuesText(read), 'the result'].map(
      (what) => `${read.node} merges ${read.siblings} siblings and returns ${what} to ${clientText(read.client)}.`,
    ),
  'read-siblings': ({ node, client, values }: ReadResult) => {
    const short = `${node} returns ${values.length} siblings to ${clientText(client)}, which must merge them.`;
    const both = `${node} returns both ${versionsText(values)} to ${clientText(client)}, which must merge these siblings.`;
    return values.length > 2 ? short : [both, short];
  },
  'merge-failed': mergeFailedText,

  'read-stale': readStaleText,
  'stale-read-explained': staleReadCaption,
  'read-went-back': ({ missed, holders }: { missed: Named; holders: Nodes }) => [
    `This read went back in time: an earlier one ${missed.digest === undefined ? 'saw a delete' : `returned ${missed.text}`}, but only ${nodesText(holders)} ${agree(holders, 'has', 'have')} it.`,
    'This read went back in time: an earlier one saw a write that these replicas do not have.',
  ],

  'conflict-accepted': ({ key, write, other }: { key: KeyName; write: Named; other: Named }) =>
    [`${writeText(other)} and ${writeText(write)}`, 'the two'].map(
      (what) => `Both sides have now accepted a write to ${key.text}, so ${what} conflict.`,
    ),
  'changes-dropped': changesDroppedText,
  'siblings-explained': siblingsExplainedText,
  'siblings-from-retry': ({ client, coordinators }: { client: string | undefined; coordinators: Nodes }) => [
    `These siblings are one write by ${clientText(client)}: a retry made it take effect more than once, on ${nodesText([...new Set(coordinators)])}.`,
    `These siblings are one write by ${clientText(client)}: a retry made it take effect more than once.`,
  ],
  'siblings-from-truncation': ({ later, ancestor }: { later: Named; ancestor: Named }) => [
    `${writeText(later)} descends from ${writeText(ancestor)}, but a truncated clock hides that, so they are false siblings.`,
    'One version descends from the other, but a truncated clock hides that, so they are false siblings.',
  ],
  'duplicate-survives': ({ duplicate, write }: { duplicate: Named; write: Named }) => [
    `A retry stored ${writeText(duplicate)} twice, and ${writeText(write)} replaced only one of the two versions.`,
    'A retry stored a write twice, and the next write replaced only one of the two versions.',
  ],

  'request-failed': (request: UnsuccessfulRequest) => failureTexts(request, 'fails'),
  'request-unknown': unknownOutcomeText,
  'quorum-explained': ({ option }: { option: string }) =>
    `Fallbacks do not count towards ${option.toUpperCase()}: only the key’s home replicas do.`,
};

const valuesText = ({ values }: ReadResult): string => (values.length === 0 ? 'no value' : versionsText(values));

const returnsTexts = (read: ReadResult, end: string): Wording =>
  [valuesText(read), 'a value'].map((what) => `${read.node} returns ${what} to ${clientText(read.client)}${end}`);

function quorumTexts({ by, stopped, stragglers, quorum }: Responses, verb: string, result: string): readonly string[] {
  if (by.length === 0) return [`${result}.`];

  const when = stopped.length === 0 ? '' : ` ${nodesText(stopped)} before ${agree(stopped, 'it', 'they')} stopped,`;
  const reached = `${nodesText(by)} ${agree(by, 'has', 'have')} ${verb} (${quorumText(quorum)}),${when} so ${result}`;
  const early = stragglers.length === 0 ? [] : [`${reached}, without waiting for ${nodesText(stragglers)}.`];
  return [...early, `${reached}.`, `${result}.`];
}

/** `choice` is set if the replicas responded with different versions. */
function readReturnedText(
  read: ReadResult & Responses & { choice: 'latest-timestamp' | 'newest' | undefined },
): Wording {
  const { node, choice } = read;
  const client = clientText(read.client);
  const best = choice === 'newest' ? 'the newest value that it found' : 'the value with the latest timestamp';

  return [
    ...(choice === undefined ? [] : [`${node} returns ${best}, ${valuesText(read)}, to ${client}.`]),
    ...quorumTexts(read, 'responded', `${node} returns ${valuesText(read)} to ${client}`),
  ];
}

type MergeFailure = {
  outcome: Exclude<EventOf<'SiblingsMerged'>['outcome'], 'merged'>;
  paths: readonly string[];
};

export function mergeFailureText(merge: MergeFailure): string {
  const paths = merge.paths.slice(0, 3).map((path) => path || 'the whole value');
  return {
    conflict: `both changed ${joinWithAnd(paths) || 'the same field'} differently`,
    'no-ancestor': 'their common ancestor is not available',
    'too-many': 'there are too many',
    failed: 'the merge function failed',
  }[merge.outcome];
}

function mergeFailedText(merge: MergeFailure & { node: NodeId }): Wording {
  const why = mergeFailureText(merge);
  return [`${merge.node} cannot merge the siblings, because ${why}.`, `${merge.node} cannot merge the siblings.`];
}

/** `isConcurrent`: the read returned a write made after `missed`, so its result is incomplete rather than old. */
function readStaleText(
  read: ReadResult & { quorum: Quorum; missed: Named | undefined; isConcurrent: boolean; isLost: boolean },
): Wording {
  const { node, values, quorum, missed, isConcurrent, isLost } = read;
  const client = clientText(read.client);
  const returns = `${node} returns ${valuesText(read)} to ${client}.`;
  const newer = missed === undefined ? 'a newer write' : missed.digest === undefined ? 'a delete' : missed.text;
  if (isLost)
    return [
      `${returns} No quorum can ${missed?.digest === undefined ? 'see the delete' : `return ${newer}`}, which was acknowledged but is lost.`,
      `${node}’s response to ${client} lacks an acknowledged write, which is lost.`,
    ];

  const isOldValue = !isConcurrent && values.length > 0;
  const misses = `That misses ${newer}, which${isConcurrent ? ' is concurrent and' : ''}`;
  return [
    `With ${quorumText(quorum)}, ${returns} ${isOldValue ? `That is stale: ${newer}` : misses} was already acknowledged.`,
    `${node}’s response to ${client} ${isOldValue ? 'is stale: it ' : ''}lacks a write that had already been acknowledged.`,
  ];
}

/** Compares the two quorums, in a caption that follows the one of the response. */
function staleReadCaption({ readers, writers, gap }: Miss): Wording {
  const common = readers.filter((node) => writers.includes(node));
  const without = `${nodesText(readers)} responded without that write`;
  if (common.length > 0) return [`${without}, although ${nodesText(common)} had acknowledged it.`, `${without}.`];

  if (gap === undefined || gap.kind === 'local-quorum')
    return [`${without}, which ${nodesText(writers)} had acknowledged.`, `${without}.`];
  if (gap.kind === 'fallback-counted')
    return `${nodesText(gap.nodes)} counted as ${agree(gap.nodes, 'a fallback', 'fallbacks')} for the ${gap.towards} (sloppy quorum), so the quorums did not overlap.`;
  return [
    `That write waited only for ${nodesText(writers)} (W=${gap.w}) and this read only for ${nodesText(readers)} (R=${gap.r}): no overlap.`,
    `That write (W=${gap.w}) and this read (R=${gap.r}) waited for different replicas, so they did not overlap.`,
  ];
}

/**
 * `isUnanswered`: `unseen` is the same client's write, and was unacknowledged when `later` was sent. `successor` has
 * replaced `unseen` on other nodes.
 */
function siblingsExplainedText(conflict: {
  client: string | undefined;
  key: KeyName;
  later: Named;
  unseen: Named;
  isBlind: boolean;
  isUnanswered: boolean;
  successor: Named | undefined;
}): Wording {
  const { key, later, unseen, isBlind, isUnanswered, successor } = conflict;
  const client = clientText(conflict.client);
  const stays = `${writeText(later)} does not replace ${writeText(unseen)}`;
  if (successor !== undefined)
    return [
      `${client} had not seen ${writeText(unseen)} or its successor, ${writeText(successor)}, so ${writeText(later)} replaces neither.`,
      `${client} had not seen the old value or its successor, so its write replaces neither.`,
    ];
  if (isUnanswered)
    return [
      `When ${client} sent ${writeText(later)}, it had no acknowledgement of ${writeText(unseen)}, so neither replaces the other.`,
      `${client} sent one write without an acknowledgement of the other, so neither replaces the other.`,
    ];
  if (isBlind)
    return [
      `${stays}: ${client} sent it without a context (a record of what it has seen).`,
      `${client}’s write had no context (a record of what it has seen), so it replaces nothing.`,
    ];

  const wrote = later.digest === undefined ? `deleted ${key.text}` : `wrote ${later.text}`;
  return [
    `${client} ${wrote} without having read ${writeText(unseen)}, so neither replaces the other.`,
    `${client}’s write had not seen the other version, so neither replaces the other.`,
  ];
}

/** `drops` has the changes to the common `ancestor` that `write` lacks, for each sibling that it replaces. */
function changesDroppedText(put: {
  write: Named;
  ancestor: Named;
  drops: readonly { readonly sibling: Named; readonly changes: readonly Change[] }[];
}): Wording {
  const { write, drops } = put;
  const changes = drops.flatMap((drop) => drop.changes);
  const isWholeValue = changes.every(({ path }) => path.length === 0);
  const source = `, ${agree(changes, 'a change', 'changes')} made in ${versionsText(drops.map(({ sibling }) => sibling))}`;

  return [
    ...[2, 1].flatMap((count) => {
      const sentence = `${write.text} drops ${changeListText(changes, count)}`;
      return isWholeValue ? `${sentence}.` : [`${sentence}${source}.`, `${sentence}.`];
    }),
    `This put drops ${agree(changes, 'a change', 'changes')} that the siblings had made.`,
  ];
}

function routineWriteText(
  write: ClientOperation & { by: Nodes; quorum: Quorum; forwarding?: { node: NodeId; to: NodeId } | undefined },
): Wording {
  const { by, forwarding } = write;
  const acknowledge = `${nodesText(by)} ${agree(by, 'acknowledges', 'acknowledge')}`;
  const writes = [operationText(write), write.op].map((what) => `${clientText(write.client)}’s ${what}`);

  if (forwarding === undefined) return writes.map((what) => `${acknowledge} ${what}.`);
  return writes.map((what) => `${forwarding.node} forwards ${what} to ${forwarding.to}. ${acknowledge} it.`);
}

/** `silent`: the coordinator of a forwarded `cp` write that did not report. A second one could apply the write twice. */
function unknownOutcomeText(request: UnsuccessfulRequest & { silent?: NodeId | undefined }): Wording {
  const { client, op, silent } = request;
  const ending = 'may or may not take effect';
  if (silent === undefined) return failureTexts(request, ending);

  const why = `${silent} did not confirm the forwarded write, and cp cannot safely retry`;
  return [`${clientText(client)}’s ${op} ${ending}: ${why}.`, `The ${op} ${ending}: ${why}.`];
}

function failureTexts({ client, op, reported }: UnsuccessfulRequest, ending: string): Wording {
  const result = `${clientText(client)}’s ${op} ${ending}`;
  return [`${result}: ${shortReason(reported)}.`, `${result}: ${briefReason(reported)}.`, `${result}.`];
}
