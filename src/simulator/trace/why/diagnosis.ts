// The mechanism behind an anomaly or an unsuccessful request. It is data, so that it can be checked and given remedies.
import type { NodeId } from '#base/ids.ts';
import type { Named } from '../story/statements/terms';
import {
  type Answer,
  fatedWrites,
  hasAnomaly,
  type OneWayCut,
  type RequestSummary,
  type Row,
  subjectOf,
  unawareWrite,
  type Write,
} from './answer';
import { endOfCopy, has, isRemoteToQuorum, LOSSES, type Obstacle, obstacleOf, stopIn, wasRemoved } from './obstacles';

type Nodes = readonly NodeId[];

/** The diagnoses that consist of the nodes which did not serve a request. */
type NodeProblem =
  | 'replicas-down'
  | 'coordinator-lost'
  | 'coordinator-paused'
  | 'partition'
  | 'disk-full'
  | 'hint-limit'
  | 'overloaded'
  | 'rebuilding'
  | 'false-suspicion'
  | 'lost-messages'
  | 'slow-replicas';

interface Fields extends Record<NodeProblem, { nodes: Nodes }> {
  /** `others` were stopped too. It is empty if another entry node could have reached a quorum without them. */
  'entry-down': { nodes: Nodes; others: Nodes };
  /** `replicas` are the home replicas after the ring change. It is empty if the trace does not show them. */
  'new-owner-down': { nodes: Nodes; replicas: Nodes };
  /** The links between `sender` and all of `nodes` were cut in the same one direction. */
  'one-way-cut': { nodes: Nodes; sender: NodeId } & OneWayCut;
  /** `nodes` had been removed from the ring, and yet served a stale read or were a failed request's entry node. */
  'former-member': { nodes: Nodes };
  'outdated-context': object;
  'outdated-ring': object;
  'no-context': { write: Write };
  /** `write` was based on the get that `read` explains, which had missed one of the siblings. */
  'stale-context': { write: Write; read: Answer };
  /** `write` had not seen `other`. Both replaced `base`. Last-write-wins has discarded `loser`. */
  'concurrent-writes': { write: Write; other: Write; base: Named | undefined; loser: Write | undefined };
  /** The earlier write is the `winner`. The clock of `node` was `ms` ahead. */
  'wrong-clock': { winner: Write; loser: Write; node: NodeId; ms: number };
  'small-quorums': { r: number; w: number };
  'fallback-counted': { nodes: Nodes; towards: 'read' | 'write' };
  'local-quorums': { writtenIn: string; readIn: string };
  'unfinished-write': { write: Write };
  /** `nodes` had lost the write before they responded to the read. `stoppedHolder` has the only copy that is left. */
  'copy-lost': { write: Write; nodes: Nodes; stoppedHolder: NodeId | undefined };
  /** `nodes` had the copies. It may be empty, because a row shows only its last events. */
  'all-copies-lost': { write: Write; nodes: Nodes };
  'replicas-moved': { write: Write };
  /** `hintHolders` kept the deleted value as a hint until after the purge. */
  'early-purge': { nodes: Nodes; hintHolders: Nodes };
  'old-backup': { nodes: Nodes };
  'plain-clocks': object;
  'truncated-clock': { nodes: Nodes };
  'duplicate-write': { write: Write };
  'merge-kept-removal': NonNullable<Answer['restored']>;
}

export type DiagnosisKind = keyof Fields;
export type Diagnosis<Kind extends DiagnosisKind = DiagnosisKind> = {
  [Each in Kind]: { readonly kind: Each } & Readonly<Fields[Each]>;
}[Kind];

/** One function for each kind of diagnosis. The compiler rejects a table that lacks one. */
export type DiagnosisTable<Context, Result> = {
  readonly [Kind in DiagnosisKind]: (diagnosis: Diagnosis<Kind>, context: Context) => Result;
};

export function lookUp<Kind extends DiagnosisKind, Context, Result>(
  table: DiagnosisTable<Context, Result>,
  diagnosis: Diagnosis<Kind>,
  context: Context,
): Result {
  return table[diagnosis.kind](diagnosis, context);
}

