// The history of each key in a trace: its versions, its home replicas, and each node's final state. Unlike the UI's
// projections it evicts nothing, so it grows with the trace.

import { getOrInsert, groupBy } from '#base/collections.ts';
import { type NodeId, type RequestId, requestId, usFromMs } from '#base/ids.ts';
import { covers, versionId } from '../../trace/events/causality';
import type { Dot, EventOf, LabEvent, Settings, SiblingSummary } from '../../trace/events/event';
import { overwrittenDots } from '../../trace/facts/overwrite';
import { Ancestry, type CreatedVersion, coversDot, isLater, type SeenCounters } from './ancestry';
import { ReplicaTracker, type TrackedReplica } from './replica-tracker';
import { type AdoptedRing, newerRing, placementAfter } from './ring-history';

export interface KeyHistory {
  readonly key: string;
  readonly ancestry: Ancestry;
  /** The versions created for each request. A write that was forwarded to a second coordinator may have two. */
  readonly byRequest: Map<RequestId, CreatedVersion[]>;
  /** Tombstones that some node has purged, and which may therefore be absent (rule 28). */
  readonly reaped: Dot[];
  /** The purges among these that reached a disk in the commit of a crash, and so are missing from the trace. */
  readonly untracedPurges: UntracedPurge[];
  /** The home replicas, in the newest ring. */
  primaries: readonly NodeId[];
  /** Returns the node's replica at the end of the trace, excluding hints. */
  held(node: NodeId): TrackedReplica | undefined;
}

interface UntracedPurge {
  readonly crash: EventOf<'NodeCrashed'>;
  readonly dots: readonly Dot[];
}

/** Returns the events with a `TombstoneReaped` before each crash whose commit purged a tombstone. */
export function withUntracedPurges(
  events: readonly LabEvent[],
  histories: ReadonlyMap<string, KeyHistory>,
  { tombstoneReap: because }: Settings,
): readonly LabEvent[] {
  const purges = [...histories.values()].flatMap(({ key, untracedPurges }) =>
    untracedPurges.map((one) => ({ ...one, key })),
  );
  if (purges.length === 0) return events;
  const byCrash = groupBy(purges, ({ crash }): LabEvent => crash);
  return events.flatMap((event) => [
    ...(byCrash.get(event) ?? []).map(
      ({ crash: { at, seq, subject }, key, dots }): LabEvent => ({
        kind: 'TombstoneReaped',
        at,
        seq,
        node: subject,
        key,
        dots,
        because,
      }),
    ),
    event,
  ]);
}

export function keyHistories(events: readonly LabEvent[], settings: Settings): ReadonlyMap<string, KeyHistory> {
  const histories = new Map<string, KeyHistory>();
  const replicas = new ReplicaTracker();
  const older = new PreexistingVersions();
  const purges = new UntracedPurges(settings);
  let ring: AdoptedRing | undefined;
  for (const event of events) {
    purges.apply(event, histories.values());
    older.apply(event);
    ring = newerRing(ring, event);
    if (event.kind === 'HintsRecovered' && event.node !== 'lab') {
      for (const { key, owner, siblings = [] } of event.hints) {
        const before = replicas.hintSiblings(event.node, owner, key) ?? [];
        const history = getOrCreateHistory(histories, replicas, key);
        for (const sibling of siblings.filter(({ dot }) => !history.ancestry.find(dot) && !older.has(key, dot)))
          recordUntracedHintVersion(history, sibling, { before, after: siblings, at: event.at }, events);
      }
    }
    replicas.apply(event);
    if (event.kind === 'CoordinationStarted') {
      getOrCreateHistory(histories, replicas, event.key).primaries = event.preference;
    } else if (event.kind === 'VersionMinted') {
      recordVersion(getOrCreateHistory(histories, replicas, event.key), event, settings);
    } else if (event.kind === 'TombstoneReaped') {
      getOrCreateHistory(histories, replicas, event.key).reaped.push(...event.dots);
    } else if (event.kind === 'VersionStored' && event.cause === 'recovered') {
      recordUntracedVersions(getOrCreateHistory(histories, replicas, event.key), event, events, older);
    }
  }
  for (const { history, crash, dots } of purges.all()) {
    history.reaped.push(...dots);
    history.untracedPurges.push({ crash, dots });
  }
  // A coordinator's preference list can come from a custom function, so it is kept unless the ring has changed.
  const changes = ring?.changes ?? [];
  const unplaced = [...histories.values()].filter(({ primaries }) => changes.length > 0 || primaries.length === 0);
  const homeReplicasOf = unplaced.length === 0 ? () => [] : placementAfter(settings, changes);
  for (const history of unplaced) history.primaries = homeReplicasOf(history.key);
  return histories;
}

