// The storage engine rows of the benchmark table. `npm run bench:storage` gives more detail.
import { measureStorage, median, WRITES } from '../../storage/measure.mjs';
import type { Series } from './series';

const KEYS = 100_000;
const ROUNDS = 3;

export async function measureEngine(): Promise<readonly Series[]> {
  const rounds = await measureStorage(KEYS, ROUNDS);
  const buildSeries = (name: string, goal: number, ours: string, theirs?: string): Series => {
    const values = rounds.map(
      (round) => Number(round.get(ours)) / (theirs === undefined ? 1 : Number(round.get(theirs))),
    );
    return {
      name,
      unit: theirs === undefined ? 'ms' : '× browser-level',
      per: 'keys',
      better: theirs === undefined ? 'less' : 'more',
      points: [{ n: KEYS, value: median(values) }],
      goal: { n: KEYS, value: goal },
    };
  };
  return [
    buildSeries('durable writes of the engine', 30, WRITES, 'browser-level: batches of 1,000'),
    buildSeries('cold reads of the engine', 1, 'engine: get, no cache', 'browser-level: get'),
    buildSeries('the engine reopened on 9 MiB of log', 500, 'engine: reopening (ms)'),
  ];
}
