// Says what a successful request waited for, whatever it returned.
import { quorumText } from '../story/statements/terms';
import { nodesText } from '../story/statements/wording';
import { timeSpanText } from '../text/units';
import type { Answer, RequestSummary, Row } from './answer';
import { has, type Obstacle, obstacleOf } from './obstacles';

/** Why a node timed out. */
const SILENCES: Partial<Record<Obstacle, string>> = {
  down: 'was down',
  paused: 'was paused',
  cut: 'was cut off',
  dropped: 'was not heard because a message was dropped',
  delayed: 'was not heard in time because a message was delayed',
  queued: 'was busy with other requests',
  'slow-disk': 'had a slow disk',
  'slow-link': 'was behind a slow link',
  'lossy-link': 'was behind a lossy link',
};

const waitOf = ({ reply }: Row): number => ('afterUs' in reply ? reply.afterUs : 0);

/** Returns one or two sentences, or none if the trace does not show the responses. */
export function waitSentences(answer: Answer, { op, quorum, request }: RequestSummary): readonly string[] {
  const { rows, writes } = answer;
  const { acknowledgedBy } = writes.find((write) => write.request === request) ?? {};
  const responders = rows.filter(({ node, reply }) =>
    op === 'get' ? reply.is === 'read' : acknowledgedBy?.includes(node),
  );
  const last = responders.sort((a, b) => waitOf(a) - waitOf(b)).at(-1);
  if (quorum === undefined || last === undefined) return [];

  const need = `The ${op} needed ${quorumText(quorum)}`;
  const after = `after ${timeSpanText(waitOf(last))}`;
  const silent = rows.find(({ node, reply }) => node === last.standsInFor && reply.is === 'timed-out');
  if (silent)
    return [
      `${need}, but ${silent.node} ${SILENCES[obstacleOf(silent, answer) ?? 'late'] ?? 'did not respond in time'}.`,
      `Only when ${silent.node} had timed out did it go to the fallback ${last.node}, which responded ${after}.`,
    ];

  const wait = `${need}, and the last response came from ${last.node}${last.dc ? ` in ${last.dc}` : ''} ${after}.`;
  const busy = rows.flatMap((row) => (has(row, 'queued') ? row.node : []));
  return busy.length > 0 ? [wait, `It was queued behind other requests on ${nodesText(busy)}.`] : [wait];
}
