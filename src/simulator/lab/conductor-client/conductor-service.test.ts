import { expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { realClock } from '../../cluster/wall-clock';
import { ConductorService } from './conductor-service';
import { createInProcessExecutor } from './in-process';

it('the simulation pauses until the page has consumed the events sent so far (backpressure)', async () => {
  const { promise: taken, resolve: take } = Promise.withResolvers<void>();
  let fed = 0;
  const service = await ConductorService.open(
    { name: 'lab', cluster: { settings: settingsFrom({}), seed: 1, executor: 'in-process' } },
    ({ events }) => {
      fed += events.length;
      return taken;
    },
    {
      executorFor: (_cluster, _name, replay) => createInProcessExecutor(replay),
      clock: { ...realClock, nowMs: () => 0 },
    },
  );
  const ran = service.call('runUntil', labTime(200_000_000));
  // Each event loop turn simulates one second, so without backpressure these turns would finish the run.
  for (let turns = 0; turns < 1000; turns++) await realClock.yieldToEventLoop();
  expect(fed).toBeLessThan(1500);
  take();
  await ran;
  expect(fed).toBeGreaterThan(5000);
  await service.close();
});
