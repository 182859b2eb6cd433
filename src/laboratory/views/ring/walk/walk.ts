// A key's clockwise walk: the tokens from its hash to its last replica or fallback, and why some are skipped (rule 4).
import type { NodeId } from '#base/ids.ts';
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import { angleOf, TURN } from '../../picture/geometry/ring-geometry';

/** What a walk needs of a ring. A problem's ring has no cluster behind it. */
export type TokenRing = Pick<Ring, 'tokens' | 'nodes' | 'datacenters'>;

export interface WalkStep {
  readonly node: NodeId;
  readonly token: bigint;
  /** The token's angle on the ring. It is never less than the key's, so it can exceed 2π. */
  readonly angle: number;
  readonly kind: 'replica' | 'fallback' | 'skipped';
  /** The position among the replicas and fallbacks, from 1. With racks, it may differ from the clockwise order. */
  readonly rank?: number;
  /** Why the token is skipped, if placement is the reason. */
  readonly reason?: 'again' | 'rack' | 'datacenter';
}

/** A point of the ring, such as a key's hash. */
export interface Place {
  /** Its angle on a ring that is drawn to scale. */
  readonly start: number;
  /** The index of the first token at or after it. */
  readonly first: number;
}

export const placeOfToken = (ring: Ring, token: bigint): Place => ({
  start: angleOf(ring.placeOf(token)),
  first: ring.arcOf(token),
});

export interface Walk extends Place {
  /** One step for each token, from the first on. */
  readonly steps: readonly WalkStep[];
}

export interface WalkTargets {
  readonly replicas: readonly NodeId[];
  readonly fallbacks: readonly NodeId[];
  /** Whether each datacenter has its own number of replicas (rule 41). */
  readonly isPerDatacenter?: boolean | undefined;
}

export function walkOf(ring: TokenRing, { start, first }: Place, targets: WalkTargets): Walk {
  const { replicas, fallbacks, isPerDatacenter } = targets;
  const { tokens, datacenters } = ring;
  // A node that has left the ring can still hold a hint.
  const order = [...replicas, ...fallbacks.filter((node) => ring.nodes.includes(node))];
  const missing = new Set(order);

  const reasonToSkip = (node: NodeId): Pick<WalkStep, 'reason'> => {
    if (order.includes(node)) return { reason: 'again' };

    const wanted = replicas.filter((replica) => missing.has(replica));
    if (wanted.length === 0) return {};
    const isDatacenterWanted = wanted.some((replica) => datacenters.get(replica) === datacenters.get(node));
    return { reason: isPerDatacenter && !isDatacenterWanted ? 'datacenter' : 'rack' };
  };

  const steps: WalkStep[] = [];
  for (const { token, node } of [...tokens.slice(first), ...tokens.slice(0, first)]) {
    if (missing.size === 0) break;

    const step = { node, token, angle: start + angleAfter(start, token) };
    const rank = order.indexOf(node) + 1;
    if (missing.delete(node)) steps.push({ ...step, kind: rank > replicas.length ? 'fallback' : 'replica', rank });
    else steps.push({ ...step, kind: 'skipped', ...reasonToSkip(node) });
  }
  return { start, first, steps };
}

/** How far a token is clockwise from an angle. */
export const angleAfter = (start: number, token: bigint): number => (angleOf(token) - start + TURN) % TURN;
