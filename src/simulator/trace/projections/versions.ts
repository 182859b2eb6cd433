// Projects each key's version history and the versions on each node, from creation and storage events. Ancestry follows
// dotted version vectors (Preguiça et al. 2010).
import type { NodeId } from '#base/ids.ts';
import { MAX_TRACED_KEYS_AT_START } from '#base/trace-limits.ts';
import { covers, versionId } from '../events/causality';
import type { Clock, EventOf, LabEvent } from '../events/event';
import { obstacleBetween } from '../facts/faults';
import { findReplacedVersion, isOverwrite, isSameWrite, overwrittenDots } from '../facts/overwrite';
import { nextVersionLabel } from '../facts/version-numbers';
import { nameNewVersion } from '../text/version-names';
import { setBounded } from '../views/bounded';
import type { ClusterView, HolderView, KeyNote, KeyView, Removal, VersionNode } from '../views/views';
import { hintKey } from './hints';
import { keyNoteFromEvent } from './key-notes';
import type { Projection } from './projection';
import { endedRecord } from './records';
import {
  buildUntracedVersion,
  evictVersionsOverLimit,
  findFalseSiblings,
  type Holding,
  heldVersionIds,
  maxVersionsPerKey,
  parentsOf,
  relinkParents,
} from './version-graph';

/** Beyond this limit the oldest keys are evicted with their whole history. */
export const MAX_KEYS = 10_000;
const MAX_NOTES = 60;
/** Room in a key's history for versions that a coordinator has created but no node has stored yet. */
const MAX_WRITES_IN_FLIGHT = 5;

export type VersionsState = Map<string, KeyView>;

export const versionsProjection: Projection<VersionsState> = {
  initial: () => new Map(),
  copy: (state) => new Map(state),
  weight: (state) => state.size,
  apply(state: VersionsState, event: LabEvent, whole: ClusterView): void {
    switch (event.kind) {
      case 'VersionMinted':
      case 'VersionStored': {
        const view = keyViewOf(state, event.key);
        const limit = maxVersionsPerKey(state.size);
        const next =
          event.kind === 'VersionMinted'
            ? applyVersionCreated(view, event, whole, limit)
            : applyVersionStored(view, event, whole, limit);
        setBounded(state, event.key, next, MAX_KEYS);

        const [had, has] = [view, next].map(({ holders }) => holders.get(event.node as NodeId)?.holds ?? []);
        const dropped = had?.filter((id) => !has?.includes(id)) ?? [];
        if (event.kind === 'VersionStored' && dropped.some((id) => next.versions.get(id)?.removal))
          markRemoved(state, event.key, dropped, undefined);
        return;
      }

      case 'RequestAnswered':
        markAcknowledged(state, event, whole);
        return;
      case 'TombstoneReaped':
        dropReplica(state, event.key, event.node as NodeId, event);
        amend(state, event.key, event.dots.map(versionId), ({ purge = event }) => ({ purge }));
        addNote(state, event.key, keyNoteFromEvent(event));
        return;

      case 'WriteOverruled': {
        if (isOverwrite(state, event)) return;
        const losers = event.losers.map(({ dot }) => versionId(dot));
        // A joining node serves no read yet, so the write is not lost while the replicas have it.
        if (!whole.ring.joining.includes(event.node as NodeId))
          amend(state, event.key, losers, ({ overruled = event }) => ({ overruled }));
        addNote(state, event.key, keyNoteFromEvent(event));
        return;
      }
      case 'SiblingsMerged':
      case 'ClockTruncated':
      case 'KeyResurrected':
        addNote(state, event.key, keyNoteFromEvent(event));
        return;

      case 'KeyHandedOff':
        if (event.hintFor === undefined) dropReplica(state, event.key, event.node as NodeId, event);
        else markHintRemoved(state, event, event.hintFor, whole);
        return;
      case 'HintDeleted':
        markHintDelivered(state, event, whole);
        return;
      case 'HintExpired':
      case 'HintLost':
        markHintRemoved(state, event, event.owner, whole);
        return;

      case 'RecordUnreadable':
        if (event.what === 'copy') dropReplica(state, event.key, event.node as NodeId, event);
        return;
      case 'HintsRecovered': {
        const node = event.node as NodeId;
        for (const { key } of findUnrecoveredKeys(state, event).missing) dropReplica(state, key, node, event);
        const recovered = new Set(event.hints.map(({ owner, key }) => hintKey(node, owner, key)));
        for (const [id, { holder, key, holds }] of whole.hints.held)
          if (holder === node && !recovered.has(id)) markRemoved(state, key, holds, event);
        return;
      }

      case 'DiskWiped':
      case 'NodeLeft':
      case 'NodeStarted':
        if (event.kind === 'NodeStarted' && !event.freshDisk) {
          markEarlierRecoveries(state, event);
          return;
        }
        for (const key of state.keys()) dropReplica(state, key, event.subject, event);
        for (const { holder, key, holds } of whole.hints.held.values())
          if (holder === event.subject) markRemoved(state, key, holds, event);
        return;
      case 'DiskImported':
      case 'DiskPutAside':
        attributeWipe(state, event);
        return;
      default:
    }
  },
};

