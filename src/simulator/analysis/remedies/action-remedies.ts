// The usual remedies that a client or an operator carries out.
import type { NodeId, RequestId } from '#base/ids.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import { agree, nodesText } from '../../trace/story/statements/wording';
import { timeSpanText } from '../../trace/text/units';
import type { Write } from '../../trace/why/answer';
import { type Diagnosis, nodesBehind, nodesStopped } from '../../trace/why/diagnosis';
import { needText } from '../../trace/why/diagnosis-text';
import { badlyLinkedNode, obstacleOf } from '../../trace/why/obstacles';
import {
  type Action,
  isRequest,
  leaveOut,
  precede,
  readBefore,
  repeatBefore,
  retryAfter,
  retryThrough,
  sendThrough,
} from './actions';
import {
  addedSucceed,
  allOf,
  areRemoved,
  areRepaired,
  areRunning,
  type Goal,
  hasCorrectClocks,
  hasSucceeded,
  hasUsualDisks,
  hasUsualLinks,
  isHealed,
} from './goals';
import type { Question } from './question';
import { adding, because, optionOf, type Remedy, USUAL_N } from './remedy';

const UNTIL_THEN = 'such requests can fail until that is done';
export const RETRY_PRICE = 'the client waits longer, and a write can take effect twice';
/** News reaches every node of a small cluster, and anti-entropy every pair of replicas, within this many rounds. */
const ROUNDS = 3;
/** The election of a claimant and a few ring changes take about this many rounds of gossip. */
const RING_CHANGE_ROUNDS = 60;

export const gossipMs = ({ run }: Question): number => ROUNDS * run.settings.gossipIntervalMs;
export const repairMs = ({ run }: Question): number => ROUNDS * run.settings.antiEntropyIntervalMs;

export const namedNodes = (nodes: readonly NodeId[]): string => nodesText(nodes).replace(/^\d+ /, 'those $&');

export const act = (advice: string, action: Action, goal: Goal, price: string): Remedy => [
  { advice, change: { name: advice, action, goal, price } },
];

/** For an action that lets the request reach its quorum. `cp` may then still reject the context of a write. */
function unblock(q: Question, advice: string, action: Action, goal: Goal, price: string): Remedy {
  const mayConflict = q.run.settings.consistency === 'cp' && optionOf(q) === 'w';
  const withRead: Action = (order) => readBefore([q.request])(action(order));
  return [
    ...act(advice, action, goal, price),
    ...(mayConflict
      ? act(`${advice}, and read before writing`, withRead, allOf(goal, addedSucceed('reads')), price)
      : []),
  ];
}

export function mergeSiblings({ repeat }: Question): Remedy {
  const isDelete = repeat?.isSafe;
  const advice = `read the siblings, ${isDelete ? 'and delete again or' : 'merge them, and'} write back with the read’s context`;
  return [{ advice, price: 'the application must decide what to keep', canResolve: true }];
}

/** Includes those that the answer has no room for, but not the key's first write. */
export function blindWrites({ run, answer }: Question): readonly RequestId[] {
  const writes = run.commands.flatMap(({ command }) =>
    command.kind === 'Request' && command.request.op !== 'get' && command.request.key === answer.key
      ? command.request
      : [],
  );
  const listed = answer.writes.flatMap(({ isBlind, unseen, request }) => (isBlind && unseen.length > 0 ? request : []));
  return [...listed, ...writes.slice(1).flatMap(({ request, context }) => (context === undefined ? request : []))];
}

export function readFirst(writes: readonly RequestId[], when: 'first' | 'again' = 'first'): Remedy {
  const advice = `read ${when}, apply the change to what was read, and write with that context`;
  const change = {
    name: 'read before writing',
    action: readBefore(writes),
    goal: addedSucceed('reads'),
    price: 'each update needs a read',
  };
  return [{ advice, change, note: 'The replay adds the read, but writes the same value.' }];
}

export const retry = (q: Question, waitMs: number, until: string): Remedy =>
  unblock(
    q,
    `retry after ${timeSpanText(1000 * waitMs)}, when ${until}`,
    retryAfter(q.request, [waitMs]),
    hasSucceeded,
    retryPrice(q),
  );

const retryPrice = ({ answer }: Question): string =>
  answer.request?.outcome === 'unknown' ? RETRY_PRICE : 'the client waits longer';

