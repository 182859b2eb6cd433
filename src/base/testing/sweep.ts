// Multi-seed tests, in files named `*.sweep.test.ts`. `npm run sweep` runs all seeds; other commands run only the
// sample that each test specifies. The seeds begin at 1, except in the nightly tier's full sweep, which has new ones.
import { inject } from 'vitest';

declare module 'vitest' {
  interface ProvidedContext {
    readonly sweeps: 'whole' | 'sample';
    readonly firstSeed: number;
  }
}

interface SweepSizes {
  readonly whole: number;
  readonly sample: number;
}

/** Returns `whole` in a full sweep, and `sample` otherwise. */
export const sweepSize = (sizes: SweepSizes): number => sizes[inject('sweeps')];

/** Returns consecutive seeds. Pass `firstSeed` if the test's claim is about particular seeds. */
export function sweep(sizes: SweepSizes, firstSeed?: number): readonly number[] {
  const first = firstSeed ?? (inject('sweeps') === 'whole' ? inject('firstSeed') : 1);
  return Array.from({ length: sweepSize(sizes) }, (_, i) => first + i);
}
