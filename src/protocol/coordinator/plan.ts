// Chooses the nodes that a request contacts, based on this node's membership view.

import type { NodeId } from '../../base/ids';
import { type Reason, reasonFor } from '../../base/reasons';
import type { Core } from '../core';
import { datacenterOf, isInLocalDatacenter } from '../membership/current-ring';
import { isFencedOff, isHealthy } from '../membership/health';
import { isSloppy, isStrict } from '../quorum-kind';
import { countsOnlyHomeReplicas, type RequestQuorum } from '../quorum-levels';
import { newOwnerTargets, planAllHealthy, planTargets, type RequestPlan } from '../ring/preference';
import { type KeyCondition, unmetConditions } from './quorum-conditions';

export function planRequest(core: Core, key: string): RequestPlan {
  const { ring, nextRing, settings } = core;
  const custom = nextRing === undefined ? core.overrides?.plan?.(key) : undefined;
  if (custom !== undefined) return custom;
  const token = ring.tokenOf(key);
  const homeReplicas = ring.preference(token, settings.n);
  if (nextRing === undefined && homeReplicas.every((node) => isHealthy(core, node)))
    return planAllHealthy(homeReplicas);
  const next = nextRing?.preference(token, settings.n);
  return planTargets(
    ring.walk(token),
    settings.n,
    (node) => isHealthy(core, node),
    isSloppy(settings),
    ring.datacenters,
    next === undefined ? undefined : { preference: next, mustAgree: isStrict(settings) },
  );
}

/** The maximum number of nodes that an `all` read contacts, taken from the start of the extended preference list. */
const MAX_READ_ALL_TARGETS = 64;

/**
 * Plans a read of every node that may have the key, healthy or not: the home replicas and the fallbacks that may hold
 * hints. Every response counts towards R.
 */
export function planReadAll({ ring, settings }: Core, key: string): RequestPlan {
  const walk = ring.walk(ring.tokenOf(key));
  const contacted = walk.slice(0, isSloppy(settings) ? MAX_READ_ALL_TARGETS : settings.n);
  return {
    preference: walk.slice(0, settings.n),
    targets: contacted.map((node) => ({ node, standsInFor: undefined })),
    newOwners: [],
    quorums: [contacted],
    skipped: [],
    all: true,
  };
}

/** Returns each condition of a per-request quorum together with the replicas in the plan that can satisfy it. */
export const conditionsWithEligibleReplicas = (
  core: Core,
  plan: RequestPlan,
  { conditions }: RequestQuorum,
): KeyCondition[] =>
  conditions.map((condition) => {
    const { option, dc } = condition;
    // The PR option counts only home replicas, but an `all` read also has fallbacks in `plan.quorums`.
    const lists = plan.all && countsOnlyHomeReplicas(option) ? [plan.preference] : plan.quorums;
    const eligible = lists.map((list) => list.filter((node) => dc === undefined || datacenterOf(core, node) === dc));
    return { ...condition, eligible };
  });

/** Returns why the planned nodes cannot satisfy `quorum`. Returns undefined if they can, or if `quorum` is unset. */
export function unreachableQuorumReason(
  core: Core,
  plan: RequestPlan,
  quorum: RequestQuorum | undefined,
): Reason | undefined {
  if (quorum === undefined) return undefined;
  const unmet = unmetConditions(conditionsWithEligibleReplicas(core, plan, quorum), [
    ...plan.targets,
    ...newOwnerTargets(plan),
  ]);
  return unmet.length === 0 ? undefined : reasonFor('unavailable-quorum', unmet);
}

/**
 * True if the node may coordinate the write. An abandoned `cp` node may not, because its peers ignore it (rule 33). A
 * `local_quorum` write must stay in this datacenter (rule 44).
 */
export function mayCoordinate(core: Core, node: NodeId, quorum: RequestQuorum | undefined): boolean {
  if (isFencedOff(core, node)) return false;
  if (quorum === undefined || isInLocalDatacenter(core, node)) return true;

  return !quorum.conditions.some(({ option, level }) => option === 'w' && level === 'local_quorum');
}