/** The lab replaces a disk with a DiskWiped event, directly followed by the event that gives the reason. */
export const isReplacement = (wipe: LabEvent | undefined, next: LabEvent | undefined): boolean =>
  wipe?.kind === 'DiskWiped' &&
  (next?.kind === 'DiskImported' || next?.kind === 'DiskPutAside') &&
  next.at === wipe.at &&
  next.seq === wipe.seq + 1;

/** A node can start twice at one lab time, so the time alone does not say which start recovered a replica. */
function markEarlierRecoveries(state: VersionsState, { subject, at }: EventOf<'NodeStarted'>): void {
  for (const view of state.values()) {
    const holder = view.holders.get(subject);
    if (holder?.since !== at) continue;
    state.set(view.key, { ...view, holders: new Map(view.holders).set(subject, { ...holder, precedesStart: true }) });
  }
}

function attributeWipe(state: VersionsState, reason: Removal): void {
  for (const { key, versions } of state.values()) {
    const ids = [...versions.values()].flatMap(({ id, removal }) => (isReplacement(removal, reason) ? id : []));
    markRemoved(state, key, ids, reason);
  }
}

/** Records a fact on some versions of a key. facts/write-fate.ts derives their fates from these. */
function amend(
  state: VersionsState,
  key: string,
  ids: readonly string[],
  change: (version: VersionNode) => Partial<VersionNode>,
): void {
  const view = state.get(key);
  if (view === undefined || ids.length === 0) return;
  const versions = new Map(view.versions);
  for (const id of ids) {
    const version = versions.get(id);
    if (version !== undefined) versions.set(id, { ...version, ...change(version) });
  }
  state.set(key, { ...view, versions });
}

const markRemoved = (state: VersionsState, key: string, ids: readonly string[], removal: Removal | undefined): void =>
  amend(state, key, ids, () => ({ removal }));

function markHintRemoved(
  state: VersionsState,
  event: Removal & { key: string },
  owner: NodeId,
  { hints }: ClusterView,
): void {
  markRemoved(state, event.key, hints.held.get(hintKey(event.node as NodeId, owner, event.key))?.holds ?? [], event);
}

function markHintDelivered(state: VersionsState, event: EventOf<'HintDeleted'>, { hints }: ClusterView): void {
  const node = event.node as NodeId;
  const delivered = hints.held.get(hintKey(node, event.owner, event.key))?.holds ?? [];
  amend(state, event.key, delivered, ({ deliveredBy = [] }) => ({
    removal: event,
    deliveredBy: [...new Set([...deliveredBy, node])],
  }));
}

function markAcknowledged(state: VersionsState, event: EventOf<'RequestAnswered'>, whole: ClusterView): void {
  const request = whole.requests.recent.get(event.request);
  const record = endedRecord(whole.records);
  if (record?.outcome !== 'ok' || request?.minted === undefined) return;

  const { counted: by, needed } = request;
  const acknowledged = { startedAt: record.at, at: event.at, node: record.node, by, needed };
  amend(state, event.key, [versionId(request.minted)], () => ({ acknowledged }));
}

