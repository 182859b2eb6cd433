// Builds the rings and cluster settings that problems share.
import { pick, type RandomStream } from '#base/random.ts';
import type { TokenRange } from '#store/protocol/ring/chosen-tokens.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import type { RingKey, RingNode } from './form-fields';
import type { RingFigure } from './problem';

export const SMALL_RANGE: TokenRange = [0, 63];
export const KEY_NAMES = ['lamp', 'pen', 'mug', 'sofa', 'tea', 'map', 'ink', 'rug'] as const;

/** Without these, only a problem's own requests move data. */
export const NO_REPAIR = { hintedHandoff: false, readRepair: false, antiEntropy: false } as const;

export const CLOCKWISE_RULE =
  'A key belongs to the first token at or after its hash, clockwise, and the ring wraps around.';

export const letters = (count: number): string[] => [...'ABCDEFGHIJKL'.slice(0, count)];

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

export interface RingNumbers {
  readonly range: TokenRange;
  readonly nodes: readonly RingNode[];
  readonly keys: readonly RingKey[];
  readonly n: number;
}

/** Returns up to 16 distinct numbers of `SMALL_RANGE` in random order, far enough apart to label. */
export const spacedTokens = (random: RandomStream, count: number): number[] =>
  random.sample(upTo(16), count).map((slot) => 4 * slot + random.integer(0, 1));

/** Takes `tokensEach` numbers from `free` for each node. */
export const takeNodes = (free: number[], count: number, tokensEach: number): RingNode[] =>
  letters(count).map((id) => ({ id, tokens: free.splice(0, tokensEach).sort((a, b) => a - b) }));

export const randomKey = (random: RandomStream, token: number): RingKey => ({ name: pick(random, KEY_NAMES), token });

export const ringConfig = ({ range, nodes, keys, n }: RingNumbers): SettingsInput => ({
  ...NO_REPAIR,
  nodes: [...nodes],
  tokenRange: range,
  keyTokens: Object.fromEntries(keys.map(({ name, token }) => [name, token])),
  n,
  r: 1,
  w: n,
});

export const ringFigure = ({ range, nodes, keys }: RingNumbers): RingFigure => ({
  kind: 'ring',
  range,
  keys,
  tokens: nodes
    .flatMap(({ id, tokens }) => tokens.map((token) => ({ node: id, token })))
    .sort((a, b) => a.token - b.token),
});

/** Returns the ring's tokens in the order in which a clockwise search from `start` meets them. */
export const clockwiseFrom = ({ tokens }: RingFigure, start: number): RingFigure['tokens'] => [
  ...tokens.filter(({ token }) => token >= start),
  ...tokens.filter(({ token }) => token < start),
];
