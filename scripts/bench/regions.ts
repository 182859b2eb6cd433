// Compares the start of a large cluster in three datacenters with that of the same nodes in one.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { median } from './variants';

const NODES = 3000;
const ROUNDS = 3;
const REGIONS = ['us', 'eu', 'asia'];

const CLUSTERS: Readonly<Record<string, SettingsInput>> = {
  'without datacenters': { nodes: NODES },
  'in three datacenters': {
    nodes: Array.from({ length: NODES }, (_, i) => ({ id: `n${i + 1}`, dc: REGIONS[i % REGIONS.length] })),
    replicasPerDc: { us: 1, eu: 1, asia: 1 },
    dcLinks: [{ between: ['us', 'eu'], latency: 20 }],
  },
  'in one datacenter, N = 9': {
    nodes: Array.from({ length: NODES }, (_, i) => ({ id: `n${i + 1}`, dc: 'us' })),
    replicasPerDc: { us: 9 },
  },
  'in three datacenters, N = 9': {
    nodes: Array.from({ length: NODES }, (_, i) => ({ id: `n${i + 1}`, dc: REGIONS[i % REGIONS.length] })),
    replicasPerDc: { us: 3, eu: 3, asia: 3 },
  },
};

/** Prints each cluster's least CPU time and median memory to start and serve one put, in interleaved rounds. */
export async function benchmarkRegions(): Promise<void> {
  const clusters = Object.entries(CLUSTERS).map(([name, config]) => ({ name, config, costs: [] as Cost[] }));
  for (let round = 0; round < ROUNDS; round++)
    for (const { config, costs } of clusters) costs.push(await measureStart(config));

  for (const { name, costs } of clusters) {
    const seconds = Math.min(...costs.map((cost) => cost.seconds));
    // A round in which an earlier benchmark's cluster is freed appears to use too little.
    const megabytes = median(costs.map((cost) => cost.bytes)) / 1e6;
    console.log(`${NODES} nodes ${name.padEnd(30)}${seconds.toFixed(2)} s  ${megabytes.toFixed(0)} MB`);
  }
}

interface Cost {
  readonly seconds: number;
  readonly bytes: number;
}

async function measureStart(config: SettingsInput): Promise<Cost> {
  const bytesBefore = bytesInUse();
  const cpuBefore = process.cpuUsage();

  const lab = await create(config);
  await lab.put('k', 'v');

  const { user, system } = process.cpuUsage(cpuBefore);
  const bytes = bytesInUse() - bytesBefore;
  await lab.close();
  return { seconds: (user + system) / 1e6, bytes };
}

function bytesInUse(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();

  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