/** Returns the write whose fate an answer is about: a deleted value that is back, or else one that is gone. */
function fatedWriteOf(answer: Answer): Write | undefined {
  const fated = fatedWrites(answer);
  const missed = answer.request?.missed?.version;
  return (
    fated.find(({ fate }) => fate === 'resurrected') ?? fated.find(({ version }) => !missed || version.id === missed.id)
  );
}

/** Returns undefined if nothing went wrong with the request, or the answer does not show the mechanism. */
export function diagnose(answer: Answer): Diagnosis | undefined {
  const { request, restored } = answer;
  if (request === undefined || !hasAnomaly(answer)) return undefined;
  if (request.outcome !== 'ok') return failure(answer, request);

  const write = fatedWriteOf(answer) ?? (request.missed?.isRight ? fatedWrites(answer)[0] : undefined);
  if (write?.fate === 'resurrected') return resurrection(answer);
  if (write?.fate === 'lost') return loss(answer, write);
  if (write?.fate === 'discarded') return discard(answer, write);
  if (request.missed) return staleRead(answer, request);
  return restored ? { kind: 'merge-kept-removal', ...restored } : siblings(answer, request);
}

const nodesOf = (rows: readonly Row[]): Nodes =>
  rows.map(({ node }) => node).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

const nodesWith = ({ rows }: Answer, subject: string): Nodes => nodesOf(rows.filter((row) => has(row, subject)));

export const nodesBehind = (answer: Answer, ...obstacles: readonly (Obstacle | undefined)[]): Nodes =>
  nodesOf(answer.rows.filter((row) => obstacles.includes(obstacleOf(row, answer))));

/** Includes the nodes that were stopped in this way although the request did not need them, or need them any more. */
export const nodesStopped = (answer: Answer, ...stops: readonly ('down' | 'paused')[]): Nodes =>
  nodesOf(answer.rows.filter((row) => stops.some((stop) => stop === stopIn(row, answer))));

/** The reasons whose first argument names the nodes that have the problem. */
const REPORTED_PROBLEMS: Readonly<Record<string, NodeProblem>> = {
  overloaded: 'overloaded',
  'key-overloaded': 'overloaded',
  'coordinator-overloaded': 'overloaded',
  'coordinator-rebuilding': 'rebuilding',
  'coordinator-disk-full': 'disk-full',
  'coordinators-disk-full': 'disk-full',
  'coordinator-hint-limit': 'hint-limit',
};
const ENTRY_REASONS = ['node-down', 'node-down-before-receipt', 'node-down-during-read', 'node-down-during-write'];
const RING_REASONS = ['ring-changed', 'not-a-home-replica', 'not-a-member', 'coordinator-abandoned'];

/** What can fail a request whose quorum is reachable, the most definite first. */
const HINDRANCES: readonly (readonly [NodeProblem, ...Obstacle[]])[] = [
  ['disk-full', 'disk-full'],
  ['hint-limit', 'hint-limit'],
  ['overloaded', 'overloaded', 'queued'],
  ['rebuilding', 'rebuilding'],
  ['false-suspicion', 'suspected'],
  ['lost-messages', 'dropped', 'lossy-link'],
  ['slow-replicas', 'slow-disk', 'slow-link', 'delayed', 'late'],
];

