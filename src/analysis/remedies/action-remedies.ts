// The usual remedies that a client or an operator carries out.
import type { NodeId, RequestId } from '../../base/ids';
import type { Command } from '../../cluster/conductor/commands/command';
import { agree, nodesText } from '../../trace/story/statements/wording';
import { timeSpanText } from '../../trace/text/units';
import { type Diagnosis, nodesBehind } from '../../trace/why/diagnosis';
import { needText } from '../../trace/why/diagnosis-text';
import { badlyLinkedNode } from '../../trace/why/obstacles';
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
  waitAfter,
} from './actions';
import type { Question } from './question';
import { adding, optionOf, type Remedy, USUAL_N } from './remedy';
import { setting } from './setting-remedies';

export const UNTIL_THEN = 'such requests can fail until that is done';
export const RETRY_PRICE = 'the client waits longer, and a write can take effect twice';
/** News reaches every node of a small cluster, and anti-entropy every pair of replicas, within this many rounds. */
const ROUNDS = 3;

export const gossipMs = ({ run }: Question): number => ROUNDS * run.settings.gossipIntervalMs;
export const repairMs = ({ run }: Question): number => ROUNDS * run.settings.antiEntropyIntervalMs;

const namedNodes = (nodes: readonly NodeId[]): string => nodesText(nodes).replace(/^\d+ /, 'those $&');

export const act = (advice: string, action: Action, price: string): Remedy => [
  { advice, change: { name: advice, action, price } },
];

/** For an action that lets the request reach its quorum. `cp` may then still reject the context of a write. */
function unblock(q: Question, advice: string, action: Action, price: string): Remedy {
  const mayConflict = q.run.settings.consistency === 'cp' && optionOf(q) === 'w';
  const withRead: Action = (order) => readBefore([q.request])(action(order));
  return [
    ...act(advice, action, price),
    ...(mayConflict ? act(`${advice}, and read before writing`, withRead, price) : []),
  ];
}

export function mergeSiblings({ answer: { request } }: Question): Remedy {
  const isDelete = request?.op === 'delete' || Boolean(request?.undeleted.length);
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
  const change = { name: 'read before writing', action: readBefore(writes), price: 'each update needs a read' };
  return [{ advice, change, note: 'The replay adds the read, but writes the same value.' }];
}

export const retry = (q: Question, waitMs: number, until: string): Remedy =>
  unblock(
    q,
    `retry after ${timeSpanText(1000 * waitMs)}, when ${until}`,
    retryAfter(q.request, waitMs),
    q.answer.request?.outcome === 'unknown' ? RETRY_PRICE : 'the client waits longer',
  );

/** The first attempt may have taken effect, which only a read can show. */
export function retryElsewhere({ otherEntry, request }: Question): Remedy {
  if (otherEntry === undefined) return [];

  const { node } = otherEntry;
  const advice = `read through a live replica, such as ${node}, and write again if the first attempt did not take effect`;
  return act(advice, (order) => readBefore([request])(retryThrough(request, node)(order)), 'the client waits longer');
}

/** Longer timeouts only tolerate a link fault or a stopped replica, so the operator should still remove those. */
export function longerTimeouts(q: Question): Remedy {
  const down = nodesBehind(q.answer, 'down');
  const hasLinkFault =
    nodesBehind(q.answer, 'slow-link').length > 0 && q.run.commands.some(({ command }) => command.kind === 'SetLink');
  const tasks = [hasLinkFault && 'repair the slow links', down.length > 0 && `restart ${namedNodes(down)}`].filter(
    Boolean,
  );
  return adding(tasks.length > 0 ? { followUp: `Also ${tasks.join(', and ')}.` } : {}, setting(q, 'timeouts'));
}

export function replaceSlowDisks({ answer }: Question): Remedy {
  const nodes = nodesBehind(answer, 'slow-disk');
  const advice = `repair or replace the slow ${agree(nodes, 'disk', 'disks')} on ${nodesText(nodes)}`;
  return nodes.length > 0 ? act(advice, leaveOut('SetDisk'), UNTIL_THEN) : [];
}

