// What each node stores for a key, which of those versions are current, and which replicas are stale.

import type { NodeId } from '#base/ids.ts';
import { covers, versionId } from '../events/causality';
import type { Dot, Settings } from '../events/event';
import type { ClusterView, FactView, HintView, KeyView, ReplicaView, RequestView, VersionNode } from '../views/views';
import { isGone } from './faults';

export interface KeyState {
  readonly key: KeyView | undefined;
  /** Stored versions that no other supersedes. With last-write-wins or `cp` consistency, only the winner. */
  readonly siblings: readonly VersionNode[];
  /** With last-write-wins or `cp` consistency: stored versions that the winner will replace when it reaches them. */
  readonly losing: readonly VersionNode[];
  /** The nodes that have a replica of the key. */
  readonly nodes: readonly NodeId[];
  readonly hints: readonly HintView[];
}

/**
 * Compares the key's replicas and hints on the nodes for which `includes` returns true: by default, all but those that
 * are down and removed. `allHints` must contain the key's hints.
 */
export function keyStateOf(
  view: FactView,
  name: string,
  includes = (node: NodeId) => !isGone(view, node),
  allHints: Iterable<HintView> = view.hints.held.values(),
): KeyState {
  const key = view.versions.get(name);
  const hints: HintView[] = [];
  for (const hint of allHints) if (hint.key === name && includes(hint.holder)) hints.push(hint);
  if (key === undefined) return { key, siblings: [], losing: [], nodes: [], hints };
  const { settings } = view.cluster;
  const nodes = [...key.holders.keys()].filter(includes);
  const copies = [...nodes.map((node) => key.holders.get(node)?.holds ?? []), ...hints.map(({ holds }) => holds)];
  const ids = new Set(copies.flat());
  const purged = [...key.versions.values()].filter(({ purge }) => purge !== undefined);
  const confirmed = purged.filter(({ purge }) => purge?.because === 'confirmed');
  const stored = [...ids]
    .flatMap((id) => key.versions.get(id) ?? [])
    .filter((version) => !confirmed.some((tombstone) => staysDeleted(key, version, tombstone, settings)));
  const held = settings?.conflicts === 'last-write-wins' ? withoutPurged(stored) : stored;
  const concurrent = withoutAncestors(held);
  const winner = winningVersion(held, concurrent, settings);
  if (winner === undefined) {
    const siblings = concurrent.filter((version) => !isCoveredAfterPurge(version, purged, concurrent, copies));
    return { key, siblings, losing: [], nodes, hints };
  }

  const losing = concurrent.filter((one) => one !== winner && one.replacedBy === undefined);
  return { key, siblings: [winner], losing, nodes, hints };
}

/**
 * A coordinator that has purged a tombstone goes on with a higher counter (rule 15). The clock of its next write thus
 * covers its own deleted versions, and a merge drops them although no writer's context has them.
 */
function isCoveredAfterPurge(
  { id, dot }: VersionNode,
  tombstones: readonly VersionNode[],
  others: readonly VersionNode[],
  copies: readonly (readonly string[])[],
): boolean {
  if (!tombstones.some(({ clock }) => covers(clock, dot))) return false;

  const later = others.filter((other) => other.dot.actor === dot.actor && other.dot.counter > dot.counter);
  return copies.some((holds) => !holds.includes(id) && later.some((other) => holds.includes(other.id)));
}

/** Under last-write-wins, a copy of a purged tombstone loses to every version that it did not delete (rule 28). */
function withoutPurged(versions: readonly VersionNode[]): readonly VersionNode[] {
  const others = versions.filter(({ purge }) => purge?.because !== 'confirmed');
  return others.length > 0 ? others : versions;
}

/** Whether `version` was written after the purge of `tombstone`, and no replica that missed the purge discarded it. */
const outlivesPurge = (version: VersionNode, { id, purge }: VersionNode): boolean =>
  purge?.because === 'confirmed' &&
  purge.at < version.mintedAt &&
  (version.overruled === undefined || versionId(version.overruled.winner.dot) !== id);

