// A test worker with one method for each way an RPC call can end.
import { LabError } from '#base/lab-error.ts';
import { serveWorker } from '../worker-rpc';

const never = new Promise<void>(() => undefined);

const api = {
  double: async (read: () => Promise<number>) => 2 * (await read()),
  reject: () => Promise.reject(new LabError('bad-key', 'The key is empty.')),
  bug: () => Promise.reject(new TypeError('a bug')),
  hang: () => never,
  crash: () => {
    reportError(new Error('a crash'));
    return never;
  },
};

export type RpcWorker = typeof api;

serveWorker(api);
