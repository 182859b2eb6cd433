// Decides whether replicas must have converged. That requires all faults to be healed, followed by either a full
// anti-entropy cycle or a read of every key from all its home replicas.

import { getOrInsert } from '../../base/collections';
import { type NodeId, usFromMs } from '../../base/ids';
import type { LabEvent, Settings } from '../../trace/events/event';
import { sidesBetween } from '../../trace/facts/partition';
import type { CheckReason } from './check-reasons';
import { removedNodes } from './lost-nodes';
import { type AdoptedRing, newerRing } from './ring-history';

/** Anti-entropy cycles to wait after the last fault: one, plus a margin for peers that were still suspected. */
const CYCLES = 1.5;
/** The `suspectAfterMs` periods allowed for nodes to see each other up again and to deliver their hints. */
const RECOVERY_PERIODS = 3;

/**
 * Returns why replicas may still differ at the end of the trace, or undefined if they must agree. `changedAt` is the
 * time of the last change to any of the `keys`.
 */
export function reasonReplicasMayDiffer(
  events: readonly LabEvent[],
  settings: Settings,
  keys: readonly string[],
  changedAt = 0,
): CheckReason | undefined {
  const reason = activeFaultsReason(events, settings);
  if (reason !== undefined) return reason;
  const lastRejection = events.findLast((event) => event.kind === 'ReplicaRefused' && event.because === 'overloaded');
  const since = Math.max(changedAt, lastFaultAt(events), lastRejection?.at ?? 0);
  if (!settings.antiEntropy && !settings.readRepair) return undefined;
  if (!settings.antiEntropy) return unreadKeyReason(events, keys, since) ?? pendingRepairReason(events, settings);

  const quietMs = ((events.at(-1)?.at ?? 0) - since) / 1000;
  const neededMs =
    settings.suspectAfterMs + CYCLES * antiEntropyCycleRounds(events) * slowestRoundIntervalMs(events, settings, since);
  return quietMs >= neededMs ? undefined : { kind: 'repair-not-due', quietMs, neededMs };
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
function antiEntropyCycleRounds(events: readonly LabEvent[]): number {
  const pairs = new Map<string, Set<string>>();
  for (const event of events) {
    if (event.kind !== 'AntiEntropyStarted') continue;
    getOrInsert(pairs, event.node, () => new Set()).add(`${event.range} ${event.peer}`);
  }
  return Math.max(1, ...[...pairs.values()].map(({ size }) => size));
}

/** Returns the slowest node's mean time between anti-entropy rounds. Heavy repair makes it exceed the setting. */
function slowestRoundIntervalMs(
  events: readonly LabEvent[],
  { antiEntropyIntervalMs }: Settings,
  since: number,
): number {
  const rounds = new Map<string, { readonly first: number; last: number; count: number }>();
  for (const { kind, node, at } of events) {
    if (kind !== 'AntiEntropyStarted' || at < since) continue;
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
  kind === 'DiskFull' ||
  kind === 'DiskHasRoom' ||
  kind === 'LinkCut' ||
  kind === 'LinkHealed' ||
  kind === 'LinkChanged' ||
  kind === 'NodeLeft' ||
  kind === 'RingAdopted' ||
  kind === 'KeyHandedOff';

const lastFaultAt = (events: readonly LabEvent[]): number => events.findLast(disturbsConvergence)?.at ?? 0;

/**
 * Reports a key that has not been read from all its home replicas after `since` and after its last write. A write can
 * miss a replica, and with plain or truncated clocks it can leave different siblings on each.
 */
function unreadKeyReason(events: readonly LabEvent[], keys: readonly string[], since: number): CheckReason | undefined {
  const gets = new Map<string, string>();
  const read = new Set<string>();

  for (const event of events) {
    if (event.at < since) continue;
    if (event.kind === 'CoordinationStarted' && event.op === 'get') gets.set(event.request, event.key);
    if (event.kind === 'VersionStored' && (event.cause === 'coordinated' || event.cause === 'replicated')) {
      read.delete(event.key);
      for (const [get, key] of gets) if (key === event.key) gets.delete(get);
    }
    if (event.kind !== 'RequestClosed') continue;

    const key = gets.get(event.request);
    const isComplete = event.replicas.every(({ state, role }) => role === 'primary' && state === 'acknowledged');
    if (key !== undefined && isComplete) read.add(key);
  }

  const key = keys.find((each) => !read.has(each));
  return key === undefined ? undefined : { kind: 'key-unread', key };
}

/** Reports a read repair that its replica has not stored yet, and that is too recent to be overdue. */
function pendingRepairReason(events: readonly LabEvent[], { replicaTimeoutMs }: Settings): CheckReason | undefined {
  const overdueBefore = (events.at(-1)?.at ?? 0) - usFromMs(replicaTimeoutMs);
  const stored = new Set<string>();

  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i];
    if (event === undefined || event.at < overdueBefore) break;
    if (event.kind === 'VersionStored') stored.add(`${event.node} ${event.key}`);
    if (event.kind === 'ReadRepairSent' && !stored.has(`${event.to} ${event.key}`))
      return { kind: 'repair-in-flight', key: event.key, to: event.to };
  }
  return undefined;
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
