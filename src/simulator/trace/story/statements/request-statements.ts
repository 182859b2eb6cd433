// Statements about the steps of a request, from its client to the replicas and back.
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Clock, MessageKind, Operation } from '../../events/event';
import { actorNotes, clockText } from '../../text/shared-text';
import { timeSpanText } from '../../text/units';
import { type KeyName, type Named, type Quorum, quorumText, versionsText, type Wording, writeText } from './terms';
import { agree, clientText, nodesText } from './wording';

type Nodes = readonly NodeId[];

export interface ClientOperation {
  readonly client: string | undefined;
  readonly op: Operation;
  readonly key: KeyName;
  readonly value: Named | undefined;
}

/** `put cart = “pen”`. */
export const operationText = ({ op, key, value }: ClientOperation): string =>
  `${op} ${key.text}${value === undefined ? '' : ` = ${value.text}`}`;

/** Why a response brings its request no closer to the quorum. */
export type Surplus = 'fallback' | 'has-majority' | 'remote' | 'other';

type ReplicaResponse = {
  readonly node: NodeId;
  readonly replica: NodeId;
  readonly dc: string | undefined;
  readonly answered: number;
  readonly needed: number;
  readonly surplus: Surplus | undefined;
};

/** What a coordinator does, or why it does nothing, when replicas time out. */
export type AfterTimeout =
  'read-done' | 'cp' | 'ca' | 'no-handoff' | 'no-fallback' | 'read' | 'earlier-write' | 'write-done' | 'hint';

const REJECTIONS = {
  'disk-full': 'the write because its disk is full',
  'no-hint': 'the write because it cannot store a hint',
  overloaded: 'the request because its queue is full',
};

const LOST_MESSAGES: Partial<Record<MessageKind, string>> = {
  ReadReplica: 'read request',
  ReplicatePut: 'write',
  CoordinateWrite: 'write',
  ReturnReplica: 'response',
};

export const REQUEST_WORDINGS = {
  'request-sent': (sent: ClientOperation & { via: NodeId | undefined; wasStalled: boolean }) =>
    sent.wasStalled
      ? `${sent.via} now receives ${clientText(sent.client)}’s ${operationText(sent)}, which waited while it was paused.`
      : `${clientText(sent.client)} ${sent.via === undefined ? 'tries' : `asks ${sent.via}`} to ${operationText(sent)}.`,
  'write-interrupted': ({ client, op, value }: ClientOperation) =>
    [value === undefined ? op : `${op} of ${value.text}`, op].map(
      (what) => `The reload interrupted ${clientText(client)}’s ${what}, so it may or may not have taken effect.`,
    ),
  'request-forwarded': ({ node, to, isNoReplica }: { node: NodeId; to: NodeId; isNoReplica: boolean }) =>
    `${node} ${isNoReplica ? 'is not a replica, so it ' : ''}forwards the write to ${to} and asks it to be the coordinator.`,
  'request-queued': ({ node, waitUs }: { node: NodeId; waitUs: number }) =>
    `${node} is busy, so the request waits ${timeSpanText(waitUs)} in its queue.`,

  'write-replaces': writeReplacesText,
  'write-stored': writeStoredText,
  'version-created': versionCreatedText,
  'write-acknowledged': (response: ReplicaResponse) => {
    const count = `: ${response.answered} of the ${response.needed} that ${response.node} needs`;
    return `${replicaText(response)} acknowledges the write${surplusText(response, 'W') ?? count}.`;
  },

  'read-sent': ({ node, to, key }: { node: NodeId; to: Nodes; key: KeyName }) =>
    `${node} asks ${nodesText(to)} for ${agree(to, 'its value', 'their values')} of ${key.text}.`,
  'read-answered': readAnsweredText,
  'newest-sent': ({
    node,
    to,
    key,
    hasMajority,
    isAlsoLocal,
  }: {
    node: NodeId;
    to: Nodes;
    key: KeyName;
    hasMajority: boolean;
    isAlsoLocal: boolean;
  }) =>
    hasMajority
      ? [
          `${node} also sends the newest version of ${key.text} to ${nodesText(to)}, without waiting: a majority already has it.`,
          `${node} also sends the newest version to ${nodesText(to)}, without waiting: a majority has it.`,
        ]
      : `${node} writes the newest version back to ${nodesText(isAlsoLocal ? ['itself', ...to] : to)}, and responds once a quorum has it.`,

  'node-skipped': ({ node, skipped, fallbacks }: { node: NodeId; skipped: Nodes; fallbacks: Nodes }) => {
    const belief = `${node} believes that ${nodesText(skipped)} ${agree(skipped, 'is', 'are')} down`;
    if (fallbacks.length === 0) return `${belief}, so it does not contact ${agree(skipped, 'it', 'them')}.`;
    const used = nodesText(fallbacks.map((each) => (each === node ? 'itself' : each)));
    return `${belief}, so it uses ${used} as ${agree(fallbacks, 'a fallback', 'fallbacks')}.`;
  },
  'timed-out': timedOutText,
  'coordinator-silent': (silence: {
    node: NodeId;
    asked: NodeId;
    hasAccepted: boolean;
    afterUs: number;
    next: NodeId | undefined;
  }) => {
    const { node, asked, hasAccepted, afterUs, next } = silence;
    const retry = retryText(node, next, 'forwards it to');
    return `${asked} has not ${hasAccepted ? 'finished' : 'accepted'} the write in ${timeSpanText(afterUs)}${retry}.`;
  },
  'replica-rejected': rejectionText,
  'message-lost': messageLostText,
};

