import { expect, it } from 'vitest';
import { Fault } from '../base/fault';
import { watchWorker } from './worker-watch';

it('a worker that fails ends the calls that wait for it, and those that come', async () => {
  const worker = { onerror: (_: { message: string }) => {} };
  const watched = watchWorker(worker as unknown as Worker, (message) => new Fault('died', message));
  const never = new Promise(() => {});
  expect(await watched(Promise.resolve(1))).toBe(1);
  const waiting = watched(never);
  worker.onerror({ message: 'no script' });
  await expect(waiting).rejects.toThrow('no script');
  await expect(watched(never)).rejects.toThrow('no script');
});
