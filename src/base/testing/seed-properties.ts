// Vitest's set-up file. Without a seed, fast-check would draw one, and a test could fail by chance in any run.
import * as fc from 'fast-check';
import { inject } from 'vitest';

fc.configureGlobal({ seed: inject('firstSeed') });
