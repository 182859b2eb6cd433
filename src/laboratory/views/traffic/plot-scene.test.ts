import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { plotDataOf, RECENT_US, timeRangeOf } from './plot-scene';

it('a finished run fills the axis, and a wipe is shaded only until the replicas agree', { tags: 'long' }, async () => {
  const lab = await create();
  await lab.startLoad({ perSecond: 10, keys: 20, durationMs: 16_000 });
  await lab.runFor(3000);
  await lab.wipe('n3');
  await lab.runFor(15_000);

  const view = lab.trace.latest();
  const range = timeRangeOf(view.traffic, lab.now(), RECENT_US);
  expect(range.to - range.from).toBeLessThan(19_000_000);

  const wiped = plotDataOf(view, range, lab.now(), 0).bands.find(({ period }) => period.wiped.length > 0);
  expect(wiped?.shadedTo).toBeGreaterThan(wiped?.from ?? Number.NaN);
  expect(wiped?.shadedTo).toBeLessThan(10_000_000);
  await lab.close();
});

it('traffic that starts late fills the axis, and the whole run still has the earlier requests', async () => {
  const lab = await create();
  await lab.put('cart', 'pen');
  await lab.runFor(10_000);
  await lab.startLoad({ perSecond: 10, keys: 20, durationMs: 16_000 });
  await lab.runFor(500);

  const { traffic } = lab.trace.latest();
  expect(timeRangeOf(traffic, lab.now(), RECENT_US).from).toBeGreaterThan(10_000_000);
  expect(timeRangeOf(traffic, lab.now(), Number.POSITIVE_INFINITY).from).toBe(0);
  await lab.close();
});
