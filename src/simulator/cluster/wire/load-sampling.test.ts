import { expect, it } from 'vitest';
import { randomStream } from '#base/random.ts';
import { createKeyChooser, sampleExponential } from './load-sampling';

const DRAWS = 100_000;

it('the Zipf distribution picks the second key half as often as the first, and can pick the last key', () => {
  const random = randomStream(1, 'keys');
  const choose = createKeyChooser({ skew: 'zipf', keys: 50 });
  const drawn = new Array<number>(51).fill(0);
  for (let i = 0; i < DRAWS; i++) {
    const key = choose(random);
    drawn[key] = (drawn[key] ?? 0) + 1;
  }
  const [none, first = 0, second = 0, third = 0] = drawn;
  expect(none).toBe(0);
  expect(second / first).toBeCloseTo(1 / 2, 1);
  expect(third / first).toBeCloseTo(1 / 3, 1);
  expect(drawn.at(-1)).toBeGreaterThan(0);
});

it('the gaps between generated requests have the mean and tail of an exponential distribution', () => {
  const random = randomStream(2, 'gaps');
  const gaps = Array.from({ length: DRAWS }, () => sampleExponential(random));
  expect(gaps.reduce((sum, one) => sum + one, 0) / DRAWS).toBeCloseTo(1, 1);
  expect(gaps.filter((one) => one > 2).length / DRAWS).toBeCloseTo(Math.exp(-2), 2);
});
