// Runs previews in a worker, one at a time. While one runs, only the newest request is kept.

import { thrownMessage } from '../../base/lab-error';
import { realClock } from '../../cluster/wall-clock';
import type { WorkerClient } from '../../lab/workers/worker-rpc';
import type { DebugRun } from './calls/debug-run';
import type { MergeCheckInput } from './checker/check-input';
import { startMergeWorker } from './checker-client';
import type { MergeWorker } from './merge.worker';
import type { Preview, PreviewRequest } from './preview';

/** The sandbox limits only the number of steps. One step, such as a string search, can still be slow. */
const LIMIT_SECONDS = 10;

export interface PreviewJob<Request, Result> {
  run(worker: WorkerClient<MergeWorker>, request: Request, onStart: () => unknown): Promise<Result>;
  /** The result if the worker fails or is stopped. */
  failure(message: string): Result;
}

/** Calls a function as a cluster's nodes would. */
export const NODE_JOB: PreviewJob<PreviewRequest, Preview> = {
  run: (worker, request, onStart) => worker.call('preview', request, onStart),
  failure: (message) => ({ result: { ok: false, error: { message, line: undefined } }, others: [] }),
};

export const DEBUG_JOB: PreviewJob<MergeCheckInput, DebugRun> = {
  run: (worker, request, onStart) => worker.call('debug', request, onStart),
  failure: (error) => ({ failure: { error } }),
};

export class Previewer<Request, Result> {
  #worker: WorkerClient<MergeWorker> | undefined;
  #isBusy = false;
  #next: Request | undefined;
  #stopTimer = (): void => {};

  constructor(
    private readonly job: PreviewJob<Request, Result>,
    private readonly onPreview: (request: Request, preview: Result) => void,
  ) {}

  request(request: Request): void {
    this.#next = request;
    if (!this.#isBusy) this.#runNext();
  }

  close(): void {
    this.#stopTimer();
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isBusy = false;
  }

  #runNext(): void {
    const request = this.#next;
    if (request === undefined) return;
    this.#next = undefined;
    this.#isBusy = true;
    this.#worker ??= startMergeWorker();
    const worker = this.#worker;
    this.job
      .run(worker, request, () => worker === this.#worker && this.#startTimer(request))
      .then(
        (preview) => this.#finishPreview(request, preview),
        (thrown: unknown) => worker === this.#worker && this.#failPreview(request, thrownMessage(thrown)),
      );
  }

  #startTimer(request: Request): void {
    this.#stopTimer = realClock.after(LIMIT_SECONDS * 1000, () =>
      this.#failPreview(request, `stopped after ${LIMIT_SECONDS} seconds: a merge this slow would block its node`),
    );
  }

  #failPreview(request: Request, message: string): void {
    this.close();
    this.#finishPreview(request, this.job.failure(message));
  }

  #finishPreview(request: Request, preview: Result): void {
    this.#stopTimer();
    this.#isBusy = false;
    if (this.#next === undefined) this.onPreview(request, preview);
    else this.#runNext();
  }
}