// A note is dropped if its key is not tracked, for example because the key was written before the trace began.
function addNote(state: VersionsState, key: string, note: KeyNote): void {
  const view = state.get(key);
  if (view !== undefined) state.set(key, { ...view, notes: [...view.notes, note].slice(-MAX_NOTES) });
}

/** Returns the key that will be evicted to make room for this event's key, if any. */
export function keyEvictedBy(state: ReadonlyMap<string, KeyView>, event: LabEvent): KeyView | undefined {
  if (event.kind !== 'VersionMinted' && event.kind !== 'VersionStored') return undefined;
  if (state.size < MAX_KEYS || state.has(event.key)) return undefined;
  return state.values().next().value;
}

export interface RecoverySummary {
  /** Keys that the node held but did not recover from disk. */
  readonly missing: readonly KeyView[];
  /** True if the comparison is incomplete, because the start-up events or `state` hit a key limit. */
  readonly isPart: boolean;
}

/**
 * Finds the keys that a node held before its restart but did not recover. REQUIRES: the node's start-up VersionStored
 * events have already been applied to `state`.
 */
export function findUnrecoveredKeys(
  state: ReadonlyMap<string, KeyView>,
  event: EventOf<'HintsRecovered'>,
): RecoverySummary {
  const node = event.node as NodeId;
  const had = [...state.values()].filter(({ holders }) => holders.has(node));
  const missing = had.filter(({ holders }) => {
    const holder = holders.get(node);
    return holder?.cause !== 'recovered' || holder.since !== event.at || holder.precedesStart;
  });
  const isPart = had.length - missing.length >= MAX_TRACED_KEYS_AT_START || state.size >= MAX_KEYS;
  return { missing: isPart ? [] : missing, isPart };
}

const keyViewOf = (state: VersionsState, key: string): KeyView =>
  state.get(key) ?? { key, seen: 0, versions: new Map(), holders: new Map(), notes: [] };

/**
 * Returns a copy of `clock` that reuses the equal entries of `known`. This saves memory: a key's clocks differ little.
 */
function internClock(clock: Clock, known: Clock = []): Clock {
  let next = 0;
  return clock.map((pair) => {
    while ((known[next]?.actor ?? pair.actor) < pair.actor) next++;
    const same = known[next];
    return same?.actor === pair.actor && same.counter === pair.counter && same.timeMs === pair.timeMs ? same : pair;
  });
}

function applyVersionCreated(
  view: KeyView,
  event: EventOf<'VersionMinted'>,
  whole: ClusterView,
  limit: number,
): KeyView {
  const { requests, records, nodes, cluster } = whole;
  const { dot, value, request, at, writtenMs } = event;
  const context = internClock(event.context, view.holders.get(event.node as NodeId)?.clock);
  const clock = internClock(event.clock, context);
  const id = versionId(dot);
  const seen = view.seen + 1;
  const skew = nodes.get(event.node as NodeId)?.clock;
  const isOtherWrite = (other: string): boolean => !isSameWrite(view.versions.get(other), event);
  const since = records.givenUp.get(request);
  const overwrote = overwrittenDots(event).map(versionId).filter(isOtherWrite);
  const obstacles = (requests.recent.get(request)?.preference ?? []).flatMap((node) => {
    const obstacle = obstacleBetween(whole, event.node as NodeId, node);
    return obstacle === undefined ? [] : [[node, obstacle] as const];
  });
  const label = nextVersionLabel(cluster, view, { request, id });
  const parents = overwrote.length > 0 ? overwrote : parentsOf(id, context, view.versions.values());
  const sent = requests.recent.get(request);
  const version: VersionNode = {
    id,
    label,
    name: nameNewVersion({ label, value }, view.versions.values()),
    dot,
    context,
    clock,
    value,
    parents,
    ...(overwrote.length > 0 && { overwrote }),
    mintedAt: at,
    writtenMs,
    coordinator: event.node as NodeId,
    request,
    client: sent?.client,
    via: sent?.via === 'lab' ? undefined : sent?.via,
    ...(obstacles.length > 0 && { obstacles: Object.fromEntries(obstacles) }),
    ...(since !== undefined && { late: { since, repeats: earlierEffectOf(event, view) } }),
    ...(skew && { skewMs: skew.offsetMs + (skew.driftPpm * (at - skew.setAt)) / 1e9 }),
  };
  const versions = new Map(view.versions);
  const replaced = findReplacedVersion(versions.values(), version, cluster.settings);

  // One replica may have discarded a write that a client then reads from another.
  const wasRead = ({ id, dot }: VersionNode) => covers(context, dot) && heldVersionIds(view.holders).has(id);
  if (replaced !== undefined && (replaced.overruled === undefined || wasRead(replaced)))
    versions.set(replaced.id, { replacedBy: id, ...replaced });

  // Raise the limit if necessary, so that no version that a node still stores is evicted.
  const needed = heldVersionIds(view.holders).size + MAX_WRITES_IN_FLIGHT;
  evictVersionsOverLimit(versions, view.holders, Math.max(limit, needed) - 1);
  versions.set(id, version);
  return { ...view, seen, versions };
}

