// Clients that live in a region, and what the story says about a region that was away.
import { expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { PAGE_THREE_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';

const LOCAL = { r: 'local_quorum', w: 'local_quorum' } as const;
const LOAD = { perSecond: 20, keys: 5, durationMs: 1500, ...LOCAL };

const storyOf = (lab: ObservableLab) => beatsOf(lab.events()).map(({ text }) => text);
const totalsByRegion = (lab: ObservableLab) => [
  ...(lab.view('traffic').periods.findLast(({ byDc }) => byDc.size > 0)?.byDc ?? []),
];

it('clients whose region is down go to the nearest one, pay the round trip, and still count for their own', {
  tags: 'long',
}, async () => {
  const lab = await create(PAGE_THREE_REGIONS);
  const atHome = await lab.load({ ...LOAD, dc: 'asia', failover: true });
  expect(atHome.p99Ms).toBeLessThan(20);

  await lab.killDatacenter('asia');
  const away = await lab.load({ ...LOAD, dc: 'asia', failover: true });
  expect(away.ok).toBe(away.offered);
  expect(away.p50Ms).toBeGreaterThanOrEqual(180);
  expect(away.p99Ms).toBeLessThan(220);
  expect(totalsByRegion(lab).map(([dc]) => dc)).toEqual(['asia']);
  expect(storyOf(lab)).toContain(
    'No node runs in asia, so its clients go elsewhere. The first goes to us, which adds 180 ms.',
  );

  const pinned = await lab.load({ ...LOAD, dc: 'asia' });
  expect(pinned).toMatchObject({ ok: 0, refused: pinned.offered });
  expect(pinned.offered).toBeGreaterThan(0);

  const text = serialiseRun(await captureRun(lab));
  expect(await (await replay(parseRun(text))).traceHash()).toBe(await lab.traceHash());
});

// A traced request gets its latency from its events, and an untraced one from its client's own count.
it.each(['all', 'counts'] as const)('a failed-over client waits for the return trip too (trace: %s)', async (trace) => {
  const lab = await create(PAGE_THREE_REGIONS);
  await lab.killDatacenter('asia');
  const { p50Ms } = await lab.load({ ...LOAD, durationMs: 200, dc: 'asia', failover: true, trace });
  await lab.close();

  // The nearest region is 90 ms away, so a request takes 180 ms and its time in that region.
  expect(p50Ms).toBeGreaterThanOrEqual(180);
  expect(p50Ms).toBeLessThan(200);
});

it.each([
  ['local_quorum', []],
  ['quorum', ['asia']],
  ['each_quorum', ['asia', 'eu', 'us']],
] as const)('with asia cut off, %s fails in %j', async (level, failing) => {
  const lab = await create(PAGE_THREE_REGIONS);
  await lab.isolateDatacenter('asia');
  await lab.load({ ...LOAD, r: level, w: level, dc: ['us', 'eu', 'asia'], failover: true });

  const regions = totalsByRegion(lab);
  expect(regions).toHaveLength(3);
  expect(regions.flatMap(([dc, { counts }]) => (counts.failed > 0 ? dc : [])).sort()).toEqual(failing);
});

it('the story says what a region missed, and when it caught up', async () => {
  const lab = await create(PAGE_THREE_REGIONS);
  await lab.isolateDatacenter('asia');
  for (const key of ['a', 'b']) await lab.put(key, 1, { via: 'n1', w: 'local_quorum' });
  await lab.runFor(2000);
  await lab.healDatacenter('asia');
  await lab.get('a', { via: 'n7', r: 'each_quorum' });
  await lab.runFor(30_000);

  expect(storyOf(lab).filter((text) => text.startsWith('asia'))).toEqual([
    'asia is cut off from us and eu.',
    'asia lacks acknowledged writes to 2 keys.',
    'asia has the surviving writes that it missed.',
  ]);
});

it('names the regions when a load asks for an unknown one', async () => {
  const lab = await create(PAGE_THREE_REGIONS);
  await expect(lab.load({ dc: 'mars' })).rejects.toThrow(/mars.*us.*eu.*asia/);
  await expect(lab.load({ dc: 'us', via: ['n1'] })).rejects.toThrow('either via or dc');
});
