// Selects the targets and contents of gossip messages (rule 22).
import { type NodeId, usFromMs } from '#base/ids.ts';
import type { Core } from '../core';
import type { Gossip, GossipRow } from './gossip-messages';
import type { MembershipRow } from './membership-row';

/** Picks `fanout` random members that are not marked down, plus one member that is marked down. */
export function selectGossipTargets(core: Core): readonly NodeId[] {
  const { members, random, settings } = core;
  if (members.isLarge) return selectLargeClusterTargets(core);
  const rows = [...members.rows()];
  const reachable = rows.filter((row) => row.status !== 'down');
  const down = rows.filter((row) => row.status === 'down');
  return [...random.sample(reachable, settings.fanout), ...random.sample(down, 1)].map(({ node }) => node);
}

// Picks the nodes that monitor this node's heartbeat, one monitored peer that is marked down, and random partners.
// There are `fanout` partners if recent status changes must spread, else one.
function selectLargeClusterTargets({ self, now, members, random, gossipUpdates, settings }: Core): readonly NodeId[] {
  const others = members.gossipPartners(random, gossipUpdates.hasRecent(now) ? settings.fanout : 1);
  const down = members.watchedRows(now).filter(({ status }) => status === 'down');
  return [...new Set([...members.watchersOf(self), ...others, ...random.sample(down, 1).map(({ node }) => node)])];
}

/** Includes the whole membership table or, in a large cluster, only status changes. `about` is always included. */
export function buildGossip(core: Core, about?: MembershipRow): Gossip {
  const { self, incarnation, heartbeat, members, ringState } = core;
  const table: GossipRow[] = [{ node: self, incarnation, heartbeat, down: false }];
  const rows = members.isLarge ? core.gossipUpdates.rowsForNextMessage(core.now, core.random) : members.rows();
  for (const row of rows) {
    // Omit a node that has never sent a heartbeat, unless it is marked down.
    if (row !== about && (row.incarnation > 0 || row.status === 'down')) table.push(toGossipRow(row));
  }
  if (about !== undefined) table.push(toGossipRow(about));
  const { term, epoch } = ringState.configuration;
  return { kind: 'Gossip', table, ring: { term, epoch } };
}

const toGossipRow = ({ node, incarnation, heartbeat, status }: MembershipRow): GossipRow => ({
  node,
  incarnation,
  heartbeat,
  down: status === 'down',
});

/** How long an update counts as recent in a large cluster: twice the log2(members) rounds that it needs to spread. */
export const updateLifetimeUs = ({ members, settings }: Core): number =>
  2 * Math.ceil(Math.log2(members.count)) * usFromMs(settings.gossipIntervalMs);