function earlierEffectOf(attempt: EventOf<'VersionMinted'>, { versions }: KeyView) {
  const twins = [...versions.values()].filter((version) => isSameWrite(version, attempt));
  return twins.length === 0 ? undefined : { acknowledgedAt: twins.find((twin) => twin.acknowledged)?.acknowledged?.at };
}

function applyVersionStored(
  view: KeyView,
  event: EventOf<'VersionStored'>,
  whole: ClusterView,
  limit: number,
): KeyView {
  const holds = event.siblings.map((sibling) => versionId(sibling.dot));
  const known = withUntracedVersions(view, event, { holds }, whole, limit);
  const [other] = known.holders.values();
  const before = known.holders.get(event.node as NodeId)?.holds;
  const holder: HolderView = {
    clock: internClock(event.clock, other?.clock),
    holds,
    falseSiblings: findFalseSiblings(holds, known.versions),
    hasValue: event.siblings.some((sibling) => sibling.value !== undefined),
    cause: event.cause,
    since: event.at,
    ...(before?.length === holds.length && before.every((id) => holds.includes(id)) && { isUnchanged: true }),
  };
  return { ...known, holders: new Map(known.holders).set(event.node as NodeId, holder) };
}

// Adds the stored versions that have no creation event: they predate the trace or come from a metrics-only load.
function withUntracedVersions(
  view: KeyView,
  event: EventOf<'VersionStored'>,
  holding: Holding,
  { cluster }: ClusterView,
  limit: number,
): KeyView {
  const unknown = event.siblings.filter((sibling) => !view.versions.has(versionId(sibling.dot)));
  if (unknown.length === 0) return view;
  const holders = new Map<NodeId, Holding>(view.holders).set(event.node as NodeId, holding);
  const held = heldVersionIds(holders).size;
  const versions = new Map(view.versions);
  let seen = view.seen;
  for (const sibling of unknown) {
    const label = nextVersionLabel(cluster, { key: view.key, seen, versions }, { id: versionId(sibling.dot) });
    seen++;
    const version = buildUntracedVersion(sibling, event, label, versions.values());
    versions.set(version.id, version);
  }
  evictVersionsOverLimit(versions, holders, Math.max(limit, held));
  const touched = [...versions.values()].some((version) => unknown.some((one) => covers(version.context, one.dot)));
  return { ...view, seen, versions: touched ? relinkParents(versions) : versions };
}

function dropReplica(state: VersionsState, key: string, node: NodeId, removal: Removal): void {
  const view = state.get(key);
  const holder = view?.holders.get(node);
  if (view === undefined || holder === undefined) return;
  const holders = new Map(view.holders);
  holders.delete(node);
  state.set(key, { ...view, holders });
  amend(state, key, holder.holds, ({ formerHolders = [] }) => ({
    removal,
    formerHolders: [...formerHolders.filter((former) => former.node !== node), { node, removal }],
  }));
}
