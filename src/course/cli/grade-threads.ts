// Runs grading jobs on worker threads. This module is also each thread's entry point.
import { parentPort, workerData } from 'node:worker_threads';
import { spawnThread } from '#simulator/cli/thread.ts';
import { type GradingJob, gradeJob, type JobRunner, type Outcome } from '../grading/grading-job';
import { createPooledJobRunner, type PoolWorker } from '../grading/worker-pool';

const ROLE = 'ringside-grader';
/** With these limits, one thread and the main process fit in Gradescope's 768 MB. */
const HEAP_LIMITS = { maxOldGenerationSizeMb: 384, maxYoungGenerationSizeMb: 96 };

if (workerData === ROLE) {
  parentPort?.on(
    'message',
    (job: GradingJob) => void gradeJob(job).then((outcome) => parentPort?.postMessage(outcome)),
  );
  parentPort?.postMessage('ready');
}

async function start(): Promise<PoolWorker> {
  const worker = spawnThread(import.meta.url, { workerData: ROLE, resourceLimits: HEAP_LIMITS });
  let fail: (error: unknown) => void;
  worker.on('error', (error) => fail(error));
  worker.on('exit', () => fail(new Error('the grading thread exited.')));
  const nextReply = () =>
    new Promise<Outcome>((resolve, reject) => {
      fail = reject;
      worker.once('message', resolve);
    });
  await nextReply();
  return {
    grade(job) {
      worker.postMessage(job);
      return nextReply();
    },
    terminate: () => void worker.terminate(),
  };
}

function showProgress(done: number, total: number): void {
  const text = `Replayed ${done} of ${total} results`;
  if (process.stderr.isTTY) process.stderr.write(`\r${text}${done === total ? '\n' : ''}`);
  else if (done % 100 === 0) process.stderr.write(`${text}\n`);
}

export const threadPool = (size: number, timeoutSeconds: number): JobRunner =>
  createPooledJobRunner({ start, size, timeoutSeconds, onProgress: showProgress });
