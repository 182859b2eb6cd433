// Client for the worker that checks a run's guarantees.

import { connectWorker, type WorkerClient } from '../workers/worker-rpc';
import type { GuaranteesWorker } from './guarantees.worker';

export type GuaranteeChecker = WorkerClient<GuaranteesWorker>;

export function openGuaranteeChecker(): GuaranteeChecker {
  const worker = new Worker(new URL('./guarantees.worker.ts', import.meta.url), { type: 'module', name: 'guarantees' });
  return connectWorker(worker, { label: 'guarantee check', code: 'worker-error' });
}
