// Models the skew of a node's time-of-day clock. It affects timestamps, never timers.
import { type LabTime, labTime } from '#base/ids.ts';

export interface NodeClock {
  /** Offset from lab time at `setAt`; negative means behind. */
  readonly offsetMs: number;
  /** Drift since `setAt`: 1 ppm gains 1 µs per second of lab time. */
  readonly driftPpm: number;
  readonly setAt: LabTime;
}

/** A change to a node's clock. An undefined field keeps its current value. */
export interface ClockChange {
  readonly offsetMs: number | undefined;
  readonly driftPpm: number | undefined;
}

export const ACCURATE_CLOCK: NodeClock = { offsetMs: 0, driftPpm: 0, setAt: labTime(0) };

/** How far the clock is ahead of lab time, in ms. */
export const offsetAt = ({ offsetMs, driftPpm, setAt }: NodeClock, now: LabTime): number =>
  offsetMs + ((now - setAt) * driftPpm) / 1e9;

/** The clock's reading in whole µs. It can be negative. */
export const clockUsAt = (clock: NodeClock, now: LabTime): number => Math.floor(now + 1000 * offsetAt(clock, now));

export const applyClockChange = (clock: NodeClock, { offsetMs, driftPpm }: ClockChange, now: LabTime): NodeClock => ({
  offsetMs: offsetMs ?? offsetAt(clock, now),
  driftPpm: driftPpm ?? clock.driftPpm,
  setAt: now,
});
