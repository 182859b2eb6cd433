// Checks that a failing plan is reduced to its essential steps and still fails in the same way.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { generatePlan } from './generate-plan';
import { minimise } from './minimise';
import type { Plan } from './plan';
import { checkPlan } from './run-seed';

/** True if the plan produces a stale read. `ap` allows stale reads (rule 17), so they can stand in for a bug. */
const isStale = (plan: Plan): boolean => checkPlan(plan).staleReads > 0;

const draw = (seed: number): Plan =>
  generatePlan(seed, {
    operations: 60,
    config: { consistency: 'ap', conflicts: 'siblings', versioning: 'dotted', nodes: 4, n: 3, r: 1, w: 1 },
  });

describe('minimise', () => {
  it('reduces a plan with a stale read to a few steps and mostly default settings', () => {
    const plan = draw(1);
    expect(isStale(plan)).toBe(true);
    const smallest = minimise(plan, { fails: isStale, shouldContinue: () => true });
    expect(isStale(smallest)).toBe(true);
    expect(smallest.steps.length).toBeLessThanOrEqual(4);
    expect(plan.steps.length).toBeGreaterThan(20 * smallest.steps.length);
    expect(Object.keys(smallest.config).length).toBeLessThan(Object.keys(plan.config).length / 2);
    expect(smallest.healAt).toBeLessThan(plan.healAt);
  });

  it('stops early when `shouldContinue` returns false, and returns a smaller plan that still fails', () => {
    const plan = draw(1);
    const next = minimise(plan, { fails: isStale, shouldContinue: () => false });
    expect(next.steps.length).toBeLessThan(plan.steps.length);
    expect(isStale(next)).toBe(true);
  });
});
