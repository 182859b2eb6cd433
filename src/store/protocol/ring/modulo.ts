// Placement `modulo`, which consistent hashing was invented to replace: slot = unsigned token mod slots, with one slot
// per unit of capacity. To give each slot one contiguous range on the ring, tokens are repositioned: sorted by
// remainder, then by quotient. Adding a node changes nearly all remainders (Karger et al., "Consistent Hashing and
// Random Trees", STOC 1997, section 4).
import type { NodeSettings } from '../settings';
import { capacityUnits, equalRangeStart, equalRanges, type Placement } from './placement';

export function moduloPlacement(nodes: readonly NodeSettings[]): Placement {
  const slots = capacityUnits(nodes);
  const starts = Array.from({ length: slots.length + 1 }, (_, i) => equalRangeStart(i, slots.length));
  const slotOf = (token: bigint): number => Number(BigInt.asUintN(64, token) % BigInt(slots.length));
  return {
    tokens: equalRanges(slots),
    slotOf,
    placeOf(token) {
      const slot = slotOf(token);
      const start = starts[slot] ?? 0n;
      const end = (starts[slot + 1] ?? 0n) - 1n;
      const place = start + BigInt.asUintN(64, token) / BigInt(slots.length);
      return place < end ? place : end;
    },
  };
}
