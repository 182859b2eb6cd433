// Measures in-process requests per CPU second for metrics-only load, traced load and individual API calls. The variants
// run sequentially in separate labs, so that none pays for another's garbage collection.
import { create } from '#simulator/lab/node-lab.ts';
import { cpuSeconds, median } from './variants';

const CONCURRENCY = 512;
const WARM_UP_ROUNDS = 3;
const KEYS = 1000;
const VALUE = 'x'.repeat(100);

type Lab = Awaited<ReturnType<typeof create>>;

/** Returns the number of completed requests. */
type Work = (lab: Lab) => Promise<number>;

const createLoadWork =
  (trace: 'all' | 'counts', durationMs: number): Work =>
  async (lab) =>
    (await lab.load({ clients: CONCURRENCY, keys: KEYS, valueBytes: VALUE.length, durationMs, trace })).requests;

const VARIANTS: readonly (readonly [name: string, work: Work])[] = [
  ['built-in load, metrics only', createLoadWork('counts', 600)],
  ['built-in load, fully traced', createLoadWork('all', 100)],
  ['API calls at the same concurrency', sendApiRequests],
  ['API calls, one at a time', sendAwaitedRequests],
];

export async function sendApiRequests(lab: Lab): Promise<number> {
  const keys = Array.from({ length: 4 * CONCURRENCY }, (_, i) => `key:${(i * 7919) % KEYS}`);
  for (let i = 0; i < keys.length; i += CONCURRENCY)
    await Promise.all(
      keys.slice(i, i + CONCURRENCY).map((key, j) => (j % 3 === 0 ? lab.put(key, VALUE) : lab.get(key))),
    );
  return keys.length;
}

/** Reads and updates keys, and awaits each call before the next. */
export async function sendAwaitedRequests(lab: Lab): Promise<number> {
  const updates = CONCURRENCY / 2;
  for (let i = 0; i < updates; i++) {
    const key = `key:${(i * 7919) % KEYS}`;
    const { context } = await lab.get(key);
    await lab.put(key, { count: i, text: VALUE }, context === undefined ? {} : { context });
  }
  return 2 * updates;
}

export async function benchmarkLoad(rounds: number): Promise<void> {
  for (const [name, work] of VARIANTS) {
    const speeds = await measureSpeeds(await create({}, { seed: 1 }), work, rounds);
    console.log(name.padEnd(44) + Math.round(median(speeds)).toString().padStart(8));
  }
}

/** Returns the requests per CPU second of each round, and closes the lab. */
export async function measureSpeeds(lab: Lab, work: Work, rounds: number): Promise<number[]> {
  const speeds: number[] = [];
  for (let round = 0; round < WARM_UP_ROUNDS + rounds; round++) {
    const begun = cpuSeconds();
    const requests = await work(lab);
    if (round >= WARM_UP_ROUNDS) speeds.push(requests / (cpuSeconds() - begun));
  }
  await lab.close();
  return speeds;
}
