// Placement `virtual-nodes`, Dynamo's strategy 1 (DeCandia et al., SOSP 2007, sections 4.2 and 6.2). Each node has
// `tokensPerNode × capacity` tokens. The tokens are hashes of the node's name, so every node computes the same ring. A
// replacement node uses its predecessor's name.
import { utf8 } from '#base/bytes.ts';
import type { RingMember } from './configuration';
import { murmur3Token } from './murmur3';
import { type Placement, sortTokens } from './placement';

export const virtualNodesPlacement = (nodes: readonly RingMember[], tokensPerNode: number): Placement => ({
  tokens: sortTokens(
    nodes.flatMap(({ id, tokenSeed, capacity }) =>
      Array.from({ length: tokensPerNode * capacity }, (_, i) => ({
        token: murmur3Token(utf8(`${tokenSeed}#${i}`)),
        node: id,
      })),
    ),
  ),
  placeOf: (token) => token,
});
