// Runs each script on workers with real databases and in process on memory disks. The traces must be identical,
// and after healing every replica must have every acknowledged write.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import type { ExecutorName } from '#simulator/lab/api/lab-api.ts';
import { openWorkerConductor } from '#simulator/lab/conductor-client/worker-conductor.ts';
import { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { injectMessageFaults } from './testing/message-faults';
import { manyCallers, threePrograms } from './testing/programs';
import { PRESETS, playRandomHistory } from './testing/random-history';

const CONFLICTS = ['siblings', 'last-write-wins', 'merge'] as const;

interface Run {
  readonly hash: string;
  readonly trace: readonly string[];
  readonly violations: readonly string[];
}

async function runFaults(executor: ExecutorName, seed: number): Promise<Run> {
  const given = { antiEntropyIntervalMs: 1000, conflicts: CONFLICTS[seed % CONFLICTS.length] };
  return run(executor, `twins-${seed}`, given, seed, async (lab) => {
    await lab.setClock('n2', { offsetMs: -700, driftPpm: 400 });
    await playRandomHistory(lab, seed, PRESETS.faults);
  });
}

const runChanges = (executor: ExecutorName, seed: number): Promise<Run> =>
  run(executor, `twins-changes-${seed}`, { antiEntropy: false }, seed, (lab) =>
    playRandomHistory(lab, seed, PRESETS.ringChanges),
  );

async function run(
  executor: ExecutorName,
  name: string,
  config: SettingsInput,
  seed: number,
  play: (lab: ClusterLab) => Promise<unknown>,
): Promise<Run> {
  const options = { name, cluster: { settings: settingsFrom(config), seed, executor } };
  const lab = await ClusterLab.open(options, openWorkerConductor);
  await play(lab);
  const hash = await lab.traceHash();
  const violations = failedVerdicts(checkRun(lab.events())).flatMap((verdict) =>
    verdict.violations.map(({ message }) => message),
  );
  const trace = lab.events().map((event) => JSON.stringify(event));
  await lab.close();
  return { hash, trace, violations };
}

/** Runs concurrent anonymous calls, then named clients, then named clients during `runFor` and a node restart. */
const runPrograms = (executor: ExecutorName, seed: number): Promise<Run> =>
  run(executor, `twins-programs-${seed}`, {}, seed, async (lab) => {
    await manyCallers(lab);
    await threePrograms(lab);
    const more = threePrograms(lab);
    await lab.runFor(200);
    await lab.kill('n3');
    await lab.runFor(2000);
    await lab.get('cart', { all: true });
    await lab.start('n3');
    await more;
    await lab.whenIdle();
  });

const runByHand = (executor: ExecutorName, seed: number): Promise<Run> =>
  run(executor, `twins-hand-${seed}`, {}, seed, injectMessageFaults);

/** Runs generated load while a node is killed and restarted. */
const runLoad = (executor: ExecutorName, seed: number): Promise<Run> =>
  run(executor, `twins-load-${seed}`, {}, seed, async (lab) => {
    const load = lab.load({ clients: 20, durationMs: 900, keys: 30, skew: 'zipf' });
    await lab.startLoad({ perSecond: 60, durationMs: 900, keys: 30, failover: true });
    await lab.runFor(300);
    await lab.kill('n3');
    await lab.runFor(300);
    await lab.start('n3');
    await load;
    await lab.whenIdle();
  });

/** Overloads the cluster while a node joins. */
const runOverload = (executor: ExecutorName, seed: number): Promise<Run> =>
  run(executor, `twins-overload-${seed}`, { serviceRate: 15 }, seed, async (lab) => {
    const load = lab.load({ perSecond: 50, durationMs: 1500, keys: 30 });
    await lab.runFor(700);
    await lab.addNode();
    expect((await load).refused).toBeGreaterThan(0);
    await lab.whenIdle();
  });

/** Flushes, compacts and repairs under load, and kills a node in the middle of a compaction. */
const runOperations = (executor: ExecutorName, seed: number): Promise<Run> =>
  run(executor, `twins-operations-${seed}`, { nodes: 3, hintedHandoff: false }, seed, async (lab) => {
    await lab.partition([['n3']]);
    await lab.startLoad({ perSecond: 60, durationMs: 500, keys: 10, via: ['n1'] });
    await lab.runFor(200);
    const results = [await lab.flush('n1'), await lab.repair('n1', 'n3'), await lab.compact('n1')];
    void lab.heal();
    results.push(await lab.repair('n3', 'n1'));

    await lab.setDisk('n2', { latency: 10 });
    const interrupted = lab.compact('n2');
    await lab.runFor(15);
    await lab.kill('n2');
    await lab.start('n2');
    results.push(await interrupted, await lab.compact('n2'));
    expect(results.map(({ outcome }) => outcome)).toEqual(['ok', 'silent', 'ok', 'ok', 'interrupted', 'ok']);
    await lab.whenIdle();
  });

async function expectTwins(play: typeof runFaults, seed: number): Promise<void> {
  const onWorkers = await play('workers', seed);
  const inProcess = await play('in-process', seed);
  const parting = onWorkers.trace.findIndex((line, i) => line !== inProcess.trace[i]);
  expect(onWorkers.trace.slice(parting, parting + 3)).toEqual(inProcess.trace.slice(parting, parting + 3));
  expect(onWorkers.hash).toBe(inProcess.hash);
  expect(onWorkers.violations).toEqual([]);
}

describe('Web Worker and in-process nodes give the same trace under faults (rules 10, 12, 17, 25–27)', () => {
  it.each(sweep({ whole: 10, sample: CONFLICTS.length }))('seed %i', (seed) => expectTwins(runFaults, seed));
});

describe('Web Worker and in-process nodes give the same trace as nodes join and leave (rules 32, 33)', () => {
  it.each(sweep({ whole: 3, sample: 1 }))('seed %i', (seed) => expectTwins(runChanges, seed));
});

describe('Web Worker and in-process nodes give the same trace for concurrent clients (rules 8, 9)', () => {
  it.each(sweep({ whole: 3, sample: 1 }))('seed %i', (seed) => expectTwins(runPrograms, seed));
});

describe('Web Worker and in-process nodes give the same trace with manual message faults', () => {
  it.each(sweep({ whole: 3, sample: 1 }))('seed %i', (seed) => expectTwins(runByHand, seed));
});

describe('Web Worker and in-process nodes give the same trace for flushes, compactions and repairs', () => {
  it.each(sweep({ whole: 3, sample: 1 }))('seed %i', (seed) => expectTwins(runOperations, seed));
});

describe('Web Worker and in-process nodes give the same trace under generated load', () => {
  it.each(sweep({ whole: 3, sample: 1 }))('seed %i', (seed) => expectTwins(runLoad, seed));
});

describe('Web Worker and in-process nodes give the same trace when they are overloaded (rule 47)', () => {
  it.each(sweep({ whole: 3, sample: 1 }))('seed %i', (seed) => expectTwins(runOverload, seed));
});
