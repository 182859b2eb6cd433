// Verifies and grades assignments in Web Workers. Aborting `signal` stops them and rejects with LabError `closed`.

import { connectWorker } from '#simulator/lab/workers/worker-rpc.ts';
import type { Assignment } from '../assignments/assignment';
import { createPooledJobRunner, DEFAULT_TIMEOUT_SECONDS, type PoolWorker } from '../grading/worker-pool';
import { type Gradebook, gradeClass } from './gradebook';
import type { GradebookWorker, NamedBlobs } from './gradebook.worker';

export type { NamedBlobs };

function startGradebookWorker(signal: AbortSignal) {
  const worker = new Worker(new URL('./gradebook.worker.ts', import.meta.url), { type: 'module', name: 'gradebook' });
  return connectWorker<GradebookWorker>(worker, { label: 'grading', code: 'grading-failed', signal });
}

export function verifyInWorker(assignment: Assignment, signal: AbortSignal): Promise<void> {
  const { call, terminate } = startGradebookWorker(signal);
  return call('verifyAssignment', assignment).finally(terminate);
}

interface GradingOptions {
  readonly allSeeds: boolean;
  readonly signal: AbortSignal;
  readonly onProgress: (done: number, total: number) => void;
}

export async function gradeInWorkers(
  assignment: Assignment,
  files: NamedBlobs,
  { allSeeds, signal, onProgress }: GradingOptions,
): Promise<Gradebook> {
  const reader = startGradebookWorker(signal);
  const roster = await reader.call('readRoster', assignment, files).finally(reader.terminate);
  const start = async (): Promise<PoolWorker> => {
    const { call, terminate } = startGradebookWorker(signal);
    await call('ready');
    return { grade: (job) => call('gradeJob', job), terminate };
  };
  const pool = createPooledJobRunner({
    start,
    size: navigator.hardwareConcurrency || 2,
    timeoutSeconds: DEFAULT_TIMEOUT_SECONDS,
    onProgress,
  });
  return gradeClass(assignment, roster, pool, allSeeds);
}
