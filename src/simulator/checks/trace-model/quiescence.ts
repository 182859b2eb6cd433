// Decides whether the replicas of a key must have converged. That requires all faults to be healed, followed by either
// a full anti-entropy cycle or a read of the key from all its home replicas.

import { getOrInsert } from '#base/collections.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import type { EventOf, LabEvent, Settings } from '../../trace/events/event';
import { sidesBetween } from '../../trace/facts/partition';
import type { CheckReason } from './check-reasons';
import { removedNodes } from './lost-nodes';
import { type AdoptedRing, newerRing } from './ring-history';

/** Anti-entropy cycles to wait after the last fault: one, plus a margin for peers that were still suspected. */
const CYCLES = 1.5;
/** The `suspectAfterMs` periods allowed for nodes to see each other up again and to deliver their hints. */
const RECOVERY_PERIODS = 3;

/**
 * Returns why the replicas of a key may still differ at the end of the trace, or undefined if they must agree.
 * `changedAt` is the time of the key's last change. Without a key, only the state of the cluster counts.
 */
export type RepairProgress = (key: string | undefined, changedAt?: number) => CheckReason | undefined;

export function repairProgress(events: readonly LabEvent[], settings: Settings): RepairProgress {
  const faults = activeFaultsReason(events, settings);
  if (faults !== undefined || (!settings.antiEntropy && !settings.readRepair)) return () => faults;

  const faultAt = lastFaultAt(events);
  const rejectedAt = lastRejections(events);
  const progressSince = settings.antiEntropy ? antiEntropyProgress(events, settings) : readProgress(events, settings);
  return (key, changedAt = 0) => progressSince(key, Math.max(changedAt, faultAt, rejectedAt(key ?? '')));
}

/** Returns when a replica last rejected a write of a key for overload, or last had a full disk. */
function lastRejections(events: readonly LabEvent[]): (key: string) => number {
  const writes = new Map<string, string>();
  const overloadedAt = new Map<string, number>();
  const fullAt = new Map<string, number>();
  /** By key: the nodes that store it or were meant to. */
  const holders = new Map<string, Set<string>>();
  const holdersOf = (key: string) => getOrInsert(holders, key, () => new Set());

  for (const event of events) {
    if (event.kind === 'DiskFull' || event.kind === 'DiskHasRoom') fullAt.set(event.node, event.at);
    if (event.kind === 'VersionStored' || event.kind === 'HintStored') holdersOf(event.key).add(event.node);
    if (event.kind === 'CoordinationStarted') {
      for (const node of event.preference) holdersOf(event.key).add(node);
      if (event.op !== 'get') writes.set(event.request, event.key);
    }

    const isOverload = event.kind === 'ReplicaRefused' && event.because === 'overloaded';
    const key = isOverload ? writes.get(event.request) : undefined;
    if (key !== undefined) overloadedAt.set(key, event.at);
  }

  return (key) =>
    Math.max(overloadedAt.get(key) ?? 0, ...[...(holders.get(key) ?? [])].map((node) => fullAt.get(node) ?? 0));
}

type ProgressSince = (key: string | undefined, since: number) => CheckReason | undefined;

function antiEntropyProgress(events: readonly LabEvent[], settings: Settings): ProgressSince {
  // An operator's repair is no part of the cycle, and says nothing about its pace.
  const rounds = events.filter((event) => event.kind === 'AntiEntropyStarted').filter(({ requested }) => !requested);
  const cycleRounds = antiEntropyCycleRounds(rounds);
  const neededMsSince = new Map<number, number>();

  return (_, since) => {
    const quietMs = ((events.at(-1)?.at ?? 0) - since) / 1000;
    const neededMs = getOrInsert(
      neededMsSince,
      since,
      () => settings.suspectAfterMs + CYCLES * cycleRounds * slowestRoundIntervalMs(rounds, settings, since),
    );
    return quietMs >= neededMs ? undefined : { kind: 'repair-not-due', quietMs, neededMs };
  };
}

function readProgress(events: readonly LabEvent[], settings: Settings): ProgressSince {
  const readAt = completeReads(events);
  const repairs = repairsInFlight(events, settings);

  return (key, since) => {
    if (key === undefined) return undefined;
    if ((readAt.get(key) ?? -1) < since) return { kind: 'key-unread', key };

    const to = repairs.get(key);
    return to && { kind: 'repair-in-flight', key, to };
  };
}

/** Returns the time from which every node has been reachable for long enough to be marked up, or Infinity. */
export function faultFreeSince(events: readonly LabEvent[], settings: Settings): number {
  const { link, suspectAfterMs } = settings;
  if (link.loss > 0 || activeFaultsReason(events, settings) !== undefined) return Number.POSITIVE_INFINITY;
  const last = lastFaultAt(events);
  return last === 0 ? 0 : last + usFromMs(RECOVERY_PERIODS * suspectAfterMs);
}

/**
 * Estimates the anti-entropy rounds in a full cycle: the most (range, peer) pairs of any node. Too low in short runs.
 */
function antiEntropyCycleRounds(started: readonly EventOf<'AntiEntropyStarted'>[]): number {
  const pairs = new Map<string, Set<string>>();
  for (const { node, range, peer } of started) getOrInsert(pairs, node, () => new Set()).add(`${range} ${peer}`);
  return Math.max(1, ...[...pairs.values()].map(({ size }) => size));
}

