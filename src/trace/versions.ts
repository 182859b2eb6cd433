// Each key's history: which write superseded which, and what every node holds of it. Drawn from what was minted and
// what became durable, after dotted version vectors (Preguiça et al. 2010).
import type { NodeId } from '../base/ids';
import { MAX_TOLD_KEYS } from '../base/told-copies';
import { setBounded } from './bounded';
import { covers, versionId } from './causality';
import type { Clock, LabEvent } from './event';
import { noteOf } from './key-notes';
import type { Projection } from './projection';
import {
  falseSiblings,
  type Holding,
  heldBy,
  keepAtMost,
  MAX_VERSIONS,
  mostVersions,
  parentsOf,
  relinked,
  unmintedVersion,
} from './version-graph';
import type { ClusterView, HolderView, KeyNote, KeyView, RequestsView, VersionNode } from './views';

/** Of more keys, those that were written first are forgotten, whole. */
export const MAX_KEYS = 10_000;
const MAX_NOTES = 60;

export type VersionsState = Map<string, KeyView>;

type EventOf<Kind extends LabEvent['kind']> = Extract<LabEvent, { readonly kind: Kind }>;

export const versionsProjection: Projection<VersionsState> = {
  initial: () => new Map(),
  copy: (state) => new Map(state),
  weight: (state) => state.size,
  apply(state: VersionsState, event: LabEvent, { requests }: ClusterView): void {
    switch (event.kind) {
      case 'VersionMinted':
        setBounded(
          state,
          event.key,
          minted(keyOf(state, event.key), event, requests, mostVersions(state.size)),
          MAX_KEYS,
        );
        return;
      case 'VersionStored':
        setBounded(state, event.key, stored(keyOf(state, event.key), event, mostVersions(state.size)), MAX_KEYS);
        return;
      case 'TombstoneReaped':
        drop(state, event.key, event.node as NodeId);
        annotate(state, event.key, noteOf(event));
        return;
      case 'SiblingsMerged':
      case 'WriteOverruled':
      case 'ClockTruncated':
      case 'KeyResurrected':
        annotate(state, event.key, noteOf(event));
        return;
      case 'KeyHandedOff':
        if (event.hintFor === undefined) drop(state, event.key, event.node as NodeId);
        return;
      case 'RecordUnreadable':
        if (event.what === 'copy') drop(state, event.key, event.node as NodeId);
        return;
      case 'HintsRecovered':
        for (const { key } of givenBack(state, event).missing) drop(state, key, event.node as NodeId);
        return;
      case 'DiskWiped':
      case 'NodeLeft':
        forget(state, event.subject);
        return;
      case 'NodeStarted':
        if (event.freshDisk) forget(state, event.subject);
        return;
      default:
    }
  },
};

// Of a key that nothing is known of (a merge of what is older than the trace) there is no story to tell.
function annotate(state: VersionsState, key: string, note: KeyNote): void {
  const view = state.get(key);
  if (view !== undefined) state.set(key, { ...view, notes: [...view.notes, note].slice(-MAX_NOTES) });
}

/** The key that the bound pushes out when this event brings a new one. */
export function evictedBy(state: ReadonlyMap<string, KeyView>, event: LabEvent): KeyView | undefined {
  if (event.kind !== 'VersionMinted' && event.kind !== 'VersionStored') return undefined;
  if (state.size < MAX_KEYS || state.has(event.key)) return undefined;
  return state.values().next().value;
}

export interface GivenBack {
  /** Keys of which the node had a copy, and its disk did not give it back. */
  readonly missing: readonly KeyView[];
  /** It may have more copies than these: it tells of so many only, and of others the picture may know nothing any more. */
  readonly isPart: boolean;
}