export function retryWrite({ run, request }: Question, write: RequestId): Remedy {
  const sent = run.commands.map(({ command }) => command).find((command) => isRequest(command, write));
  return sent ? act('retry the write until it succeeds', repeatBefore(request, sent), RETRY_PRICE) : [];
}

function through(q: Question, place: string, price: string): Remedy {
  const node = q.otherEntry?.node;
  return node ? unblock(q, `send the request to ${place}, such as ${node}`, sendThrough(q.request, node), price) : [];
}

export const otherNode = (q: Question): Remedy =>
  through(q, 'another node', 'clients need several addresses, or a load balancer');

export const avoidBadLinks = (q: Question): Remedy => (badlyLinkedNode(q.answer) ? otherNode(q) : []);

/** The note is shown only if this comes first, and so only if another entry node did not help. */
export function restartEntry(q: Question): Remedy {
  const note = `Another entry node was not enough${q.hasCuts ? ': the network was partitioned too' : ''}${needText(q.answer)}.`;
  return adding(q.otherEntry ? { note } : {}, restart(q));
}

export const otherSide = (q: Question): Remedy =>
  through(
    q,
    `the ${q.otherEntry?.reachesMajority && q.run.settings.n >= USUAL_N ? 'majority’s' : 'other'} side`,
    'clients that cannot reach that side must wait',
  );

/** Brings the stopped nodes back before the request and, with `heals`, the cut links. */
function bringBack(q: Question, heals: boolean, purpose = ''): Remedy {
  const entry = q.diagnosis?.kind === 'entry-down' ? q.diagnosis.nodes : [];
  const paused = nodesBehind(q.answer, 'paused');
  const down = [...new Set([...entry, ...nodesBehind(q.answer, 'down')])]
    .filter((node) => !paused.includes(node))
    .sort();
  const cuts = heals ? q.run.commands.filter(({ at }) => at <= q.at) : [];
  const commands: readonly Command[] = [
    ...cuts.flatMap(({ command }): Command | [] => (command.kind === 'Cut' ? { ...command, kind: 'Heal' } : [])),
    ...down.map((node): Command => ({ kind: 'Start', node })),
    ...paused.map((node): Command => ({ kind: 'ResumeNode', node })),
  ];
  if (commands.length === 0) return [];

  const task = (verb: string, nodes: readonly NodeId[]) => nodes.length > 0 && `${verb} ${namedNodes(nodes)}`;
  const advice = [heals && 'heal the partition', task('restart', down), task('resume', paused)]
    .filter(Boolean)
    .join(', and ');
  const after = (waitMs: number) => precede(q.request, [...commands, waitMs]);
  const price = q.hasSucceeded ? 'the value cannot be read until then' : UNTIL_THEN;
  return [
    ...unblock(q, advice + purpose, after(gossipMs(q)), price),
    ...act(`${advice}, and wait for repair`, after(repairMs(q)), price),
  ];
}

export const heal = (q: Question): Remedy => (q.hasCuts ? bringBack(q, true) : []);

export const restart = (q: Question): Remedy => [...bringBack(q, false), ...heal(q)];

export const restore = (q: Question, purpose = ''): Remedy =>
  bringBack(q, nodesBehind(q.answer, 'cut').length > 0, purpose);

export function repair(q: Question, advice: string, action: Action): Remedy {
  const settings = { ...q.run.settings, antiEntropy: true };
  const price = 'the repair takes time and bandwidth';
  return [{ advice, change: { name: advice, settings, action, price } }];
}

export function repairLostCopies({ nodes, stoppedHolder: node }: Diagnosis<'copy-lost'>, q: Question): Remedy {
  const advice = `repair ${nodesText(nodes)} with anti-entropy before ${agree(nodes, 'it serves', 'they serve')} reads`;
  const afterLoss = repair(q, advice, waitAfter('disk', repairMs(q)));
  if (node === undefined) return afterLoss;

  const isPaused = nodesBehind(q.answer, 'paused').includes(node);
  const steps = [{ kind: isPaused ? 'ResumeNode' : 'Start', node } as const, repairMs(q)];
  return [
    ...repair(q, `${isPaused ? 'resume' : 'restart'} ${node}, and ${advice}`, precede(q.request, steps)),
    ...afterLoss,
  ];
}
