// The interface of a placement strategy: its ranges, their owners and the position of a key's token.
import type { NodeId } from '#base/ids.ts';

export interface RingToken {
  /** A signed 64-bit token. `node` owns the range (previous token, this token]. */
  readonly token: bigint;
  readonly node: NodeId;
}

export interface Placement {
  /** The ring's tokens in ascending order; every node has at least one. */
  readonly tokens: readonly RingToken[];
  /** Maps a key's token to a ring position. This is the identity function except for `modulo`. */
  placeOf(token: bigint): bigint;
  /** `modulo` only: returns a token's slot, which is the index of its range in `tokens`. */
  readonly slotOf?: (token: bigint) => number;
}

/** Repeats each node once per unit of capacity (rule 6). */
export const capacityUnits = (
  nodes: readonly { readonly id: NodeId; readonly capacity: number }[],
): readonly NodeId[] => nodes.flatMap(({ id, capacity }) => Array.from({ length: capacity }, () => id));

/** Sorts tokens into ring order. Ties are broken by node name, so that all nodes agree. */
export const sortTokens = (tokens: readonly RingToken[]): readonly RingToken[] =>
  [...tokens].sort((a, b) => (a.token < b.token ? -1 : a.token > b.token ? 1 : a.node < b.node ? -1 : 1));

const ALL_TOKENS = 1n << 64n;
const LOWEST_TOKEN = -(1n << 63n);

/** Returns the first token of range `index`, when the token space is cut into `count` equal ranges (± one token). */
export const equalRangeStart = (index: number, count: number): bigint =>
  LOWEST_TOKEN + (BigInt(index) * ALL_TOKENS) / BigInt(count);

/** Splits the token space into equal ranges, one for each owner, in order. */
export const equalRanges = (owners: readonly NodeId[]): readonly RingToken[] =>
  owners.map((node, i) => ({ token: equalRangeStart(i + 1, owners.length) - 1n, node }));
