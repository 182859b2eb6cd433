// Computes which token ranges a ring change moves, and between which nodes (rule 5). `modulo` placement moves nearly
// every key; the other placements move about 1/nodes of the keys.
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { Ring } from './ring';

export interface Gain {
  /** The share of the token space gained, 0 to 1. */
  readonly share: number;
  /** The number of ranges gained (remainders for `modulo`). */
  readonly ranges: number;
  /** The distinct previous preference lists of the gained ranges. */
  readonly from: readonly (readonly NodeId[])[];
}

export interface Moves {
  /** The share of the token space whose first replica changes. */
  readonly ownedShare: number;
  /** Share of the token space whose preference list has a new node. */
  readonly share: number;
  /** The largest number of new owners that any one range gets. */
  readonly maxNewOwners: number;
  /** The gain of each node that receives ranges, in the order of the new ring's `nodes`. */
  readonly gains: ReadonlyMap<NodeId, Gain>;
}

const known = new WeakMap<Ring, WeakMap<Ring, Moves>>();

/** Returns the data movement from one ring to another, for replication factor `n`. Cached per pair of rings. */
export function movesBetween(before: Ring, after: Ring, n: number): Moves {
  const ofBefore = getOrInsert(known, before, () => new WeakMap());
  return getOrInsert(ofBefore, after, () => computeMoves(before, after, n));
}

interface GainSoFar {
  share: number;
  ranges: number;
  readonly from: Map<string, readonly NodeId[]>;
}

function computeMoves(before: Ring, after: Ring, n: number): Moves {
  const gains = new Map<NodeId, GainSoFar>(after.nodes.map((node) => [node, { share: 0, ranges: 0, from: new Map() }]));
  let ownedShare = 0;
  let share = 0;
  let maxNewOwners = 0;
  for (const { token, weight } of segmentsOf(before, after)) {
    const had = before.preference(token, n);
    const has = after.preference(token, n);
    if (had[0] !== has[0]) ownedShare += weight;
    const newOwners = has.filter((node) => !had.includes(node));
    if (newOwners.length > 0) share += weight;
    maxNewOwners = Math.max(maxNewOwners, newOwners.length);
    for (const node of newOwners) {
      const gain = gains.get(node) as GainSoFar;
      gain.share += weight;
      gain.ranges += 1;
      gain.from.set([...had].sort().join(' '), had);
    }
  }
  const some = [...gains].filter(([, { ranges }]) => ranges > 0);
  return {
    ownedShare,
    share,
    maxNewOwners,
    gains: new Map(some.map(([node, gain]) => [node, { ...gain, from: [...gain.from.values()] }])),
  };
}

// Splits the token space at the boundaries of both rings. Yields one token from each segment, and the segment's share.
function* segmentsOf(before: Ring, after: Ring): Iterable<{ readonly token: bigint; readonly weight: number }> {
  if (before.slotOf !== undefined) {
    const remainders = leastCommonMultiple(before.tokens.length, after.tokens.length);
    for (let i = 0; i < remainders; i++) yield { token: BigInt(i), weight: 1 / remainders };
    return;
  }
  const ends = [...new Set([...before.tokens, ...after.tokens].map(({ token }) => token))];
  ends.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  let previous = ends.at(-1) ?? 0n;
  for (const token of ends) {
    const width = ends.length === 1 ? 1 : Number(BigInt.asUintN(64, token - previous)) / 2 ** 64;
    yield { token, weight: width };
    previous = token;
  }
}

const greatestCommonDivisor = (a: number, b: number): number => (b === 0 ? a : greatestCommonDivisor(b, a % b));
const leastCommonMultiple = (a: number, b: number): number => (a / greatestCommonDivisor(a, b)) * b;
