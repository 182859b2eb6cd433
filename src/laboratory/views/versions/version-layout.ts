// Places a key's latest versions on a grid, like a commit graph: descendants in later ranks, and concurrent versions on
// separate tracks. The available space limits the number of versions shown.
import type { VersionNode } from '#simulator/trace/views/views.ts';

export interface GraphNode {
  readonly id: string;
  readonly parents: readonly string[];
}

export interface Cell {
  readonly rank: number;
  /** The position perpendicular to the time axis. Fractional if the version is centred between tracks. */
  readonly track: number;
}

export interface VersionLayout extends Room {
  readonly cells: ReadonlyMap<string, Cell>;
}

/**
 * Assigns each graph node a rank (generation) and a track. The nodes in `aligned` share a rank, as do the parents of a
 * merge. Parents that are not in
 * `nodes` are ignored. An edge that spans several ranks reserves its child's track in each of them.
 */
export function layoutGraph(nodes: readonly GraphNode[], aligned: ReadonlySet<string>): VersionLayout {
  const rankOf = ranksOf(nodes, aligned);
  const cells = new Map<string, Cell>();
  const taken: Set<number>[] = [];
  const crossed = new Set<number>();
  for (const { id, parents } of nodes.toSorted((a, b) => (rankOf.get(a.id) ?? 0) - (rankOf.get(b.id) ?? 0))) {
    const rank = rankOf.get(id) ?? 0;
    const placed = parents.flatMap((parent) => cells.get(parent) ?? []);
    const from = Math.min(rank, ...placed.map((parent) => parent.rank + 1));
    const way = Array.from({ length: rank - from + 1 }, (_, i) => from + i);
    const isTrackFree = (track: number) => way.every((each) => taken[each]?.has(track) !== true);
    let track = placed.map((parent) => parent.track).find(isTrackFree) ?? 0;
    while (!isTrackFree(track)) track++;
    for (const each of way) {
      taken[each] = (taken[each] ?? new Set<number>()).add(track);
      if (way.length > 1) crossed.add(each);
    }
    cells.set(id, { rank, track });
  }
  const tracks = Math.max(0, ...[...cells.values()].map(({ track }) => track + 1));
  for (const [id, { rank }] of cells)
    if (taken[rank]?.size === 1 && !crossed.has(rank)) cells.set(id, { rank, track: (tracks - 1) / 2 });
  return { ranks: taken.length, tracks, cells };
}

function ranksOf(nodes: readonly GraphNode[], aligned: ReadonlySet<string>): ReadonlyMap<string, number> {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const longestPaths = (least: (id: string) => number) => {
    const ranks = new Map<string, number>();
    const computeRank = (id: string): number => {
      const known = ranks.get(id);
      const node = byId.get(id);
      if (known !== undefined || node === undefined) return known ?? -1;
      ranks.set(id, 0); // stops the recursion if the parents inferred from clocks form a cycle
      const rank = node.parents.reduce((most, parent) => Math.max(most, computeRank(parent) + 1), least(id));
      ranks.set(id, rank);
      return rank;
    };
    for (const { id } of nodes) computeRank(id);
    return ranks;
  };
  const natural = longestPaths(() => 0);

  // Siblings keep their common rank once a version has replaced them, so that none of them moves.
  const merges = nodes.filter(({ parents }) => parents.length > 1).map(({ parents }) => parents);
  const least = new Map<string, number>();
  for (const group of [...merges, [...aligned]]) {
    const last = Math.max(0, ...group.map((id) => natural.get(id) ?? 0));
    const hasEarlierChild = (id: string) =>
      nodes.some((child) => child.parents.includes(id) && (natural.get(child.id) ?? 0) <= last);
    for (const id of group) if (!hasEarlierChild(id)) least.set(id, last);
  }
  return longestPaths((id) => least.get(id) ?? 0);
}

export interface Room {
  readonly ranks: number;
  readonly tracks: number;
}

/** The id of the extra box, drawn after the siblings, that shows their merge. */
export const MERGE = 'merge';

export interface ShownGraph extends VersionLayout {
  /** Oldest first. */
  readonly versions: readonly VersionNode[];
  /** The versions, and the merge box if there are siblings. */
  readonly nodes: readonly GraphNode[];
}

/** The most versions that the graph shows, however much space there is. */
export const MAX_VERSIONS = 40;

/** Places the latest versions in a plain grid with `tracks` per row, and no edges. */
export function tileVersions(all: readonly VersionNode[], tracks: number): ShownGraph {
  const versions = all.slice(-MAX_VERSIONS);
  const cells = new Map(versions.map(({ id }, i) => [id, { rank: Math.floor(i / tracks), track: i % tracks }]));
  const ranks = Math.ceil(versions.length / tracks);
  return { ranks, tracks: Math.min(tracks, versions.length), cells, versions, nodes: [] };
}

/**
 * Shows the `pinned` versions, as many siblings as there are tracks, and then the latest other versions that fit.
 * REQUIRES: `all` is oldest first.
 */
export function layoutVersionsThatFit(
  all: readonly VersionNode[],
  siblings: readonly VersionNode[],
  pinned: readonly VersionNode[],
  room: Room,
  hasMergeBox = true,
): ShownGraph {
  const current = new Set(siblings.map(({ id }) => id));
  const newestFirst = all.toReversed();
  const chosen = new Set(pinned);
  let spare = room.tracks - pinned.filter(({ id }) => current.has(id)).length;
  for (const version of newestFirst)
    if (current.has(version.id) && !chosen.has(version) && spare-- > 0) chosen.add(version);
  const layOut = (): ShownGraph => {
    const versions = all.filter((version) => chosen.has(version));
    const ids = new Set(versions.map(({ id }) => id));
    const nodes = versions.map(({ id, parents }) => ({ id, parents: parents.filter((parent) => ids.has(parent)) }));
    const merged = [...ids].filter((id) => current.has(id));
    if (hasMergeBox && siblings.length > 1) nodes.push({ id: MERGE, parents: merged });
    return { ...layoutGraph(nodes, new Set(merged)), versions, nodes };
  };
  let shown = layOut();
  const most = { ranks: Math.max(room.ranks, shown.ranks), tracks: Math.max(room.tracks, shown.tracks) };
  for (const version of newestFirst) {
    if (chosen.size >= MAX_VERSIONS) break;
    if (chosen.has(version) || current.has(version.id)) continue;
    chosen.add(version);
    const larger = layOut();
    if (larger.ranks > most.ranks || larger.tracks > most.tracks) break;
    shown = larger;
  }
  return shown;
}
