import { describe, expect, it } from 'vitest';
import { boxAround, labelPlacer } from './label-placement';

const bounds = { x: 0, y: 0, width: 100, height: 100 };
const at = (x: number, side = 4) => boxAround({ x, y: 50 }, side, side);

describe('placing labels', () => {
  it('takes the first place inside the bounds that no obstacle or earlier label has', () => {
    const places = [at(0), at(50), at(80)];
    const place = labelPlacer(bounds, [at(50, 10)]);
    expect(place(places)).toBe(places[2]);
    expect(place(places)).toBeUndefined();
  });

  it('keeps off the band of the hash ring, but not off its inside', () => {
    const place = labelPlacer(bounds, [], { centre: { x: 50, y: 50 }, inner: 30, outer: 40 });
    expect([50, 85, 95].map((x) => place([at(x)]) !== undefined)).toEqual([true, false, true]);
  });
});
