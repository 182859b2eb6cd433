import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { boxAround, candidateBoxesAround, choosePosition, countCollisions, isBoxInside } from './label-placement';
import { layoutRing, nodePoints } from './ring-geometry';

const bounds = { x: 0, y: 0, width: 100, height: 100 };
const nothing = { boxes: [], discs: [], band: undefined };

describe('label placement on the ring', () => {
  it('takes the first unobstructed position inside the bounds', () => {
    const outside = { box: boxAround({ x: 0, y: 50 }, 20, 20) };
    const taken = { box: boxAround({ x: 50, y: 50 }, 20, 20) };
    const free = { box: boxAround({ x: 80, y: 50 }, 20, 20) };
    const obstacles = { ...nothing, discs: [{ centre: { x: 50, y: 50 }, radius: 5 }] };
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

  it('places the context menu without covering a node, for any ring size', () => {
    for (const count of [1, 3, 5, 12, 32]) {
      const layout = layoutRing(735, 640, count);
      const nodes = Array.from({ length: count }, (_, i) => nodeId(`n${i}`));
      const points = nodePoints(layout, nodes);
      const discs = [...points.values()].map((centre) => ({ centre, radius: layout.nodeRadius }));
      for (const point of points.values()) {
        const found = choosePosition(
          candidateBoxesAround(point, layout.nodeRadius + 8, 118, 94),
          { ...nothing, discs },
          { ...bounds, width: 735, height: 640 },
        );
        expect(found !== undefined && countCollisions(found.box, { ...nothing, discs })).toBe(0);
        expect(found !== undefined && isBoxInside(found.box, { x: 0, y: 0, width: 735, height: 640 })).toBe(true);
      }
    }
  });
});
