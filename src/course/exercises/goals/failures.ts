// Goals about failures and recovery: deleted keys that reappear, failure detection, hints, anti-entropy and restarts.

import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { siblingValues } from '#simulator/trace/events/response-values.ts';
import { unreachedBy } from '#simulator/trace/facts/partition.ts';
import { valueText } from '#simulator/trace/text/shared-text.ts';
import { momentText } from '#simulator/trace/text/units.ts';
import type { ClusterView, MemberStatusView, StorageView } from '#simulator/trace/views/views.ts';
import type { Attempt, Goal, GoalResult } from '../exercise';
import { clientLabel, goalMissed, goalReached, responsePosition, studentRequests, successfulRequests } from './helpers';

const MAX_HASHES = 50;
/** The feedback gives only the total of more rounds than this. */
const MAX_LISTED_ROUNDS = 8;

/** Met when a deleted value reappears after its tombstone was purged. */
export const isKeyResurrected: Goal = (attempt) => {
  const { view, events } = attempt;
  const back = events({ kind: 'KeyResurrected' })[0];
  if (back?.kind === 'KeyResurrected') {
    const { key, node, at } = back;
    return goalReached(`${key} reappeared on ${node} at ${momentText(at)}, after its tombstone was purged.`, { at });
  }

  const deletion = successfulRequests(studentRequests(attempt)).findLast(({ op }) => op === 'delete');
  if (deletion === undefined) return goalMissed('No delete has succeeded yet.');
  const where = responsePosition(deletion);
  const left = siblingValues(deletion);
  if (left.length > 0)
    return goalMissed(
      `The delete left ${joinWithAnd(left.map(valueText))} in place: ${clientLabel(deletion)} had not read it. Get the key, then delete it.`,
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
      'The tombstone reached every replica before its last copy was purged. Start over, and keep one replica unreachable until then.',
      where,
    );

  const hasTombstone = holders.some(([, { holds, hasValue }]) => holds.length > 0 && !hasValue);
  return goalMissed(
    hasTombstone
      ? `${stale} missed the delete, but a repair would still give it the tombstone. It must be down or cut off until the other replicas have purged that.`
      : `The tombstone is purged, and ${stale} still has the value. A repair will spread it to the others, as long as ${stale} is up and connected.`,
    where,
  );
};