/**
 * After a confirmed purge, the replicas reject the deleted versions that an old disk brings back (rule 28). Such a
 * version counts as stored only if a replica has accepted it since.
 */
function staysDeleted(
  key: KeyView,
  version: VersionNode,
  tombstone: VersionNode,
  settings: Settings | undefined,
): boolean {
  const purgedAt = tombstone.purge?.at ?? 0;
  if (version.value === undefined && settings?.conflicts !== 'last-write-wins') return false;
  if (version.request !== undefined && version.mintedAt > purgedAt) return false;
  if (!(outranks(tombstone, version, settings) ?? covers(tombstone.context, version.dot))) return false;
  return ![...key.holders.values()].some(
    ({ holds, cause, since }) => since > purgedAt && cause !== 'recovered' && holds.includes(version.id),
  );
}

export interface ReplicaStatus {
  /**
   * `current`: the replica holds the only current version. `sibling`: it holds at least one of several. `losing`: no
   * write has seen its version, but a timestamp or `cp` counter ranks it lower. `stale`: it holds only superseded
   * versions, or none. `empty`: no node holds the key, or its tombstone is being purged.
   */
  readonly status: 'current' | 'sibling' | 'losing' | 'stale' | 'empty';
  /** Ids of the versions that the node holds. */
  readonly holds: readonly string[];
  /** Ids of the current versions that it does not have. */
  readonly lacks: readonly string[];
}

/** Compares one node's replica, without its hints, with the current versions. REQUIRES: `state` covers all nodes. */
export const replicaStatus = (state: KeyState, node: NodeId): ReplicaStatus =>
  statusOf(state, state.key?.holders.get(node)?.holds ?? []);

export const LAG_TEXTS = { stale: 'is stale', losing: 'has a losing version', sibling: 'lacks a sibling' } as const;

/** Words the status of a replica that is known to lack a write. It counts as stale if the trace does not show more. */
export function lagText(view: FactView, key: string, node: NodeId): string {
  const { status } = replicaStatus(keyStateOf(view, key), node);
  return LAG_TEXTS[status === 'losing' || status === 'sibling' ? status : 'stale'];
}

/** Whether the node lacks versions, and all of them are still on their way there. One missed write makes this false. */
export function awaitsWrite(view: FactView, state: KeyState, node: NodeId): boolean {
  const versionsOf = (ids: readonly string[]) => ids.flatMap((id) => state.key?.versions.get(id) ?? []);
  const { holds, lacks } = replicaStatus(state, node);
  const held = versionsOf(holds);
  const isMissing = ({ id, dot, purge }: VersionNode) =>
    purge === undefined && !held.some((own) => own.id === id || covers(own.context, dot));

  const missing = new Set(versionsOf(lacks));
  for (const version of missing) {
    if (!isBeingWritten(view, version, node)) return false;
    for (const parent of versionsOf(version.parents).filter(isMissing)) missing.add(parent);
  }
  return missing.size > 0;
}

/** Whether the write that created the version has not given up on the node. */
function isBeingWritten(view: FactView, { request }: VersionNode, node: NodeId): boolean {
  const write = request === undefined ? undefined : view.requests.recent.get(request);
  if (write === undefined || write.closedAt !== undefined) return false;

  const replica = write.replicas.find((each) => each.node === node);
  return replica === undefined ? write.targets.some((target) => target.node === node) : replica.state === 'waiting';
}

/** Whether a load that is not fully traced may have changed the key's replicas. */
export const hasUntracedLoad = ({ cluster }: FactView, key: string): boolean =>
  cluster.untracedPrefixes.some((prefix) => key.startsWith(prefix));

/** Like `replicaStatus`, for what the node would respond to a read: its replica merged with its hints. */
export function responseStatus(view: FactView, name: string, node: NodeId): ReplicaStatus {
  const state = keyStateOf(view, name);
  const own = state.hints.filter(({ holder }) => holder === node);
  if (own.length === 0) return replicaStatus(state, node);
  const merged = keyStateOf(view, name, (each) => each === node, own).siblings;
  return statusOf(
    state,
    merged.map(({ id }) => id),
  );
}

