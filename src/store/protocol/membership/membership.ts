// The member list and gossip topology. Nodes in one thread share this object if they have the same ring.
import type { NodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { type Ring, tokenOf } from '../ring/ring';

export interface Membership {
  /** The members of the current ring, followed by joining nodes. */
  readonly nodes: readonly NodeId[];
  /**
   * The members sorted by name hash; `places` has their indexes. In a large cluster, a member's successors on this
   * circle monitor its heartbeats (rule 22).
   */
  readonly circle: readonly NodeId[];
  readonly places: ReadonlyMap<NodeId, number>;
  /**
   * In a large cluster, a node's gossip partners are at these offsets from it in `circle`. Having few offsets limits
   * the number of links in use. All nodes share them, so every node receives gossip from the same number of peers.
   */
  readonly strides: readonly number[];
}

const STRIDES = 16;

const known = new WeakMap<Ring, { readonly next: Ring | undefined; readonly membership: Membership }>();

/** Returns the combined membership of `ring` and `next`, the new ring of a pending change. The result is cached. */
export function membershipOf(ring: Ring, next: Ring | undefined): Membership {
  const last = known.get(ring);
  if (last !== undefined && last.next === next) return last.membership;
  const nodes = next === undefined ? ring.nodes : [...new Set([...ring.nodes, ...next.nodes])];
  const hashed = nodes.map((node) => ({ node, hash: tokenOf(node) }));
  const circle = hashed.sort((a, b) => (a.hash < b.hash ? -1 : a.hash > b.hash ? 1 : 0)).map(({ node }) => node);
  const random = randomStream(nodes.length, 'strides');
  const membership = {
    nodes,
    circle,
    places: new Map(circle.map((node, place) => [node, place])),
    strides: Array.from({ length: STRIDES }, () => random.integer(1, Math.max(1, nodes.length - 1))),
  };
  known.set(ring, { next, membership });
  return membership;
}
