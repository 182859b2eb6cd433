// The conductor's worker seen from the page. It is asked for before it is known what it is to open: its script loads beside the
// page's own, or while the cluster before ends.
import type { Remote } from 'comlink';
import { wrap } from 'comlink';
import { Fault } from '../base/fault';
import type { ConductorWorker } from './conductor.worker';
import { type Watched, watchWorker } from './worker-watch';

export interface StartedConductor {
  readonly remote: Remote<ConductorWorker>;
  readonly watched: Watched;
  terminate(): void;
}

let ready: StartedConductor | undefined;

/** Loads a worker for whoever asks first. Where there can be none, that one will be told. */
export function prepareConductor(): void {
  try {
    ready ??= startConductor();
  } catch {
    ready = undefined;
  }
}

export function takeConductor(): StartedConductor {
  const taken = ready ?? startConductor();
  ready = undefined;
  return taken;
}

function startConductor(): StartedConductor {
  const worker = new Worker(new URL('./conductor.worker.ts', import.meta.url), { type: 'module', name: 'conductor' });
  const watched = watchWorker(
    worker,
    (message) =>
      new Fault(
        'conductor-died',
        `The conductor's worker failed: ${message || 'it could not be loaded'}. Reload the page.`,
      ),
  );
  return { remote: wrap<ConductorWorker>(worker), watched, terminate: () => worker.terminate() };
}
