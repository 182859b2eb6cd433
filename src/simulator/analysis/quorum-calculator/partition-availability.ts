// Predicts which groups of nodes (sides) a partition creates, and which keys each side can read and write.

import { connectedGroups, groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { type Ring, rangeShares } from '#store/protocol/ring/ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { type Faults, type PredictedOutcome, RequestModel } from './request-model';

export interface Availability {
  /** Whether the request succeeds through all, some or none of this side's nodes. */
  readonly through: 'all' | 'some' | 'none';
  /** A representative outcome: a failing one if there is any. */
  readonly answer: PredictedOutcome;
}

/** Keys with the same availability on this side. */
export interface KeyGroup {
  /** How many of the keys' N replicas are on this side. */
  readonly replicasHere: number;
  readonly put: Availability;
  readonly get: Availability;
  /** Fraction of the hash space, 0 to 1. */
  readonly share: number;
  /** The caller's keys that fall into this group. */
  readonly keys: readonly string[];
}

export interface Side {
  readonly nodes: readonly NodeId[];
  /** Sorted by `replicasHere`, descending. */
  readonly groups: readonly KeyGroup[];
}

export interface AvailabilityPrediction {
  /** Largest first, excluding nodes that are down. */
  readonly sides: readonly Side[];
  /** The fraction of keys that more than one side can write. These keys may have siblings afterwards. */
  readonly writtenApart: number;
}

export function predictAvailability(
  settings: Settings,
  ring: Ring,
  faults: Faults,
  keys: readonly string[],
): AvailabilityPrediction {
  const model = new RequestModel(settings, ring.nodes, faults, ring.datacenters);
  const live = ring.nodes.filter((node) => !faults.down.has(node));
  const sides = connectedGroups(live, (a, b) => model.areConnected(a, b)).sort((a, b) => b.length - a.length);
  const isClean = sides.every((side) =>
    side.every((node) => live.every((other) => model.canReceive(node, other) === side.includes(other))),
  );

  const keysOf = groupBy(keys, (key) => ring.arcOf(ring.tokenOf(key)));
  const results = sides.map((nodes) => ({ nodes, groups: new Map<string, KeyGroup>() }));
  let writtenApart = 0;
  for (const [range, share] of rangeShares(ring).entries()) {
    const walk = ring.homeReplicasOf(range, ring.nodes.length);
    let writers = 0;
    for (const { nodes, groups } of results) {
      const through = isClean ? nodes.slice(0, 1) : nodes; // in a clean partition, one node represents its side
      const put = availabilityOf(through.map((via) => model.put(via, walk)));
      const get = availabilityOf(through.map((via) => model.get(via, walk)));
      const replicasHere = walk.slice(0, settings.n).filter((node) => nodes.includes(node)).length;
      if (put.through !== 'none') writers++;

      const name = `${replicasHere} ${put.through} ${get.through}`;
      const known = groups.get(name);
      groups.set(name, {
        ...(known ?? { replicasHere, put, get }),
        share: (known?.share ?? 0) + share,
        keys: [...(known?.keys ?? []), ...(keysOf.get(range) ?? [])],
      });
    }
    if (writers > 1) writtenApart += share;
  }

  return {
    sides: results.map(({ nodes, groups }) => ({
      nodes,
      groups: [...groups.values()].sort((a, b) => b.replicasHere - a.replicasHere),
    })),
    writtenApart,
  };
}

function availabilityOf(outcomes: readonly PredictedOutcome[]): Availability {
  const failing = outcomes.find(({ ok }) => !ok);
  const working = outcomes.find(({ ok }) => ok);
  const through = failing === undefined ? 'all' : working === undefined ? 'none' : 'some';
  return { through, answer: (failing ?? working) as PredictedOutcome };
}