function statusOf({ siblings, losing }: KeyState, holds: readonly string[]): ReplicaStatus {
  if (siblings.length === 0 || (holds.length === 0 && siblings.every(({ purge }) => purge !== undefined)))
    return { status: 'empty', holds, lacks: [] };
  const held = new Set(holds);
  const lacks = siblings.flatMap(({ id }) => (held.has(id) ? [] : id));
  if (lacks.length === siblings.length)
    return { status: losing.some(({ id }) => held.has(id)) ? 'losing' : 'stale', holds, lacks };
  return { status: siblings.length > 1 ? 'sibling' : 'current', holds, lacks };
}

/** Whether `one` wins a merge with `other`. Undefined if the mode keeps siblings, or the trace lacks a timestamp. */
export function outranks(one: VersionNode, other: VersionNode, settings: Settings | undefined): boolean | undefined {
  if (settings?.consistency === 'cp') return one.id !== other.id && compareCpVersions(one.dot, other.dot) > 0;
  const hasTimestamps = one.writtenMs !== undefined && other.writtenMs !== undefined;
  if (settings?.conflicts !== 'last-write-wins' || !hasTimestamps) return undefined;
  return outlivesPurge(one, other) || (isWrittenLater(one, other) && !outlivesPurge(other, one));
}

/** Returns the one version that replicas converge on, in the modes that keep no siblings. */
function winningVersion(
  held: readonly VersionNode[],
  concurrent: readonly VersionNode[],
  settings: Settings | undefined,
) {
  if (settings?.consistency === 'cp') return concurrent.toSorted((a, b) => compareCpVersions(a.dot, b.dot)).at(-1);
  if (settings?.conflicts !== 'last-write-wins') return undefined;
  return lastWriteWinsWinner(held) ?? lastWriteWinsWinner(concurrent);
}

/** Orders versions as `cp` does: by counter, then by actor name (rule 18). */
export const compareCpVersions = (a: Dot, b: Dot): number => a.counter - b.counter || (a.actor < b.actor ? -1 : 1);

/** Returns the last-write-wins winner, or undefined if the trace lacks a timestamp needed to decide. */
function lastWriteWinsWinner(versions: readonly VersionNode[]): VersionNode | undefined {
  if (versions.length > 1 && versions.some(({ writtenMs }) => writtenMs === undefined)) return undefined;
  return versions.reduce<VersionNode | undefined>(
    (latest, one) => (latest === undefined || isWrittenLater(one, latest) ? one : latest),
    undefined,
  );
}

type Timestamped = Pick<VersionNode, 'dot' | 'writtenMs'>;

/** Compares as the nodes do: by timestamp, then actor name, then counter. */
export function isWrittenLater(one: Timestamped, other: Timestamped): boolean {
  const a = one.writtenMs ?? 0;
  const b = other.writtenMs ?? 0;
  if (a !== b) return a > b;
  return one.dot.actor === other.dot.actor ? one.dot.counter > other.dot.counter : one.dot.actor > other.dot.actor;
}

/** Returns the versions that are not superseded: those whose dot is not covered by any version's causal context. */
function withoutAncestors(versions: readonly VersionNode[]): readonly VersionNode[] {
  const seen = new Map<string, number>();
  for (const { context } of versions)
    for (const { actor, counter } of context) seen.set(actor, Math.max(counter, seen.get(actor) ?? 0));
  return versions.filter(({ dot }) => dot.counter > (seen.get(dot.actor) ?? 0));
}

/** Whether the replica's response arrived before the client got its own. */
export const answeredInTime = ({ answeredAt, startedAt }: RequestView, { state, ms }: ReplicaView): boolean =>
  state === 'acknowledged' && ms !== undefined && answeredAt !== undefined && ms <= (answeredAt - startedAt) / 1000;

/** Whether a node started with keys that its events do not list. */
export const hasUnreportedKeys = ({ nodes, storage }: ClusterView): boolean =>
  [...nodes.values()].some(({ node, hasMoreKeys }) => hasMoreKeys || storage.get(node)?.imported !== undefined);
