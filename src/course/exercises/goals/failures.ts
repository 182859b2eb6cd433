// Goals about failures and recovery: deleted keys that reappear, failure detection, hints, anti-entropy and restarts.

import type { NodeId } from '../../../base/ids';
import { joinWithAnd } from '../../../base/text/format-list';
import type { ClusterView, MemberStatusView } from '../../../trace/views/views';
import type { Attempt, Goal, GoalResult } from '../exercise';
import {
  clientLabel,
  goalMissed,
  goalReached,
  quotedValue,
  responsePosition,
  returnedValues,
  studentRequests,
  successfulRequests,
  timeText,
} from './helpers';

const MAX_HASHES = 50;

/** Met when a deleted value reappears after its tombstone was purged. */
export const isKeyResurrected: Goal = (attempt) => {
  const { view, events } = attempt;
  const back = events({ kind: 'KeyResurrected' })[0];
  if (back?.kind === 'KeyResurrected') {
    const { key, node, at } = back;
    return goalReached(`${key} reappeared on ${node} at ${timeText(at)}, after its tombstone was purged.`, { at });
  }

  const deletion = successfulRequests(studentRequests(attempt)).findLast(({ op }) => op === 'delete');
  if (deletion === undefined) return goalMissed('No delete has succeeded yet.');
  const where = responsePosition(deletion);
  const left = returnedValues(deletion);
  if (left.length > 0)
    return goalMissed(
      `The delete left ${joinWithAnd(left.map(quotedValue))} in place: ${clientLabel(deletion)} had not read it. Get the key, then delete it.`,
      where,
    );

  const key = view.versions.get(deletion.key);
  if ([...(key?.versions.values() ?? [])].at(-1)?.value !== undefined)
    return goalMissed(
      `${deletion.key} was written again, which is not a resurrection. Delete it while one replica is unreachable.`,
    );

  const holders = [...(key?.holders ?? [])];
  const [stale] = holders.find(([, { hasValue }]) => hasValue) ?? [];
  if (stale === undefined)
    return goalMissed(
      'Every replica received the tombstone before it was purged. Start over, and keep one replica unreachable until the purge.',
      where,
    );

  const hasTombstone = holders.some(([, { holds, hasValue }]) => holds.length > 0 && !hasValue);
  return goalMissed(
    hasTombstone
      ? `${stale} missed the delete, but the tombstone would still replace its value. Wait until the other replicas have purged it.`
      : `The tombstone is purged, and ${stale} still has the value. Make sure that ${stale} is up and connected, and wait for a repair.`,
    where,
  );
};

/** Met when one peer considers a running node down while another peer considers it up. */
export const isFalselyMarkedDown: Goal = ({ view, events, begins }) => {
  for (const [believer, beliefs] of view.membership) {
    for (const [subject, belief] of beliefs) {
      const areRunning = isNodeRunning(view, subject) && isNodeRunning(view, believer);
      if (belief.status !== 'down' || !areRunning || subject === believer) continue;
      const friend = peersThatSeeStatus(view, subject, 'up').find((node) => node !== subject && node !== believer);
      if (friend === undefined) continue;
      return goalReached(
        `${believer} marked ${subject} down at ${timeText(belief.statusSince)}, but ${subject} is running and ${friend} considers it up.`,
        { at: belief.statusSince, node: subject },
      );
    }
  }

  const killed = events({ from: begins, kind: 'NodeKilled' }).at(-1);
  const suspicion = view.suspicions.suspicions.findLast(({ since, ended }) => since >= begins && ended === undefined);
  if (killed?.kind === 'NodeKilled' && !isNodeRunning(view, killed.subject)) {
    const { subject: node, at } = killed;
    const says = `${node} crashed at ${timeText(at)}. The node that is marked down must still be running.`;
    return goalMissed(says, { at, node });
  }
  if (suspicion === undefined) return goalMissed(whyNoSuspicion(view));

  const { believer, subject, confirmed, denied, since, verdict } = suspicion;
  const where = { at: since, node: subject };
  if (verdict !== undefined) {
    const all = peersThatSeeStatus(view, subject, 'down');
    return goalMissed(`${joinWithAnd(all)} marked ${subject} down, and no other node considers it up.`, where);
  }
  const no = denied.length === 0 ? '' : `, and ${joinWithAnd(denied.map(({ by }) => by))} had heard from it`;
  return goalMissed(
    `${believer} has suspected ${subject} since ${timeText(since)}, but ${confirmed.length === 0 ? 'nobody' : `only ${joinWithAnd(confirmed.map(({ by }) => by))}`} confirmed it${no}. More confirmations are needed.`,
    where,
  );
};

const isNodeRunning = (view: ClusterView, node: NodeId): boolean => view.nodes.get(node)?.state === 'live';

const peersThatSeeStatus = (
  view: ClusterView,
  subject: NodeId,
  status: MemberStatusView['status'],
): readonly NodeId[] =>
  [...view.membership].flatMap(([node, beliefs]) =>
    node !== subject && isNodeRunning(view, node) && beliefs.get(subject)?.status === status ? [node] : [],
  );

