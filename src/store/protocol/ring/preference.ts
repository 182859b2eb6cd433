// Selects a request's targets: the first N healthy nodes in the key's extended preference list. Each fallback replaces
// one skipped home replica (rules 4, 7, 17).
import type { NodeId } from '#base/ids.ts';
import type { Datacenters } from './datacenters';

/** A node to contact and, for a fallback, the home replica that it replaces. */
export interface Target {
  readonly node: NodeId;
  readonly standsInFor: NodeId | undefined;
}

export interface RequestPlan {
  /** The N home replicas, healthy or not. */
  readonly preference: readonly NodeId[];
  /** The distinct nodes to contact, home replicas first. */
  readonly targets: readonly Target[];
  /** Healthy new owners in a pending ring change. They also receive every write. */
  readonly newOwners: readonly NodeId[];
  /**
   * The replica lists that must each supply a quorum. Normally there is one: the home replicas. During a ring change, a
   * strict quorum also needs the home replicas of the new ring.
   */
  readonly quorums: readonly (readonly NodeId[])[];
  /** Unhealthy home replicas, each with its fallback if one is available. */
  readonly skipped: readonly { readonly node: NodeId; readonly fallback: NodeId | undefined }[];
  /** Set for a read that waits for every target instead of a quorum. */
  readonly all?: true;
}

/**
 * Chooses the nodes that a request contacts. Fallbacks are used only if `sloppy` is set, each from the datacenter of
 * the replica that it replaces (rule 42). `next` is the preference list after a pending ring change. REQUIRES:
 * `extendedPreference` lists every node once.
 */
export function planTargets(
  extendedPreference: readonly NodeId[],
  n: number,
  healthy: (node: NodeId) => boolean,
  sloppy: boolean,
  datacenters: Datacenters,
  next?: { readonly preference: readonly NodeId[]; readonly mustAgree: boolean },
): RequestPlan {
  const preference = extendedPreference.slice(0, n);
  const absent = preference.filter((node) => !healthy(node));
  const fallbacks = sloppy && absent.length > 0 ? extendedPreference.slice(n).filter(healthy) : [];
  const targets: Target[] = preference.filter(healthy).map((node) => ({ node, standsInFor: undefined }));
  const skipped = absent.map((node) => {
    const i = fallbacks.findIndex((fallback) => datacenters.get(fallback) === datacenters.get(node));
    return { node, fallback: i === -1 ? undefined : fallbacks.splice(i, 1)[0] };
  });
  for (const { node, fallback } of skipped) {
    if (fallback !== undefined) targets.push({ node: fallback, standsInFor: node });
  }
  const newOwners = (next?.preference ?? []).filter((node) => !preference.includes(node) && healthy(node));
  const quorums = next?.mustAgree === true ? [preference, next.preference] : [preference];
  return { preference, targets, newOwners, quorums, skipped };
}

/** Cache for `planAllHealthy`. It is keyed by object, because all keys in a range share one preference list. */
const allHealthyPlans = new WeakMap<readonly NodeId[], RequestPlan>();

/** Returns the plan for when all home replicas are healthy and no ring change is pending. */
export function planAllHealthy(preference: readonly NodeId[]): RequestPlan {
  let plan = allHealthyPlans.get(preference);
  if (plan === undefined) {
    plan = planTargets(preference, preference.length, () => true, false, new Map());
    allHealthyPlans.set(preference, plan);
  }
  return plan;
}

/** Returns the smallest number of reachable replicas in any of `plan.quorums`. Fallbacks count as reachable. */
export function countReachable(plan: RequestPlan): number {
  let fewest = Number.POSITIVE_INFINITY;
  for (const list of plan.quorums) {
    let reached = 0;
    for (const owner of list) if (isReachableInPlan(owner, plan)) reached++;
    fewest = Math.min(fewest, reached);
  }
  return fewest;
}

function isReachableInPlan(owner: NodeId, { targets, newOwners }: RequestPlan): boolean {
  for (const { node, standsInFor } of targets) if ((standsInFor ?? node) === owner) return true;
  return newOwners.includes(owner);
}

/** Returns the new owners that are not already targeted as fallbacks. */
export const newOwnerTargets = ({ newOwners, targets }: RequestPlan): Target[] =>
  newOwners
    .filter((node) => !targets.some((target) => target.node === node))
    .map((node) => ({ node, standsInFor: undefined }));
