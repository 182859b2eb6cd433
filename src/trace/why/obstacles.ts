// What a node's row in the answer to "why?" shows: why it did not serve a request, or no longer has a version.
import type { NodeId } from '../../base/ids';
import type { Named } from '../story/statements/terms';
import type { Rejection } from '../views/views';
import { type Answer, type Clause, type Row, subjectOf } from './answer';

/** `suspected`: it was believed to be down, although reachable. `late`: it timed out, and its row shows no reason. */
export type Obstacle =
  | Rejection
  | 'down'
  | 'paused'
  | 'cut'
  | 'suspected'
  | 'dropped'
  | 'queued'
  | 'slow-disk'
  | 'slow-link'
  | 'lossy-link'
  | 'late';

export const has = ({ clauses }: Row, subject: string): boolean =>
  clauses.some((clause) => subjectOf(clause) === subject);

const CUTS = ['cut', 'cut-in', 'cut-out'];

const ENDINGS: Readonly<Record<string, readonly string[]>> = {
  down: ['restarted'],
  paused: ['resumed', 'restarted'],
  cut: ['healed'],
  'cut-in': ['healed'],
  'cut-out': ['healed'],
};

/** Returns the row's clauses that had not ended when the request was sent. */
function currentClauses({ clauses }: Row, { at, request }: Answer): readonly Clause[] {
  const sentAt = at - (request?.tookUs ?? 0);
  const hasEnded = (fault: Clause) =>
    clauses.some((end) => end.at > fault.at && end.at <= sentAt && ENDINGS[subjectOf(fault)]?.includes(subjectOf(end)));
  return clauses.filter((clause) => clause.at <= at && !hasEnded(clause));
}

/** Whether the request may have used the link with `peer`. A link that only holds up a hint does not count. */
function isSender(peer: NodeId, { request, rows }: Answer): boolean {
  const hasCoordinated = (each: Row) =>
    each.isCoordinator || has(each, 'unanswered') || (each.reply.is === 'rejected' && !each.reply.because);
  return request === undefined || peer === request.via || rows.some((row) => row.node === peer && hasCoordinated(row));
}

/** Returns the sender of the request that the node was cut off from. */
export function cutOffFrom(row: Row, answer: Answer): NodeId | undefined {
  return currentClauses(row, answer)
    .flatMap((clause) => (clause.kind === 'peer' && CUTS.includes(clause.what) ? clause.peer : []))
    .find((peer) => isSender(peer, answer));
}

/** Whether an unsuccessful request counted only the replicas of another datacenter. */
function isRemoteToQuorum({ dc }: Row, { request, rows }: Answer): boolean {
  const { level, homeLevel = level } = request?.quorum ?? {};
  const entry = rows.find(({ node }) => node === request?.via);
  const isLocal = level === 'local_quorum' && homeLevel === 'local_quorum';
  return isLocal && request?.outcome !== 'ok' && entry !== undefined && entry.dc !== dc;
}

/** Returns what kept a node from serving the request, if its row shows that. */
export function obstacleOf(row: Row, answer: Answer): Obstacle | undefined {
  const { reply } = row;
  const missedWriteBack = has(row, 'not-written-back');
  if (reply.is === 'acknowledged' || (reply.is === 'read' && !missedWriteBack)) return undefined;
  if (isRemoteToQuorum(row, answer)) return undefined;
  if (reply.is === 'rejected') return reply.because;

  const current = currentClauses(row, answer);
  const find = (subject: string) => current.find((clause) => subjectOf(clause) === subject);
  if (find('down')) return 'down';
  if (find('paused')) return 'paused';
  if (cutOffFrom(row, answer)) return 'cut';
  if (find('reachable')) return 'suspected';
  if (find('dropped')) return 'dropped';
  if (find('queued')) return 'queued';
  if (find('slow-disk')) return 'slow-disk';

  // The first timeout can end a request, and with it the wait for a node whose round trip is as slow.
  const link = current.find((clause) => clause.kind === 'slow-link' && isSender(clause.peer, answer));
  const { outcome } = answer.request ?? {};
  const hasTimeout =
    outcome === 'abandoned' || (outcome !== 'ok' && answer.rows.some((each) => each.reply.is === 'timed-out'));
  const isTooFar = link?.kind === 'slow-link' && 2 * link.maxMs >= answer.rules.replicaTimeoutMs;
  const isLate = reply.is === 'timed-out' || missedWriteBack || (reply.is === 'silent' && hasTimeout && isTooFar);
  if (!isLate && !find('unheard')) return undefined;
  if (link?.kind !== 'slow-link') return 'late';
  return link.loss > 0 ? 'lossy-link' : 'slow-link';
}

/** The ways in which a node loses a copy, with their wording. */
export const LOSSES: Readonly<Record<string, string>> = {
  wiped: 'in a disk wipe',
  imported: 'in a disk import',
  replaced: 'to disk corruption',
  unreadable: 'to disk corruption',
  'not-recovered': 'in a restart',
  expired: 'when the hint expired',
  lost: 'with a corrupt hint',
  purged: 'when the tombstone was purged',
};

/** Returns the subject of the clause with which the node lost its last copy of the version, or gave it away. */
export function endOfCopy({ clauses }: Row, version: Named): string | undefined {
  const stored = clauses.findLastIndex(
    (clause) =>
      (clause.kind === 'stored' || clause.kind === 'hinted') && clause.versions.some(({ id }) => id === version.id),
  );
  if (stored < 0) return undefined;

  return clauses
    .slice(stored)
    .map(subjectOf)
    .find((subject) => subject in LOSSES || ['delivered', 'handed-off', 'removed'].includes(subject));
}

/** Returns the node at the other end of all the slow or lossy links that held up a request, if there are several. */
export function badlyLinkedNode(answer: Answer): NodeId | undefined {
  const peers = answer.rows
    .filter((row) => ['slow-link', 'lossy-link', 'dropped'].includes(obstacleOf(row, answer) ?? ''))
    .map(({ clauses }) => clauses.find((clause) => clause.kind === 'slow-link')?.peer);
  return peers.length > 1 && new Set(peers).size === 1 ? peers[0] : undefined;
}
