// Client for the worker that plays a script file.
import type { Run } from '../../lab/runs/run-file';
import type { WorkControl } from '../../lab/runs/work-control';
import { connectWorker } from '../../lab/workers/worker-rpc';
import type { ScriptWorker } from './script.worker';

/** Rejects with a LabError that gives the error's location and cause. */
export function playScriptInWorker(text: string, { signal, confirm, report }: WorkControl): Promise<Run> {
  const worker = new Worker(new URL('./script.worker.ts', import.meta.url), { type: 'module', name: 'script' });
  const { call, terminate } = connectWorker<ScriptWorker>(worker, { label: 'script', code: 'teller-died', signal });
  return call('playScript', text, confirm, report).finally(terminate);
}
