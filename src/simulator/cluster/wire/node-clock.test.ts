import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { ACCURATE_CLOCK, applyClockChange, clockUsAt, offsetAt } from './node-clock';

const s = (seconds: number) => labTime(seconds * 1_000_000);

describe('a node’s own clock', () => {
  it('equals lab time when it has no offset or drift', () => {
    expect(clockUsAt(ACCURATE_CLOCK, labTime(1_234_567))).toBe(1_234_567);
  });

  it('drifts from lab time by `driftPpm` parts per million, counted from when it was set', () => {
    const clock = applyClockChange(ACCURATE_CLOCK, { offsetMs: -3000, driftPpm: 500 }, s(10));
    expect(clockUsAt(clock, s(10))).toBe(7_000_000);
    expect(offsetAt(clock, s(1010))).toBeCloseTo(-3000 + 500, 6);
    expect(clockUsAt(clock, s(0))).toBeLessThan(0);
  });

  it('keeps its current offset or drift if a change does not specify one', () => {
    const fast = applyClockChange(ACCURATE_CLOCK, { offsetMs: 0, driftPpm: 1000 }, s(0));
    const right = applyClockChange(fast, { offsetMs: undefined, driftPpm: 0 }, s(100));
    expect(clockUsAt(right, s(100))).toBe(clockUsAt(fast, s(100)));
    expect(clockUsAt(right, s(200))).toBe(200_100_000);
    expect(applyClockChange(fast, { offsetMs: 5, driftPpm: undefined }, s(100)).driftPpm).toBe(1000);
  });
});
