// Runs the designs of one comparison in workers, and keeps their results while the scenario stays the same.
import { LabError, thrownMessage } from '../../base/lab-error';
import { connectWorker, type WorkerClient } from '../../lab/workers/worker-rpc';
import { type Comparison, type Design, type Scenario, scenarioToJson, seedsOf } from './comparison';
import type { DesignWorker } from './design.worker';
import type { SeedResult } from './report';
import type { Measurement } from './run-design';

interface Job {
  readonly id: string;
  readonly scenario: Scenario;
  readonly design: Design;
  readonly seed: number;
  /** Only the first seed is drawn, so the others keep just their figures. */
  readonly isDrawn: boolean;
}

interface JobState {
  readonly result?: SeedResult;
  /** From 0 to 1. */
  readonly done: number;
  readonly drawn?: Measurement | undefined;
  readonly error?: string;
  /** Whether the error is the worker's, not the design's, so that another attempt can succeed. */
  readonly canRetry?: boolean;
}

export interface PoolState {
  readonly scenario: Scenario | undefined;
  readonly jobs: ReadonlyMap<string, JobState>;
  readonly isCancelled: boolean;
}

type Client = WorkerClient<DesignWorker>;

const MAX_WORKERS = 4;

export const isFinished = (state: JobState | undefined): boolean => (state?.result ?? state?.error) !== undefined;

export const jobId = ({ config, quorum, keys }: Design, seed: number): string =>
  JSON.stringify([config ?? {}, quorum, keys, seed]);

export class DesignPool {
  state: PoolState = { scenario: undefined, jobs: new Map(), isCancelled: false };
  /** The job that each worker is running. */
  private readonly workers = new Map<Client, Job | undefined>();
  private queue: Job[] = [];
  private scenarioText = '';

  constructor(private readonly onChange: (state: PoolState) => void) {}

  /** Starts what the comparison lacks, and stops and forgets what it no longer needs. */
  schedule(comparison: Comparison): void {
    const { scenario, designs } = comparison;
    const wanted = new Map<string, Job>();
    for (const [i, seed] of seedsOf(comparison).entries())
      for (const design of designs) {
        const id = jobId(design, seed);
        wanted.set(id, { id, scenario, design, seed, isDrawn: i === 0 });
      }

    const textBefore = this.scenarioText;
    this.scenarioText = JSON.stringify(scenarioToJson(scenario));
    const isNeeded = (id: string) => textBefore === this.scenarioText && wanted.has(id);
    this.stopWorkers((job) => job !== undefined && !isNeeded(job.id));
    const jobs = new Map([...this.state.jobs].filter(([id, job]) => isNeeded(id) && isFinished(job) && !job.canRetry));
    this.update({ scenario, jobs, isCancelled: false });

    const running = new Set([...this.workers.values()].map((job) => job?.id));
    this.queue = [...wanted.values()].filter(({ id }) => !jobs.has(id) && !running.has(id));
    this.dispatch();
  }

  /** Ends all workers. The finished results stay. */
  cancel(): void {
    this.queue = [];
    this.stopWorkers(() => true);
    this.update({ isCancelled: true });
  }

  private update(change: Partial<PoolState>): void {
    this.state = { ...this.state, ...change };
    this.onChange(this.state);
  }

  private stopWorkers(shouldStop: (job: Job | undefined) => boolean): void {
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
      void this.runJob(worker, this.queue.shift() as Job);
    }
  }

  /** Returns undefined if there are enough. One processor stays free for the page and for compiling the workers' code. */
  private startWorker(): Client | undefined {
    if (this.workers.size >= Math.min(MAX_WORKERS, navigator.hardwareConcurrency - 1 || 1)) return undefined;

    const worker = new Worker(new URL('./design.worker.ts', import.meta.url), { type: 'module', name: 'design' });
    return connectWorker(worker, { label: 'comparison', code: 'worker-error' });
  }

  private async runJob(worker: Client, job: Job): Promise<void> {
    this.workers.set(worker, job);
    const report = (state: JobState) => {
      if (this.workers.get(worker) === job) this.update({ jobs: new Map(this.state.jobs).set(job.id, state) });
    };

    try {
      const onProgress = job.isDrawn ? (done: number) => report({ done }) : undefined;
      const measurement = await worker.call('runDesign', job.scenario, job.design, job.seed, onProgress);
      const { figures, skipped, violated } = measurement;
      const drawn = job.isDrawn ? measurement : undefined;
      report({ done: 1, result: drawn ?? { figures, skipped, violated }, drawn });
    } catch (thrown) {
      const canRetry = thrown instanceof LabError && thrown.code === 'worker-error';
      report({ done: 1, error: thrownMessage(thrown), canRetry });
    }

    if (worker.isStopped()) this.workers.delete(worker);
    else this.workers.set(worker, undefined);
    this.dispatch();
  }
}
