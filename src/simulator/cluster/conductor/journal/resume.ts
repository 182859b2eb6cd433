// Reconciles the saved snapshot with the nodes' disks when a session resumes. After a browser crash the disks may be
// newer, because nodes write continuously while the lab saves only on commands and ring changes.
import { labTime, type NodeId } from '#base/ids.ts';
import {
  initialConfiguration,
  isNewerRing,
  joiningNodeOf,
  type KnownRing,
  knownRingOf,
  leavingNodeOf,
  type RingChange,
  sameChange,
} from '#store/protocol/ring/configuration.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { DiskSummary } from '../../wire/executor';
import { type ClusterSnapshot, type HostSnapshot, newHostSnapshot } from './cluster-snapshot';

/**
 * Updates the snapshot with any newer state found on the disks. `fallbackIncarnation` is assumed for a node whose disk
 * records no incarnation. Pass undefined if the snapshot is known to have every node's latest incarnation.
 */
export function reconcileSnapshot(
  settings: Settings,
  snapshot: ClusterSnapshot,
  disks: readonly DiskSummary[],
  fallbackIncarnation: number | undefined,
): ClusterSnapshot {
  const diskOf = new Map(disks.map((disk) => [disk.node, disk]));
  const ring = disks.map(ringStoredOn).reduce(newerRing, snapshot.ring);
  const proposals = disks.flatMap((disk) => disk.proposals);
  // Keep all requested joins, because a joining node proposes its join again on start. Keep a node removal only if the
  // node is abandoned or some disk records it; otherwise the request never reached a node, and the user can repeat it.
  const isAbandoned = (node: NodeId): boolean => snapshot.hosts.some((host) => host.node === node && host.isAbandoned);
  const kept = snapshot.asked.filter((change) => change.kind !== 'remove' || isAbandoned(change.node));
  const asked = distinctChanges([...changesIn(ring), ...kept, ...proposals]);
  const removed = new Set(ring?.changes.map(leavingNodeOf));
  const hasLeft = (node: NodeId): boolean => removed.has(node) && !diskOf.has(node);
  const hosts = [...snapshot.hosts, ...missingHosts(settings, snapshot, ring, asked)].flatMap((host) => {
    if (hasLeft(host.node)) return host.joining === undefined ? [{ ...host, state: 'left' as const }] : [];
    return [reconcileHost(host, diskOf.get(host.node), fallbackIncarnation)];
  });
  const watermarks = disks.flatMap(({ reach }) => reach ?? []);
  return {
    ...snapshot,
    session: Math.max(snapshot.session, ...watermarks.map(({ session }) => session)),
    at: labTime(Math.max(snapshot.at, ...watermarks.map(({ until }) => until))),
    hosts,
    ring,
    asked,
    flips: Math.max(snapshot.flips, ...watermarks.map(({ flips }) => flips)),
  };
}

const distinctChanges = (changes: readonly RingChange[]): readonly RingChange[] =>
  changes.filter((change, i) => changes.findIndex((one) => sameChange(one, change)) === i);

const ringStoredOn = ({ ring }: DiskSummary): KnownRing | undefined => ring && knownRingOf(ring);

// Prefers `b` if both have the same version, because the snapshots of earlier releases lack the ring's `extras`.
const newerRing = (a: KnownRing | undefined, b: KnownRing | undefined): KnownRing | undefined =>
  b === undefined || (a !== undefined && isNewerRing(a, b)) ? a : b;

const changesIn = (ring: KnownRing | undefined): readonly RingChange[] =>
  ring === undefined ? [] : [...ring.changes, ...(ring.change === undefined ? [] : [ring.change]), ...ring.queue];

/** Returns the members and joining nodes that appear on the disks but not in the snapshot. */
function missingHosts(
  settings: Settings,
  { hosts }: ClusterSnapshot,
  ring: KnownRing | undefined,
  asked: readonly RingChange[],
): readonly HostSnapshot[] {
  const known = new Set(hosts.map(({ node }) => node));
  const seed = (ring ?? initialConfiguration(settings)).claimant;
  return asked.flatMap((change) => {
    const node = joiningNodeOf(change)?.id;
    return node === undefined || known.has(node) ? [] : [newHostSnapshot(node, { seed, change })];
  });
}

function reconcileHost(host: HostSnapshot, disk: DiskSummary | undefined, fallbackIncarnation = 0): HostSnapshot {
  const { incarnation = fallbackIncarnation } = disk ?? {};
  return {
    ...host,
    incarnation: Math.max(host.incarnation, incarnation),
    hasStored: host.hasStored || disk?.incarnation !== undefined,
  };
}

/** Returns the snapshot to assume when the nodes' disks exist but no snapshot was saved. */
export const defaultSnapshot = ({ nodes }: Settings): ClusterSnapshot => ({
  session: 1,
  at: labTime(0),
  hosts: nodes.map(({ id }) => ({ ...newHostSnapshot(id), hasStored: true })),
  links: [],
  ring: undefined,
  asked: [],
  flips: 0,
});

/** Returns the default settings with the cluster's original nodes, as inferred from the disks. */
export function inferSettings(disks: readonly DiskSummary[], defaults: Settings): Settings {
  const changes = disks.flatMap((disk) => [...changesIn(ringStoredOn(disk)), ...disk.proposals]);
  const added = new Set(changes.map((change) => joiningNodeOf(change)?.id));
  const known = new Set([
    ...disks.map(({ node }) => node),
    ...changes.flatMap((change) => leavingNodeOf(change) ?? []),
  ]);
  const first = [...known].filter((node) => !added.has(node));
  first.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const capAtNodeCount = (count: number): number => Math.min(count, first.length);
  const { n, r, w } = defaults;
  const nodes = first.map((id) => ({ id, capacity: 1, rack: undefined }));
  return first.length === 0
    ? defaults
    : { ...defaults, nodes, n: capAtNodeCount(n), r: capAtNodeCount(r), w: capAtNodeCount(w) };
}
