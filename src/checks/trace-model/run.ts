// The input of every check: a complete trace, plus derived facts that several checks need.
import { LabError } from '../../base/lab-error';
import type { LabEvent, Settings } from '../../trace/events/event';
import { type KeyHistory, keyHistories } from './key-history';
import { reasonReplicasMayDiffer } from './quiescence';

export interface Run {
  readonly events: readonly LabEvent[];
  readonly settings: Settings;
  /** The datacenter name, by node. Nodes without a datacenter are absent. */
  readonly datacenters: ReadonlyMap<string, string>;
  /** True if the lab was reloaded, so that the disks may hold data written before the trace began. */
  readonly olderThanTrace: boolean;
  readonly histories: ReadonlyMap<string, KeyHistory>;
  /**
   * The number of nodes that lost durable data through a wipe, a disk import, a truncated log, an unreadable record, or
   * leaving the cluster without handing off their replicas.
   */
  readonly diskLosses: number;
  /** True if a ring change was made or attempted. */
  readonly ringChanges: boolean;
  /** The number of vector clock truncations. Each can cause false siblings (rule 14). */
  readonly clockCuts: number;
  /** A message if generated load recorded only metrics, so that the trace omits requests. Otherwise undefined. */
  readonly untracedReason: string | undefined;
  /** Why replicas may still differ at the end; undefined if they must agree. */
  readonly unsettled: string | undefined;
}

/** Throws LabError `incomplete-trace` if the beginning of the trace is missing. */
export function runFromTrace(events: readonly LabEvent[]): Run {
  const [first] = events;
  if (first?.kind !== 'LabOpened') {
    throw new LabError(
      'incomplete-trace',
      'The trace is incomplete: its oldest events were discarded. Check a shorter run.',
    );
  }
  const { settings, session } = first;
  const histories = keyHistories(events);
  return {
    events,
    settings,
    datacenters: datacentersIn(settings, events),
    olderThanTrace: session > 1,
    histories,
    diskLosses: nodesWithDataLoss(events).size,
    ringChanges: events.some((event) => event.kind === 'RingAdopted' && event.change !== undefined),
    clockCuts: events.filter(({ kind }) => kind === 'ClockTruncated').length,
    untracedReason: describeUntracedLoad(events),
    unsettled: reasonReplicasMayDiffer(events, settings, [...histories.keys()]),
  };
}

function datacentersIn({ nodes }: Settings, events: readonly LabEvent[]): ReadonlyMap<string, string> {
  const datacenters = new Map<string, string>();
  for (const { id, dc } of nodes) if (dc !== undefined) datacenters.set(id, dc);
  for (const event of events)
    if (event.kind === 'NodeAdded' && event.dc !== undefined) datacenters.set(event.subject, event.dc);
  return datacenters;
}

function describeUntracedLoad(events: readonly LabEvent[]): string | undefined {
  const loads = events.flatMap((event) => (event.kind === 'LoadStarted' && event.trace !== 'all' ? event.load : []));
  if (loads.length === 0) return undefined;
  return `the trace omits requests of ${loads.join(', ')}, for which only metrics were recorded`;
}

const nodesWithDataLoss = (events: readonly LabEvent[]): ReadonlySet<string> =>
  new Set(
    events.flatMap((event) => {
      if (event.kind === 'DiskWiped' || event.kind === 'DiskImported') return [event.subject];
      const hasLost =
        event.kind === 'EngineRecovered'
          ? event.lostBytes > 0
          : event.kind === 'RecordUnreadable' || event.kind === 'CopiesLeftBehind';
      return hasLost ? [event.node] : [];
    }),
  );
