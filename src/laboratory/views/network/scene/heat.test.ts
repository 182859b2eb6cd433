import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { computeHeatSlices } from '../../grid/heat-slices';
import { layoutRing, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { SHADES, SLICES, shadeOf, sliceAt } from './heat';

describe('the ring heat map', () => {
  it('counts keys and requests by token and finds the hottest key', async () => {
    const lab = await create({ nodes: 3 }, { seed: 1 });
    const first = '0x8000000000000000';
    const neighbour = '0x8000000000000001';
    const far = '0x0000000000000000'; // the top and bottom of the ring
    await lab.put(first, 'a');
    await lab.put(neighbour, 'b');
    await lab.put(far, 'c');
    await lab.get(neighbour);
    const heat = computeHeatSlices(ringOf(lab.config), lab.trace.latest());
    expect(heat).toHaveLength(SLICES);
    expect(heat[0]).toEqual({ index: 0, keys: 2, requests: 3, hottest: neighbour });
    expect(heat[SLICES / 2]).toEqual({ index: SLICES / 2, keys: 1, requests: 1, hottest: far });
    expect(heat.reduce((sum, { keys }) => sum + keys, 0)).toBe(3);
    await lab.close();
  });

  it('gives every non-zero count a visible shade', () => {
    expect([0, 1, 50, 1000].map((count) => shadeOf(count, 1000))).toEqual([0, 1, 1, SHADES]);
    expect(shadeOf(0, 0)).toBe(0);
  });

  it('finds the slice under the pointer, and none when the pointer is off the ring', () => {
    const layout = layoutRing({ width: 800, height: 600 }, { x: 0, y: 0, width: 800, height: 600 }, 30);
    const middle = (layout.inner + layout.outer) / 2;
    for (const index of [0, 31, SLICES - 1]) {
      expect(sliceAt(layout, pointAtAngle(layout.centre, middle, ((index + 0.5) * TURN) / SLICES))).toBe(index);
    }
    expect(sliceAt(layout, layout.centre)).toBeUndefined();
  });
});
