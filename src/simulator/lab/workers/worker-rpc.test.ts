import { queryObjects } from 'node:v8';
import { expect, it } from 'vitest';
import { connectWorker } from './worker-rpc';

class SilentWorker extends EventTarget {
  onerror = null;
  onmessage = null;
  onmessageerror = null;
  postMessage(): void {}
  terminate(): void {}
}

async function connectAndTerminate(): Promise<void> {
  const client = connectWorker(new SilentWorker(), { label: 'test', code: 'worker-error' });
  // An error that `expect` kept would refer to the worker.
  const outcome = client.call('hang').catch(String);
  client.terminate();
  client.terminate();
  expect(await outcome).toContain('The test worker was stopped.');
}

it('a terminated worker does not stay in memory', { tags: 'long' }, async () => {
  await connectAndTerminate();
  await expect.poll(() => queryObjects(SilentWorker, { format: 'count' })).toBe(0);
});
