// Compares placement strategies: assigns the same keys to nodes before and after the latest cluster change.
import type { NodeId } from '#base/ids.ts';
import { createRing, type Ring, tokenOf } from '#store/protocol/ring/ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import {
  buildHypotheticalCluster,
  type HypotheticalCluster,
  MAX_PLACED_KEYS,
  type PlacementStart,
  type PlacementStep,
} from './hypothetical-cluster';

type PlacementName = Settings['placement'];

export interface PlacedKey {
  readonly token: bigint;
  readonly owner: NodeId;
  /** True if the latest cluster change gave the key a new owner. */
  readonly moved: boolean;
}

export interface NodeLoad {
  readonly node: NodeId;
  readonly capacity: number;
  readonly keys: number;
}

export interface PlacementStats {
  readonly placement: PlacementName;
  readonly ring: Ring;
  readonly keys: readonly PlacedKey[];
  readonly moved: number;
  /** One entry per member, including members without keys. */
  readonly loads: readonly NodeLoad[];
  /** Ratio of the highest load to the mean, per unit of capacity; 0 without keys. */
  readonly peak: number;
}

export interface PlacementComparison {
  readonly cluster: HypotheticalCluster;
  readonly placements: readonly PlacementStats[];
}

const PLACEMENTS: readonly PlacementName[] = ['modulo', 'consistent-hash', 'virtual-nodes', 'equal-partitions'];
const DEFAULT_KEY_COUNT = 600;

export function comparePlacements(start: PlacementStart, steps: readonly PlacementStep[]): PlacementComparison {
  const cluster = buildHypotheticalCluster(start, steps);
  const before = buildHypotheticalCluster(start, steps.slice(0, -1));
  const tokens = sampleKeys(start).map(tokenOf);
  return { cluster, placements: PLACEMENTS.map((placement) => placementStats(placement, before, cluster, tokens)) };
}

function sampleKeys({ keys = DEFAULT_KEY_COUNT }: PlacementStart): readonly string[] {
  if (typeof keys !== 'number') return keys.slice(0, MAX_PLACED_KEYS);
  return Array.from({ length: Math.min(keys, MAX_PLACED_KEYS) }, (_, i) => `key-${i + 1}`);
}

function placementStats(
  placement: PlacementName,
  before: HypotheticalCluster,
  cluster: HypotheticalCluster,
  tokens: readonly bigint[],
): PlacementStats {
  const old = hypotheticalRing(placement, before);
  const ring = hypotheticalRing(placement, cluster);
  const counts = new Map<NodeId, number>();
  const keys = tokens.map((token) => {
    const owner = ring.ownerOf(token);
    counts.set(owner, (counts.get(owner) ?? 0) + 1);
    return { token, owner, moved: old.ownerOf(token) !== owner };
  });
  const loads = cluster.members.map(({ id, capacity }) => ({ node: id, capacity, keys: counts.get(id) ?? 0 }));
  return { placement, ring, keys, moved: keys.filter(({ moved }) => moved).length, loads, peak: peakLoadRatio(loads) };
}

const hypotheticalRing = (
  placement: PlacementName,
  { first, changes, tokensPerNode, partitions }: HypotheticalCluster,
): Ring => createRing({ nodes: first, placement, tokensPerNode, partitions }, changes);

function peakLoadRatio(loads: readonly NodeLoad[]): number {
  const keys = loads.reduce((sum, load) => sum + load.keys, 0);
  const capacity = loads.reduce((sum, load) => sum + load.capacity, 0);
  return keys === 0 ? 0 : Math.max(...loads.map((load) => load.keys / load.capacity)) / (keys / capacity);
}
