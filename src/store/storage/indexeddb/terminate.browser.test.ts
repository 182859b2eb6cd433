// Terminates writer workers at random moments, with many commits in flight. `npm run torture` runs more rounds.
import { expect, it } from 'vitest';
import { terminateRounds } from './testing/terminate-rounds';

const SEED = 34;
const ROUNDS = 15;

it('a terminated worker loses no acknowledged write and writes nothing more (rules 34, 36, 37)', async () => {
  const result = await terminateRounds({ database: 'terminated', seed: SEED, rounds: ROUNDS });
  // biome-ignore lint/suspicious/noConsole: how much was checked is part of what this proves
  console.log(`terminated writers, seed ${SEED}: ${JSON.stringify(result)}`);
  expect(result.wrong).toBeUndefined();
  expect(result.rounds).toBe(ROUNDS);
  expect(result.acknowledged).toBeGreaterThan(result.rounds);
  expect(result.landed).toBeGreaterThanOrEqual(result.acknowledged);
});