function failure(answer: Answer, request: RequestSummary): Diagnosis | undefined {
  const { code = '', args = [] } = request.reported?.reasonData ?? {};
  const named = [args[0]].flat() as Nodes;
  const reported = REPORTED_PROBLEMS[code];
  if (code === 'conflict') return { kind: 'outdated-context' };
  if (RING_REASONS.includes(code)) {
    const entry = answer.rows.filter(({ node }) => node === request.via);
    return formerMember(entry, answer) ?? { kind: 'outdated-ring' };
  }
  if (ENTRY_REASONS.includes(code)) return entryDown(named, answer);
  if (reported) return { kind: reported, nodes: named };

  const stopped = nodesBehind(answer, 'down', 'paused');
  const cut = nodesBehind(answer, 'cut');
  if (request.via && stopped.includes(request.via)) return entryDown([request.via], answer);

  const blocks = (nodes: Nodes) =>
    code === 'unavailable-primary' ? named.every((node) => nodes.includes(node)) : !hasQuorumWithout(nodes, answer);
  const down = stopped.length > 0 ? stoppedNodes(stopped, answer) : undefined;
  const partition = cut.length > 0 ? cutNodes(cut, answer) : undefined;
  if (down && blocks(stopped)) return down;
  if (partition && blocks([...stopped, ...cut])) return partition;

  const pause = pausedCoordinator(answer, request);
  if (pause) return pause;

  const hindrance = HINDRANCES.map(([kind, ...obstacles]) => ({ kind, nodes: nodesBehind(answer, ...obstacles) })).find(
    ({ nodes }) => nodes.length > 0,
  );
  const hasLostCoordinator =
    code === 'coordinator-timeout' &&
    answer.rules.replication === 'peer-to-peer' &&
    named.every((node) => stopped.includes(node) || cut.includes(node));
  return hasLostCoordinator ? { kind: 'coordinator-lost', nodes: named } : (hindrance ?? partition ?? down);
}

function formerMember(rows: readonly Row[], answer: Answer): Diagnosis | undefined {
  const nodes = nodesOf(rows.filter((row) => wasRemoved(row, answer)));
  return nodes.length > 0 ? { kind: 'former-member', nodes } : undefined;
}

/** The timeouts of a paused node expire while it does nothing, so they are no evidence against other nodes. */
function pausedCoordinator(answer: Answer, { via }: RequestSummary): Diagnosis | undefined {
  const { rows } = answer;
  if (rows.some(({ reply }) => reply.is === 'rejected' && reply.because)) return undefined;

  const paused = nodesStopped(answer, 'paused');
  if (via && paused.includes(via)) return entryDown([via], answer);

  const nodes = nodesOf(rows.filter(({ node, isCoordinator }) => isCoordinator && paused.includes(node)));
  return nodes.length > 0 ? { kind: 'coordinator-paused', nodes } : undefined;
}

function cutNodes(nodes: Nodes, { rows }: Answer): Diagnosis {
  const cut = rows.filter(({ node }) => nodes.includes(node));
  const sender = cut[0]?.contact?.from;
  const direction = cut[0]?.oneWayCut?.direction;
  const isAlike = cut.every(({ contact, oneWayCut }) => contact?.from === sender && oneWayCut?.direction === direction);
  if (sender === undefined || direction === undefined || !isAlike) return { kind: 'partition', nodes };

  const seesSenderUp = cut.every(({ oneWayCut }) => oneWayCut?.seesSenderUp);
  return { kind: 'one-way-cut', nodes, sender, direction, seesSenderUp };
}

function stoppedNodes(nodes: Nodes, answer: Answer): Diagnosis | undefined {
  const newOwners = nodesWith(answer, 'new-owner');
  const areNewOwners = nodes.every((node) => newOwners.includes(node));
  // In `ap`, a request does not wait for new owners.
  if (answer.rules.consistency === 'ap') return areNewOwners ? undefined : replicasDown(nodes, answer);

  const replicas = answer.request?.newReplicas ?? [];
  const ofNewRing = nodes.filter((node) => replicas.includes(node) || newOwners.includes(node));
  const hasOldQuorum = replicas.length > 0 && hasQuorumWithout(nodes, answer);
  const blocksNewRing = areNewOwners || (hasOldQuorum && nodes.some((node) => newOwners.includes(node)));
  return blocksNewRing ? { kind: 'new-owner-down', nodes: ofNewRing, replicas } : replicasDown(nodes, answer);
}

/** The cause counts the home replicas or else all nodes, so it includes each of those that its row shows as stopped. */
function replicasDown(obstacles: Nodes, answer: Answer): Diagnosis {
  const home = answer.rows.filter((row) => row.isHome && !isRemoteToQuorum(row, answer));
  const areHome = obstacles.every((node) => home.some((row) => row.node === node));
  const counted = areHome ? home : answer.rows.filter((row) => obstacles.includes(row.node) || !has(row, 'removed'));
  return { kind: 'replicas-down', nodes: nodesOf(counted.filter((row) => stopIn(row, answer))) };
}

