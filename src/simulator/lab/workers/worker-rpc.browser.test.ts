import { expect, it, onTestFinished } from 'vitest';
import type { RpcWorker } from './testing/rpc.worker';
import { connectWorker } from './worker-rpc';

function connect(
  signal = new AbortController().signal,
  worker = new Worker(new URL('./testing/rpc.worker.ts', import.meta.url), { type: 'module' }),
) {
  worker.addEventListener('error', (event) => event.preventDefault()); // otherwise Vitest reports an uncaught error
  const client = connectWorker<RpcWorker>(worker, { label: 'test', code: 'worker-error', signal });
  onTestFinished(client.terminate);
  return client;
}

it('worker RPC preserves error codes, and keeps serving calls and callbacks after an error', async () => {
  const { call } = connect();
  await expect(call('reject')).rejects.toMatchObject({ code: 'bad-key', message: 'The key is empty.' });
  await expect(call('bug')).rejects.toMatchObject({ code: 'unexpected', message: 'a bug' });
  expect(await call('double', async () => 21)).toBe(42);
});

it('worker RPC rejects pending and later calls when the worker crashes', async () => {
  const { call, isStopped } = connect();
  await expect(call('crash')).rejects.toThrow('a crash');
  await expect(call('hang')).rejects.toMatchObject({ code: 'worker-error' });
  expect(isStopped()).toBe(true);
});

it('worker RPC rejects calls when the worker’s script is missing', async () => {
  const { call } = connect(undefined, new Worker('/missing.js', { type: 'module' }));
  await expect(call('hang')).rejects.toMatchObject({ code: 'worker-error' });
});

it('worker RPC rejects calls when the abort signal fires or has already fired', async () => {
  const controller = new AbortController();
  const pending = connect(controller.signal).call('hang');
  controller.abort();
  await expect(pending).rejects.toMatchObject({ code: 'closed' });
  await expect(connect(controller.signal).call('hang')).rejects.toMatchObject({ code: 'closed' });
});
