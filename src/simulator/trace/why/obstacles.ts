// What a node's row in the answer to "why?" shows: why it did not serve a request, or no longer has a version.
import type { NodeId } from '#base/ids.ts';
import type { Named } from '../story/statements/terms';
import type { Hindrance } from '../views/views';
import { type Answer, type Row, subjectOf } from './answer';

/** `late`: it timed out, and the trace does not show why. */
export type Obstacle = Hindrance | 'late';

export const has = ({ clauses }: Row, subject: string): boolean =>
  clauses.some((clause) => subjectOf(clause) === subject);

/** Whether an unsuccessful request counted only the replicas of another datacenter. */
export function isRemoteToQuorum({ dc }: Row, { request, rows }: Answer): boolean {
  const { level, homeLevel = level } = request?.quorum ?? {};
  const entry = rows.find(({ node }) => node === request?.via);
  const isLocal = level === 'local_quorum' && homeLevel === 'local_quorum';
  return isLocal && request?.outcome !== 'ok' && entry !== undefined && entry.dc !== dc;
}

/** Returns what kept a node from serving the request. */
export function obstacleOf(row: Row, answer: Answer): Obstacle | undefined {
  const { reply, contact } = row;
  const missedWriteBack = has(row, 'not-written-back');
  // A coordinator can store a forwarded write, and its report to the entry node still be lost.
  const isUnheard = contact?.is === 'lost' && answer.request?.outcome !== 'ok';
  if ((reply.is === 'acknowledged' && !isUnheard) || (reply.is === 'read' && !missedWriteBack)) return undefined;
  if (contact === undefined || isRemoteToQuorum(row, answer)) return undefined;
  if (reply.is === 'rejected') return reply.because;

  const { is, because } = contact;
  if (is === 'late' || missedWriteBack) return because ?? 'late';
  if (is !== 'waiting' || (because !== 'slow-link' && because !== 'delayed')) return because;

  // The first timeout can end a request, and with it the wait for a node whose round trip is as slow.
  const { outcome } = answer.request ?? {};
  const hasTimeout = outcome !== 'ok' && answer.rows.some((each) => each.reply.is === 'timed-out');
  return outcome === 'abandoned' || hasTimeout ? because : undefined;
}

/** Returns how the node was stopped during the request, also if that did not keep it from responding. */
export function stopIn(row: Row, answer: Answer): 'down' | 'paused' | undefined {
  const obstacle = obstacleOf(row, answer);
  if (obstacle === 'down' || obstacle === 'paused') return obstacle;

  const sentAt = answer.at - (answer.request?.tookUs ?? 0);
  const subjects = row.clauses.flatMap((clause) => {
    if (clause.kind === 'state') return clause.at <= answer.at ? clause.what : [];
    return clause.kind === 'changed' && clause.at <= sentAt ? clause.what : [];
  });
  const last = subjects.findLast((subject) => ['down', 'paused', 'restarted', 'resumed'].includes(subject));
  return last === 'down' || last === 'paused' ? last : undefined;
}

/** Whether the node had been removed from the ring when the request was sent. */
export const wasRemoved = ({ clauses }: Row, { at, request }: Answer): boolean =>
  clauses.some((clause) => subjectOf(clause) === 'removed' && clause.at <= at - (request?.tookUs ?? 0));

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
    .filter((row) => ['slow-link', 'lossy-link'].includes(obstacleOf(row, answer) ?? ''))
    .map(({ contact }) => contact?.from);
  return peers.length > 1 && new Set(peers).size === 1 ? peers[0] : undefined;
}