function entryDown(nodes: Nodes, answer: Answer): Diagnosis {
  const others = nodesBehind(answer, 'down', 'paused').filter((node) => !nodes.includes(node));
  return { kind: 'entry-down', nodes, others: hasQuorumWithout([...nodes, ...others], answer) ? [] : others };
}

const majorityOf = ({ length }: readonly Row[]): number => Math.floor(length / 2) + 1;

/** Whether the other nodes could have formed the request's quorum. */
function hasQuorumWithout(blocked: Nodes, { request, rows, rules }: Answer): boolean {
  const home = rows.filter(({ isHome }) => isHome);
  const { needed = majorityOf(home), level, homeLevel } = request?.quorum ?? {};
  const countsFallbacks = rules.consistency === 'ap' && rules.hintedHandoff && !homeLevel;
  const left = (countsFallbacks ? rows : home).filter(({ node }) => !blocked.includes(node));

  const hasMajorityIn = ({ dc }: Row) =>
    left.filter((row) => row.dc === dc).length >= majorityOf(home.filter((row) => row.dc === dc));
  if (level === 'each_quorum') return home.every(hasMajorityIn);
  if (level === 'local_quorum') return rows.filter(({ node }) => node === request?.via).every(hasMajorityIn);
  return (countsFallbacks ? rules.members - blocked.length : left.length) >= needed;
}

function staleRead(answer: Answer, { missed, quorum }: RequestSummary): Diagnosis | undefined {
  const { rows, writes, allowedBy, rules } = answer;
  const write = writes.find(({ version }) => version.id === missed?.version.id);
  if (write === undefined) return undefined;

  const home = nodesOf(rows.filter(({ isHome }) => isHome));
  const stopped = nodesBehind(answer, 'down', 'paused');
  if (home.every((node) => stopped.includes(node))) return { kind: 'replicas-down', nodes: home };

  const readers = rows.filter(({ reply }) => reply.is === 'read');
  const purgers = readers.filter((row) => endOfCopy(row, write.version) === 'purged');
  if (purgers.length > 0 && rules.tombstoneReap === 'grace-only') return earlyPurge(answer, nodesOf(purgers));

  const losers = readers.filter((row) => !purgers.includes(row) && (endOfCopy(row, write.version) ?? '') in LOSSES);
  if (losers.some(({ isHome }) => isHome)) {
    const stoppedHolder = nodesWith(answer, 'only-copy').find((node) => stopped.includes(node));
    return { kind: 'copy-lost', write, nodes: nodesOf(losers), stoppedHolder };
  }

  const former = formerMember(readers, answer);
  if (former) return former;

  const [written, read] = allowedBy.filter((gap) => gap.kind === 'local-quorum');
  if (written && read) return { kind: 'local-quorums', writtenIn: written.dc, readIn: read.dc };

  // A fallback comes first in the list only if the quorums would otherwise overlap.
  if (allowedBy[0]?.kind === 'fallback-counted') return allowedBy[0];
  if (allowedBy.length > 0 && quorum && write.quorum)
    return { kind: 'small-quorums', r: quorum.needed, w: write.quorum.needed };
  if (missed?.earlier && write.isDuplicate) return { kind: 'duplicate-write', write };
  if (missed?.earlier && rules.consistency === 'ap') return { kind: 'unfinished-write', write };

  const hasMoved = ['joined', 'removed', 'old-ring', 'handed-off'].some((subject) =>
    rows.some((row) => has(row, subject)),
  );
  return hasMoved ? { kind: 'replicas-moved', write } : undefined;
}

function loss({ rows }: Answer, write: Write): Diagnosis {
  const holders = rows.filter((row) => ![undefined, 'delivered', 'handed-off'].includes(endOfCopy(row, write.version)));
  return { kind: 'all-copies-lost', write, nodes: nodesOf(holders) };
}