export function falseSiblingTexts(
  { client, replaced }: { client: string; replaced: readonly Named[] },
  write: string,
): readonly string[] {
  const stay = `with plain clocks ${agree(replaced, 'it stays', 'they stay')}`;
  return [
    `${clientText(client)} has seen ${versionsText(replaced)}, but ${stay} beside ${write}.`,
    `${clientText(client)} has seen the old ${agree(replaced, 'value', 'values')}, but ${stay}.`,
  ];
}

/**
 * `seenIn` is the client's last request for the key, whose response had the versions. `isOwn`: it wrote the only one.
 * `concurrent` are the key's other current values. `isOutdated`: their writes have already replaced those versions.
 * `areKept`: the coordinator keeps them anyway, because they share a plain clock with a version that the client missed.
 */
function writeReplacesText(write: {
  client: string;
  value: Named;
  replaced: readonly Named[];
  concurrent: readonly Named[];
  seenIn: Operation;
  isOwn: boolean;
  isOutdated: boolean;
  areKept: boolean;
}): Wording {
  if (write.areKept) return falseSiblingTexts(write, writeText(write.value));

  const { value, replaced, concurrent, seenIn, isOwn } = write;
  const client = clientText(write.client);
  const seen = (what: string) => {
    if (isOwn) return `${client} wrote ${what} itself`;
    return seenIn === 'get'
      ? `${client} has read ${what}`
      : `${client} saw ${what} in the response to its last ${seenIn}`;
  };

  const them = ['it', 'both'][replaced.length - 1] ?? 'them all';
  const replaces = `${seen(versionsText(replaced))}, so ${writeText(value)} replaces ${them}`;
  const unseen = `the concurrent ${versionsText(concurrent)}`;
  if (write.isOutdated)
    return [
      `${client} has seen only the older ${versionsText(replaced)}, so ${writeText(value)} does not replace ${unseen}.`,
      `${client} has seen only older values, so this write does not replace the concurrent ones.`,
    ];

  return [
    ...(concurrent.length === 0
      ? []
      : [`${replaces}, but not ${unseen}.`, `${replaces}, but not ${versionsText(concurrent)}.`]),
    `${replaces}.`,
    `${seen(agree(replaced, 'the old value', 'the siblings'))}, so this write replaces ${them}.`,
  ];
}

