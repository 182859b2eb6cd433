import { describe, expect, it } from 'vitest';
import { boxAround, choosePosition, countCollisions } from './label-placement';

const bounds = { x: 0, y: 0, width: 100, height: 100 };
const nothing = { boxes: [], band: undefined };

describe('label placement on the ring', () => {
  it('takes the first unobstructed position inside the bounds', () => {
    const outside = { box: boxAround({ x: 0, y: 50 }, 20, 20) };
    const taken = { box: boxAround({ x: 50, y: 50 }, 20, 20) };
    const free = { box: boxAround({ x: 80, y: 50 }, 20, 20) };
    const obstacles = { ...nothing, boxes: [boxAround({ x: 50, y: 50 }, 10, 10)] };
    expect(choosePosition([outside, taken, free], obstacles, bounds)).toBe(free);
    expect(choosePosition([outside, taken], obstacles, bounds)).toBe(taken);
    expect(choosePosition([outside], obstacles, bounds)).toBeUndefined();
  });

  it('detects a collision anywhere between the inner and outer edge of the ring', () => {
    const band = { centre: { x: 50, y: 50 }, inner: 30, outer: 40 };
    expect(countCollisions(boxAround({ x: 50, y: 50 }, 20, 20), { ...nothing, band })).toBe(0);
    expect(countCollisions(boxAround({ x: 85, y: 50 }, 4, 4), { ...nothing, band })).toBe(1);
    expect(countCollisions(boxAround({ x: 95, y: 50 }, 4, 4), { ...nothing, band })).toBe(0);
  });
});
