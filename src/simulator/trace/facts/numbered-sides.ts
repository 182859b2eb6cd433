// Gives each side of a partition a number that it keeps while nodes change sides.

import type { NodeId } from '#base/ids.ts';
import type { FactView, LinksView } from '../views/views';
import { partitionStart, sidesOf } from './partition';

interface NumberedSide {
  readonly number: number;
  readonly nodes: readonly NodeId[];
}

export interface Partition {
  /** In the order of their numbers. Empty if the cuts leave the cluster connected. */
  readonly sides: readonly NumberedSide[];
  /** When the last side was cut off. A node that changes sides does not begin another partition. */
  readonly since: number;
}

type PartitionView = FactView & { readonly links: LinksView & { readonly earlier?: Partition | undefined } };

/** A side has the number of the earlier side that it resembles most, or else the lowest free one. */
export function partitionOf(nodes: readonly NodeId[], view: PartitionView): Partition {
  const present = sidesOf(nodes, view);
  const { earlier = { sides: [], since: 0 } } = view.links;
  const matches = present
    .flatMap((side) => earlier.sides.map((old) => ({ side, number: old.number, share: sharedPart(side, old.nodes) })))
    .filter(({ share }) => share > 0)
    .sort((a, b) => b.share - a.share);

  const byNumber = new Map<number, readonly NodeId[]>();
  const unnumbered = new Set(present);
  for (const { side, number } of matches)
    if (!byNumber.has(number) && unnumbered.delete(side)) byNumber.set(number, side);

  let free = 0;
  for (const side of unnumbered) {
    while (byNumber.has(free)) free++;
    byNumber.set(free, side);
  }

  const isContinued = present.length > 0 && present.length <= earlier.sides.length;
  return {
    sides: [...byNumber].map(([number, side]) => ({ number, nodes: side })).sort((a, b) => a.number - b.number),
    // Computed on demand, because a large cluster can have a million cuts.
    get since() {
      return isContinued ? earlier.since : partitionStart(view, present);
    },
  };
}

/** The Jaccard index of two sets of nodes. */
function sharedPart(one: readonly NodeId[], other: readonly NodeId[]): number {
  const shared = one.filter((node) => other.includes(node)).length;
  return shared / (one.length + other.length - shared);
}