/** Met when one peer considers a running node down while another peer considers it up. */
export const isFalselyMarkedDown: Goal = ({ view, events, begins }) => {
  const verdicts = [...view.membership].flatMap(([believer, beliefs]) =>
    [...beliefs].flatMap(([subject, belief]) => (belief.status === 'down' ? { ...belief, believer, subject } : [])),
  );
  // Both sides of a partition mark nodes down. The verdict of the larger side is the clearer example.
  verdicts.sort((a, b) => b.confirmers.length - a.confirmers.length);

  for (const { believer, subject, statusSince: at } of verdicts) {
    if (!isNodeRunning(view, subject) || !isNodeRunning(view, believer) || subject === believer) continue;
    const friend = peersThatSeeStatus(view, subject, 'up')[0];
    if (friend === undefined) continue;
    return goalReached(
      `${believer} marked ${subject} down at ${momentText(at)}, but ${subject} is running and ${friend} considers it up.`,
      { at, node: subject },
    );
  }

  const killed = events({ from: begins, kind: 'NodeKilled' }).at(-1);
  if (killed?.kind === 'NodeKilled' && !isNodeRunning(view, killed.subject)) {
    const { subject: node, at } = killed;
    return goalMissed(`${node} really is down. Restart it: a running node must only look as if it had crashed.`, {
      at,
      node,
    });
  }
  return goalMissed(whyNoDisagreement(view));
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

function whyNoDisagreement(view: ClusterView): string {
  if (view.links.cut.size === 0) return 'No link is cut, so heartbeats can reach every node.';

  const nodes = [...view.nodes.keys()].filter((node) => isNodeRunning(view, node));
  const reach = nodes.map((node) => ({ node, unreached: unreachedBy({ view, nodes }, node) }));
  if (reach.every(({ unreached }) => unreached.length === 0))
    return 'Heartbeats still reach every node, because gossip takes another route. Cut every route between two groups of nodes.';

  // A verdict needs one node that suspects and another that confirms.
  const alone = reach.filter(({ unreached }) => unreached.length === nodes.length - 1).map(({ node }) => node);
  const canDisagree = reach.some(
    ({ node, unreached }) => !alone.includes(node) && unreached.filter((peer) => !alone.includes(peer)).length > 1,
  );
  if (canDisagree) return 'Some heartbeats no longer get through. Wait until the silence is noticed and confirmed.';
  return alone.length > 0
    ? `No peer hears ${alone[0]}, so none will go on considering it up. Heal the links, and leave a second node on its side.`
    : 'Only one node misses heartbeats, and no peer can confirm its suspicion. Cut off a second node with it.';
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
    const says = `${node} delivered ${key} to ${owner} and deleted its hint at ${momentText(at)}.`;
    return goalReached(says, { at, node: node as NodeId });
  }
  const hint = [...view.hints.held.values()][0];
  if (hint === undefined) return whyNoHint(attempt);
  const { holder, owner, key, storedAt } = hint;
  const kept = `${holder} has held a hint of ${key} for ${owner} since ${momentText(storedAt)}`;
  const where = { at: storedAt, node: holder };
  if (!isNodeRunning(view, owner)) return goalMissed(`${kept}, and ${owner} is still down.`, where);
  if (!isNodeRunning(view, holder))
    return goalMissed(`${kept}, and ${holder} itself is down, with the hint on its disk.`, where);
  const cut = view.links.cut.get(`${holder}>${owner}`) ?? view.links.cut.get(`${owner}>${holder}`);
  if (cut !== undefined)
    return goalMissed(
      `${kept}. ${owner} is up, but its link to ${holder} has been cut since ${momentText(cut.since)}.`,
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
    return goalMissed(
      `${subject} was wiped at ${momentText(at)}, and anti-entropy has not rebuilt it yet. Wait for it.`,
      where,
    );
  const hashes = own.reduce((sum, round) => sum + round.hashes, 0);
  const terms =
    own.length > 1 && own.length <= MAX_LISTED_ROUNDS ? `${own.map((round) => round.hashes).join(' + ')} = ` : '';
  const says = `${subject} recovered ${copies.length} keys, range by range, by comparing ${terms}${hashes} hashes`;
  return hashes <= MAX_HASHES
    ? goalReached(`${says}.`, { at: end, node: subject })
    : goalMissed(`${says}. At most ${MAX_HASHES} are allowed.`, { at: end, node: subject });
};

/**
 * Met when a restarted node recovered at least one SSTable. The write-ahead log needs no check: the write that triggers
 * a flush always leaves a record to replay.
 */
export const hasRecoveredSSTable: Goal = ({ view, events, begins }) => {
  const recoveries = events({ from: begins, kind: 'EngineRecovered' }).filter(
    (event) => event.kind === 'EngineRecovered',
  );
  const recovery = recoveries.find(({ tables }) => tables.length > 0) ?? recoveries.at(-1);
  if (recovery === undefined) return goalMissed(nextRecoveryStep(view));
  const { node, at, tables } = recovery;
  if (tables.length === 0) return goalMissed(`${node} restarted with no SSTable. ${nextRecoveryStep(view)}`, { at });

  const crash = events({ to: at, kind: 'NodeKilled' }).findLast(
    (event) => 'subject' in event && event.subject === node,
  );
  const says =
    events({ to: crash?.at ?? at, kind: 'TableWritten', node }).length > 0
      ? `${node} still had its flushed writes on disk, and replayed only the later ones from its log.`
      : `${node} crashed before its flush, but the log had every write. The replay produced both the SSTable and the memtable.`;
  return goalReached(says, { at });
};

function nextRecoveryStep({ storage }: ClusterView): string {
  const nodesWhere = (test: (engine: StorageView) => boolean): string =>
    joinWithAnd([...storage].flatMap(([node, engine]) => (test(engine) ? node : [])).sort());

  const down = nodesWhere(({ isOpen }) => !isOpen);
  if (down) return `The crash erased the memory of ${down}, but not the disk. Restart ${down}.`;
  const flushed = nodesWhere(({ tables }) => tables.length > 0);
  if (flushed) return `There is an SSTable on ${flushed}. Crash one such node, and see what survives.`;
  const full = nodesWhere(({ immutable }) => immutable !== undefined);
  if (full)
    return `The full memtable has become immutable on ${full}. Put once more to flush it, or crash before the flush.`;
  return 'Only a full memtable becomes an SSTable, so write more first.';
}
