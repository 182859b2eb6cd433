import { expect, it } from 'vitest';
import { Arrivals } from './arrivals';

it('counts messages sent before a window, regardless of arrival order', () => {
  const arrivals = new Arrivals();
  arrivals.recordArrival(3, 2); // from a sender that is already in window 3
  expect(arrivals.countBefore(3)).toBe(0);
  arrivals.recordArrival(2, 1); // from a sender whose batch was delayed
  expect(arrivals.countBefore(3)).toBe(1);
  arrivals.recordArrival(3, 4);
  expect(arrivals.countBefore(4)).toBe(7);
});
