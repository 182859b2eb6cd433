// Runs the merge checker in a worker, so that the page stays responsive and can cancel it.
import { connectWorker, type WorkerClient } from '#simulator/lab/workers/worker-rpc.ts';
import type { MergeCheckInput } from './checker/check-input';
import type { ListedVerdict } from './checker/conflict-list';
import type { ListInput } from './checker/judge-list';
import type { MergeReport } from './checker/report';
import type { MergeWorker } from './merge.worker';

export function startMergeWorker(signal?: AbortSignal): WorkerClient<MergeWorker> {
  const worker = new Worker(new URL('./merge.worker.ts', import.meta.url), { type: 'module', name: 'merge' });
  return connectWorker(worker, { label: 'merge', code: 'worker-error', ...(signal && { signal }) });
}

/** Rejects with LabError `closed` if aborted. */
export function listInWorker(input: ListInput, signal: AbortSignal): Promise<readonly ListedVerdict[]> {
  const worker = startMergeWorker(signal);
  return worker.call('list', input).finally(worker.terminate);
}

/** Rejects with LabError `closed` if aborted. */
export function checkInWorker(
  input: MergeCheckInput,
  signal: AbortSignal,
  onProgress: (fraction: number) => void,
): Promise<MergeReport> {
  const worker = startMergeWorker(signal);
  return worker.call('check', input, onProgress).finally(worker.terminate);
}
