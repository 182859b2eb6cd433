// The input of every check: a complete trace, plus derived facts that several checks need.

import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { LabEvent, ResponseEvent, Settings } from '../../trace/events/event';
import { collectAttempts, type TracedRequest } from '../../trace/events/traced-requests';
import { collectOperations } from '../../trace/projections/client-operations';
import type { CheckReason } from './check-reasons';
import { diskLossesIn, KeyLosses } from './disk-losses';
import { type KeyHistory, keyHistories } from './key-history';
import { lostNodesIn } from './lost-nodes';
import { faultFreeSince, repairProgress } from './quiescence';

export interface Run {
  readonly events: readonly LabEvent[];
  readonly settings: Settings;
  /** The datacenter name, by node. Nodes without a datacenter are absent. */
  readonly datacenters: ReadonlyMap<string, string>;
  /** True if the lab was reloaded, so that the disks may hold data written before the trace began. */
  readonly olderThanTrace: boolean;
  readonly histories: ReadonlyMap<string, KeyHistory>;
  /** What the clients sent and were told, in call order. A retried request is one operation. */
  readonly operations: readonly TracedRequest[];
  /** The acknowledgements of writes that reached their clients. */
  readonly acknowledgements: readonly ResponseEvent[];
  /** The acknowledgements that a node sent after its client had given up. The store must keep these writes too. */
  readonly lateAcknowledgements: readonly ResponseEvent[];
  /** Each attempt that a node received, with that node's response. */
  readonly requests: ReadonlyMap<RequestId, TracedRequest>;
  /** The nodes whose data has left the cluster with them, so that their disks are not copies. */
  readonly lostNodes: ReadonlySet<NodeId>;
  readonly losses: KeyLosses;
  /** The losses that an injected fault caused. Only these excuse a violation that a client can see. */
  readonly injectedLosses: KeyLosses;
  /** True if a ring change was made or attempted. */
  readonly ringChanges: boolean;
  /** When each key's vector clock was first truncated. From then on it can have false siblings (rule 14). */
  readonly clockTruncatedAt: ReadonlyMap<string, LabTime>;
  readonly keysWithExpiredHints: ReadonlySet<string>;
  /** When each node's disk was first damaged in a way that the trace does not show. */
  readonly damagedAt: ReadonlyMap<string, number>;
  /** Set if generated load recorded only metrics, so that the trace omits requests. */
  readonly untracedReason: CheckReason | undefined;
  /** By key: why its replicas may still differ at the end. The replicas of the other keys must agree. */
  readonly unsettledKeys: ReadonlyMap<string, CheckReason>;
  /** Set if that holds for every key. */
  readonly unsettled: CheckReason | undefined;
  /** The time from which every node is reachable and known to be. Infinity if a fault is active at the end. */
  readonly healedAt: number;
}

/**
 * `damagedAt` lists disk damage that a test harness injected and the trace does not show. Throws LabError
 * `incomplete-trace` if the beginning of the trace is missing.
 */
export function runFromTrace(events: readonly LabEvent[], damagedAt: Run['damagedAt'] = new Map()): Run {
  const [first] = events;
  if (first?.kind !== 'LabOpened') {
    throw new LabError(
      'incomplete-trace',
      'The trace is incomplete: its oldest events were discarded. Check a shorter run.',
    );
  }
  const { settings, session } = first;
  const histories = keyHistories(events, settings);
  const losses = diskLossesIn(events, settings);
  const injected = losses.filter(({ isInjected }) => isInjected);
  const keyLosses = new KeyLosses(events, settings, histories, losses);
  const truncations = events.filter((event) => event.kind === 'ClockTruncated');
  const operations = collectOperations(events);
  const acknowledgements = operations
    .flatMap(({ answered }) => (answered !== undefined && isAcknowledgement(answered) ? answered : []))
    .sort((a, b) => a.at - b.at);
  const received = new Set(acknowledgements.map(({ request }) => request));
  return {
    events,
    settings,
    datacenters: datacentersIn(settings, events),
    olderThanTrace: session > 1,
    histories,
    operations,
    acknowledgements,
    lateAcknowledgements: events.filter(isAcknowledgement).filter(({ request }) => !received.has(request)),
    requests: new Map(collectAttempts(events).map((traced) => [traced.received.request, traced])),
    lostNodes: new Set(lostNodesIn(events, settings).map(({ node }) => node)),
    losses: keyLosses,
    injectedLosses:
      injected.length === losses.length ? keyLosses : new KeyLosses(events, settings, histories, injected),
    ringChanges: events.some((event) => event.kind === 'RingAdopted' && event.change !== undefined),
    clockTruncatedAt: new Map(truncations.toReversed().map(({ key, at }) => [key, at])),
    keysWithExpiredHints: new Set(events.filter((event) => event.kind === 'HintExpired').map(({ key }) => key)),
    damagedAt,
    untracedReason: findUntracedLoads(events),
    ...findUnsettled(events, settings, [...histories.keys()]),
    healedAt: faultFreeSince(events, settings),
  };
}

const isAcknowledgement = (event: LabEvent): event is ResponseEvent =>
  event.kind === 'RequestAnswered' && event.outcome === 'ok' && event.op !== 'get';

function findUnsettled(events: readonly LabEvent[], settings: Settings, keys: readonly string[]) {
  const reasonFor = repairProgress(events, settings);
  const unsettledKeys = new Map<string, CheckReason>();
  for (const key of keys) {
    const reason = reasonFor(key);
    if (reason !== undefined) unsettledKeys.set(key, reason);
  }

  return { unsettledKeys, unsettled: unsettledKeys.size === keys.length ? reasonFor(keys[0]) : undefined };
}

function datacentersIn({ nodes }: Settings, events: readonly LabEvent[]): ReadonlyMap<string, string> {
  const datacenters = new Map<string, string>();
  for (const { id, dc } of nodes) if (dc !== undefined) datacenters.set(id, dc);
  for (const event of events)
    if (event.kind === 'NodeAdded' && event.dc !== undefined) datacenters.set(event.subject, event.dc);
  return datacenters;
}

function findUntracedLoads(events: readonly LabEvent[]): CheckReason | undefined {
  const loads = events.flatMap((event) => (event.kind === 'LoadStarted' && event.trace !== 'all' ? event.load : []));
  return loads.length === 0 ? undefined : { kind: 'untraced', loads };
}