/** The first attempt may have taken effect, which only a read can show. */
export function retryElsewhere({ otherEntry, request }: Question): Remedy {
  if (otherEntry === undefined) return [];

  const { node } = otherEntry;
  const advice = `read through a live replica, such as ${node}, and write again if the first attempt did not take effect`;
  return act(
    advice,
    (order) => readBefore([request])(retryThrough(request, node)(order)),
    allOf(areRunning([node]), addedSucceed('reads')),
    'the client waits longer',
  );
}

/** Longer timeouts or smaller quorums only tolerate a slow disk, a link fault or a stopped replica, so the operator should still remove those. */
export function withRepairs(q: Question, remedy: Remedy): Remedy {
  const down = stayingNodes(q, nodesBehind(q.answer, 'down'));
  const hasLinkFault = repairLinks(q, 'slow').length > 0;
  const tasks = [
    replaceSlowDisks(q)[0]?.advice,
    hasLinkFault && 'repair the slow links',
    down.length > 0 && `restart ${namedNodes(down)}`,
  ].filter(Boolean);
  return adding(tasks.length > 0 ? { followUp: `Also ${tasks.join(', and ')}.` } : {}, remedy);
}

const hasCommand = ({ run, at }: Question, kind: Command['kind']): boolean =>
  run.commands.some((logged) => logged.at <= at && logged.command.kind === kind);

export function replaceSlowDisks(q: Question): Remedy {
  const nodes = nodesBehind(q.answer, 'slow-disk');
  const advice = `repair or replace the slow ${agree(nodes, 'disk', 'disks')} on ${nodesText(nodes)}`;
  if (nodes.length === 0) return [];
  return hasCommand(q, 'SetDisk')
    ? act(advice, leaveOut('SetDisk', nodes), hasUsualDisks(nodes), UNTIL_THEN)
    : [{ advice, price: UNTIL_THEN }];
}

/** The links that a cluster's settings give it, such as those between regions, are no fault. */
export function repairLinks(q: Question, fault: 'slow' | 'lossy'): Remedy {
  const applies = nodesBehind(q.answer, `${fault}-link`).length > 0 && hasCommand(q, 'SetLink');
  return applies ? act(`repair the ${fault} links`, leaveOut('SetLink'), hasUsualLinks, UNTIL_THEN) : [];
}

/** Repeats a write before the question's read, and through that read's entry node, which reaches a quorum. */
export function repeatWrite(
  { run, request, answer }: Question,
  write: RequestId,
  advice: string,
  price: string,
): Remedy {
  const sent = run.commands.map(({ command }) => command).find((command) => isRequest(command, write));
  if (sent === undefined || answer.request?.op !== 'get') return [{ advice, price }];
  return act(advice, repeatBefore(request, { ...sent, via: answer.request.via }), addedSucceed('writes'), price);
}

export function retryWrite(q: Question, { request, coordinator }: Write): Remedy {
  if (q.repeat?.isSafe === false) return [];

  const where = q.stopped.includes(coordinator) ? ' through a live node' : '';
  return repeatWrite(q, request, `retry the write${where} until it succeeds`, RETRY_PRICE);
}

/** A clock that has been corrected leaves its timestamps behind. */
export function correctClock({ winner, loser, node, ms }: Diagnosis<'wrong-clock'>, q: Question): Remedy {
  const mayRepeat = q.repeat?.isSafe;
  if (!(ms > 0 ? winner : loser).stamp?.isCorrected) {
    const advice = `correct ${node}’s clock, and keep all clocks in step`;
    const followUp = 'Also repeat the discarded write, once the clocks have passed the winner’s timestamp.';
    const correction = act(advice, leaveOut('SetClock'), hasCorrectClocks, 'clocks need NTP and monitoring');
    return adding(mayRepeat ? { followUp } : {}, correction);
  }

  if (!mayRepeat) return [];
  if (1000 * (winner.stamp?.ms ?? 0) < q.answer.at)
    return repeatWrite(q, loser.request, 'repeat the discarded write', 'the client must still have the value');
  return [
    {
      advice: 'repeat the discarded write once the clocks have passed that timestamp, or use a new key',
      price: 'this key cannot be changed until then',
    },
  ];
}

function through(q: Question, node: NodeId | undefined, place: string, price: string): Remedy {
  return node
    ? unblock(
        q,
        `send the request to ${place}, such as ${node}`,
        sendThrough(q.request, node),
        areRunning([node]),
        price,
      )
    : [];
}

