import { expect, it, onTestFinished, vi } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { stopLoadAndPause } from './in-page';

it('stops the load without waiting for a cluster that is never idle', async () => {
  const lab = await create({ nodes: 32, antiEntropyIntervalMs: 100 });
  vi.stubGlobal('window', { ringside: lab });
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    await lab.close();
  });
  await lab.startLoad({ clients: 2, keys: 10, durationMs: 60_000 });
  await lab.runFor(200);
  const before = lab.now();

  await stopLoadAndPause();

  expect((lab.now() - before) / 1000).toBeLessThan(1000);
  await lab.runFor(200);
  expect(lab.events({ kind: 'LoadEnded' })).toHaveLength(1);
});
