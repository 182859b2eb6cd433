// Summarises a key across the cluster: its current versions and where they are stored.
import type { NodeId } from '../../base/ids';
import type { Dot, Settings } from '../../trace/events/event';
import type { ClusterView, HintView, KeyView, VersionNode } from '../../trace/views/views';

export interface KeySummary {
  readonly key: KeyView | undefined;
  /** Stored versions that no other supersedes. With last-write-wins or `cp` consistency, only the winner. */
  readonly siblings: readonly VersionNode[];
  /** With last-write-wins or `cp` consistency: stored versions that the winner will replace when it reaches them. */
  readonly losing: readonly VersionNode[];
  /** The nodes that store the key, e.g. `on n2 n4 · hint on n1`. */
  readonly where: string;
  readonly hints: readonly HintView[];
}

/** Summarises the key's replicas and hints, counting only nodes for which `includes` returns true. */
export function summarizeKey(view: ClusterView, keyName: string, includes = (_: NodeId) => true): KeySummary {
  const key = view.versions.get(keyName);
  const hints: HintView[] = [];
  for (const hint of view.hints.held.values()) if (hint.key === keyName && includes(hint.holder)) hints.push(hint);
  const nodes = key === undefined ? [] : [...key.holders.keys()].filter(includes);
  const shown = nodes.length > 6 ? `${nodes.slice(0, 6).join(' ')} and ${nodes.length - 6} more` : nodes.join(' ');
  const holders = [...new Set(hints.map((hint) => hint.holder))];
  const where = [
    ...(nodes.length === 0 ? [] : [`on ${shown}`]),
    ...(holders.length === 0 ? [] : [`hint on ${holders.join(' ')}`]),
  ].join(' · ');
  const held = key === undefined ? [] : heldVersions(key, nodes, hints);
  const concurrent = currentVersions(held);
  const winner = winningVersion(held, concurrent, view.cluster.settings);
  if (winner === undefined) return { key, siblings: concurrent, losing: [], where, hints };
  return { key, siblings: [winner], losing: concurrent.filter((one) => one !== winner), where, hints };
}

export interface ReplicaStatus {
  /**
   * `current`: the replica holds the only current version. `sibling`: it holds at least one of several. `stale`: it
   * holds no current version, but another node does. `empty`: no node holds the key.
   */
  readonly status: 'current' | 'sibling' | 'stale' | 'empty';
  /** Ids of the versions in the node's replica, excluding hints. */
  readonly holds: readonly string[];
  /** Ids of the current versions that the replica does not have. */
  readonly lacks: readonly string[];
}

/** Compares one node's replica with the key's current versions. REQUIRES: `summary` covers the whole cluster. */
export function replicaStatus({ key, siblings }: KeySummary, node: NodeId): ReplicaStatus {
  const holds = key?.holders.get(node)?.holds ?? [];
  const held = new Set(holds);
  const lacks = siblings.flatMap(({ id }) => (held.has(id) ? [] : id));
  if (siblings.length === 0) return { status: 'empty', holds, lacks };
  if (lacks.length === siblings.length) return { status: 'stale', holds, lacks };
  return { status: siblings.length > 1 ? 'sibling' : 'current', holds, lacks };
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

/** Compares as the nodes do: by timestamp, then actor name, then counter. */
export function isWrittenLater(one: VersionNode, other: VersionNode): boolean {
  const [a, b] = [one.writtenMs ?? 0, other.writtenMs ?? 0];
  if (a !== b) return a > b;
  return one.dot.actor === other.dot.actor ? one.dot.counter > other.dot.counter : one.dot.actor > other.dot.actor;
}

function heldVersions(key: KeyView, nodes: readonly NodeId[], hints: readonly HintView[]): readonly VersionNode[] {
  const ids = new Set([
    ...nodes.flatMap((node) => key.holders.get(node)?.holds ?? []),
    ...hints.flatMap((hint) => hint.holds),
  ]);
  return [...ids].flatMap((id) => key.versions.get(id) ?? []);
}

/** Returns the versions that are not superseded: those whose dot is not covered by any version's causal context. */
function currentVersions(versions: readonly VersionNode[]): readonly VersionNode[] {
  const seen = new Map<string, number>();
  for (const { context } of versions)
    for (const { actor, counter } of context) seen.set(actor, Math.max(counter, seen.get(actor) ?? 0));
  return versions.filter(({ dot }) => dot.counter > (seen.get(dot.actor) ?? 0));
}

/** Returns version labels such as `D3 D4` in creation order. A version that the view no longer has shows its id. */
export function versionLabelsText(key: KeyView, ids: readonly string[]): string {
  if (ids.length === 0) return 'nothing';
  const versionNumber = (id: string) => Number(key.versions.get(id)?.label.slice(1) ?? 0);
  return [...ids]
    .sort((a, b) => versionNumber(a) - versionNumber(b))
    .map((id) => key.versions.get(id)?.label ?? id)
    .join(' ');
}
