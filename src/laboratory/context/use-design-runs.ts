// Lets a component run jobs in a pool of workers, and follow their progress.
import { useEffect, useState, useSyncExternalStore } from 'react';
import type { DesignWorker } from '#simulator/analysis/design-pool/design.worker.ts';
import {
  type DesignPool,
  designPool,
  isFinished,
  type Job,
  type JobState,
} from '#simulator/analysis/design-pool/design-pool.ts';
import type { WorkerApi } from '#simulator/lab/workers/worker-rpc.ts';

export interface Runs {
  readonly status: 'running' | 'cancelled' | 'finished';
  /** From 0 to 1. */
  readonly done: number;
  /** The first error of any job. */
  readonly error: string | undefined;
  readonly canRetry: boolean;
  readonly cancel: () => void;
  readonly resume: () => void;
}

type Reader<View, Api extends WorkerApi> = (stateOf: <Result>(job: Job<Result, Api>) => JobState<Result>) => View;

export const useDesignRuns = <View>(read: Reader<View, DesignWorker>) => usePoolRuns(designPool, read);

/**
 * Calls `read` in each render, and runs the jobs whose states it asks for. It may ask for more as results arrive.
 * REQUIRES: one component at a time uses a pool, and it keeps the same one.
 */
export function usePoolRuns<View, Api extends WorkerApi>(
  pool: DesignPool<Api>,
  read: Reader<View, Api>,
): readonly [View, Runs] {
  const states = useSyncExternalStore(pool.subscribe, pool.snapshot);
  const jobs: Job<unknown, Api>[] = [];
  const view = read(<Result>(job: Job<Result, Api>) => {
    jobs.push(job);
    return (states.get(job.id) ?? { done: 0 }) as JobState<Result>;
  });

  const ids = jobs.map(({ id }) => id).join();
  const [cancelledIds, setCancelledIds] = useState<string>();
  const resume = () => {
    setCancelledIds(undefined);
    pool.schedule(jobs);
  };
  const cancel = () => {
    setCancelledIds(ids);
    pool.cancel();
  };

  // biome-ignore lint/correctness/useExhaustiveDependencies: the ids identify the jobs
  useEffect(() => (ids === '' ? pool.cancel() : resume()), [ids]);
  useEffect(() => () => pool.cancel(), [pool]);

  const all = jobs.map(({ id }) => states.get(id));
  const unfinished = cancelledIds === ids ? 'cancelled' : 'running';
  const runs: Runs = {
    status: all.every(isFinished) ? 'finished' : unfinished,
    done: all.reduce((sum, state) => sum + (state?.done ?? 0), 0) / Math.max(1, all.length),
    error: all.find((state) => state?.error !== undefined)?.error,
    canRetry: all.some((state) => state?.canRetry),
    cancel,
    resume,
  };
  return [view, runs];
}
