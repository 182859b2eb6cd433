import { expect, it } from 'vitest';
import { addHistograms, bucketOf, histogramOf, quantileUs } from './latency-histogram';
import { randomStream } from './random';

const histogramFrom = (times: readonly number[]) => {
  const counts = new Map<number, number>();
  for (const us of times) counts.set(bucketOf(us), (counts.get(bucketOf(us)) ?? 0) + 1);
  return histogramOf(counts);
};

it('a latency histogram returns quantiles within 1.6 % of the exact values, even after merging', () => {
  const random = randomStream(1, 'latencies');
  const times = Array.from({ length: 5000 }, () => random.integer(0, 2 ** random.integer(1, 31) - 1));
  const whole = addHistograms([histogramFrom(times.slice(0, 1000)), [], histogramFrom(times.slice(1000))]);
  const sorted = times.toSorted((a, b) => a - b);
  for (const part of [0, 0.5, 0.95, 0.99, 1]) {
    const exact = sorted[Math.max(0, Math.ceil(part * sorted.length) - 1)] as number;
    expect(Math.abs((quantileUs(whole, part) as number) - exact)).toBeLessThanOrEqual(0.016 * exact);
  }
  expect(quantileUs([], 0.5)).toBeUndefined();
});

it('the latency histogram has no gaps between its buckets', () => {
  const buckets = new Set(Array.from({ length: 100_000 }, (_, us) => bucketOf(us)));
  expect([...buckets]).toEqual(Array.from(buckets, (_, i) => i));
});
