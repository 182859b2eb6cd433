// A hypothetical cluster for comparing placement strategies, built from an initial state and a list of changes.
import { type NodeId, nodeId } from '#base/ids.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import type { NodeSettings } from '#store/protocol/settings.ts';

interface GivenNode {
  readonly id: string;
  readonly capacity?: number;
}

export interface PlacementStart {
  /** The number of nodes, or their names and capacities. */
  readonly nodes?: number | readonly GivenNode[];
  readonly tokensPerNode?: number;
  readonly partitions?: number;
  /** The number of keys to generate, or the keys themselves. */
  readonly keys?: number | readonly string[];
}

export type PlacementStep =
  /** Without an `id`, the new node gets the next free name. */
  | { readonly do: 'add'; readonly id?: string; readonly capacity?: number }
  | { readonly do: 'remove'; readonly node: string }
  /** Replaces the node with one of a different capacity. */
  | { readonly do: 'weigh'; readonly node: string; readonly capacity: number }
  | { readonly do: 'tokens'; readonly perNode: number }
  | { readonly do: 'partitions'; readonly count: number };

/** More nodes would be indistinguishable in the ring diagram. */
export const MAX_HYPOTHETICAL_NODES = 32;
export const MAX_PLACED_KEYS = 2000;

export interface HypotheticalCluster {
  readonly first: readonly NodeSettings[];
  readonly changes: readonly RingChange[];
  readonly members: readonly NodeSettings[];
  /** Includes nodes that have left, because a node's index here determines its colour. */
  readonly everyNode: readonly NodeId[];
  readonly tokensPerNode: number;
  readonly partitions: number;
}

export function buildHypotheticalCluster(start: PlacementStart, steps: readonly PlacementStep[]): HypotheticalCluster {
  const { nodes = 5, tokensPerNode = 16, partitions = 64 } = start;
  const given: readonly GivenNode[] =
    typeof nodes === 'number' ? Array.from({ length: nodes }, (_, i) => ({ id: `n${i + 1}` })) : nodes;
  const first = given.slice(0, MAX_HYPOTHETICAL_NODES).map(({ id, capacity }) => newMember(id, capacity));
  const everyNode = first.map(({ id }) => id);
  const cluster = { first, changes: [], members: first, everyNode, tokensPerNode, partitions };
  return withEnoughRanges(steps.reduce(applyClusterChange, cluster));
}

/** Doubles `partitions` until there is at least one range per unit of node capacity, as the store requires. */
function withEnoughRanges(cluster: HypotheticalCluster): HypotheticalCluster {
  const capacity = cluster.members.reduce((sum, node) => sum + node.capacity, 0);
  let { partitions } = cluster;
  while (partitions < capacity) partitions *= 2;
  return { ...cluster, partitions };
}

const newMember = (id: string, capacity = 1): NodeSettings => ({ id: nodeId(id), capacity, rack: undefined });

function applyClusterChange(cluster: HypotheticalCluster, step: PlacementStep): HypotheticalCluster {
  const { changes, members, everyNode } = cluster;
  switch (step.do) {
    case 'add': {
      const newcomer = newMember(step.id ?? nextNodeName(everyNode), step.capacity);
      return {
        ...cluster,
        changes: [...changes, { kind: 'add', member: newcomer }],
        members: [...members, newcomer],
        everyNode: [...everyNode, newcomer.id],
      };
    }
    case 'remove':
      return {
        ...cluster,
        changes: [...changes, { kind: 'remove', node: nodeId(step.node) }],
        members: members.filter(({ id }) => id !== step.node),
      };
    case 'weigh': {
      const changed = newMember(step.node, step.capacity);
      return {
        ...cluster,
        changes: [...changes, { kind: 'replace', node: changed.id, member: changed }],
        members: members.map((one) => (one.id === changed.id ? changed : one)),
      };
    }
    case 'tokens':
      return { ...cluster, tokensPerNode: step.perNode };
    case 'partitions':
      return { ...cluster, partitions: step.count };
  }
}

function nextNodeName(everyNode: readonly string[]): string {
  let number = everyNode.length + 1;
  while (everyNode.includes(`n${number}`)) number++;
  return `n${number}`;
}