function getOrCreateHistory(histories: Map<string, KeyHistory>, replicas: ReplicaTracker, key: string): KeyHistory {
  return getOrInsert(histories, key, () => ({
    key,
    ancestry: new Ancestry(),
    byRequest: new Map(),
    reaped: [],
    untracedPurges: [],
    primaries: [],
    held: (node) => replicas.replicaOn(node, key),
  }));
}

// A last-write-wins overwrite supersedes the version that it replaced, as if its client had read that version.
function recordVersion(
  { ancestry, byRequest }: KeyHistory,
  event: EventOf<'VersionMinted'>,
  { conflicts }: Settings,
): void {
  const { dot, request } = event;
  const overwritten = conflicts === 'last-write-wins' ? overwrittenDots(event) : [];
  const context = [...event.context, ...overwritten.map((one) => ({ ...one, timeMs: 0 }))];

  const version = { dot, context, request };
  ancestry.add(version);
  getOrInsert(byRequest, request, () => []).push(version);
}

/** Versions that were on a disk at its node's first start or after an import. The trace may not show their ancestry. */
class PreexistingVersions {
  readonly #starts = new Map<string, number>();
  readonly #names = new Set<string>();

  apply(event: LabEvent): void {
    if (event.kind === 'DiskImported') this.#starts.delete(event.subject);
    if (event.kind === 'NodeStarted') this.#starts.set(event.subject, (this.#starts.get(event.subject) ?? 0) + 1);
    if (event.kind !== 'HintsRecovered' && (event.kind !== 'VersionStored' || event.cause !== 'recovered')) return;
    if (this.#starts.get(event.node) !== 1) return;
    for (const { key, siblings = [] } of event.kind === 'VersionStored' ? [event] : event.hints)
      for (const { dot } of siblings) this.#names.add(versionKey(key, dot));
  }

  has(key: string, dot: Dot): boolean {
    return this.#names.has(versionKey(key, dot));
  }
}

/**
 * A purge can reach the disk in the commit whose failure crashes the node, and is then never traced. It shows as
 * tombstones that were due at that crash and that the next start does not recover.
 */
class UntracedPurges {
  #due: (UntracedPurge & { history: KeyHistory; hasRestarted: boolean })[] = [];

  constructor(private readonly settings: Settings) {}