function discard({ writes, rules }: Answer, loser: Write): Diagnosis | undefined {
  const repeat = writes.find((write) => write.isLate && write.isDuplicate && write.at > loser.at);
  if (repeat) return { kind: 'duplicate-write', write: repeat };
  if (rules.conflicts !== 'last-write-wins') return undefined;

  const rivals = writes.filter((write) => write !== loser && (write.stamp?.ms ?? 0) >= (loser.stamp?.ms ?? 0));
  const winner = rivals.findLast(({ at }) => at < loser.at);
  if (winner) {
    const [ahead = 0, behind = 0] = [winner.stamp?.skewMs, loser.stamp?.skewMs];
    const [node, ms] = ahead >= -behind ? [winner.coordinator, ahead] : [loser.coordinator, behind];
    if (ms !== 0) return { kind: 'wrong-clock', winner, loser, node, ms };
  }

  const later = rivals.find((write) => hasNotSeen(write, loser));
  if (later) return concurrency(later, loser, loser);

  const tied = rivals.find((write) => hasNotSeen(loser, write));
  return tied && concurrency(loser, tied, loser);
}

const hasNotSeen = (write: Write, other: Write): boolean => write.unseen.some(({ id }) => id === other.version.id);

function concurrency(write: Write, other: Write, loser?: Write): Diagnosis {
  const base = write.base?.id === other.base?.id ? write.base : undefined;
  return { kind: 'concurrent-writes', write, other, base, loser };
}

function resurrection(answer: Answer): Diagnosis | undefined {
  const restored = nodesWith(answer, 'imported');
  if (restored.length > 0) return { kind: 'old-backup', nodes: restored };

  const purgers = nodesWith(answer, 'purged');
  if (purgers.length > 0 && answer.rules.tombstoneReap === 'grace-only') return earlyPurge(answer, purgers);

  const deletion = answer.writes.findLast(({ version, fate }) => version.digest === undefined && fate === 'lost');
  return deletion ? loss(answer, deletion) : truncation(answer);
}

function earlyPurge({ rows, values, writes }: Answer, nodes: Nodes): Diagnosis {
  const purges = rows.flatMap(({ clauses }) => clauses.filter((clause) => subjectOf(clause) === 'purged'));
  const purgedAt = Math.min(...purges.map(({ at }) => at));
  const back = [...values, ...writes.flatMap(({ version, fate }) => (fate === 'resurrected' ? version : []))];

  const keptHint = ({ clauses }: Row) => {
    const last = clauses.findLast(({ kind, at }) => at < purgedAt && (kind === 'hinted' || kind === 'hint-ended'));
    const isDelivered = clauses.some(
      (clause) => clause.at >= purgedAt && ['delivered', 'hint-held'].includes(subjectOf(clause)),
    );
    return (
      isDelivered && last?.kind === 'hinted' && last.versions.some(({ id }) => back.some((each) => each.id === id))
    );
  };
  return { kind: 'early-purge', nodes, hintHolders: nodesOf(rows.filter(keptHint)) };
}

function truncation(answer: Answer): Diagnosis | undefined {
  const nodes = nodesWith(answer, 'truncated');
  return nodes.length > 0 ? { kind: 'truncated-clock', nodes } : undefined;
}

function siblings(answer: Answer, { survivors }: RequestSummary): Diagnosis | undefined {
  const { writes, values, rules, staleRead: read } = answer;
  const duplicate = writes.find(({ isDuplicate, isRepeated }) => isDuplicate || isRepeated);
  if (duplicate) return { kind: 'duplicate-write', write: duplicate };

  const kept = writes.filter(({ version }) => [...values, ...survivors].some(({ id }) => id === version.id));
  const hasFalseSibling = kept.some((old) =>
    writes.some((write) => write.at > old.at && !write.isBlind && !hasNotSeen(write, old)),
  );
  if (rules.versioning === 'plain' && hasFalseSibling) return { kind: 'plain-clocks' };

  const write = unawareWrite(answer);
  const other = write && writes.findLast((each) => hasNotSeen(write, each));
  if (write === undefined || other === undefined) return truncation(answer);
  if (write.isBlind && !write.hadReadNothing) return { kind: 'no-context', write };

  const truncated = write.omitsAncestor ? truncation(answer) : undefined;
  return truncated ?? (read ? { kind: 'stale-context', write, read } : concurrency(write, other));
}
