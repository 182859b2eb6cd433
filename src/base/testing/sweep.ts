// Multi-seed tests, in files named `*.sweep.test.ts`. `npm run sweep` runs all seeds; other commands run only the
// sample that each test specifies.
import { inject } from 'vitest';

declare module 'vitest' {
  interface ProvidedContext {
    readonly sweeps: 'whole' | 'sample';
  }
}

/** Returns the seeds 1 to `whole` in a full sweep, and 1 to `sample` otherwise. */
export const sweep = ({ whole, sample }: { readonly whole: number; readonly sample: number }): readonly number[] =>
  Array.from({ length: inject('sweeps') === 'whole' ? whole : sample }, (_, i) => i + 1);
