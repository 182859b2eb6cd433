// A latency histogram with logarithmic buckets, as in HdrHistogram (Gil Tene 2012). With 32 buckets per doubling, a
// quantile is off by at most 1.6 %. Latencies below 64 µs are exact. The library hdr-histogram-js would add 60 kB,
// gzipped, to every node's worker.

import { countWhile } from './collections';

/** Sample counts, sorted by bucket. Empty buckets are omitted. */
export type Histogram = readonly (readonly [bucket: number, count: number])[];

const MAX_LATENCY_US = 2 ** 31 - 1;

export function bucketOf(us: number): number {
  const capped = Math.min(us, MAX_LATENCY_US);
  if (capped < 64) return capped;
  const doublings = 26 - Math.clz32(capped);
  return 32 * doublings + (capped >>> doublings);
}

function bucketMidpointUs(bucket: number): number {
  if (bucket < 64) return bucket;
  const doublings = (bucket >>> 5) - 1;
  return (bucket - 32 * doublings + 0.5) * 2 ** doublings - 0.5;
}

export const histogramOf = (counts: ReadonlyMap<number, number>): Histogram => [...counts].sort(([a], [b]) => a - b);

export const addHistograms = (histograms: readonly Histogram[]): Histogram => histograms.reduce(addTwoHistograms, []);

/** Shares unchanged buckets with the inputs to save memory, because many snapshots each keep a running total. */
function addTwoHistograms(one: Histogram, other: Histogram): Histogram {
  if (one.length === 0) return other;

  const sum = [...one];
  let position = 0;
  for (const pair of other) {
    const [bucket, count] = pair;
    position = countWhile(sum, (each) => each[0] < bucket, position);
    const same = sum[position];
    if (same?.[0] === bucket) sum[position] = [bucket, same[1] + count];
    else sum.splice(position, 0, pair);
  }
  return sum;
}

/** A percentile is the sample with this rank, counted from 1: the nearest-rank method. */
const rankAt = (fraction: number, count: number): number => Math.max(1, Math.ceil(fraction * count));

/** Returns the sample at quantile `fraction` (0 to 1), or 0 if there is none. */
export const quantileOf = (ascending: ArrayLike<number>, fraction: number): number =>
  ascending[rankAt(fraction, ascending.length) - 1] ?? 0;

/** As `quantileUs`, in ms with one decimal. */
export function quantileMs(histogram: Histogram, fraction: number): number | undefined {
  const us = quantileUs(histogram, fraction);
  return us === undefined ? undefined : Math.round(us / 100) / 10;
}

/** Returns the latency in µs at quantile `fraction` (0 to 1), or undefined for an empty histogram. */
export function quantileUs(histogram: Histogram, fraction: number): number | undefined {
  const total = histogram.reduce((sum, [, count]) => sum + count, 0);
  let left = rankAt(fraction, total);
  for (const [bucket, count] of histogram) {
    left -= count;
    if (left <= 0) return bucketMidpointUs(bucket);
  }
  return undefined;
}
