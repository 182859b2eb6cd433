// Starts the conductor's worker ahead of time, so that its script loads in parallel with the page or with the previous
// cluster's shutdown.

import { connectWorker, type WorkerClient } from '../workers/worker-rpc';
import type { ConductorWorker } from './conductor.worker';

type StartedConductor = WorkerClient<ConductorWorker>;

let ready: StartedConductor | undefined;

/** Starts a worker for the next lab to use. If the worker fails to start, opening that lab reports the error. */
export function preloadConductorWorker(): void {
  try {
    ready ??= startConductor();
  } catch {
    ready = undefined;
  }
}

export function takeConductorWorker(): StartedConductor {
  const taken = ready === undefined || ready.isStopped() ? startConductor() : ready;
  ready = undefined;
  return taken;
}

function startConductor(): StartedConductor {
  const worker = new Worker(new URL('./conductor.worker.ts', import.meta.url), { type: 'module', name: 'conductor' });
  return connectWorker(worker, { label: 'conductor', code: 'conductor-died' });
}
