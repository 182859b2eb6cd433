import { describe, expect, it } from 'vitest';
import {
  easedLength,
  NOW_AT,
  panWindow,
  revealTime,
  ticksOf,
  timeAtX,
  windowFollowingByPage,
  windowFollowingNow,
  windowLengthAtPace,
  xAtTime,
  zoomWindow,
} from './timeline-scale';

const plot = { left: 50, right: 1050 };
const window = { from: 1_000_000, to: 2_000_000 };

describe('the timeline scale', () => {
  it('converts a pixel position to a time and back without loss', () => {
    for (const x of [50, 333, 1050]) expect(xAtTime(timeAtX(x, window, plot), window, plot)).toBeCloseTo(x);
  });
});

describe('the timeline’s visible time window', () => {
  it('follows the current time with a margin and never starts before zero', () => {
    expect(windowFollowingNow(10_000_000, 8_000_000)).toEqual({
      from: 10_000_000 - NOW_AT * 8_000_000,
      to: 10_000_000 + (1 - NOW_AT) * 8_000_000,
    });
    expect(windowFollowingNow(100, 8_000_000)).toEqual({ from: 0, to: 8_000_000 });
  });

  it('spans seconds at full speed and milliseconds in slow motion', () => {
    expect(windowLengthAtPace(1)).toBe(8_000_000);
    expect(windowLengthAtPace(0.02)).toBe(160_000);
    expect(windowLengthAtPace(0.0001)).toBe(60_000);
    expect(windowLengthAtPace(Number.POSITIVE_INFINITY)).toBe(32_000_000);
  });

  it('animates gradually to a new length and reaches it exactly', () => {
    let length = 8_000_000;
    for (let frame = 0; frame < 120; frame++) length = easedLength(length, 160_000);
    expect(length).toBe(160_000);
    expect(easedLength(8_000_000, 160_000)).toBeLessThan(8_000_000);
  });

  it('zooms within its limits while keeping the anchor time in place', () => {
    const near = zoomWindow(window, 0.5, 1_250_000);
    expect(near.to - near.from).toBe(500_000);
    expect(xAtTime(1_250_000, near, plot)).toBeCloseTo(xAtTime(1_250_000, window, plot));
    const nearest = zoomWindow(window, 1e-9, 1_250_000);
    expect(nearest.to - nearest.from).toBeGreaterThanOrEqual(1000);
    expect(zoomWindow(window, 100, 1_900_000).from).toBe(0);
  });

  it('stops zooming out when the whole run is visible', () => {
    expect(zoomWindow({ from: 5_000_000, to: 7_000_000 }, 50, 6_000_000, 9_000_000)).toEqual({
      from: 0,
      to: 10_000_000,
    });
  });

  it('pans, and scrolls to a given time only if that time is out of view', () => {
    expect(panWindow(window, -5_000_000)).toEqual({ from: 0, to: 1_000_000 });
    expect(revealTime(window, 1_500_000)).toBe(window);
    for (const time of [200_000, 5_000_000]) {
      const shown = revealTime(window, time);
      expect(shown.from <= time && time <= shown.to).toBe(true);
      expect(shown.to - shown.from).toBe(1_000_000);
    }
  });
});

describe('time axis ticks', () => {
  it('fall on round times with the minimum spacing', () => {
    const ticks = ticksOf(window, plot, 90);
    expect(ticks.map(({ text }) => text)).toEqual([
      '1.0 s',
      '1.1 s',
      '1.2 s',
      '1.3 s',
      '1.4 s',
      '1.5 s',
      '1.6 s',
      '1.7 s',
      '1.8 s',
      '1.9 s',
      '2.0 s',
    ]);
    expect(ticksOf({ from: 2_500_000, to: 2_504_000 }, plot, 90).map(({ text }) => text)[0]).toBe('2.5000 s');
    expect(ticksOf({ from: 60_000_000, to: 130_000_000 }, plot, 90).map(({ text }) => text)[0]).toBe('60 s');
    const later = 10_642_000_000;
    expect(ticksOf({ from: later, to: later + 8_000_000 }, plot, 90).map(({ text }) => text)[0]).toBe('2:57:22');
  });
});

it('during playback, the visible time window stays still until the playhead nears its right edge', () => {
  const window = { from: 1000, to: 2000 };
  expect(windowFollowingByPage(window, 1950, 1000)).toBe(window);
  expect(windowFollowingByPage(window, 1990, 1000)).toEqual({ from: 1390, to: 2390 });
  expect(windowFollowingByPage(window, 1500, 100)).toEqual({ from: 1450, to: 1550 });
});
