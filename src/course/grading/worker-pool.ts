// Spreads grading jobs over workers. A job that runs too long or crashes its worker affects only its own outcome.
import { thrownMessage } from '#base/lab-error.ts';
import type { GradingJob, JobRunner, Outcome } from './grading-job';

export const DEFAULT_TIMEOUT_SECONDS = 120;

export interface PoolWorker {
  /** Rejects if the worker fails or is terminated. */
  readonly grade: (job: GradingJob) => Promise<Outcome>;
  readonly terminate: () => void;
}

interface PoolOptions {
  /** Resolves when the worker is ready. A rejection fails the whole batch, because no submission caused it. */
  readonly start: () => Promise<PoolWorker>;
  readonly size: number;
  readonly timeoutSeconds: number;
  readonly onProgress: (done: number, total: number) => void;
}

export const createPooledJobRunner =
  ({ start, size, timeoutSeconds, onProgress }: PoolOptions): JobRunner =>
  async (jobs) => {
    const outcomes: Outcome[] = [];
    const queue = jobs.entries();
    let done = 0;
    const runQueuedJobs = async (): Promise<void> => {
      let worker: PoolWorker | undefined;
      for (const [i, job] of queue) {
        worker ??= await start();
        const outcome = await gradeWithTimeout(worker, job, timeoutSeconds);
        if (outcome.status === 'ungraded') worker = undefined;
        outcomes[i] = outcome;
        done += 1;
        onProgress(done, jobs.length);
      }
      worker?.terminate();
    };
    await Promise.all(Array.from({ length: Math.min(size, jobs.length) }, runQueuedJobs));
    return outcomes;
  };

/** Terminates the worker and returns an `ungraded` outcome if the job fails or times out. */
async function gradeWithTimeout(worker: PoolWorker, job: GradingJob, seconds: number): Promise<Outcome> {
  const deadline = AbortSignal.timeout(Math.ceil(seconds * 1000));
  deadline.addEventListener('abort', worker.terminate);
  try {
    const outcome = await worker.grade(job);
    deadline.throwIfAborted();
    return outcome;
  } catch (thrown) {
    worker.terminate();
    const reason = deadline.aborted
      ? `The replay exceeded the time limit of ${seconds} s. “ringside-lab grade --timeout” raises it.`
      : `The replay stopped: ${thrownMessage(thrown)}`;
    return { status: 'ungraded', reason };
  } finally {
    deadline.removeEventListener('abort', worker.terminate);
  }
}
