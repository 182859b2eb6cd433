// A short swarm. To debug seed 17, run `npm run swarm -- --seeds 17..17 --operations 100`, then `--minimise 17`.
// @module-tag long

import { describe, expect, it } from 'vitest';
import { nodeId } from '../base/ids';
import { sweep } from '../base/testing/sweep';
import { foldOf } from '../trace/testing/plain-view';
import { generatePlan } from './generate-plan';
import type { Plan } from './plan';
import { runPlan } from './run-plan';
import { runSeed } from './run-seed';
import { SCENARIO_NAMES } from './scenarios';

const OPERATIONS = 100;
const SEEDS = sweep({ whole: 40, sample: 8 });

describe('the swarm: all guarantees hold under random settings, workloads and faults', () => {
  it.each(SEEDS)('seed %i', (seed) => {
    expect(runSeed(seed, { operations: OPERATIONS }).findings).toEqual([]);
  });

  it.each(sweep({ whole: 20, sample: 4 }))('seed %i with per-request quorums and datacenters', (seed) => {
    expect(runSeed(seed, { operations: OPERATIONS, quorums: true }).findings).toEqual([]);
  });

  describe.each(SCENARIO_NAMES)('scenario %s', (scenario) => {
    it.each(sweep({ whole: 4, sample: 1 }))('seed %i', (seed) => {
      expect(runSeed(seed, { operations: OPERATIONS, scenario }).findings).toEqual([]);
    });
  });

  it('rule 23: all nodes mark a dead node down, even if some did so before its last heartbeat, seed 1153', () => {
    expect(runSeed(1153, { operations: OPERATIONS, scenario: 'dead-contact' }).findings).toEqual([]);
  });

  it('rule 28: data streamed before a change was suspended does not outlive its tombstone, seed 3100154', () => {
    expect(runSeed(3100154, { operations: 60 }).findings).toEqual([]);
  });

  it('rule 28: a resurrection is reported although the key was purged twice before the restart, seed 4300306', () => {
    expect(runSeed(4300306, { operations: 60, scenario: 'long-absence' }).findings).toEqual([]);
  });

  it('rule 28: with grace-only, a wiped register replica may keep a handed-off deleted value, seed 5301399', () => {
    expect(runSeed(5301399, { operations: 60, scenario: 'forgotten-ring' }).findings).toEqual([]);
  });

  it('rule 33: a claimant resumes although it promised its vote to a candidate that has left, seed 5306282', () => {
    expect(runSeed(5306282, { operations: 60, scenario: 'slow-links' }).findings).toEqual([]);
  });

  it('rule 33: a joining node that was marked down is up when its suspended change resumes, seed 5105961', () => {
    const outcome = runPlan(generatePlan(5105961, { operations: 60 }));
    expect(outcome.findings).toEqual([]);
    expect(foldOf(outcome.events).membership.get(nodeId('n1'))?.get(nodeId('n6'))?.status).toBe('up');
  });

  it('rule 30: a cluster settles although its anti-entropy rounds always overlap, seed 3203944', () => {
    expect(runSeed(3203944, { operations: 60, quorums: true }).findings).toEqual([]);
  });

  it('rule 28: with grace-only, a register replica that missed a delete may keep the value, seed 300321', () => {
    expect(runSeed(300321, { operations: 60, scenario: 'long-absence' }).findings).toEqual([]);
  });

  it('rule 28: a new owner that inherited a purge record may drop a handed-off value, seed 300387', () => {
    expect(runSeed(300387, { operations: 60, scenario: 'long-absence' }).findings).toEqual([]);
  });

  it('rule 33: a new owner that was skipped while down can still be replaced after it returns, seed 500057', () => {
    expect(runSeed(500057, { operations: 60, quorums: true }).findings).toEqual([]);
  });

  it('rule 33: two dead nodes that inherit ranges from each other can be removed, seed 601464', () => {
    expect(runSeed(601464, { operations: 60, scenario: 'dead-nodes' }).findings).toEqual([]);
  });

  it('rule 28: a resurrected value may be a sibling of a later write by the node that purged its tombstone', () => {
    const config = { consistency: 'ap', conflicts: 'siblings', versioning: 'dotted', clockLimit: 100 } as const;
    expect(runSeed(941, { operations: 120, config }).findings).toEqual([]);
  });

  it.each([3193, 3805, 4499])('rule 28: a deleted value may be a sibling of a later put, seed %i', (seed) => {
    expect(runSeed(seed, { operations: 300 }).findings).toEqual([]);
  });

  it.each([20246, 20703])('rules 15, 37: a node detects its truncated log, seed %i', (seed) => {
    expect(runSeed(seed, { operations: 300 }).findings).toEqual([]);
  });

  it.each([
    [3971, 'rule 33: a candidate does not restart its election while waiting for distant voters'],
    [4823, 'rule 33: a candidate does not restart its election while waiting for distant voters'],
    [4049, 'rule 33: candidates in different datacenters back off until one wins'],
    [8162, 'rule 33: voters start a new election if their candidate has been replaced'],
  ])('seed %i with datacenters and quorums, %s', (seed) => {
    expect(runSeed(seed, { operations: 300, quorums: true }).findings).toEqual([]);
  });

  it('rule 28: a leaving node does not purge a tombstone before its handoff, seed 4269', () => {
    expect(runSeed(4269, { operations: 300, quorums: true }).findings).toEqual([]);
  });

  it('produces identical events for the same seed', () => {
    const plan = generatePlan(5, { operations: OPERATIONS });
    const copy = JSON.parse(JSON.stringify(plan)) as Plan;
    expect(JSON.stringify(runPlan(copy).events)).toBe(JSON.stringify(runPlan(plan).events));
  });
});
