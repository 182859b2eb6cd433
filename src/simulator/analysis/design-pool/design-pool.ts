// Runs designs in workers and keeps their results, for Compare and Why?.

import { LabError, thrownMessage } from '#base/lab-error.ts';
import { textDigest } from '#base/sha256.ts';
import { connectWorker, type WorkerApi, type WorkerClient } from '../../lab/workers/worker-rpc';
import { type Design, type Scenario, scenarioToJson, type Timing } from '../comparison/comparison';
import type { Limit } from '../comparison/limit-schema';
import type { Measurement } from '../comparison/run-design';
import type { DesignWorker } from './design.worker';

/** `Api` is that of the pool's workers. */
export interface Job<Result = unknown, Api extends WorkerApi = DesignWorker> {
  /** Jobs with the same id have the same result. */
  readonly id: string;
  /** A large result is kept only while its job is wanted. */
  readonly isLarge?: boolean;
  run(worker: WorkerClient<Api>, onProgress: (done: number, partial?: Result) => void): Promise<Result>;
}

export interface JobState<Result = unknown> {
  readonly result?: Result;
  /** What an unfinished job has found so far. */
  readonly partial?: Result | undefined;
  readonly isLarge?: boolean | undefined;
  /** From 0 to 1. */
  readonly done: number;
  readonly error?: string;
  /** Whether the error is the worker's, not the design's, so that another attempt can succeed. */
  readonly canRetry?: boolean;
}

export type JobStates = ReadonlyMap<string, JobState>;

const MAX_WORKERS = 4;
/** More than the largest survey of a design task has. */
const MAX_KEPT_RESULTS = 2000;

export const isFinished = (state: JobState | undefined): boolean => (state?.result ?? state?.error) !== undefined;

/** Returns the makers of a scenario's jobs. It hashes the scenario, so call it once for each. */
export function jobsFor(scenario: Scenario, timing?: Timing) {
  const hash = textDigest(JSON.stringify(scenarioToJson(scenario)));
  const idOf = ({ config = {}, quorum, keys }: Design, ...rest: unknown[]) =>
    JSON.stringify([hash, timing, config, quorum, keys, rest]);

  return {
    /** Keeps the whole run, so that it can be drawn and opened. */
    drawn: (design: Design, seed: number, explained: readonly Limit[] = []): Job<Measurement> => ({
      id: idOf(design, seed, explained),
      isLarge: true,
      run: (worker, onProgress) => worker.call('runDesign', scenario, design, seed, { timing, explained }, onProgress),
    }),
    counted: (design: Design, seed: number) => ({
      id: idOf(design, seed),
      async run(worker: WorkerClient<DesignWorker>) {
        const measurement = await worker.call('runDesign', scenario, design, seed, { timing });
        const { figures, datacenters, skipped, violated } = measurement;
        return { figures, datacenters, skipped, violated };
      },
    }),
  };
}

export class DesignPool<Api extends WorkerApi> {
  private states: JobStates = new Map();
  /** The job that each worker is running. */
  private readonly workers = new Map<WorkerClient<Api>, Job<unknown, Api> | undefined>();
  private queue: Job<unknown, Api>[] = [];
  private readonly listeners = new Set<() => void>();

  constructor(private readonly createWorker: () => Worker) {}

  /** Returns the same map until a job's state changes. */
  readonly snapshot = (): JobStates => this.states;

  /** Returns a function that removes the listener. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Starts the jobs that have no result, in order, and stops all others. */
  schedule(jobs: readonly Job<unknown, Api>[]): void {
    const wanted = new Map(jobs.map((job) => [job.id, job]));
    this.stopWorkers((job) => job !== undefined && !wanted.has(job.id));

    const kept = [...this.states].filter(
      ([id, state]) => isFinished(state) && !state.canRetry && (wanted.has(id) || !state.isLarge),
    );
    this.update(new Map(kept.slice(-MAX_KEPT_RESULTS)));

    const running = new Set([...this.workers.values()].map((job) => job?.id));
    this.queue = [...wanted.values()].filter(({ id }) => !this.states.has(id) && !running.has(id));
    this.dispatch();
  }

  /** Ends all workers. The finished results stay. */
  cancel(): void {
    this.queue = [];
    this.stopWorkers(() => true);
  }

  private update(states: JobStates): void {
    this.states = states;
    for (const listener of this.listeners) listener();
  }

  private stopWorkers(shouldStop: (job: Job<unknown, Api> | undefined) => boolean): void {
    for (const [worker, job] of this.workers) {
      if (!shouldStop(job)) continue;
      this.workers.delete(worker);
      worker.terminate();
    }
  }

  private dispatch(): void {
    while (this.queue.length > 0) {
      const worker = [...this.workers].find(([, job]) => job === undefined)?.[0] ?? this.startWorker();
      if (worker === undefined) return;
      void this.runJob(worker, this.queue.shift() as Job<unknown, Api>);
    }
  }

  /** Returns undefined if there are enough. One processor stays free for the page and for compiling the workers' code. */
  private startWorker(): WorkerClient<Api> | undefined {
    if (this.workers.size >= Math.min(MAX_WORKERS, navigator.hardwareConcurrency - 1 || 1)) return undefined;

    return connectWorker(this.createWorker(), { label: 'comparison', code: 'worker-error' });
  }

  private async runJob(worker: WorkerClient<Api>, job: Job<unknown, Api>): Promise<void> {
    this.workers.set(worker, job);
    const report = (state: JobState) => {
      if (this.workers.get(worker) === job) this.update(new Map(this.states).set(job.id, state));
    };

    try {
      const result = await job.run(worker, (done, partial) => report({ done, partial }));
      report({ done: 1, result, isLarge: job.isLarge });
    } catch (thrown) {
      const canRetry = thrown instanceof LabError && thrown.code === 'worker-error';
      report({ done: 1, error: thrownMessage(thrown), canRetry });
    }

    if (worker.isStopped()) this.workers.delete(worker);
    else this.workers.set(worker, undefined);
    this.dispatch();
  }
}

export const createDesignWorker = (): Worker =>
  new Worker(new URL('./design.worker.ts', import.meta.url), { type: 'module', name: 'design' });

/** Its results outlast a page, so that returning to it runs nothing again. */
export const designPool = new DesignPool<DesignWorker>(createDesignWorker);
