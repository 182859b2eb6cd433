// Words one event or state in a row of the answer to "why?".
import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import type { StoreCause } from '../events/event';
import { USUAL_LINK_MS } from '../facts/hindrances';
import { versionsText, writeText } from '../story/statements/terms';
import { ringWaitCauseText } from '../text/ring-text';
import { momentText, percentText, timeSpanText } from '../text/units';
import type { Rejection } from '../views/views';
import type { Clause, MissReason, NodeChange, PeerChange } from './answer';

const SOURCES: Partial<Record<StoreCause | 'write-back', string>> = {
  'write-back': 'the write-back of a cp request',
  'read-repair': 'read repair',
  'hint-delivery': 'a hint',
  'anti-entropy': 'anti-entropy',
  recovered: 'disk',
  streamed: 'a range transfer',
  'handed-off': 'a former replica',
  rebuilt: 'a rebuild',
};

const CHANGES: Readonly<Record<NodeChange, string>> = {
  wiped: 'Disk wiped',
  imported: 'Disk replaced by an import',
  replaced: 'Corrupt disk replaced by an empty one',
  flipped: 'A bit flipped on disk',
  unreadable: 'The key’s block failed its checksum',
  'not-recovered': 'Restarted without the key',
  purged: 'Purged the tombstone',
  'handed-off': 'Handed the key off and deleted it',
  truncated: 'Truncated the key’s clock',
  restarted: 'Restarted',
  resumed: 'Resumed',
};

const STATES = { down: 'Down', paused: 'Paused', full: 'Disk full', rebuilding: 'Rebuilding lost data' };

const PHASES = {
  'version-read': 'Responded in the first phase, which reads the newest version.',
  'written-back': 'Acknowledged the write-back, the second phase of a cp read.',
  'not-written-back': 'Did not acknowledge the write-back in time (the second phase of a cp read).',
};

const HINT_ENDS = {
  delivered: 'Delivered and deleted the hint',
  'handed-off': 'Handed off and deleted the hint',
  expired: 'Dropped the expired hint',
  lost: 'Lost the corrupt hint',
  rejected: 'At the hint limit: rejected a hint',
};

export const REJECTIONS: Readonly<Record<Rejection, string>> = {
  'hint-limit': 'at the hint limit',
  overloaded: 'overloaded',
  'disk-full': 'disk full',
  rebuilding: 'rebuilding',
  'newer-ring': 'has a newer ring',
};

const peerTexts = (peer: NodeId, at: string, since: string): Readonly<Record<PeerChange, string>> => ({
  cut: `Cut off from ${peer} ${since}`,
  'cut-in': `The link from ${peer} is cut ${since}`,
  'cut-out': `The link to ${peer} is cut ${since}`,
  healed: `The link with ${peer} healed ${at}`,
  dropped: `A message to or from ${peer} was dropped ${at}`,
  delayed: `A message to or from ${peer} was rescheduled ${at}`,
  'ack-lost': `The acknowledgement was lost ${at}, because ${peer} was down`,
  unanswered: `A write that ${peer} forwarded here timed out ${at}`,
  suspected: `Suspected by ${peer} ${since}`,
  'marked-down': `Marked down by ${peer} ${since}`,
});

const missTexts = (from: NodeId): Readonly<Record<MissReason, string>> => ({
  ...REJECTIONS,
  down: 'down',
  cut: `cut off from ${from}`,
  paused: 'paused',
  dropped: `the message from ${from} was dropped`,
  skipped: `${from} wrongly believed that the node was down`,
  'not-replica': 'not a home replica then',
  'old-ring': `${from} used an outdated ring`,
  stopped: 'stopped before the copy was stored',
  unsent: `${from} sent no copy`,
  'in-flight': `the copy from ${from} is still on its way`,
});

/** `times` has the clause's time in each joined row. The text has no pronouns, so that it fits any number of nodes. */
export function clauseText(clause: Clause, times: readonly number[]): string {
  const latest = momentText(Math.max(...times));
  const at = `${momentText(Math.min(...times)) === latest ? 'at' : 'by'} ${latest}`;
  const since = `since ${latest}`;

  switch (clause.kind) {
    case 'stored': {
      const source = clause.source ? `${clause.source} in a range transfer` : SOURCES[clause.by];
      const { versions, gained } = clause;
      if (source === undefined || gained.length === 0) return `Stored ${versionsText(versions)} ${at}.`;

      const kept = versions.filter(({ id }) => !gained.some((each) => each.id === id));
      return `Got ${versionsText(gained)} from ${source} ${at}${kept.length > 0 ? `, and kept ${versionsText(kept)}` : ''}.`;
    }
    case 'hinted':
      return `Kept ${versionsText(clause.versions)} as a hint for ${clause.owner} ${at}.`;
    case 'hint-ended':
      return `${HINT_ENDS[clause.how]} for ${clause.owner} ${at}.`;
    case 'hint-held':
      return `The hint for ${clause.owner} is still here.`;
    case 'discarded':
      return `Discarded ${versionsText(clause.versions)} in favour of ${writeText(clause.winner)} ${at}.`;
    case 'missed':
      return `Missed ${writeText(clause.version)} ${at} (${missTexts(clause.from)[clause.because]}).`;
    case 'only-copy':
      return `Has the only copy of ${writeText(clause.version)}.`;
    case 'changed':
      return `${CHANGES[clause.what]} ${at}.`;
    case 'ring':
      if (clause.lacksData)
        return `Became a replica without its data ${at}: the request to remove or replace it completed its join.`;
      if (clause.what === 'joined')
        return `Joined the ring${clause.other ? ` in place of ${clause.other}` : ''} ${at}.`;
      return `${clause.other ? `Replaced by ${clause.other}` : 'Removed from the ring'} ${at}.`;
    case 'state':
      if (clause.what === 'reachable') return 'In fact running and reachable when skipped.';
      return clause.what === 'old-ring' ? 'Used an outdated ring.' : `${STATES[clause.what]} ${since}.`;
    case 'peer':
      return `${peerTexts(clause.peer, at, since)[clause.what]}.`;
    case 'slow-link':
      return `The link with ${clause.peer} ${linkText(clause, 'takes', 'loses')}.`;
    case 'past-link':
      return `The link to ${clause.peer} ${linkText(clause, 'took', 'lost')} from ${latest} to ${momentText(clause.until)}.`;
    case 'unheard':
      return `Running when skipped, but no heartbeat had arrived for ${timeSpanText(1000 * clause.forMs)}.`;
    case 'phase':
      return PHASES[clause.what];
    case 'leaving':
      return `Being removed, but still a home replica${clause.delay ? `: the ring change waits because ${ringWaitCauseText(clause.delay)}` : ''}.`;
    case 'new-owner':
      return 'Takes over the key in a ring change.';
    case 'blocks-purge':
      return 'Cannot confirm the purge.';
    case 'slow-disk':
      return `A disk access takes up to ${clause.maxMs} ms.`;
    case 'queued':
      return `Busy: the request was queued for ${timeSpanText(clause.waitUs)}.`;
    default:
      return assertUnreachable(clause);
  }
}

function linkText({ maxMs, loss }: { maxMs: number; loss: number }, takes: string, loses: string): string {
  if (loss === 1) return `${loses} every message`;

  const delay = maxMs > USUAL_LINK_MS || loss === 0 ? [`${takes} up to ${maxMs} ms`] : [];
  return [...delay, ...(loss > 0 ? [`${loses} ${percentText(loss)} of messages`] : [])].join(' and ');
}
