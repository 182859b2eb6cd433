// Measures request throughput in Node and prints the series as a JSON line. Runs in its own process so that other
// benchmarks cannot slow it down.
import { create } from '#simulator/lab/node-lab.ts';
import { cpuSeconds } from '../variants';
import type { Point, Series } from './series';

/** Long enough for most of the run to use fully optimised code. */
const LOAD_MS = 12_000;

async function requestsPerSecond(clients: number, durationMs = LOAD_MS): Promise<number> {
  const lab = await create({}, { seed: clients });
  const started = cpuSeconds();
  const { requests } = await lab.load({ clients, durationMs, trace: 'counts' });
  const seconds = cpuSeconds() - started;
  await lab.close();
  return requests / seconds;
}

await requestsPerSecond(512, 2000); // JIT warm-up
const points: Point[] = [];
for (const clients of [1, 10, 100]) points.push({ n: clients, value: await requestsPerSecond(clients) });
const series: Series = {
  name: 'quorum operations in Node',
  unit: 'a second',
  per: 'clients',
  better: 'more',
  points,
  goal: { n: 100, value: 15_000 },
};
console.log(JSON.stringify(series));
