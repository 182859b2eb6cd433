// A short run of the swarm, the randomised whole-cluster test. To debug seed 17, run
// `npm run swarm -- --seeds 17..17 --operations 100`, then `--minimise 17`.
// @module-tag long

import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { sweep } from '#base/testing/sweep.ts';
import { failedRequests } from '../checks/availability/failed-requests';
import { CHECK_NAMES, checkRun } from '../checks/check-registry';
import { runFromTrace } from '../checks/trace-model/run';
import { foldOf } from '../trace/testing/plain-view';
import { checkOutcome } from './check-outcome';
import { generatePlan } from './generate-plan';
import type { Plan } from './plan';
import { runPlan } from './run-plan';
import { checkPlan, runAndReport, runSeed } from './run-seed';
import { SCENARIO_NAMES } from './scenarios';
import { savedPlan } from './testing/saved-plans';

const OPERATIONS = 100;
/** The sample is small, because mutations.test.ts runs dozens of such plans on the correct store too. */
const SEEDS = sweep({ whole: 40, sample: 4 });

describe('all guarantees hold under random settings, workloads and faults', () => {
  it.each(SEEDS)('seed %i', (seed) => {
    expect(runSeed(seed, { operations: OPERATIONS }).findings).toEqual([]);
  });

  it.each(sweep({ whole: 20, sample: 4 }))('seed %i with per-request quorums and datacenters', (seed) => {
    expect(runSeed(seed, { operations: OPERATIONS, quorums: true }).findings).toEqual([]);
  });

  it.each(sweep({ whole: 12, sample: 2 }))('seed %i with chosen tokens', (seed) => {
    expect(runSeed(seed, { operations: OPERATIONS, tokens: true }).findings).toEqual([]);
  });

  it.each(sweep({ whole: 12, sample: 2 }))('seed %i with overloaded nodes (rule 47)', (seed) => {
    expect(runSeed(seed, { operations: OPERATIONS, overload: true }).findings).toEqual([]);
  });

  describe.each(SCENARIO_NAMES)('scenario %s', (scenario) => {
    it.each(sweep({ whole: 4, sample: 1 }))('seed %i', (seed) => {
      expect(runSeed(seed, { operations: OPERATIONS, scenario }).findings).toEqual([]);
    });
  });
});

describe('the swarm reaches', () => {
  it.each([
    [
      'deletion-recalled',
      'long-absence',
      { consistency: 'ap', conflicts: 'last-write-wins', versioning: 'dotted', tombstoneReap: 'confirmed' },
    ],
    ['abandoned-node-returned', 'lost-majority', { consistency: 'cp', conflicts: 'siblings' }],
  ] as const)('%s in scenario %s', (probe, scenario, config) => {
    const { findings, probes } = runSeed(3, { operations: 20, scenario, config });
    expect(findings).toEqual([]);
    expect(probes.map(([name]) => name)).toContain(probe);
  });

  it('purge-repeated-in-rebuild without a scenario, by restoring a backup after a purge', () => {
    const { findings, probes } = runAndReport(savedPlan('seed 67'));
    expect(findings).toEqual([]);
    expect(probes.map(([name]) => name)).toContain('purge-repeated-in-rebuild');
  });
});

describe('a swarm run is checked as `--check` does', () => {
  it.each([15, 37, 96])('seed %i', (seed) => {
    const plan = generatePlan(seed, { operations: 20 });
    const outcome = runPlan(plan);
    // An exempt failure makes the verdict on availability informational, but the other requests are still checked.
    const required = checkRun(outcome.events).filter(
      ({ check, kind, examined }) => (kind === 'must' || check === 'availability') && examined > 0,
    );
    const checked = checkOutcome(plan, outcome).checked.filter((name) => CHECK_NAMES.includes(name));
    expect(checked).toEqual(required.map(({ check }) => check));
  });

  it('and `repaired-in-time` reports replicas that differ before `--check` may demand that they agree', () => {
    const plan = savedPlan('seed 96');
    const outcome = runPlan(plan);
    const last = outcome.events.findLast((event) => event.kind === 'VersionStored');
    const events = outcome.events.map((event) => (event === last ? { ...last, siblings: [], clock: [] } : event));
    const verdict = checkRun(events).find(({ check }) => check === 'convergence');
    expect(verdict).toMatchObject({ kind: 'report', ok: false });
    const { findings } = checkOutcome(plan, { ...outcome, events });
    expect(findings.map(({ check }) => check)).toContain('repaired-in-time');
  });
});

