// A ring with chosen numbers (rule 2), such as 0 to 63. The numbers of `tokenRange` are spread evenly over the 64-bit
// token space, so ranges, transfers and Merkle trees work as on any ring, and only the displayed tokens differ.

import type { NodeId } from '#base/ids.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { equalRangeStart, type Placement, sortTokens } from './placement';

/** The lowest and the highest number, inclusive. */
export type TokenRange = readonly [number, number];

interface Holder {
  readonly id: NodeId;
  readonly capacity: number;
  readonly tokens?: readonly number[];
}

interface TokenSettings {
  readonly placement: string;
  readonly tokenRange?: TokenRange | undefined;
}

const sizeOf = ([low, high]: TokenRange): number => high - low + 1;

/** Returns the 64-bit token of a number in the range. */
export const tokenAt = (range: TokenRange, number: number): bigint => equalRangeStart(number - range[0], sizeOf(range));

/** Returns the number at or before a 64-bit token. It inverts `tokenAt`, and maps a hash into the range. */
export const numberAt = (range: TokenRange, token: bigint): number =>
  range[0] + Number(((token + (1n << 63n) + 1n) * BigInt(sizeOf(range)) - 1n) >> 64n);

export const chosenPlacement = (members: readonly Holder[], range: TokenRange): Placement => ({
  tokens: sortTokens(
    members.flatMap(({ id, tokens = [] }) => tokens.map((number) => ({ token: tokenAt(range, number), node: id }))),
  ),
  placeOf: (token) => token,
});

/** Returns `{ tokens }` or `{}` for spreading, so that a node with hashed tokens has no such field. */
export const tokensField = <T>(tokens: T | undefined): { readonly tokens?: T } =>
  tokens === undefined ? {} : { tokens };

/**
 * Gives a node that needs tokens and has none one token per unit of capacity, each in the middle of the largest range.
 * It gets fewer if the range runs out of numbers.
 */
export function withTokens<Node extends Holder>(settings: TokenSettings, others: readonly Holder[], node: Node): Node {
  const range = settings.tokenRange;
  if (range === undefined || settings.placement === 'modulo' || node.tokens !== undefined) return node;
  const taken = others.flatMap(({ tokens = [] }) => tokens);
  const tokens: number[] = [];
  while (tokens.length < node.capacity && taken.length < sizeOf(range)) {
    const sorted = taken.toSorted((a, b) => a - b);
    const gaps = sorted.map((start, i) => ({
      start,
      width: (sorted[i + 1] ?? (sorted[0] ?? 0) + sizeOf(range)) - start,
    }));
    const [widest = { start: range[0], width: 0 }] = gaps.toSorted((a, b) => b.width - a.width);
    const token = range[0] + ((widest.start - range[0] + Math.floor(widest.width / 2)) % sizeOf(range));
    tokens.push(token);
    taken.push(token);
  }
  return { ...node, tokens };
}

/** Returns why the node's tokens are invalid beside those of the other members, or undefined if they are valid. */
export function tokenError(
  { placement, tokenRange }: TokenSettings,
  others: readonly Holder[],
  { id, tokens }: Holder,
): Reason | undefined {
  if (tokenRange === undefined || placement === 'modulo')
    return tokens === undefined ? undefined : reasonFor('tokens-unexpected', id);
  if (tokens === undefined || tokens.length === 0) return reasonFor('tokens-missing', id);
  const [low, high] = tokenRange;
  for (const [i, token] of tokens.entries()) {
    if (token < low || token > high) return reasonFor('token-out-of-range', id, token, low, high);
    const holder = tokens.indexOf(token) < i ? id : others.find((other) => other.tokens?.includes(token))?.id;
    if (holder !== undefined) return reasonFor('token-taken', id, token, holder);
  }
  return undefined;
}
