// Detects memory growth by linear regression over the second half of a soak test.
import type { Heap } from './heaps';

/** The allowed rise of the fitted line, as a fraction of its mean. */
const MAX_RISE = 0.1;
/** Heap growth up to this size is always allowed, because a node's request cache and Merkle tree cache fill slowly. */
const SLACK_MIB = 1;
/** The samples needed in the second half. The page's version history fills during as many in the first half. */
const MIN_SAMPLES = 10;
const MIB = 1024 * 1024;
const CHECKED_HEAPS = ['page', 'conductor', 'a node'];

export interface MemoryVerdict {
  readonly state: 'steady' | 'grows' | 'inconclusive';
  readonly message: string;
}

export class MemoryMonitor {
  readonly #lasting: ReadonlySet<string>;
  readonly #measured = new Map<string, number[]>();

  /** `lasting`: the nodes that are never killed. A restart resets a node's heap, which would hide its growth. */
  constructor(lasting: readonly string[]) {
    this.#lasting = new Set(lasting);
  }

  /** Records the workers' heaps, and returns a one-line summary of all heaps. */
  addWorkerSample(heaps: readonly Heap[]): string {
    const nodes = heaps.filter(({ name }) => this.#lasting.has(name));
    const node = nodes.reduce((sum, { bytes }) => sum + bytes, 0) / nodes.length;
    const others = heaps.filter(({ name }) => !/^n\d+$/.test(name));
    const parts = [...others, { name: 'a node', bytes: node }];
    for (const heap of parts) if (heap.name !== 'page') this.#record(heap);
    return parts.map(({ name, bytes }) => `${name} ${(bytes / MIB).toFixed(1)}`).join(', ');
  }

  /**
   * Records the page's heap. REQUIRES: the page has just dropped its oldest events. It drops many at a time, so its
   * heap is a sawtooth, and only samples at the same point of a tooth can be compared.
   */
  addPageSample(heaps: readonly Heap[]): void {
    for (const heap of heaps) if (heap.name === 'page') this.#record(heap);
  }

  verdicts(): readonly MemoryVerdict[] {
    return CHECKED_HEAPS.map((name) => {
      const samples = this.#measured.get(name) ?? [];
      const line = fitLine(samples);
      if (line === undefined)
        return { state: 'inconclusive', message: `memory of ${name} has too few samples (${samples.length})` };

      const limit = Math.max(SLACK_MIB, MAX_RISE * line.mean);
      const figures = `${line.rise.toFixed(1)} MiB in the second half (limit ${limit.toFixed(1)})`;
      if (line.rise <= limit) return { state: 'steady', message: `memory of ${name} changes by ${figures}` };
      return { state: 'grows', message: `memory of ${name} grows by ${figures}` };
    });
  }

  #record({ name, bytes }: Heap): void {
    this.#measured.set(name, [...(this.#measured.get(name) ?? []), bytes / MIB]);
  }
}

/** Fits a line to the second half of the samples. Returns undefined if there are too few. */
function fitLine(measured: readonly number[]): { readonly rise: number; readonly mean: number } | undefined {
  const points = measured.slice(Math.floor(measured.length / 2));
  if (points.length < MIN_SAMPLES) return undefined;
  const middle = (points.length - 1) / 2;
  const mean = points.reduce((sum, point) => sum + point, 0) / points.length;
  let covariance = 0;
  let variance = 0;
  for (const [i, point] of points.entries()) {
    covariance += (i - middle) * (point - mean);
    variance += (i - middle) ** 2;
  }
  return { rise: (covariance / variance) * (points.length - 1), mean };
}
