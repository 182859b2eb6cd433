// Runs the designs of a task in the comparison's Web Worker.
import type { DesignWorker } from '../../analysis/comparison/design.worker';
import { connectWorker, type WorkerClient } from '../../lab/workers/worker-rpc';

/** Aborting `signal` terminates the worker, and rejects its calls with LabError `closed`. */
export function startDesignWorker(signal: AbortSignal): WorkerClient<DesignWorker> {
  const worker = new Worker(new URL('../../analysis/comparison/design.worker.ts', import.meta.url), {
    type: 'module',
    name: 'design',
  });
  return connectWorker<DesignWorker>(worker, { label: 'design', code: 'worker-error', signal });
}
