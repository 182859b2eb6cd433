// Failure detection (rules 23, 24). A node suspects a peer whose heartbeat stops, and marks it down only after other
// nodes confirm that. A node that receives no messages at all assumes that it is isolated (SelfDoubted) and marks
// nobody down.

import { assert } from '#base/assert.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, send, trace } from '../core';
import { applyHeartbeat, refuteSuspicion, sendGossip, setStatus } from './gossip';
import type { AnswerSuspicion, AskSuspicion } from './gossip-messages';
import { isNewer, isOverdue, type MembershipRow } from './membership-row';

/** After this many `suspectAfterMs` periods of suspicion, even repeated or stale confirmations are accepted. */
const LONG_SUSPICION_PERIODS = 3;

/** Called for every incoming message, which proves that this node is not isolated. */
export function recordContact(core: Core, from: NodeId): void {
  if (core.now - core.lastHeardAt >= usFromMs(core.settings.suspectAfterMs)) core.hearingSince = core.now;
  core.lastHeardAt = core.now;
  if (!core.isIsolated) return;
  probe('isolation-ended');
  core.isIsolated = false;
  trace(core, { kind: 'SelfDoubtEnded', heardFrom: from });
}

export function detectFailures(core: Core): void {
  if (core.members.isAlone) return;
  if (!core.isIsolated && core.now - core.lastHeardAt >= usFromMs(core.settings.suspectAfterMs)) {
    core.isIsolated = true;
    trace(core, { kind: 'SelfDoubted', lastHeardAt: core.lastHeardAt });
  }
  for (const row of core.members.watchedRows(core.now)) {
    if (row.status === 'up' && isSilent(core, row)) {
      trace(core, { kind: 'NodeSuspected', of: row.node, lastRoseAt: row.lastHeartbeatAt });
      setStatus(core, row, 'suspected');
    }
    if (row.status === 'suspected' && !core.isIsolated) requestConfirmations(core, row);
  }
}

const isSilent = (core: Core, row: MembershipRow): boolean =>
  isOverdue(row.lastHeartbeatAt, core.now, core.settings.suspectAfterMs);

// True if this node has been receiving messages for `suspectAfterMs`. Before that, a peer's silence proves nothing.
const hasReliableView = (core: Core): boolean =>
  !core.isIsolated && core.now - core.hearingSince >= usFromMs(core.settings.suspectAfterMs);

/** Returns all live peers or, in a large cluster, the other live nodes that monitor the suspect. */
function confirmingPeersFor({ self, members }: Core, suspect: NodeId): readonly NodeId[] {
  const all = members.isLarge ? members.watchersOf(suspect) : members.others();
  return all.filter((node) => node !== self && members.isUp(node));
}

// Asks peers to confirm a suspicion. The request also goes to the suspect, so that it can refute it immediately.
function requestConfirmations(core: Core, row: MembershipRow): void {
  const request: AskSuspicion = {
    kind: 'AskSuspicion',
    suspect: row.node,
    incarnation: row.incarnation,
    heartbeat: row.heartbeat,
  };
  for (const other of confirmingPeersFor(core, row.node)) send(core, other, request);
  send(core, row.node, request);
}

export function onAskSuspicion(core: Core, from: NodeId, request: AskSuspicion): void {
  if (!core.members.has(from)) return;
  if (request.suspect === core.self) {
    probe('asked-about-itself');
    refuteSuspicion(core, request.incarnation, from);
    return;
  }
  const row = core.members.get(request.suspect);
  if (row === undefined || (core.members.isLarge && !row.isWatched)) return;
  if (applyHeartbeat(core, row, request)) {
    trace(core, { kind: 'MembershipMerged', from, rose: [[row.node, row.incarnation, row.heartbeat]] });
  }
  send(core, from, {
    kind: 'AnswerSuspicion',
    suspect: row.node,
    incarnation: row.incarnation,
    heartbeat: row.heartbeat,
    confirms: isSilent(core, row) && hasReliableView(core),
  });
}

export function onAnswerSuspicion(core: Core, from: NodeId, response: AnswerSuspicion): void {
  if (!core.members.has(from)) return;
  const row = core.members.get(response.suspect);
  if (row === undefined) return;
  const advanced = applyHeartbeat(core, row, response);
  if (advanced) trace(core, { kind: 'MembershipMerged', from, rose: [[row.node, row.incarnation, row.heartbeat]] });
  if (row.status !== 'suspected') {
    probe('confirmation-too-late');
    return;
  }
  if (!response.confirms) {
    trace(core, { kind: 'SuspicionDenied', of: row.node, by: from });
    return;
  }
  const isLong = core.now - row.statusSince >= LONG_SUSPICION_PERIODS * usFromMs(core.settings.suspectAfterMs);
  // A confirmation with an older heartbeat than ours is stale. It answers an earlier suspicion, or its sender has
  // marked the suspect down and ignores its heartbeats. Count it after a long suspicion anyway, or a dead node could
  // stay suspected forever.
  if (isNewer(row, response)) {
    if (!isLong) return;
    probe('stale-confirmation-counted');
  }
  const needed = Math.max(1, Math.min(core.settings.confirmations, confirmingPeersFor(core, row.node).length));
  if (row.confirmers.has(from)) {
    probe('confirmed-twice');
    // A repeated confirmation adds nothing to the count, but the existing count may be enough by now: a peer that could
    // confirm may have failed, or this node's isolation may have ended.
    const isEnoughNow = isLong && row.confirmers.size >= needed && hasReliableView(core);
    if (!isEnoughNow) return;
  }
  row.confirmers.add(from);
  trace(core, { kind: 'SuspicionConfirmed', of: row.node, by: from, count: row.confirmers.size, needed });
  if (row.confirmers.size < needed) return;
  if (hasReliableView(core)) declareDown(core, row);
  else probe('recently-isolated');
}

function declareDown(core: Core, row: MembershipRow): void {
  const confirmers = [...row.confirmers];
  assert(row.status === 'suspected', 'a node must be suspected before it is marked down (rule 23)');
  assert(
    confirmers.length > 0 && confirmers.every((node) => node !== core.self && node !== row.node),
    'other peers must confirm a suspicion before a node is marked down (rule 23)',
  );
  assert(!core.isIsolated, 'a node that hears from nobody must mark nobody down (rule 24)');

  setStatus(core, row, 'down');
  trace(core, { kind: 'NodeDeclaredDown', of: row.node, incarnation: row.incarnation, confirmers });
  sendGossip(core);
}