  apply(event: LabEvent, histories: Iterable<KeyHistory>): void {
    if (event.kind === 'NodeCrashed' && event.code === 'disk-failed') {
      for (const history of histories) {
        const { siblings = [], clock = [] } = history.held(event.subject) ?? {};
        // The grace period runs from the delete, not from when this node stored or recovered the tombstone.
        const deletes = clock.filter(({ actor }) => siblings.some(({ dot }) => dot.actor === actor));
        const isDue = deletes.every(({ timeMs }) => event.at >= usFromMs(timeMs + this.settings.tombstoneGraceMs));
        if (isDue && siblings.length > 0 && siblings.every(({ value }) => value === undefined))
          this.#due.push({ crash: event, history, dots: siblings.map(({ dot }) => dot), hasRestarted: false });
      }
    } else if (event.kind === 'NodeStarted') {
      for (const one of this.#due) if (one.crash.subject === event.subject) one.hasRestarted = true;
    } else if (event.kind === 'VersionStored' && event.cause === 'recovered') {
      this.#due = this.#due.filter(({ crash, history }) => crash.subject !== event.node || history.key !== event.key);
    }
  }

  all() {
    return this.#due.filter(({ hasRestarted }) => hasRestarted);
  }
}

export const versionKey = (key: string, dot: Dot): string => `${versionId(dot)} ${key}`;

type StoredEvent = EventOf<'VersionStored'>;

// A node that crashes during a commit may find a version on restart whose creation was never traced. Assume that such a
// version descends from everything in the replica's clock, except versions that are its siblings on some replica.
function recordUntracedVersions(
  { ancestry }: KeyHistory,
  stored: StoredEvent,
  events: readonly LabEvent[],
  older: PreexistingVersions,
): void {
  for (const { dot } of stored.siblings) {
    if (ancestry.find(dot) || older.has(stored.key, dot)) continue;
    const beside = events.flatMap((event) => (storesVersion(event, stored.key, dot) ? event.siblings : []));
    const context = stored.clock.map((pair) => {
      const ofActor = beside.filter((one) => one.dot.actor === pair.actor);
      return { ...pair, counter: ofActor.reduce((seen, one) => Math.min(seen, one.dot.counter - 1), pair.counter) };
    });
    ancestry.add({ dot, context, request: requestId('untraced') });
  }
}

type Versions = readonly SiblingSummary[];

// A fallback that crashes while it coordinates a write can likewise recover the version in a hint. The trace has no
// clock for a hint, so the version gets the context of the request that would have turned the old hint into this one.
function recordUntracedHintVersion(
  { key, ancestry }: KeyHistory,
  { dot, value }: SiblingSummary,
  { before, after, at }: { readonly before: Versions; readonly after: Versions; readonly at: number },
  events: readonly LabEvent[],
): void {
  const kept = new Set(after.map((one) => versionId(one.dot)));
  const write = events.findLast(
    (event): event is EventOf<'RequestReceived'> =>
      event.kind === 'RequestReceived' &&
      event.at <= at &&
      event.key === key &&
      event.op !== 'get' &&
      event.value?.digest === value?.digest &&
      !covers(event.context ?? [], dot) &&
      before.every((one) => covers(event.context ?? [], one.dot) !== kept.has(versionId(one.dot))),
  );
  if (write !== undefined) ancestry.add({ dot, context: write.context ?? [], request: write.request });
}

const storesVersion = (event: LabEvent, key: string, dot: Dot): event is StoredEvent =>
  event.kind === 'VersionStored' &&
  event.key === key &&
  event.siblings.some((one) => versionId(one.dot) === versionId(dot));

/**
 * Returns a test for whether a version is among the siblings or purged tombstones, or is superseded by one of them. The
 * test ignores the replica's clock, because the clock would still cover a sibling that was wrongly dropped.
 */
function siblingCoverageTest(
  { ancestry, reaped }: KeyHistory,
  siblings: readonly Pick<SiblingSummary, 'dot'>[],
): (dot: Dot) => boolean {
  const dots = [...siblings.map(({ dot }) => dot), ...reaped];
  const present = new Set(dots.map(versionId));
  const replaced: SeenCounters = ancestry.transitiveAncestors(dots.map((dot) => ancestry.contextOf(dot)));
  return (dot) => present.has(versionId(dot)) || coversDot(replaced, dot);
}

/** Returns a test for whether the siblings hold or supersede a version. In `cp` mode, any newer version does. */
export function versionCoverageTest(
  { consistency }: Pick<Settings, 'consistency'>,
  history: KeyHistory,
  siblings: readonly SiblingSummary[] = [],
): (dot: Dot) => boolean {
  if (consistency !== 'cp') return siblingCoverageTest(history, siblings);
  const newest = [...siblings.map(({ dot }) => dot), ...history.reaped];
  return (dot) => newest.some((one) => !isLater(dot, one));
}

/** Returns a test for whether a purged tombstone deleted a version, so that replicas may forget it (rule 28). */
export const deletedByPurgedTombstoneTest = (
  settings: Settings,
  history: KeyHistory | undefined,
): ((dot: Dot) => boolean) =>
  history === undefined || history.reaped.length === 0 ? () => false : versionCoverageTest(settings, history);

/** Equal for replicas with the same versions and clock. A clock's timestamps serve only truncation, and are ignored. */
export function replicaFingerprint({ siblings, clock }: Omit<TrackedReplica, 'since'>): string {
  const versions = siblings.map(({ dot, value }) => `${versionId(dot)} ${value?.digest ?? 'tombstone'}`);
  return JSON.stringify([versions.sort(), clock.map(versionId).sort()]);
}

export function describeReplica(held: TrackedReplica | undefined): string {
  if (held === undefined) return 'nothing';
  const siblings = held.siblings.map(
    ({ dot, value }) => `${versionId(dot)}${value === undefined ? ' (tombstone)' : ''}`,
  );
  return `${siblings.join(', ') || 'no version'}, clock [${held.clock.map((pair) => versionId(pair)).join(' ')}]`;
}
