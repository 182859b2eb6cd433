// Computes the staleness prediction in a Web Worker.
import { connectWorker } from '../../lab/workers/worker-rpc';
import type { StalenessPrediction } from './prediction';
import type { PredictionRequest, PredictionWorker } from './prediction.worker';

/** The promise rejects with LabError `no-outlook`. Call `end` to cancel. */
export function predictInWorker(request: PredictionRequest): {
  readonly prediction: Promise<StalenessPrediction>;
  readonly end: () => void;
} {
  const worker = new Worker(new URL('./prediction.worker.ts', import.meta.url), { type: 'module', name: 'prediction' });
  const { call, terminate } = connectWorker<PredictionWorker>(worker, { label: 'prediction', code: 'no-outlook' });
  return { prediction: call('predict', request).finally(terminate), end: terminate };
}
