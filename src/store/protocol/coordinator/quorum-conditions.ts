// Evaluates the conditions of a per-request quorum against the replicas that have responded (rules 38, 39, 44, 45).

import type { NodeId } from '#base/ids.ts';
import type { UnmetCondition } from '#base/reasons.ts';
import { countsOnlyHomeReplicas, type QuorumCondition } from '../quorum-levels';
import type { Target } from '../ring/preference';

/** A quorum condition, together with the replicas of one key that can satisfy it. */
export interface KeyCondition extends QuorumCondition {
  /** The replicas that can satisfy the condition, for each of the request's quorum lists. */
  readonly eligible: readonly (readonly NodeId[])[];
}

function countEligibleResponders({ option, eligible }: KeyCondition, responders: readonly Target[]): number {
  const counted = countsOnlyHomeReplicas(option)
    ? responders.filter(({ standsInFor }) => standsInFor === undefined)
    : responders;
  const owners = counted.map(({ node, standsInFor }) => standsInFor ?? node);
  return Math.min(...eligible.map((list) => list.filter((node) => owners.includes(node)).length));
}

/** Returns the minimum number of further responses needed; 0 if all conditions hold. */
export function countMissingResponses(conditions: readonly KeyCondition[], responders: readonly Target[]): number {
  let any = 0;
  let home = 0;
  for (const condition of conditions) {
    const missing = Math.max(0, condition.needed - countEligibleResponders(condition, responders));
    if (countsOnlyHomeReplicas(condition.option)) home += missing;
    else any += missing;
  }
  return Math.max(any, home);
}

export const unmetConditions = (conditions: readonly KeyCondition[], responders: readonly Target[]): UnmetCondition[] =>
  conditions.flatMap((condition) => {
    const { option, level, dc = null, needed } = condition;
    const count = countEligibleResponders(condition, responders);
    return count >= needed ? [] : { option, level, dc, isHomeOnly: countsOnlyHomeReplicas(option), count, needed };
  });