export const otherNode = (q: Question): Remedy =>
  through(q, q.otherEntry?.node, 'another node', 'clients need several addresses, or a load balancer');

/** Applies if the client's entry node is one of the former members. */
export function currentMember({ nodes }: Diagnosis<'former-member'>, q: Question): Remedy {
  const isEntry = nodes.some((node) => node === q.answer.request?.via);
  return isEntry ? through(q, q.otherEntry?.node, 'a current member', 'clients must learn of each removal') : [];
}

export const avoidBadLinks = (q: Question): Remedy => (badlyLinkedNode(q.answer) ? otherNode(q) : []);

/** The note is shown only if this comes first, and so only if another entry node did not help. */
export function restartEntry(q: Question): Remedy {
  const note = `Another entry node was not enough${q.hasCuts ? ': the network was partitioned too' : ''}${needText(q.answer)}.`;
  return adding(q.otherEntry ? { note } : {}, restart(q));
}

export function otherSide(q: Question): Remedy {
  if (q.otherSide === undefined) return otherNode(q);

  const { node, reachesMajority } = q.otherSide;
  const hasMost = reachesMajority && q.run.settings.n >= USUAL_N;
  const side = hasMost ? 'the side with most of this key’s replicas' : 'the other side';
  return through(q, node, side, 'clients that cannot reach that side must wait');
}

const stayingNodes = ({ leaving }: Question, nodes: readonly NodeId[]): readonly NodeId[] =>
  nodes.filter((node) => !leaving.some((each) => each.node === node));

export const stallFollowUp = (paused: readonly NodeId[]): string =>
  `Also find out why ${namedNodes(paused)} stalled, as in a long garbage collection.`;

/** Nobody can resume a node that has stalled, so the client has to wait. */
function outwaitPause(q: Question, paused: readonly NodeId[]): Remedy {
  const steps = [...paused.map((node): Command => ({ kind: 'ResumeNode', node })), gossipMs(q)];
  const pauses = agree(paused, 'pause is', 'pauses are');
  const followUp = stallFollowUp(paused);
  const advice = `retry when the ${pauses} over`;
  return adding({ followUp }, unblock(q, advice, retryAfter(q.request, steps), areRunning(paused), retryPrice(q)));
}

/** Brings the stopped nodes back before the request and, with `heals`, the cut links. A leaving node is the last resort. */
function bringBack(q: Question, heals: boolean, purpose = ''): Remedy {
  const { diagnosis, answer } = q;
  const named = diagnosis?.kind === 'entry-down' || diagnosis?.kind === 'replicas-down' ? diagnosis.nodes : [];
  const stopped = [...new Set([...named, ...nodesBehind(answer, 'down', 'paused')])].sort();
  const paused = nodesStopped(answer, 'paused').filter((node) => stopped.includes(node));
  const down = stopped.filter((node) => !paused.includes(node));
  if (down.length === 0 && paused.length > 0 && !heals) return outwaitPause(q, paused);

  const [leaver] = q.leaving.filter(({ node }) => down.includes(node));
  if (leaver === undefined) return recover(q, { down, paused, heals }, purpose);

  const change = `${leaver.change} of ${leaver.node}`;
  const awaited = stayingNodes(q, q.awaited);
  const staying = [...new Set([...stayingNodes(q, down), ...awaited])].sort();
  const waits = awaited.length > 0 ? { followUp: `The ${change} waits for ${namedNodes(awaited)}.` } : {};
  return [
    ...(staying.length + paused.length > 0 || heals
      ? adding(waits, recover(q, { down: staying, paused, heals }, purpose))
      : [...retry(q, repairMs(q), `the ${change} has finished`), ...giveUp(q)]),
    ...recover(q, { down, paused, heals }, purpose),
  ];
}

