// Placement `virtual-nodes`, Dynamo's strategy 1 (DeCandia et al., SOSP 2007, sections 4.2 and 6.2). Each node has
// `tokensPerNode × capacity` tokens. They are hashed from its name, or that of the node it replaced, so every node
// computes the same ring.
import { utf8 } from '../../base/bytes';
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
