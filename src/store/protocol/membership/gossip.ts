// Heartbeat gossip (rules 22, 24). Every interval a node increments its heartbeat and sends its membership table to
// `fanout` random nodes. It also sends it to one node marked down, so that the sides of a healed partition reconnect.
// Sources: Dynamo §4.8; van Renesse et al., "A gossip-style failure detection service", 1998; SWIM for incarnations and
// refutation.

import { assert } from '#base/assert.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, send, setTimer, trace, write } from '../core';
import { deferWrite, isDiskFull } from '../full-disk';
import { deliverHintsTo } from '../handoff/handoff';
import { encodeNumber, INCARNATION_KEY } from '../records';
import type { Gossip, GossipRow } from './gossip-messages';
import { buildGossip, selectGossipTargets, updateLifetimeUs } from './gossip-selection';
import { isNewer, type MembershipRow } from './membership-row';
import { syncRingWithPeer } from './ring-adoption';

export function incrementHeartbeat(core: Core): void {
  core.heartbeat += 1;
  trace(core, { kind: 'HeartbeatRaised', incarnation: core.incarnation, heartbeat: core.heartbeat });
}

export function sendGossip(core: Core): void {
  const targets = selectGossipTargets(core);
  if (targets.length === 0) return;
  const message = buildGossip(core);
  for (const node of targets) send(core, node, message);
}

export function onGossip(core: Core, from: NodeId, { table, ring }: Gossip): void {
  syncRingWithPeer(core, from, ring);
  if (!core.members.has(from)) return; // ignore the membership view of a non-member
  const rose: (readonly [NodeId, number, number])[] = [];
  const recovered: NodeId[] = [];
  for (const theirs of table) {
    if (theirs.node === core.self) {
      onGossipAboutSelf(core, theirs, from);
      continue;
    }
    const row = rowToUpdate(core, theirs, from);
    if (row === undefined) continue;
    const wasDownOrSuspected = row.status !== 'up';
    if (theirs.down) applyDownStatus(core, row, theirs, from);
    else if (applyHeartbeat(core, row, theirs)) rose.push([row.node, row.incarnation, row.heartbeat]);
    if (wasDownOrSuspected && row.status === 'up') recovered.push(row.node);
  }
  if (rose.length > 0) trace(core, { kind: 'MembershipMerged', from, rose });
  for (const node of recovered) deliverHintsTo(core, node);
  // If the sender is marked down, notify it so that it can refute the status.
  const sender = core.members.get(from);
  if (sender?.status !== 'down') return;
  probe('gossip-while-marked-down');
  send(core, from, buildGossip(core, core.members.isLarge ? sender : undefined));
}

// Returns the local row that a gossiped row updates. In a large cluster most members have no row. A status change
// creates one, but the sender's own heartbeat does not.
function rowToUpdate({ members, now }: Core, { node, down }: GossipRow, from: NodeId): MembershipRow | undefined {
  return down || node !== from ? members.getOrCreate(node, now) : members.get(node);
}

/**
 * Records a peer's incarnation in a large cluster, where its heartbeats may not reach this node. This matters because a
 * restarted peer may have lost data that it acknowledged earlier.
 */
export function recordIncarnation(core: Core, node: NodeId, incarnation: number): void {
  const row = core.members.isLarge ? core.members.getOrCreate(node, core.now) : undefined;
  if (row !== undefined) applyHeartbeat(core, row, { incarnation, heartbeat: 0 });
}

/**
 * Applies a newer (incarnation, heartbeat) and clears any suspicion. A node marked down needs a higher incarnation;
 * heartbeats alone are ignored. Returns true if the row changed.
 */
export function applyHeartbeat(
  core: Core,
  row: MembershipRow,
  heard: { readonly incarnation: number; readonly heartbeat: number },
): boolean {
  if (!isNewer(heard, row)) return false;
  if (row.status === 'down' && heard.incarnation === row.incarnation) {
    probe('heartbeat-while-marked-down');
    return false;
  }
  row.incarnation = heard.incarnation;
  row.heartbeat = heard.heartbeat;
  row.lastHeartbeatAt = core.now;
  if (row.status !== 'up') {
    trace(core, { kind: 'NodeSeenUp', of: row.node, incarnation: row.incarnation, was: row.status });
    setStatus(core, row, 'up');
  }
  return true;
}

export function setStatus(core: Core, row: MembershipRow, status: MembershipRow['status']): void {
  if (core.members.isLarge && (status === 'down' || row.status === 'down')) {
    core.members.invalidateWatched();
    core.gossipUpdates.add(row, core.now, updateLifetimeUs(core));
  }
  row.status = status;
  row.statusSince = core.now;
  row.confirmers.clear();
}

// Marks the peer down as the gossip reports, unless this node already has newer information about that peer.
function applyDownStatus(core: Core, row: MembershipRow, theirs: GossipRow, from: NodeId): void {
  if (row.status === 'down' ? theirs.incarnation <= row.incarnation : isNewer(row, theirs)) {
    if (row.status !== 'down') probe('stale-down-verdict');
    return;
  }
  if (row.status === 'down') probe('verdict-renewed');
  row.incarnation = theirs.incarnation;
  row.heartbeat = theirs.heartbeat;
  setStatus(core, row, 'down');
  trace(core, { kind: 'VerdictLearned', of: row.node, incarnation: row.incarnation, from });
}

function onGossipAboutSelf(core: Core, theirs: GossipRow, from: NodeId): void {
  const stale = theirs.incarnation < core.incarnation || (theirs.incarnation === core.incarnation && !theirs.down);
  if (!stale) refuteSuspicion(core, theirs.incarnation, from);
}

/** Refutes a suspicion by gossiping a higher incarnation, persisted first (rule 24) unless the disk is full. */
export function refuteSuspicion(core: Core, suspected: number, heardFrom: NodeId): void {
  if (core.refuting || suspected < core.incarnation) {
    probe(core.refuting ? 'refuting-already' : 'stale-suspicion');
    return;
  }
  core.refuting = true;
  const incarnation = suspected + 1;
  assert(incarnation > core.incarnation, 'a refutation must raise the incarnation (rule 24)');

  const record = { key: INCARNATION_KEY, value: encodeNumber(incarnation) };
  const emitRefuted = (): void => trace(core, { kind: 'SuspicionRefuted', incarnation, heardFrom });
  const announceIncarnation = (): void => {
    core.refuting = false;
    core.incarnation = Math.max(core.incarnation, incarnation);
    incrementHeartbeat(core);
    sendGossip(core);
    send(core, heardFrom, buildGossip(core));
  };
  if (!isDiskFull(core)) {
    write(core, [record], emitRefuted, announceIncarnation);
    return;
  }
  // With a full disk, refute without persisting, or the node would stay marked down until it has space. The lab records
  // the incarnation and supplies a higher one at the next start.
  probe('refuted-on-full-disk');
  deferWrite(core, record);
  emitRefuted();
  announceIncarnation();
}

export function startGossip(core: Core): void {
  setTimer(core, core.random.integer(0, usFromMs(core.settings.gossipIntervalMs)), { kind: 'GossipTick' });
}
