// Placement `consistent-hash`: one token per node, hashed from its `tokenSeed`. Ranges are uneven and ignore capacity,
// which is why Dynamo uses virtual nodes (DeCandia et al., SOSP 2007, section 4.2).
import { utf8 } from '#base/bytes.ts';
import type { RingMember } from './configuration';
import { murmur3Token } from './murmur3';
import { type Placement, sortTokens } from './placement';

export const consistentHashPlacement = (nodes: readonly RingMember[]): Placement => ({
  tokens: sortTokens(nodes.map(({ id, tokenSeed }) => ({ token: murmur3Token(utf8(tokenSeed)), node: id }))),
  placeOf: (token) => token,
});
