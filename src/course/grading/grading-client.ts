// Grades exercise attempts and checks coding exercises in Web Workers.

import { LabError } from '#base/lab-error.ts';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import { connectWorker } from '#simulator/lab/workers/worker-rpc.ts';
import type { CheckStage, CodeCheck } from '../coding/check';
import type { StudentWork } from './attempt';
import type { Grade } from './grading';
import type { GradingWorker } from './grading.worker';

/** A wall-clock limit is needed because the sandbox's step limit does not cover built-ins such as string search. */
const MAX_SECONDS_PER_RUN = 20;

function startWorker(signal: AbortSignal) {
  const worker = new Worker(new URL('./grading.worker.ts', import.meta.url), { type: 'module', name: 'grading' });
  return connectWorker<GradingWorker>(worker, { label: 'grading', code: 'grading-failed', signal });
}

/** Resolves to undefined if `signal` aborts. Rejects with LabError `grading-failed`. */
export function gradeInWorker(
  { task, ...work }: StudentWork,
  signal: AbortSignal,
  onProgress: (now: Grade) => void,
): Promise<Grade | undefined> {
  const { call, terminate } = startWorker(signal);
  return call('grade', task.link, work, (now) => signal.aborted || onProgress(now))
    .catch((thrown: unknown) => (signal.aborted ? undefined : Promise.reject(thrown)))
    .finally(terminate);
}

/**
 * Checks a coding exercise in a Web Worker, which is terminated if it stops making progress. Resolves to undefined if
 * `signal` aborts. Rejects with LabError `grading-failed` or `bad-config`.
 */
export function checkCodeInWorker(
  name: string,
  source: string,
  signal: AbortSignal,
  onProgress: (stage: CheckStage) => void,
): Promise<CodeCheck | undefined> {
  const { call, terminate, isStopped } = startWorker(signal);
  let cancelTimeout = (): void => {};
  return new Promise<CodeCheck | undefined>((resolve, reject) => {
    const message = `Stopped after ${MAX_SECONDS_PER_RUN} seconds. Check for an infinite loop or a very slow operation.`;
    const onStage = (stage: CheckStage): void => {
      if (isStopped()) return;
      cancelTimeout();
      cancelTimeout = realClock.after(MAX_SECONDS_PER_RUN * 1000, () =>
        reject(new LabError('grading-failed', message)),
      );
      onProgress(stage);
    };
    call('check', name, source, onStage).then(resolve, (thrown) =>
      signal.aborted ? resolve(undefined) : reject(thrown),
    );
  }).finally(() => {
    cancelTimeout();
    terminate();
  });
}