/**
 * `keeps`: under last-write-wins, the coordinator's own version, if it wins against the new one.
 * `isUncertain`: it may have such a version from a load that is not traced.
 */
function writeStoredText(write: {
  node: NodeId;
  value: Named;
  keeps: Named | undefined;
  isUncertain: boolean;
  to: Nodes;
  quorum: Quorum;
}): Wording {
  const { node, value, keeps, to, quorum } = write;
  const others = nodesText(to);
  if (write.isUncertain)
    return `${node} stamps ${value.text}, and ${to.length === 0 ? 'keeps' : `sends ${others}`} its version with the latest timestamp.`;

  if (keeps !== undefined) {
    const kept = `${node} keeps ${keeps.text}, which has a later timestamp than ${value.text}`;
    if (to.length === 0) return `${kept}.`;
    return [
      `${kept}, and sends that to ${others}.`,
      `${node} keeps its own version, which has a later timestamp, and sends that to ${others}.`,
    ];
  }
  if (to.length === 0) return `${node} stores ${value.text}.`;

  const { level, homeLevel, needed } = quorum;
  const need =
    level === 'each_quorum' || level === 'local_quorum'
      ? `a majority in ${level === 'each_quorum' ? 'every' : 'the local'} datacenter`
      : `${quorumText(quorum)}${homeLevel ? '' : ` ${needed === 1 ? 'copy' : 'copies'} stored`}`;
  const sends = `${node} stores ${value.text} and sends it to ${others}.`;
  return [`${sends} It needs ${need}.`, sends, `${node} stores the write and sends it to ${others}.`];
}

/** A replaced version has no `clock` if the view has evicted it. */
function versionCreatedText(created: {
  node: NodeId;
  version: Named;
  clock: Clock;
  replaced: readonly (Named & { readonly clock: Clock | undefined })[];
}): string {
  const { node, version, clock, replaced } = created;
  const old = replaced.map((each) => (each.clock === undefined ? each.text : `${each.text} ${clockText(each.clock)}`));
  const what = old.length > 3 ? `${old.length} siblings` : joinWithAnd(old) || 'nothing';
  const name = version.digest === undefined ? 'The tombstone' : version.text;
  const notes = actorNotes(clock.map(({ actor }) => actor));
  return [`${name} has the clock ${clockText(clock)} and replaces ${what} on ${node}.`, ...notes].join(' ');
}

const replicaText = ({ replica, dc }: ReplicaResponse): string => (dc === undefined ? replica : `${replica} in ${dc}`);

function surplusText({ surplus, dc }: ReplicaResponse, quorum: Quorum['name']): string | undefined {
  const reasons = {
    fallback: `a fallback does not count towards P${quorum}`,
    'has-majority': `${dc} already has its majority`,
    remote: 'only the local datacenter counts',
    other: 'the quorum needs other replicas',
  };
  return surplus && `, but ${reasons[surplus]}`;
}

/** `versions` is undefined if the replica has a version that the trace does not show. */
function readAnsweredText(
  response: ReplicaResponse & { versions: readonly Named[] | undefined; isHint: boolean; waitsForAll: boolean },
): Wording {
  const { node, replica, answered, needed, versions, isHint, waitsForAll } = response;
  const what = versions === undefined ? 'a version' : versionsText(versions);
  const held = versions?.length === 0 ? 'no value' : `${what}${isHint ? ', held as a hint' : ''}`;
  const count = waitsForAll ? 'this read waits for every node' : `response ${answered} of the ${needed} needed`;

  return [
    `${replicaText(response)} ${replica === node ? 'itself has' : 'responds with'} ${held}`,
    `${replica} responds`,
  ].map((start) => `${start}${surplusText(response, 'R') ?? `: ${count}`}.`);
}

/**
 * `wereUnreachable`: a cut or a crash that is now over stopped a message to or from each of the silent nodes.
 * `owners`: if the silent nodes are all fallbacks, the replicas that they stand in for.
 */
