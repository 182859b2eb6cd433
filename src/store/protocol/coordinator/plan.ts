// Chooses the nodes that a request contacts, based on this node's membership view.

import type { NodeId } from '#base/ids.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import type { Core } from '../core';
import { datacenterOf, isInLocalDatacenter } from '../membership/current-ring';
import { isFencedOff, isHealthy } from '../membership/health';
import { isSloppy, isStrict } from '../quorum-kind';
import { countsOnlyHomeReplicas, type RequestQuorum } from '../quorum-levels';
import { countReachable, newOwnerTargets, planAllHealthy, planTargets, type RequestPlan } from '../ring/preference';
import { chooseReachable, isResponder, isSearching, searchIfManySuspected } from './fallback-search';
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
  const searching = isSearching(core);
  return planTargets(
    searching ? withRespondersFirst(core, ring.walk(token)) : ring.walk(token),
    settings.n,
    (node) => isHealthy(core, node) || (searching && isResponder(core, node)),
    isSloppy(settings),
    ring.datacenters,
    next === undefined ? undefined : { preference: next, mustAgree: isStrict(settings) },
  );
}

/** Reorders the fallbacks of an extended preference list: this node, the nodes that answered its search, the rest. */
function withRespondersFirst(core: Core, walk: readonly NodeId[]): readonly NodeId[] {
  const { n } = core.settings;
  const fallbacks = walk.slice(n);
  const own = fallbacks.filter((node) => node === core.self);
  const responders = fallbacks.filter((node) => isResponder(core, node));

  return [...new Set([...walk.slice(0, n), ...own, ...responders, ...fallbacks])];
}

/**
 * Adds suspected fallbacks to a plan that has too few healthy nodes for its quorum. A node that suspects most of the
 * cluster gets little gossip, so it may well suspect the few peers that it can reach (rule 48).
 */
export function withLastResorts(
  core: Core,
  key: string,
  plan: RequestPlan,
  needed: number,
  quorum: RequestQuorum | undefined,
): RequestPlan {
  if (plan.skipped.every(({ fallback }) => fallback !== undefined) || core.overrides?.plan !== undefined) return plan;
  if (countReachable(plan) >= needed && unreachableQuorumReason(core, plan, quorum) === undefined) return plan;

  searchIfManySuspected(core, 0);
  if (!isSearching(core)) return plan;

  const fallbacks = core.ring.walk(core.ring.tokenOf(key)).slice(core.settings.n);
  const targets = [...plan.targets];
  const skipped = plan.skipped.map((replica) => {
    if (replica.fallback !== undefined) return replica;

    const dc = datacenterOf(core, replica.node);
    const unused = fallbacks.filter(
      (node) => datacenterOf(core, node) === dc && !targets.some((target) => target.node === node),
    );
    const fallback = chooseReachable(core, dc, unused, true);
    if (fallback !== undefined) targets.push({ node: fallback, standsInFor: replica.node });
    return { ...replica, fallback };
  });

  return { ...plan, targets, skipped };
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