/** What a start has found on the node's disk. REQUIRES: the event that ends the telling, after the copies. */
export function givenBack(state: ReadonlyMap<string, KeyView>, event: EventOf<'HintsRecovered'>): GivenBack {
  const node = event.node as NodeId;
  const had = [...state.values()].filter(({ holders }) => holders.has(node));
  const missing = had.filter(({ holders }) => {
    const holder = holders.get(node);
    return holder?.cause !== 'recovered' || holder.since !== event.at;
  });
  const isPart = had.length - missing.length >= MAX_TOLD_KEYS || state.size >= MAX_KEYS;
  return { missing: isPart ? [] : missing, isPart };
}

const keyOf = (state: VersionsState, key: string): KeyView =>
  state.get(key) ?? { key, seen: 0, versions: new Map(), holders: new Map(), notes: [] };

/** The clock, with the pairs of `known` where they are the same: most of a clock is repeated by every later one. */
function sharing(clock: Clock, known: Clock = []): Clock {
  let next = 0;
  return clock.map((pair) => {
    while ((known[next]?.actor ?? pair.actor) < pair.actor) next++;
    const same = known[next];
    return same?.actor === pair.actor && same.counter === pair.counter && same.timeMs === pair.timeMs ? same : pair;
  });
}

function minted(view: KeyView, event: EventOf<'VersionMinted'>, { recent }: RequestsView, most: number): KeyView {
  const { dot, value, request, at, writtenMs } = event;
  const context = sharing(event.context, view.holders.get(event.node as NodeId)?.clock);
  const clock = sharing(event.clock, context);
  const id = versionId(dot);
  const seen = view.seen + 1;
  const version: VersionNode = {
    id,
    label: `D${seen}`,
    dot,
    context,
    clock,
    value,
    parents: parentsOf(id, context, view.versions.values()),
    mintedAt: at,
    writtenMs,
    coordinator: event.node as NodeId,
    request,
    client: recent.get(request)?.client,
  };
  const versions = new Map(view.versions);
  keepAtMost(versions, view.holders, most - 1);
  versions.set(id, version);
  return { ...view, seen, versions };
}

function stored(view: KeyView, event: EventOf<'VersionStored'>, most: number): KeyView {
  const holds = event.siblings.map((sibling) => versionId(sibling.dot));
  const known = withUnminted(view, event, { holds }, most);
  const [other] = known.holders.values();
  const holder: HolderView = {
    clock: sharing(event.clock, other?.clock),
    holds,
    falseSiblings: falseSiblings(holds, known.versions),
    hasValue: event.siblings.some((sibling) => sibling.value !== undefined),
    cause: event.cause,
    since: event.at,
  };
  return { ...known, holders: new Map(known.holders).set(event.node as NodeId, holder) };
}

// A disk may hold versions from before the trace, or of a load that is only counted. They push out what nobody holds. Where more
// is held than any key keeps, only mints enter: what is unknown there was pushed out.
function withUnminted(view: KeyView, event: EventOf<'VersionStored'>, holding: Holding, most: number): KeyView {
  const unknown = event.siblings.filter((sibling) => !view.versions.has(versionId(sibling.dot)));
  if (unknown.length === 0) return view;
  const holders = new Map<NodeId, Holding>(view.holders).set(event.node as NodeId, holding);
  const held = heldBy(holders).size;
  if (held > MAX_VERSIONS) return view;
  const versions = new Map(view.versions);
  let seen = view.seen;
  for (const sibling of unknown) {
    seen++;
    const version = unmintedVersion(sibling, event, `D${seen}`);
    versions.set(version.id, version);
  }
  keepAtMost(versions, holders, Math.max(most, held));
  const touched = [...versions.values()].some((version) => unknown.some((one) => covers(version.context, one.dot)));
  return { ...view, seen, versions: touched ? relinked(versions) : versions };
}

function forget(state: VersionsState, node: NodeId): void {
  for (const key of state.keys()) drop(state, key, node);
}

/** The node has no copy of the key any more. */
function drop(state: VersionsState, key: string, node: NodeId): void {
  const view = state.get(key);
  if (view === undefined || !view.holders.has(node)) return;
  const holders = new Map(view.holders);
  holders.delete(node);
  state.set(key, { ...view, holders });
}
