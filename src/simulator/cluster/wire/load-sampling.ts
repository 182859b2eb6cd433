// The random choices of a generated load: which key an operation uses, and when it arrives.
import { countUpTo } from '#base/collections.ts';
import type { NodeId, RequestId } from '#base/ids.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import type { LoadPlan } from './load';

const STEPS = 2 ** 30;

/** Uniform in [0, 1). */
export const uniformFraction = (random: RandomStream): number => random.integer(0, STEPS - 1) / STEPS;

/** Caches one `harmonicSums` result for all nodes in this thread. Concurrent loads usually share a key count. */
let sums: Float64Array = new Float64Array(0);

/** The harmonic numbers: running sums of 1/1, 1/2, 1/3, … */
function harmonicSums(count: number): Float64Array {
  if (sums.length === count) return sums;
  sums = new Float64Array(count);
  let sum = 0;
  for (let i = 0; i < count; i++) {
    sum += 1 / (i + 1);
    sums[i] = sum;
  }
  return sums;
}

/**
 * Returns a function that picks a key number from 1 to `keys`, with a uniform or Zipf distribution. Uses only basic
 * arithmetic, because powers and logarithms round differently between browsers and would break determinism.
 */
export function createKeyChooser({ skew, keys }: Pick<LoadPlan, 'skew' | 'keys'>): (random: RandomStream) => number {
  if (skew === 'uniform') return (random) => random.integer(1, keys);
  const upTo = harmonicSums(keys);
  const all = upTo[keys - 1] ?? 0;
  return (random) => Math.min(keys, countUpTo(upTo, uniformFraction(random) * all) + 1);
}

/** Samples an exponential distribution with mean 1: the gap between Poisson arrivals (von Neumann 1951). */
export function sampleExponential(random: RandomStream): number {
  for (let whole = 0; ; whole++) {
    const first = uniformFraction(random);
    let falling = 1;
    for (let last = first, next = uniformFraction(random); next < last; [last, next] = [next, uniformFraction(random)])
      falling++;
    if (falling % 2 === 1) return whole + first;
  }
}

/** Samples the time until the next Poisson arrival, in whole µs. */
export const sampleGapUs = (random: RandomStream, meanUs: number): number =>
  Math.max(1, Math.round(sampleExponential(random) * meanUs));

export interface ClientsIdentity {
  readonly self: NodeId;
  readonly seed: number;
  /** The cluster's session number, and how many times the node has started in that session. */
  readonly session: number;
  readonly start: number;
}

/** The stream from which a node's clients draw, for each operation: the gap to the next, its key, and whether it writes. */
export const clientsRandomStream = ({ self, seed, session, start }: ClientsIdentity, load: RequestId): RandomStream =>
  randomStream(seed, `session ${session} start ${start} ${load} ${self}`);
