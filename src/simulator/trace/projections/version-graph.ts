// The version graph of one key: ancestry queries and eviction.
import { type NodeId, nodeId } from '#base/ids.ts';
import { counterOf, covers, versionId } from '../events/causality';
import type { Clock, Dot, LabEvent, SiblingSummary } from '../events/event';
import { descendsFrom } from '../facts/overwrite';
import { nameNewVersion } from '../text/version-names';
import type { HolderView, VersionNode } from '../views/views';

export const MAX_VERSIONS = 200;
const MIN_VERSIONS = 10;
const TOTAL_VERSION_BUDGET = 10_000;

/** Versions retained per key. The limit shrinks as the number of keys grows, to bound total memory. */
export const maxVersionsPerKey = (keys: number): number =>
  Math.max(MIN_VERSIONS, Math.min(MAX_VERSIONS, Math.floor(TOTAL_VERSION_BUDGET / keys)));

/** Returns the direct parents of version `id`: the newest versions that its `context` covers. */
export function parentsOf(id: string, context: Clock, versions: Iterable<VersionNode>): readonly string[] {
  let maximal: VersionNode[] = [];
  for (const version of versions) {
    if (version.id === id || !covers(context, version.dot)) continue;
    if (maximal.some((one) => descendsFrom(one, version))) continue;
    maximal = maximal.filter((one) => !descendsFrom(version, one));
    maximal.push(version);
  }
  return maximal.map((version) => version.id);
}

/** Returns the siblings that are really ancestors of another sibling, as happens after clock truncation (rule 14). */
export function findFalseSiblings(
  held: readonly string[],
  versions: ReadonlyMap<string, VersionNode>,
): readonly string[] {
  if (held.length < 2) return [];
  const ancestors = ancestorsOf(held, versions);
  return held.filter((id) => ancestors.has(id));
}

/** Returns the lowest common ancestors of all `sides`. A side is one version id, or the ids of already merged ones. */
export function commonAncestors(
  sides: readonly (readonly string[])[],
  versions: ReadonlyMap<string, VersionNode>,
): readonly string[] {
  const [first = new Set<string>(), ...others] = sides.map((ids) => ancestorsOf(ids, versions));
  const common = [...first].filter((id) => others.every((ancestors) => ancestors.has(id)));
  const older = ancestorsOf(common, versions);
  return common.filter((id) => !older.has(id));
}

/** Returns the version from which all the siblings forked. Undefined if some of them have a later ancestor. */
export function forkOf(ids: readonly string[], versions: ReadonlyMap<string, VersionNode>): VersionNode | undefined {
  const ancestors = ids.slice(1).map((id, i) => commonAncestors([ids.slice(0, i + 1), [id]], versions));
  const [fork] = ancestors.flat();
  const isOnlyFork = ancestors.every((found) => found.length === 1 && found[0] === fork);
  return fork !== undefined && isOnlyFork ? versions.get(fork) : undefined;
}

function ancestorsOf(ids: readonly string[], versions: ReadonlyMap<string, VersionNode>): ReadonlySet<string> {
  const open = ids.flatMap((id) => versions.get(id)?.parents ?? []);
  const ancestors = new Set<string>();
  for (let id = open.pop(); id !== undefined; id = open.pop()) {
    if (ancestors.has(id)) continue;
    ancestors.add(id);
    open.push(...(versions.get(id)?.parents ?? []));
  }
  return ancestors;
}

/** Recomputes all parents after an older version is discovered. */
export function relinkParents(versions: ReadonlyMap<string, VersionNode>): Map<string, VersionNode> {
  const all = [...versions.values()];
  return new Map(
    all.map((version) => [
      version.id,
      { ...version, parents: version.overwrote ?? parentsOf(version.id, version.context, all) },
    ]),
  );
}

export type Holding = Pick<HolderView, 'holds'>;

export const heldVersionIds = (holders: ReadonlyMap<NodeId, Holding>): ReadonlySet<string> =>
  new Set([...holders.values()].flatMap(({ holds }) => holds));

/** Evicts versions until `limit` remain. Versions that no node holds go first, oldest first. */
export function evictVersionsOverLimit(
  versions: Map<string, VersionNode>,
  holders: ReadonlyMap<NodeId, Holding>,
  limit: number,
): void {
  const above = versions.size - limit;
  if (above <= 0) return;
  const held = heldVersionIds(holders);
  const ids = [...versions.keys()];
  const byNeed = [...ids.filter((id) => !held.has(id)), ...ids.filter((id) => held.has(id))];
  for (const id of byNeed.slice(0, above)) versions.delete(id);
}

/**
 * Builds a graph node for a version whose creation is not in the trace. Its causal context is unknown, so this assumes
 * the largest possible one: everything in the stored clock except the stored siblings.
 */
export function buildUntracedVersion(
  sibling: SiblingSummary,
  stored: Pick<Extract<LabEvent, { readonly kind: 'VersionStored' }>, 'clock' | 'siblings' | 'at'>,
  label: string,
  earlier: Iterable<VersionNode>,
): VersionNode {
  const context = contextExcluding(
    stored.clock,
    stored.siblings.map((one) => one.dot),
  );
  return {
    id: versionId(sibling.dot),
    label,
    name: nameNewVersion({ label, value: sibling.value }, earlier),
    dot: sibling.dot,
    context,
    clock: withDot(context, sibling.dot, stored.clock),
    value: sibling.value,
    parents: [],
    mintedAt: stored.at,
    writtenMs: undefined,
    coordinator: nodeOfActor(sibling.dot.actor),
    request: undefined,
    client: undefined,
  };
}

// Returns a clock that covers none of `dots`, by lowering each actor's counter to just below that actor's lowest dot.
function contextExcluding(clock: Clock, dots: readonly Dot[]): Clock {
  return clock
    .map((pair) => {
      const beside = dots.filter((dot) => dot.actor === pair.actor).map((dot) => dot.counter - 1);
      return { ...pair, counter: Math.min(pair.counter, ...beside) };
    })
    .filter((pair) => pair.counter > 0);
}

function withDot(context: Clock, dot: Dot, known: Clock): Clock {
  const timeMs = known.find((pair) => pair.actor === dot.actor)?.timeMs ?? 0;
  const counter = Math.max(counterOf(context, dot.actor), dot.counter);
  const others = context.filter((pair) => pair.actor !== dot.actor);
  return [...others, { actor: dot.actor, counter, timeMs }].sort((a, b) => (a.actor < b.actor ? -1 : 1));
}

// An actor id is a node name plus an optional suffix: `n1~2` after a disk loss, `n1+1` as a fallback.
const nodeOfActor = (actor: string): NodeId => nodeId(/^[A-Za-z0-9_-]+/.exec(actor)?.[0] ?? actor);
