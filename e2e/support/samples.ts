// How many of their cases the page tests run. `npm run test:nightly` sets NIGHTLY_SEED.
const NIGHTLY_SEED = process.env.NIGHTLY_SEED;

export const HAS_ALL_LESSONS = (NIGHTLY_SEED ?? process.env.ALL_LESSONS) !== undefined;

export const consecutiveSeeds = (first: number, length: number): readonly number[] =>
  Array.from({ length }, (_, i) => first + i);

/** Returns the fixed seeds, or in the nightly tier `nightlyCount` new ones. */
export const seeds = (fixed: readonly number[], nightlyCount: number): readonly number[] =>
  NIGHTLY_SEED === undefined ? fixed : consecutiveSeeds(Number(NIGHTLY_SEED), nightlyCount);
