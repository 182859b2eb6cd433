// Tests that whenIdle waits for deliverable hints and ignores undeliverable ones (rule 26).
import { describe, expect, it } from 'vitest';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { settingsFrom } from '#store/protocol/settings.ts';

const KEY = 'cart';
const [COORDINATOR = 'n1', OWNER = 'n2'] = preferenceListOf(settingsFrom({}), KEY);

const hints = (lab: ObservableLab): number => lab.view('hints').held.size;

/** Creates a lab in which a fallback holds a hint and the hint's owner is marked down. */
async function withHint(seed: number, isolate: (lab: ObservableLab) => Promise<void>): Promise<ObservableLab> {
  const lab = await create({}, { seed });
  await isolate(lab);
  await lab.put(KEY, 'milk', { via: COORDINATOR });
  await lab.runFor(20_000);
  expect(hints(lab)).toBe(1);
  return lab;
}

describe('whenIdle', () => {
  it.each([1, 2, 3, 4, 5, 6, 7])('waits for hint delivery to a node that is up again, seed %i', async (seed) => {
    const lab = await withHint(seed, (one) => one.kill(OWNER));
    await lab.start(OWNER);
    await lab.whenIdle();
    expect(hints(lab)).toBe(0);
    await lab.close();
  });

  it('ignores a hint whose owner is cut off, and waits for it once the partition heals', async () => {
    const lab = await withHint(1, (one) => one.partition([[OWNER]]));
    const before = lab.now();
    await lab.whenIdle();
    expect(hints(lab)).toBe(1);
    expect(lab.now() - before).toBeLessThan(10_000_000);
    await lab.heal();
    await lab.whenIdle();
    expect(hints(lab)).toBe(0);
    await lab.close();
  });

  it('reports what was still pending when it timed out', async () => {
    const lab = await create();
    const warnings: string[] = [];
    lab.on('warning', (message) => warnings.push(message));
    await lab.pauseNode(COORDINATOR);
    const put = lab.put(KEY, 'milk', { via: COORDINATOR });
    await lab.whenIdle();
    expect(warnings).toEqual([
      `whenIdle gave up after two minutes of lab time: put r1 of ${KEY} has not finished: ${COORDINATOR} is paused.`,
    ]);
    await lab.resumeNode(COORDINATOR);
    expect((await put).outcome).toBe('ok');
    await lab.close();
  });

  it('does not warn about overlapping anti-entropy rounds that find no difference', { tags: 'long' }, async () => {
    const link = { latency: { minMs: 200, maxMs: 200 } };
    const lab = await create({ nodes: 8, link, replicaTimeoutMs: 500, antiEntropyIntervalMs: 600 });
    const warnings: string[] = [];
    lab.on('warning', (message) => warnings.push(message));
    await lab.runFor(1000);
    await lab.whenIdle();
    expect(lab.now()).toBeGreaterThan(120_000_000); // whenIdle ran to its time limit, because a round was always active
    expect(warnings).toEqual([]);
    await lab.close();
  });
});

describe('a paused lab', () => {
  it('warns once if a request is awaited while nothing advances the clock', { tags: 'long' }, async () => {
    const lab = await create();
    const warnings: string[] = [];
    lab.on('warning', (message) => warnings.push(message));
    await lab.pause();
    const first = lab.put(KEY, 'milk').then(({ outcome }) => outcome);
    await lab.runFor(1000);
    expect([await first, warnings]).toEqual(['ok', []]);
    const others = [lab.get(KEY), lab.client('phone').get(KEY), lab.client('phone').wait(5)].map((one) => one.then());
    for (let i = 0; i < 5; i++) await realClock.yieldToEventLoop();
    expect(warnings).toEqual([expect.stringContaining('The lab is paused')]);
    await lab.play();
    await Promise.all(others);
    await lab.close();
  });
});
