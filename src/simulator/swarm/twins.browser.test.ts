// Runs the same random plans (kills, pauses, link cuts and ring changes) twice: on Web Workers with real databases, and
// in process. Disk faults are omitted, because only the in-process executor supports them.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { sweepSize } from '#base/testing/sweep.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { ExecutorName } from '../lab/api/lab-api';
import type { Feed } from '../lab/conductor-client/conductor-port';
import { openWorkerConductor } from '../lab/conductor-client/worker-conductor';
import { generatePlan, type PlanOptions } from './generate-plan';
import { playPlan } from './testing/play-plan';

/** Seeds that generate small clusters in which nodes join, leave or are replaced. */
const SEEDS = [29, 82, 99];
const OPERATIONS = 40;
const CLUSTER = { nodes: 4, n: 3, r: 2, w: 2, placement: 'virtual-nodes', tokensPerNode: 16 } as const;

async function play(executor: ExecutorName, seed: number, planOptions: Partial<PlanOptions> = {}) {
  const plan = generatePlan(seed, { operations: OPERATIONS, config: CLUSTER, ...planOptions });
  const events: string[] = [];
  const take = (feed: Feed): void => void events.push(...feed.events.map((event) => JSON.stringify(event)));
  const name = `swarm-twins-${seed}`;
  const options = { name, cluster: { settings: settingsFrom(plan.config), seed, executor } };
  const port = await openWorkerConductor(options, take);
  const done = await playPlan(port, plan);
  const { value: hash } = await port.call('hash');
  await port.close();
  return { done, hash, events };
}

describe('a swarm run has the same trace on Web Workers and in process', () => {
  it.each(SEEDS.slice(0, sweepSize({ whole: SEEDS.length, sample: 1 })))('seed %i', async (seed) => {
    const onWorkers = await play('workers', seed);
    const inProcess = await play('in-process', seed);
    const parting = onWorkers.events.findIndex((line, i) => line !== inProcess.events[i]);
    expect(onWorkers.events.slice(parting, parting + 3)).toEqual(inProcess.events.slice(parting, parting + 3));
    expect(onWorkers).toEqual({ ...inProcess, done: onWorkers.done });
    expect(onWorkers.done).toBe(inProcess.done);
    expect(onWorkers.done).toBeGreaterThan(OPERATIONS / 2);
  });

  it('with per-request quorums, dcLinks, datacenter faults and a joining node', async () => {
    const nodes = ['east', 'east', 'east', 'west', 'west'].map((dc, i) => ({ id: `n${i + 1}`, dc }));
    const timeouts = { replicaTimeoutMs: 200, requestTimeoutMs: 800 };
    const dcLinks = [{ between: ['west', 'east'], latency: { minMs: 0.1, maxMs: 60 } }] as const;
    const config = { nodes, replicasPerDc: { east: 2, west: 1 }, dcLinks, consistency: 'ap', ...timeouts } as const;
    const onWorkers = await play('workers', 29, { config, quorums: true });
    expect(onWorkers).toEqual(await play('in-process', 29, { config, quorums: true }));
    for (const text of ['local_quorum', 'each_quorum', '"pw"', 'NodeAdded'])
      expect(
        onWorkers.events.some((event) => event.includes(text)),
        text,
      ).toBe(true);
  });
});
