// How much of their cases the page tests run. `npm run test:nightly` sets NIGHTLY_SEED.
const NIGHTLY_SEED = process.env.NIGHTLY_SEED;

export const HAS_ALL_LESSONS = (NIGHTLY_SEED ?? process.env.ALL_LESSONS) !== undefined;

/** Returns the seeds 1 to `fixed`, or in the nightly tier that many new seeds. */
export function seeds({ fixed, nightly }: { readonly fixed: number; readonly nightly: number }): readonly number[] {
  const [first, length] = NIGHTLY_SEED === undefined ? [1, fixed] : [Number(NIGHTLY_SEED), nightly];
  return Array.from({ length }, (_, i) => first + i);
}

/** Returns the tags of one of a test's several cases. */
export const nightlyUnless = (isInCi: boolean): string[] => (isInCi ? [] : ['@nightly']);
