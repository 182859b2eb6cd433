// Explains a range's preference list by following the ring clockwise, token by token (rules 3, 4, 17).
import type { NodeId } from '#base/ids.ts';
import { isSloppy } from '#store/protocol/quorum-kind.ts';
import { membersAfter, type RingChange } from '#store/protocol/ring/configuration.ts';
import { planTargets } from '#store/protocol/ring/preference.ts';
import { racksOf } from '#store/protocol/ring/racks.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { Settings } from '#store/protocol/settings.ts';

/** A node whose token is skipped when the preference list is built. */
export interface SkippedNode {
  readonly node: NodeId;
  /** The node that is already a replica: the skipped node itself, or another node in its rack. */
  readonly hasCopy: NodeId;
  readonly rack: string | undefined;
}

export interface Ownership {
  /** The token that ends the range, which is the next one clockwise. */
  readonly nextToken: bigint;
  /** Zero-based index of the range, out of `ranges`. */
  readonly range: number;
  readonly ranges: number;
  /** The preference list; the first is the owner. */
  readonly owners: readonly NodeId[];
  /** The nodes skipped before the last replica. With fewer racks than replicas, some of them still become replicas. */
  readonly passedOver: readonly SkippedNode[];
  /** Owners that are down, each with its fallback. */
  readonly absent: readonly { readonly node: NodeId; readonly fallback: NodeId | undefined }[];
}

/** Explains which nodes replicate a range. `range` is its index in the ring after `changes` are applied. */
export function ownershipOf(
  settings: Settings,
  changes: readonly RingChange[],
  range: number,
  isUp: (node: NodeId) => boolean,
): Ownership {
  const ring = sharedRing(settings, changes);
  const { tokens } = ring;
  const end = tokens[range];
  if (end === undefined) throw new Error(`broken invariant: the ring has no range ${range}`);
  const walk = ring.homeReplicasOf(range, ring.nodes.length);
  const owners = walk.slice(0, settings.n);
  const { skipped } = planTargets(walk, settings.n, isUp, isSloppy(settings), ring.datacenters);
  const clockwise = tokens.map((_, i) => (tokens[(range + i) % tokens.length] ?? end).node);
  const racks = racksOf(membersAfter(settings.nodes, changes));
  const groups: [dc: string | undefined, replicas: number][] =
    settings.replicasPerDc === undefined ? [[undefined, settings.n]] : Object.entries(settings.replicasPerDc);
  return {
    nextToken: end.token,
    range,
    ranges: tokens.length,
    owners,
    passedOver: groups.flatMap(([dc, replicas]) =>
      findSkippedNodes(
        clockwise.filter((node) => ring.datacenters.get(node) === dc),
        replicas,
        racks,
      ),
    ),
    absent: skipped,
  };
}

function findSkippedNodes(
  tokenOwners: readonly NodeId[],
  replicaCount: number,
  racks: ReadonlyMap<NodeId, string>,
): readonly SkippedNode[] {
  const failureDomains = new Set(tokenOwners.map((node) => (racks.has(node) ? `rack ${racks.get(node)}` : node))).size;
  const taken: NodeId[] = [];
  const passed = new Map<NodeId, SkippedNode>();
  for (const node of tokenOwners) {
    if (taken.length === Math.min(replicaCount, failureDomains)) break;
    const rack = racks.get(node);
    const hasCopy = taken.find((other) => other === node || (rack !== undefined && racks.get(other) === rack));
    if (hasCopy === undefined) taken.push(node);
    else if (!passed.has(node)) passed.set(node, { node, hasCopy, rack: hasCopy === node ? undefined : rack });
  }
  return [...passed.values()];
}