function timedOutText(timeout: {
  node: NodeId;
  silent: Nodes;
  owners: Nodes;
  wereUnreachable: boolean;
  afterUs: number;
  fallbacks: Nodes;
  next: AfterTimeout;
}): Wording {
  const { node, silent, owners, afterUs, fallbacks, next } = timeout;
  const silence = timeout.wereUnreachable
    ? `${nodesText(silent)} ${agree(silent, 'was', 'were')} unreachable`
    : `${nodesText(silent)} ${agree(silent, 'has', 'have')} not responded`;
  const waited = `${silence} ${timeout.wereUnreachable ? 'earlier and never responded' : `in ${timeSpanText(afterUs)}`}`;
  const tries = `${waited}, so ${node} tries ${nodesText(fallbacks.map((each) => (each === node ? 'itself' : each)))} instead.`;
  const hints = `${waited}, so ${node} sends the write to ${nodesText(fallbacks)} as a hint.`;
  if (owners.length > 0 && (next === 'write-done' || next === 'hint')) {
    const hint = `${agree(owners, 'the hint', 'the hints')} for ${nodesText(owners)}`;
    return [
      `The ${agree(silent, 'fallback', 'fallbacks')} ${silence}, so ${node} sends ${nodesText(fallbacks)} ${hint}.`,
      tries,
    ];
  }

  return {
    'read-done': `${waited}, but the read already has its result.`,
    cp: `${waited}, and cp mode never uses fallbacks.`,
    ca: `${waited}, and ca mode never uses fallbacks.`,
    'no-handoff': `${waited}, and no fallback is used without hinted handoff.`,
    'no-fallback': `${waited}, and ${node} has no fallback to try.`,
    read: tries,
    'earlier-write': [`${waited} to the earlier write, so ${node} sends it to ${nodesText(fallbacks)}.`, tries],
    'write-done': [
      `The write succeeded, but every replica needs it. ${silence}, so ${node} sends ${nodesText(fallbacks)} a hint.`,
      `The write has succeeded, but ${waited}, so ${node} sends ${nodesText(fallbacks)} a hint.`,
      hints,
      tries,
    ],
    hint: [hints, tries],
  }[next];
}

/** Ends a sentence with the node that `node` turns to next, which for a forwarded write may be itself. */
function retryText(node: NodeId, next: NodeId | undefined, verb: string): string {
  if (next === undefined) return '';
  return `, so ${node} ${next === node ? 'coordinates the write itself' : `${verb} ${next}`}`;
}

function rejectionText(rejection: {
  node: NodeId;
  replica: NodeId;
  because: keyof typeof REJECTIONS | 'rebuilding' | 'newer-ring';
  next: NodeId | undefined;
}): string {
  const { node, replica, because, next } = rejection;
  if (because !== 'rebuilding' && because !== 'newer-ring')
    return `${replica} rejects ${REJECTIONS[because]}${retryText(node, next, 'tries')}.`;

  const why = because === 'rebuilding' ? 'it has lost data and is rebuilding' : 'it has a newer ring';
  return `${replica} rejects ${node}’s request because ${why}.`;
}

/** Under last-write-wins, a replica acknowledges a write that it has received but discarded. */
function messageLostText(loss: {
  from: NodeId;
  to: Nodes;
  type: MessageKind;
  because: 'cut' | 'dead' | 'restarted' | 'loss';
  isLastWriteWins: boolean;
}): Wording {
  const { from, to, type, because, isLastWriteWins } = loss;
  const subject =
    type === 'AcknowledgePut'
      ? `${from} has ${isLastWriteWins ? 'received' : 'stored'} the write, but its acknowledgement`
      : `${from}’s ${LOST_MESSAGES[type] ?? 'message'}`;
  const why = {
    cut: agree(to, 'the link is cut', 'the links are cut'),
    dead: `${to[0]} is down`,
    restarted: `${to[0]} was down and has only just restarted`,
    loss: 'the network drops it',
  };
  const lost = `${subject} does not reach ${nodesText(to)}`;
  return [`${lost}, because ${why[because]}.`, `${lost}.`];
}