function whyNoSuspicion({ links }: ClusterView): string {
  const since = [...links.cut.values()][0]?.since;
  return since === undefined
    ? 'No link is cut, and no node suspects another.'
    : `Links have been cut since ${timeText(since)}, but no node suspects another. Either gossip takes another route or the failure detector needs more time.`;
}

/** Met when a fallback node has stored a hint, delivered it to the intended replica and deleted it. */
export const isHintDelivered: Goal = (attempt) => {
  const { view, events, begins } = attempt;
  const home = events({ from: begins, kind: 'HintDeleted' }).find((event) => {
    if (event.kind !== 'HintDeleted') return false;
    const copy = view.versions.get(event.key)?.holders.get(event.owner);
    return copy !== undefined && copy.since <= event.at;
  });
  if (home?.kind === 'HintDeleted') {
    const { node, key, owner, at } = home;
    const says = `${node} delivered ${key} to ${owner} and deleted its hint at ${timeText(at)}.`;
    return goalReached(says, { at, node: node as NodeId });
  }
  const hint = [...view.hints.held.values()][0];
  if (hint === undefined) return whyNoHint(attempt);
  const { holder, owner, key, storedAt } = hint;
  const kept = `${holder} has held a hint of ${key} for ${owner} since ${timeText(storedAt)}`;
  const where = { at: storedAt, node: holder };
  if (!isNodeRunning(view, owner)) return goalMissed(`${kept}, and ${owner} is still down.`, where);
  if (!isNodeRunning(view, holder))
    return goalMissed(`${kept}, and ${holder} itself is down, with the hint on its disk.`, where);
  const cut = view.links.cut.get(`${holder}>${owner}`) ?? view.links.cut.get(`${owner}>${holder}`);
  if (cut !== undefined)
    return goalMissed(
      `${kept}. ${owner} is up, but its link to ${holder} has been cut since ${timeText(cut.since)}.`,
      where,
    );
  return goalMissed(
    `${kept}, and ${owner} is up. Wait until ${owner} acknowledges the hint and ${holder} deletes it.`,
    where,
  );
};

function whyNoHint(attempt: Attempt): GoalResult {
  const put = successfulRequests(studentRequests(attempt)).findLast(({ op }) => op !== 'get');
  if (put === undefined) return goalMissed('No write has succeeded yet, and no node holds a hint.');
  const homeReplicas = put.replicas.filter(({ role, state }) => role === 'primary' && state === 'acknowledged');
  return goalMissed(
    `No node holds a hint. Home replicas that acknowledged the last write: ${joinWithAnd(homeReplicas.map(({ node }) => node)) || 'none'}.`,
    responsePosition(put),
  );
}

/** Met when anti-entropy alone has rebuilt a wiped disk, using at most MAX_HASHES hash comparisons. */
export const isRebuiltWithFewHashes: Goal = ({ view, events, begins }) => {
  const wiped = events({ from: begins, kind: 'DiskWiped' }).at(-1);
  if (wiped?.kind !== 'DiskWiped') return goalMissed('No disk has been wiped yet.');
  const { subject, at } = wiped;
  const where = { at, node: subject };
  const copies = [...view.versions.values()].flatMap(({ key, holders }) => {
    const copy = holders.get(subject);
    return copy === undefined ? [] : [{ key, ...copy }];
  });
  const byRead = copies.filter(({ cause }) => cause === 'read-repair').map(({ key }) => key);
  if (byRead.length > 0)
    return goalMissed(
      `Read repair restored ${joinWithAnd(byRead)} on ${subject} before anti-entropy did. Try again without reading.`,
      where,
    );
  const rounds = [...view.merkle.differed.values()].filter(({ startedAt }) => startedAt >= at);
  const own = rounds.filter(({ node, peer }) => node === subject || peer === subject);
  const end = own.at(-1)?.endedAt;
  if (end === undefined || copies.length === 0)
    return goalMissed(`${subject} was wiped at ${timeText(at)}, and anti-entropy has not rebuilt it yet.`, where);
  const hashes = own.reduce((sum, round) => sum + round.hashes, 0);
  const says = `${subject} recovered ${copies.length} keys by ${timeText(end)} after comparing ${hashes} hashes`;
  return hashes <= MAX_HASHES
    ? goalReached(`${says}.`, { at: end, node: subject })
    : goalMissed(`${says}. At most ${MAX_HASHES} are allowed.`, { at: end, node: subject });
};

/**
 * Met when a restarted node recovered at least one SSTable. The write-ahead log needs no check: the write that triggers
 * a flush always leaves a record to replay.
 */
export const hasRecoveredSSTable: Goal = ({ events, begins }) => {
  const recoveries = events({ from: begins, kind: 'EngineRecovered' }).filter(
    (event) => event.kind === 'EngineRecovered',
  );
  const recovery = recoveries.find(({ tables }) => tables.length > 0) ?? recoveries.at(-1);
  if (recovery === undefined) return goalMissed('No node has restarted yet.');
  const { node, at, tables, records } = recovery;
  const restarted = `${node} restarted at ${timeText(at)}`;
  if (tables.length === 0)
    return goalMissed(`${restarted} with no SSTable. Fill its memtable, then write again before the crash.`, { at });
  return goalReached(`${restarted}. SSTables after recovery: ${tables.length}. Log records replayed: ${records}.`, {
    at,
  });
};
