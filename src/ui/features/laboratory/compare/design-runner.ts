// Runs the designs of the displayed comparison in workers, and keeps their results while the scenario stays the same.
import { useEffect, useMemo } from 'react';
import { create } from 'zustand';
import {
  type Comparison,
  type Design,
  type Scenario,
  scenarioToJson,
  seedsOf,
} from '../../../../analysis/comparison/comparison';
import type { DesignWorker } from '../../../../analysis/comparison/design.worker';
import type { DesignResult } from '../../../../analysis/comparison/report';
import type { Measurement } from '../../../../analysis/comparison/run-design';
import { LabError, thrownMessage } from '../../../../base/lab-error';
import { connectWorker, type WorkerClient } from '../../../../lab/workers/worker-rpc';

interface Job {
  readonly id: string;
  readonly scenario: Scenario;
  readonly design: Design;
  readonly seed: number;
  /** Only the first seed is drawn, so the others keep just their figures. */
  readonly isDrawn: boolean;
}

interface JobState extends Partial<Pick<Measurement, 'figures' | 'skipped'>> {
  /** From 0 to 1. */
  readonly done: number;
  readonly drawn?: Measurement | undefined;
  readonly error?: string;
  /** Whether the error is the worker's, not the design's, so that another attempt can succeed. */
  readonly canRetry?: boolean;
}

interface RunnerState {
  readonly scenarioText: string;
  readonly jobs: ReadonlyMap<string, JobState>;
  readonly isCancelled: boolean;
}

const MAX_WORKERS = 4;

const useRunner = create<RunnerState>()(() => ({ scenarioText: '', jobs: new Map(), isCancelled: false }));

/** The job that each worker is running. */
const workers = new Map<WorkerClient<DesignWorker>, Job | undefined>();
let queue: Job[] = [];

const isFinished = (state: JobState | undefined): boolean => (state?.figures ?? state?.error) !== undefined;

const jobId = ({ config, quorum, keys }: Design, seed: number): string =>
  JSON.stringify([config ?? {}, quorum, keys, seed]);

function setJobState({ id }: Job, state: JobState): void {
  useRunner.setState(({ jobs }) => ({ jobs: new Map(jobs).set(id, state) }));
}

function stopWorkers(shouldStop: (job: Job | undefined) => boolean = () => true): void {
  for (const [worker, job] of workers) {
    if (!shouldStop(job)) continue;
    workers.delete(worker);
    worker.terminate();
  }
}

/** Starts what the comparison lacks, and stops and forgets what it no longer needs. */
function schedule(comparison: Comparison, scenarioText: string): void {
  const { scenario, designs } = comparison;
  const wanted = new Map<string, Job>();
  for (const [i, seed] of seedsOf(comparison).entries())
    for (const design of designs) {
      const id = jobId(design, seed);
      wanted.set(id, { id, scenario, design, seed, isDrawn: i === 0 });
    }

  const before = useRunner.getState();
  const isNeeded = (id: string) => before.scenarioText === scenarioText && wanted.has(id);
  stopWorkers((job) => job !== undefined && !isNeeded(job.id));
  const jobs = new Map([...before.jobs].filter(([id, state]) => isNeeded(id) && isFinished(state) && !state.canRetry));
  useRunner.setState({ scenarioText, jobs, isCancelled: false });

  const running = new Set([...workers.values()].map((job) => job?.id));
  queue = [...wanted.values()].filter(({ id }) => !jobs.has(id) && !running.has(id));
  dispatch();
}

function dispatch(): void {
  while (queue.length > 0) {
    const worker = [...workers].find(([, job]) => job === undefined)?.[0] ?? startWorker();
    if (worker === undefined) return;
    void runJob(worker, queue.shift() as Job);
  }
}

/** Returns undefined if every processor has one. */
function startWorker(): WorkerClient<DesignWorker> | undefined {
  if (workers.size >= Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 1)) return undefined;

  const worker = new Worker(new URL('../../../../analysis/comparison/design.worker.ts', import.meta.url), {
    type: 'module',
    name: 'design',
  });
  return connectWorker(worker, { label: 'comparison', code: 'worker-error' });
}

async function runJob(worker: WorkerClient<DesignWorker>, job: Job): Promise<void> {
  workers.set(worker, job);
  const report = (state: JobState) => {
    if (workers.get(worker) === job) setJobState(job, state);
  };

  try {
    const onProgress = job.isDrawn ? (done: number) => report({ done }) : undefined;
    const measurement = await worker.call('runDesign', job.scenario, job.design, job.seed, onProgress);
    const { figures, skipped } = measurement;
    report({ done: 1, figures, skipped, drawn: job.isDrawn ? measurement : undefined });
  } catch (thrown) {
    const canRetry = thrown instanceof LabError && thrown.code === 'worker-error';
    report({ done: 1, error: thrownMessage(thrown), canRetry });
  }

  if (worker.isStopped()) workers.delete(worker);
  else workers.set(worker, undefined);
  dispatch();
}

function cancel(): void {
  queue = [];
  stopWorkers();
  useRunner.setState({ isCancelled: true });
}

export interface RowResult extends DesignResult {
  /** The run of the first seed. */
  readonly drawn: Measurement | undefined;
}

export interface Results {
  /** They have the figures of all seeds once every row has them, and until then those of the first. */
  readonly rows: readonly RowResult[];
  readonly status: 'running' | 'cancelled' | 'finished';
  readonly done: number;
  readonly canRetry: boolean;
  readonly cancel: () => void;
  readonly resume: () => void;
}

/** REQUIRES: one component at a time uses this hook, and `comparison` keeps its identity until it changes. */
export function useResults(comparison: Comparison): Results {
  const { scenario, designs } = comparison;
  const scenarioText = useMemo(() => JSON.stringify(scenarioToJson(scenario)), [scenario]);
  useEffect(() => schedule(comparison, scenarioText), [comparison, scenarioText]);
  useEffect(() => cancel, []);

  const runner = useRunner();
  const jobs = runner.scenarioText === scenarioText ? runner.jobs : undefined;
  const states = designs.map((design) => seedsOf(comparison).map((seed) => jobs?.get(jobId(design, seed))));
  const all = states.flat();
  const isComplete = all.every(isFinished);

  const rows = states.map((row): RowResult => {
    const counted = isComplete ? row : row.slice(0, 1);
    const error = counted.find((state) => state?.error !== undefined)?.error;
    if (error !== undefined) return { samples: [], skipped: [], error, drawn: undefined };

    const skipped = new Set(counted.flatMap((state) => state?.skipped ?? []));
    return { samples: counted.flatMap((state) => state?.figures ?? []), skipped: [...skipped], drawn: row[0]?.drawn };
  });

  const unfinished = runner.isCancelled && jobs ? 'cancelled' : 'running';
  return {
    rows,
    status: isComplete ? 'finished' : unfinished,
    done: all.reduce((sum, state) => sum + (state?.done ?? 0), 0) / all.length,
    canRetry: all.some((state) => state?.canRetry),
    cancel,
    resume: () => schedule(comparison, scenarioText),
  };
}
