// Replica placement across datacenters, after Cassandra's NetworkTopologyStrategy (rule 41).
import type { NodeId } from '#base/ids.ts';
import type { NodeSettings } from '../settings';
import { distinctRacksFirst } from './racks';

/** Each node's datacenter. Empty in a cluster without datacenters. */
export type Datacenters = ReadonlyMap<NodeId, string>;

export const datacentersOf = (nodes: readonly NodeSettings[]): Datacenters =>
  new Map(nodes.flatMap(({ id, dc }) => (dc === undefined ? [] : [[id, dc] as const])));

/** Returns the home replicas of all datacenters, then the remaining nodes, both in ring order. */
export function homeReplicasFirst(
  ringOrder: readonly NodeId[],
  replicasPerDc: Readonly<Record<string, number>>,
  datacenters: Datacenters,
  racks: ReadonlyMap<NodeId, string>,
): readonly NodeId[] {
  const home = new Set(
    Object.entries(replicasPerDc).flatMap(([dc, replicas]) => {
      const members = ringOrder.filter((node) => datacenters.get(node) === dc);
      return distinctRacksFirst(members, racks).slice(0, replicas);
    }),
  );
  return [...ringOrder.filter((node) => home.has(node)), ...ringOrder.filter((node) => !home.has(node))];
}
