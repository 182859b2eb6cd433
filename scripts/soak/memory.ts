// Detects memory growth by linear regression over the second half of a soak test.
import type { Heap } from './heaps';

/** The allowed rise of the fitted line, as a fraction of its mean. */
const MAX_RISE = 0.1;
/** Heap growth up to this size is always allowed, because a node's request cache and Merkle tree cache fill slowly. */
const SLACK_MIB = 1;
const MIN_SAMPLES = 10;
const MIB = 1024 * 1024;

export class MemoryMonitor {
  readonly #lasting: ReadonlySet<string>;
  readonly #measured = new Map<string, number[]>();

  /** `lasting`: the nodes that are never killed. A restart resets a node's heap, which would hide its growth. */
  constructor(lasting: readonly string[]) {
    this.#lasting = new Set(lasting);
  }

  /** Records a sample and returns a one-line summary. */
  addSample(heaps: readonly Heap[]): string {
    const nodes = heaps.filter(({ name }) => this.#lasting.has(name));
    const node = nodes.reduce((sum, { bytes }) => sum + bytes, 0) / nodes.length;
    const others = heaps.filter(({ name }) => !/^n\d+$/.test(name));
    const parts = [...others, { name: 'a node', bytes: node }];
    for (const { name, bytes } of parts) this.#measured.set(name, [...(this.#measured.get(name) ?? []), bytes]);
    return parts.map(({ name, bytes }) => `${name} ${(bytes / MIB).toFixed(1)}`).join(', ');
  }

  /** Returns a message for each named heap that has grown. */
  describeGrowingHeaps(names: readonly string[]): readonly string[] {
    return names.flatMap((name) => {
      const line = fitLine((this.#measured.get(name) ?? []).map((bytes) => bytes / MIB));
      if (line === undefined || line.rise <= Math.max(SLACK_MIB, MAX_RISE * line.mean)) return [];
      return `memory of ${name} grows: by ${line.rise.toFixed(1)} MiB in the second half`;
    });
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
