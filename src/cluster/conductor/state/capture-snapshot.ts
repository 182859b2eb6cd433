// Captures a snapshot of a running cluster.
import type { LabTime, NodeId } from '../../../base/ids';
import type { DiskLatency, Settings } from '../../../protocol/settings';
import type { NodeClock } from '../../wire/node-clock';
import type { ClusterSnapshot, HostSnapshot } from '../journal/cluster-snapshot';
import type { DataLossTracker } from './data-loss-tracker';
import type { LinkTable } from './link-table';
import type { RingTracker } from './ring-tracker';
import type { NodeRecord, Roster } from './roster';

/** The parts of a run's state that carry over to the next session. */
interface PersistentState {
  readonly options: { readonly settings: Settings };
  readonly session: number;
  readonly roster: Roster;
  readonly links: LinkTable;
  readonly ring: RingTracker;
  readonly flips: number;
  readonly restarts: readonly { readonly record: NodeRecord }[];
  readonly dataLoss: DataLossTracker;
  readonly diskLatencies: ReadonlyMap<NodeId, DiskLatency>;
  readonly clocks: ReadonlyMap<NodeId, NodeClock>;
}

export function captureSnapshot(state: PersistentState, at: LabTime): ClusterSnapshot {
  const { options, session, roster, links, ring, flips } = state;
  const named = new Set(options.settings.nodes.map(({ id }) => id));
  const hosts = roster.records.filter((record) => record.state !== 'left' || named.has(record.node));
  return {
    session,
    at,
    hosts: hosts.map((record) => captureHost(state, record)),
    links: links.changes,
    ring: ring.known,
    asked: ring.asked,
    flips,
  };
}

function captureHost(
  { restarts, dataLoss, ring, diskLatencies, clocks }: PersistentState,
  record: NodeRecord,
): HostSnapshot {
  const { node, incarnation, hasStored, joining } = record;
  const isUp = record.state === 'live' || restarts.some((restart) => restart.record === record);
  return {
    node,
    state: record.state === 'left' ? 'left' : !isUp ? 'down' : record.paused ? 'paused' : 'up',
    incarnation,
    hasStored,
    hasLostData: dataLoss.nodes.includes(node),
    ...(ring.isAbandoned(node) && { isAbandoned: true }),
    disk: diskLatencies.get(node),
    clock: clocks.get(node),
    joining,
  };
}
