// Projects each node's membership table from that node's own gossip events.
import { isLargeCluster } from '#base/cluster-size.ts';
import { getOrInsert } from '#base/collections.ts';
import { type LabTime, labTime, type NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { setBounded } from '../views/bounded';
import type { ClusterView, MemberStatusView } from '../views/views';
import type { Projection } from './projection';
import { gossipMembersOf } from './ring';

/** Limit on the observers tracked, and on the peers per observer. The nodes seen first are kept. */
export const MAX_OBSERVERS = 512;

const FIRST_INCARNATION = 1;

export type MembershipState = Map<NodeId, ReadonlyMap<NodeId, MemberStatusView>>;
type Change = readonly [subject: NodeId, belief: Partial<MemberStatusView>];

/**
 * For each state, the long rows that no copy shares, by observer. They change in place, because after a large partition
 * each gets hundreds of verdicts.
 */
const ownedRows = new WeakMap<MembershipState, Map<NodeId, Map<NodeId, MemberStatusView>>>();

export const membershipProjection: Projection<MembershipState> = {
  initial: () => new Map(),
  copy(state) {
    ownedRows.delete(state);
    return new Map(state);
  },
  weight: (state) => [...state.values()].reduce((sum, row) => sum + row.size, state.size),
  apply(state: MembershipState, event: LabEvent, { cluster }): void {
    if (event.kind === 'NodeStarted') {
      // Clear the node's membership table only when it restarts. While it is dead, its last table stays visible.
      state.delete(event.subject);
      return;
    }
    if (event.kind === 'NodeLeft') {
      state.delete(event.subject);
      for (const observer of state.keys()) forgetSubject(state, observer, event.subject);
      return;
    }
    if (event.node === 'lab') return;
    if (event.kind === 'RingAdopted') {
      const row = state.get(event.node);
      if (row === undefined || cluster.settings === undefined) return;
      const members = gossipMembersOf(cluster.settings.nodes, event);
      for (const peer of row.keys()) if (!members.has(peer)) forgetSubject(state, event.node, peer);
      return;
    }
    const changes = membershipChangesFrom(state.get(event.node), event);
    if (changes.length > 0) updateRow(state, event.node, event.at, changes);
  },
};

/** Removes the entries that gossip keeps changing, where the trace has dropped that gossip. */
export function forgetHeartbeats(state: MembershipState, nodes: ClusterView['nodes']): void {
  for (const [observer, row] of state) {
    const node = nodes.get(observer);
    if (node?.state === 'live' && !node.paused)
      state.set(observer, new Map([...row].filter(([, { status }]) => status !== 'up')));
  }
}

function forgetSubject(state: MembershipState, observer: NodeId, subject: NodeId): void {
  const row = state.get(observer);
  if (row?.has(subject) !== true) return;
  const without = new Map(row);
  without.delete(subject);
  state.set(observer, without);
}

function membershipChangesFrom(
  row: ReadonlyMap<NodeId, MemberStatusView> | undefined,
  event: LabEvent,
): readonly Change[] {
  const self = event.node as NodeId;
  switch (event.kind) {
    case 'HeartbeatRaised':
      return [[self, heard(row?.get(self), event.incarnation, event.heartbeat, event.at)]];
    case 'SuspicionRefuted':
      return [[self, { incarnation: event.incarnation }]];
    case 'MembershipMerged':
      return event.rose.map(([of, incarnation, heartbeat]) => [
        of,
        heard(row?.get(of), incarnation, heartbeat, event.at),
      ]);
    case 'NodeSuspected': {
      const suspected = { status: 'suspected', statusSince: event.at, confirmers: [], needed: 0 } as const;
      return [[event.of, { ...suspected, roseAt: labTime(event.lastRoseAt) }]];
    }
    case 'SuspicionConfirmed': {
      const known = row?.get(event.of)?.confirmers ?? [];
      const confirmers = known.includes(event.by) ? known : [...known, event.by];
      return [[event.of, { confirmers, needed: event.needed }]];
    }
    case 'NodeDeclaredDown': {
      const { incarnation, confirmers } = event;
      return [[event.of, { status: 'down', statusSince: event.at, incarnation, confirmers }]];
    }
    case 'VerdictLearned': {
      if (row?.get(event.of)?.status === 'down') return [[event.of, { incarnation: event.incarnation }]];

      // The node learned of the failure through gossip, so discard any confirmations that it had collected itself.
      const learned = { status: 'down', statusSince: event.at, confirmers: [], needed: 0 } as const;
      return [[event.of, { ...learned, incarnation: event.incarnation }]];
    }
    case 'NodeSeenUp': {
      const { incarnation } = event;
      return [[event.of, { status: 'up', statusSince: event.at, incarnation, confirmers: [], needed: 0 }]];
    }
    default:
      return [];
  }
}

/** A node that has restarted has no earlier entry of its own, but is past its first incarnation. */
function heard(before: MemberStatusView | undefined, incarnation: number, heartbeat: number, roseAt: LabTime) {
  const hasRestarted = before?.heartbeat
    ? heartbeat <= before.heartbeat
    : heartbeat === 1 && incarnation > FIRST_INCARNATION;
  return { incarnation, heartbeat, roseAt, ...((hasRestarted || before?.hasRestarted) && { hasRestarted }) };
}

function updateRow(state: MembershipState, observer: NodeId, at: LabTime, changes: readonly Change[]): void {
  if (!state.has(observer) && state.size >= MAX_OBSERVERS) return;
  const row = writableRow(state, observer);
  for (const [subject, change] of changes) {
    const entry = row.get(subject);
    if (entry === undefined && row.size >= MAX_OBSERVERS) continue;
    row.set(subject, { ...(entry ?? initialEntry(at)), ...change });
  }
  setBounded(state, observer, row, MAX_OBSERVERS);
}

function writableRow(state: MembershipState, observer: NodeId): Map<NodeId, MemberStatusView> {
  const row = state.get(observer);
  if (!isLargeCluster(row?.size ?? 0)) return new Map(row);

  const owned = getOrInsert(ownedRows, state, () => new Map());
  if (owned.get(observer) !== row) owned.delete(observer);
  return getOrInsert(owned, observer, () => new Map(row));
}

const initialEntry = (at: LabTime): MemberStatusView => ({
  incarnation: 0,
  heartbeat: 0,
  roseAt: at,
  status: 'up',
  statusSince: at,
  confirmers: [],
  needed: 0,
});
