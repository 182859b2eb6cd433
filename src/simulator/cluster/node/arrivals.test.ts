import { expect, it } from 'vitest';
import { Arrivals } from './arrivals';

it('Arrivals counts the messages sent before a given simulation window, even if they arrive out of order', () => {
  const arrivals = new Arrivals();
  arrivals.recordArrival(3, 2); // 2 messages from a sender already in window 3
  expect(arrivals.countBefore(3)).toBe(0);
  arrivals.recordArrival(2, 1); // 1 delayed message from window 2
  expect(arrivals.countBefore(3)).toBe(1);
  arrivals.recordArrival(3, 4);
  expect(arrivals.countBefore(4)).toBe(7);
});