/** Returns the slowest node's mean time between anti-entropy rounds. Heavy repair makes it exceed the setting. */
function slowestRoundIntervalMs(
  started: readonly EventOf<'AntiEntropyStarted'>[],
  { antiEntropyIntervalMs }: Settings,
  since: number,
): number {
  const rounds = new Map<string, { readonly first: number; last: number; count: number }>();
  for (const { node, at } of started) {
    if (at < since) continue;
    const ofNode = rounds.get(node) ?? { first: at, last: at, count: 0 };
    rounds.set(node, { first: ofNode.first, last: at, count: ofNode.count + 1 });
  }
  const paces = [...rounds.values()].map(({ first, last, count }) => (last - first) / 1000 / Math.max(1, count - 1));
  return Math.max(antiEntropyIntervalMs, ...paces);
}

const disturbsConvergence = ({ kind }: LabEvent): boolean =>
  kind === 'NodeKilled' ||
  kind === 'NodeCrashed' ||
  kind === 'NodeStarted' ||
  kind === 'NodeResumed' ||
  kind === 'DiskWiped' ||
  kind === 'LinkCut' ||
  kind === 'LinkHealed' ||
  kind === 'LinkChanged' ||
  kind === 'NodeLeft' ||
  kind === 'RingAdopted' ||
  kind === 'KeyHandedOff';

const lastFaultAt = (events: readonly LabEvent[]): number => events.findLast(disturbsConvergence)?.at ?? 0;

/**
 * Returns, by key, when the last read from all its home replicas began, if that was after its last write. A write can
 * miss a replica, and with plain or truncated clocks it can leave different siblings on each.
 */
function completeReads(events: readonly LabEvent[]): ReadonlyMap<string, number> {
  const gets = new Map<string, EventOf<'CoordinationStarted'>>();
  const readAt = new Map<string, number>();

  for (const event of events) {
    if (event.kind === 'CoordinationStarted' && event.op === 'get') gets.set(event.request, event);
    if (event.kind === 'VersionStored' && (event.cause === 'coordinated' || event.cause === 'replicated')) {
      readAt.delete(event.key);
      for (const [get, { key }] of gets) if (key === event.key) gets.delete(get);
    }
    if (event.kind !== 'RequestClosed') continue;

    const get = gets.get(event.request);
    gets.delete(event.request);
    const hasResponded = (home: NodeId) =>
      event.replicas.some(({ node, state }) => node === home && state === 'acknowledged');
    if (get?.preference.every(hasResponded)) readAt.set(get.key, Math.max(get.at, readAt.get(get.key) ?? 0));
  }
  return readAt;
}

/** Returns, by key, a replica that has not stored its read repair yet, if that is too recent to be overdue. */
function repairsInFlight(events: readonly LabEvent[], { replicaTimeoutMs }: Settings): ReadonlyMap<string, NodeId> {
  const overdueBefore = (events.at(-1)?.at ?? 0) - usFromMs(replicaTimeoutMs);
  const stored = new Set<string>();
  const receivers = new Map<string, NodeId>();

  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i];
    if (event === undefined || event.at < overdueBefore) break;
    if (event.kind === 'VersionStored') stored.add(`${event.node} ${event.key}`);
    if (event.kind === 'ReadRepairSent' && !stored.has(`${event.to} ${event.key}`)) receivers.set(event.key, event.to);
  }
  return receivers;
}

/** Returns the faults that are still active at the end. A removed node that is down and its links do not count. */
export function activeFaultsReason(
  events: readonly LabEvent[],
  { consistency, nodes }: Settings,
): CheckReason | undefined {
  const present = new Set(nodes.map(({ id }) => id));
  const down = new Set<NodeId>();
  const paused = new Set<NodeId>();
  const cut = new Set<string>();
  const lossy = new Set<string>();
  const forget = (node: NodeId): void => {
    present.delete(node);
    down.delete(node);
    paused.delete(node);
    for (const links of [cut, lossy]) for (const link of links) if (endsOf(link).includes(node)) links.delete(link);
  };

  let ring: AdoptedRing | undefined;
  for (const event of events) {
    ring = newerRing(ring, event);
    switch (event.kind) {
      case 'NodeKilled':
      case 'NodeCrashed':
        down.add(event.subject);
        paused.delete(event.subject);
        break;
      case 'NodeStarted':
        down.delete(event.subject);
        break;
      case 'NodeAdded':
        present.add(event.subject);
        break;
      case 'NodeLeft':
        forget(event.subject);
        break;
      case 'NodePaused':
        paused.add(event.subject);
        break;
      case 'NodeResumed':
        paused.delete(event.subject);
        break;

      case 'LinkCut':
        cut.add(`${event.from}>${event.to}`);
        break;
      case 'LinkHealed':
        cut.delete(`${event.from}>${event.to}`);
        break;
      case 'LinkChanged':
        if (event.link.loss > 0) lossy.add(`${event.from}>${event.to}`);
        else lossy.delete(`${event.from}>${event.to}`);
        break;
      default:
    }
  }

  // In `cp`, the others ignore an abandoned node even if it runs (rule 33).
  const ignored = consistency === 'cp' ? (ring?.extras?.abandoned ?? []) : [];
  for (const node of removedNodes(ring)) if (down.has(node) || ignored.includes(node)) forget(node);
  const abandoned = ignored.filter((node) => present.has(node) && !down.has(node));

  if (abandoned.length + down.size + paused.size + cut.size + lossy.size === 0) return undefined;

  const sides = sidesBetween([...present], cut, () => true).toSorted((a, b) => a.length - b.length);
  const sideOf = new Map(sides.flatMap((side) => side.map((node) => [node, side])));
  const withinSides = [...cut].map(endsOf).filter(([from, to]) => sideOf.get(from) === sideOf.get(to));
  return {
    kind: 'faults-active',
    down: [...down],
    paused: [...paused],
    abandoned,
    sides,
    cut: withinSides,
    lossy: [...lossy].map(endsOf),
  };
}

const endsOf = (link: string) => link.split('>') as [from: NodeId, to: NodeId];