/** Takes the dead nodes that a ring change waits for out of the ring. Without a majority, that needs a second removal. */
function giveUp(q: Question): Remedy {
  if (q.awaited.length === 0) return [];

  const dead = [...new Set([...q.awaited, ...q.leaving.map(({ node }) => node)])]
    .filter((node) => q.stopped.includes(node))
    .sort();
  const staying = stayingNodes(q, dead);
  const remove = (nodes: readonly NodeId[]) => [
    ...nodes.map((node): Command => ({ kind: 'RemoveNode', node })),
    RING_CHANGE_ROUNDS * q.run.settings.gossipIntervalMs,
  ];
  const variant = (advice: string, steps: readonly (Command | number)[]) =>
    unblock(q, advice, precede(q.request, steps), areRemoved(dead), 'acknowledged writes can be lost');

  const them = agree(dead, 'it', 'them');
  const isReplacing = q.leaving.some(({ node, change }) => change === 'replacement' && dead.includes(node));
  const force = isReplacing ? `force the ring change by removing ${them}` : `remove ${them} a second time`;
  const removals = staying.length > 0 ? `remove ${namedNodes(staying)}, and then ${force}` : force;
  return because('a ring change waits for a dead node until it is given up', 'rule-33-one-change-at-a-time', [
    ...(staying.length > 0
      ? variant(
          `give up ${namedNodes(staying)}, and remove ${agree(staying, 'it', 'them')} from the ring`,
          remove(staying),
        )
      : []),
    ...variant(`give up ${namedNodes(dead)}: ${removals}, at the risk of lost writes`, [
      ...(staying.length > 0 ? remove(staying) : []),
      ...remove(dead),
    ]),
  ]);
}

/** The alternative to `restart` if a ring change waits: it restarts the leaving nodes, or gives up the others. */
export function unblockRing(q: Question): Remedy {
  if (q.awaited.length === 0 || stayingNodes(q, q.awaited).length > 0) return giveUp(q);
  return recover(q, { down: nodesBehind(q.answer, 'down'), paused: [], heals: false }, '');
}

interface Recovery {
  readonly down: readonly NodeId[];
  readonly paused: readonly NodeId[];
  readonly heals: boolean;
}

function recover(q: Question, { down, paused, heals }: Recovery, purpose: string): Remedy {
  const cuts = heals ? q.run.commands.filter(({ at }) => at <= q.at) : [];
  const commands: readonly Command[] = [
    ...cuts.flatMap(({ command }): Command | [] => (command.kind === 'Cut' ? { ...command, kind: 'Heal' } : [])),
    ...down.map((node): Command => ({ kind: 'Start', node })),
    ...paused.map((node): Command => ({ kind: 'ResumeNode', node })),
  ];
  if (commands.length === 0) return [];

  const advice = [
    heals && 'heal the partition',
    down.length > 0 && `restart ${namedNodes(down)}`,
    paused.length > 0 && `wait for ${namedNodes(paused)} to resume`,
  ]
    .filter(Boolean)
    .join(', and ');
  const after = (waitMs: number) => precede(q.request, [...commands, waitMs]);
  const goal = allOf(areRunning([...down, ...paused]), ...(heals ? [isHealed] : []));
  const lagging = q.answer.lags.map(({ node }) => node);
  const price = q.hasSucceeded ? 'the value cannot be read until then' : UNTIL_THEN;
  return [
    ...unblock(q, advice + purpose, after(gossipMs(q)), goal, price),
    ...act(`${advice}, and wait for repair`, after(repairMs(q)), allOf(goal, areRepaired(lagging)), price),
  ];
}

/** Applies if several of the new replicas are down, and their quorum lacks only one. */
export function restartAnyOne({ nodes, replicas }: Diagnosis<'new-owner-down'>, q: Question): Remedy {
  const [first] = nodes;
  const hindered = q.answer.rows.filter((row) => replicas.includes(row.node) && obstacleOf(row, q.answer));
  const lacksOne = replicas.length - hindered.length + 1 === q.answer.request?.quorum?.needed;
  const areDown = nodes.every((node) => nodesBehind(q.answer, 'down').includes(node));
  if (first === undefined || nodes.length < 2 || !lacksOne || !areDown) return [];

  const action = precede(q.request, [{ kind: 'Start', node: first }, gossipMs(q)]);
  const restartFirst = unblock(q, `restart ${nodes.join(' or ')}`, action, areRunning([first]), UNTIL_THEN);
  return adding({ note: `One is enough for the quorum. The replay restarts ${first}.` }, restartFirst);
}

export const heal = (q: Question): Remedy => (q.hasCuts ? bringBack(q, true) : []);

export const restart = (q: Question): Remedy => [...bringBack(q, false), ...heal(q)];

export const restore = (q: Question, purpose = ''): Remedy =>
  bringBack(q, nodesBehind(q.answer, 'cut').length > 0, purpose);