describe('regressions found by randomised testing', () => {
  const findingsOfSavedPlan = (seed: number) => checkPlan(savedPlan(`seed ${seed}`)).findings;

  it('the write-backs of other cp gets may keep a key locked until a get times out (seed 28; rule 46)', () => {
    expect(findingsOfSavedPlan(28)).toEqual([]);
  });

  it('an entry node that takes over does not wait for the slow fallback that it duplicates (seed 50088; rule 46)', () => {
    expect(findingsOfSavedPlan(50088)).toEqual([]);
  });

  it('a fallback counts as one with the late node that it replaces, if a slow link made that late (seed 7520091; rule 46)', () => {
    const { events, findings } = runPlan(savedPlan('seed 7520091'));
    const causesIn = (all: typeof events) => failedRequests(runFromTrace(all)).map(({ cause }) => cause);

    expect(findings).toEqual([]);
    expect(causesIn(events)).toEqual(['slow-or-lossy']);
    expect(causesIn(events.filter(({ kind }) => kind !== 'LinkChanged'))).toEqual(['unexplained']);
  });

  it('a replica acknowledges a delete that arrives after its purge, and stores nothing (seed 7590517; rule 28)', () => {
    const { events } = runPlan(savedPlan('seed 7590517'));
    const purge = events.findLastIndex(({ kind }) => kind === 'TombstoneReaped');
    const afterPurge = events.slice(purge);

    expect(afterPurge).toContainEqual(expect.objectContaining({ kind: 'MessageSent', type: 'AcknowledgePut' }));
    expect(afterPurge).not.toContainEqual(expect.objectContaining({ kind: 'VersionStored' }));
    expect(findingsOfSavedPlan(7590517)).toEqual([]);
  });

  it('a forwarded put that reaches a coordinator only after a purge is a new write (seed 7600716; rule 28)', () => {
    const plan = savedPlan('seed 7600716');
    const outcome = runPlan(plan);
    const purge = outcome.events.findLast(({ kind }) => kind === 'TombstoneReaped');
    const late = outcome.events.findLast((event) => event.kind === 'CoordinationStarted' && event.op === 'put');
    const failedChecks = (events: typeof outcome.events) =>
      checkOutcome(plan, { ...outcome, events }).findings.map(({ check }) => check);

    expect(late?.at).toBeGreaterThan(purge?.at as number);
    expect(failedChecks(outcome.events)).toEqual([]);
    expect(failedChecks(outcome.events.filter((event) => event !== late))).toContain('client-durability');
  });

  it('a node may use a new ring and crash before it reports that (seed 8400136; rule 46)', () => {
    const { events, findings } = runPlan(savedPlan('seed 8400136'));
    const causeWithout = (omitted?: string) =>
      failedRequests(runFromTrace(events.filter(({ kind }) => kind !== omitted))).at(-1)?.cause;

    expect(findings).toEqual([]);
    expect(causeWithout()).toBe('ring-change');
    expect(causeWithout('NodeCrashed')).toBe('unexplained');
    expect(causeWithout('RingAdopted')).toBe('unexplained');
  });

  it('all nodes mark a dead node down, even if some did so before its last heartbeat (seed 1153; rule 23)', () => {
    expect(findingsOfSavedPlan(1153)).toEqual([]);
  });

  it('a value streamed in a paused ring change does not reappear after its deletion (seed 3100154; rule 28)', () => {
    expect(findingsOfSavedPlan(3100154)).toEqual([]);
  });

  it('a new owner rejects a deleted value from a removed node that returns (seed 8301429; rule 28)', () => {
    expect(findingsOfSavedPlan(8301429)).toEqual([]);
  });

  it('a resurrection is reported even if the node that purged the key was replaced (seed 9202250; rule 28)', () => {
    expect(findingsOfSavedPlan(9202250)).toEqual([]);
  });

  it('a ring change completes even if the vote of a node whose disk was full is lost (seed 9101570; rule 33)', () => {
    expect(findingsOfSavedPlan(9101570)).toEqual([]);
  });

  it('with `grace-only`, a cp get may return a value just before its resurrection (seed 11301188; rule 28)', () => {
    expect(findingsOfSavedPlan(11301188)).toEqual([]);
  });

  it('two wiped nodes in one datacenter do not pre-empt each other’s elections forever (seed 12200305; rule 33)', () => {
    expect(findingsOfSavedPlan(12200305)).toEqual([]);
  });

  it('a resurrection is reported even if the key was purged twice before a restart (seed 4300306; rule 28)', () => {
    expect(findingsOfSavedPlan(4300306)).toEqual([]);
  });

  it('with `grace-only`, a wiped cp replica may keep a deleted value handed off to it (seed 5301399; rule 28)', () => {
    expect(findingsOfSavedPlan(5301399)).toEqual([]);
  });

  it('a claimant resumes ring changes even if it voted for a candidate that has left (seed 5306282; rule 33)', () => {
    expect(findingsOfSavedPlan(5306282)).toEqual([]);
  });

  it('a joining node that was marked down is marked up when its paused join resumes (seed 5105961; rule 33)', () => {
    const outcome = runPlan(savedPlan('seed 5105961'));
    expect(outcome.findings).toEqual([]);
    expect(foldOf(outcome.events).membership.get(nodeId('n1'))?.get(nodeId('n6'))?.status).toBe('up');
  });

  it('a suspicion of a joining node ends when a higher term supersedes its join (seed 51032393; rule 33)', () => {
    const outcome = runPlan(savedPlan('seed 51032393'));
    expect(outcome.findings).toEqual([]);
    const { membership, suspicions } = foldOf(outcome.events);
    expect(membership.get(nodeId('n1'))?.get(nodeId('n6'))?.status).toBe('up');
    expect(suspicions.suspicions.filter(({ ended }) => ended === undefined)).toEqual([]);
  });

  it('a removed node cannot bring back a value whose purged tombstone had a truncated clock (seed 51104152; rule 28)', () => {
    expect(findingsOfSavedPlan(51104152)).toEqual([]);
  });

  it.each([51202900, 51207060, 51319198])(
    'under last-write-wins, a removed node cannot bring back an older concurrent value after a purge (seed %i; rule 28)',
    (seed) => expect(findingsOfSavedPlan(seed)).toEqual([]),
  );

  it('with R = 2 and W = 3, two wipes can lose a cp value that was read but never acknowledged (seed 51208648; rule 31)', () => {
    const verdicts = checkRun(runPlan(savedPlan('seed 51208648')).events);
    expect(verdicts.find(({ check }) => check === 'linearizability')).toMatchObject({
      ok: false,
      kind: 'report',
      because: '2 disks were lost or damaged, more than a register tolerates',
    });
  });

  it('a hint on a removed node is not a complete copy of a key that was purged since (seed 51310020; rule 28)', () => {
    expect(findingsOfSavedPlan(51310020)).toEqual([]);
  });

  it('a fallback may acknowledge a write that only the clock of its hint covers (seed 51316080; rule 26)', () => {
    expect(findingsOfSavedPlan(51316080)).toEqual([]);
  });

  it.each([52005642, 52005981])(
    'a restored node may keep a purged value beside a later write (seed %i; rule 31)',
    (seed) => {
      expect(findingsOfSavedPlan(seed)).toEqual([]);
    },
  );

  it('a tombstone may be purged by the commit whose failure crashes its node (seed 51103249; rule 28)', () => {
    expect(findingsOfSavedPlan(51103249)).toEqual([]);
  });

  it('that purge may come just after a restart, and with `grace-only` the value may then return (seed 52020685; rule 28)', () => {
    expect(findingsOfSavedPlan(52020685)).toEqual([]);
  });

  it('a cluster becomes idle even if its anti-entropy rounds always overlap (seed 3203944; rule 30)', () => {
    expect(findingsOfSavedPlan(3203944)).toEqual([]);
  });

  it('with `grace-only`, a cp replica that missed a delete may keep the value (seed 300321; rule 28)', () => {
    expect(findingsOfSavedPlan(300321)).toEqual([]);
  });

  it('a new owner may drop a handed-off value for a key that it knows was purged (seed 300387; rule 28)', () => {
    expect(findingsOfSavedPlan(300387)).toEqual([]);
  });

  it('a node that was down during a ring change can be replaced after it restarts (seed 500057; rule 33)', () => {
    expect(findingsOfSavedPlan(500057)).toEqual([]);
  });

  it('two dead nodes that would take over each other’s ranges can both be removed (seed 601464; rule 33)', () => {
    expect(findingsOfSavedPlan(601464)).toEqual([]);
  });

  it('the checks allow a resurrected value as a sibling of a later write by the node that purged it (rule 28)', () => {
    expect(findingsOfSavedPlan(941)).toEqual([]);
  });

  it.each([3193, 3805, 4499])('a deleted value may be a sibling of a later put (seed %i; rule 28)', (seed) => {
    expect(findingsOfSavedPlan(seed)).toEqual([]);
  });

  it.each([20246, 20703])('a node detects that its log was truncated (seed %i; rules 15, 37)', (seed) => {
    expect(findingsOfSavedPlan(seed)).toEqual([]);
  });

  it.each([
    [3971, 'a candidate does not restart its election while waiting for distant voters (rule 33)'],
    [4823, 'a candidate does not restart its election while waiting for distant voters (rule 33)'],
    [4049, 'candidates in different datacenters back off until one wins (rule 33)'],
    [8162, 'voters start a new election if their candidate has been replaced (rule 33)'],
  ])('in seed %i, with datacenters and per-request quorums, %s', (seed) => {
    expect(findingsOfSavedPlan(seed)).toEqual([]);
  });

  it('a delete that a fallback recovers from a torn commit is not taken for a lost write (seed 7611148)', () => {
    expect(findingsOfSavedPlan(7611148)).toEqual([]);
  });

  it('a fallback coordinates a local_quorum write if the only local home replica has a full disk (seed 128; rule 46)', () => {
    expect(findingsOfSavedPlan(128)).toEqual([]);
  });

  it.each([
    [53000105, 'an overloaded replica, which gets no fallback'],
    [53000611, 'a wait in a queue that leaves no time for a fallback'],
    [53000383, 'slow links to every coordinator that has room'],
  ])('in seed %i, a request may fail because of %s (rule 46)', (seed) => {
    expect(findingsOfSavedPlan(seed)).toEqual([]);
  });

  it('a short wait in a queue behind a slow link is no timeout (seed 53004604; rule 47)', () => {
    expect(findingsOfSavedPlan(53004604)).toEqual([]);
  });

  it('a backup may bring a value back once the replicas that purged it have left (seed 9202080; rule 31)', () => {
    expect(findingsOfSavedPlan(9202080)).toEqual([]);
  });

  it('a leaving node does not purge a tombstone before handing it off (seed 4269; rule 28)', () => {
    expect(findingsOfSavedPlan(4269)).toEqual([]);
  });
});

it('a swarm plan produces identical events when it is run again from its JSON', () => {
  const plan = generatePlan(5, { operations: OPERATIONS });
  const copy = JSON.parse(JSON.stringify(plan)) as Plan;
  expect(JSON.stringify(runPlan(copy).events)).toBe(JSON.stringify(runPlan(plan).events));
});
