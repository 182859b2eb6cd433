// Runs previews in a worker, one at a time. While one runs, only the newest request is kept.

import { thrownMessage } from '../base/lab-error';
import { realClock } from '../cluster/wall-clock';
import type { WorkerClient } from '../lab/workers/worker-rpc';
import type { DebugRun } from './calls/debug-run';
import type { MergeCheckInput } from './checker/check-input';
import { startMergeWorker } from './checker-client';
import type { MergeWorker } from './merge.worker';

/** The sandbox limits only the number of steps. One step, such as a string search, can still be slow. */
const LIMIT_SECONDS = 10;

export class Previewer {
  #worker: WorkerClient<MergeWorker> | undefined;
  #isBusy = false;
  #next: MergeCheckInput | undefined;
  #stopTimer = (): void => {};

  constructor(private readonly onPreview: (request: MergeCheckInput, preview: DebugRun) => void) {}

  request(request: MergeCheckInput): void {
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
    const isCold = this.#worker === undefined;
    this.#worker ??= startMergeWorker();
    const worker = this.#worker;

    const preview = async (): Promise<DebugRun> => {
      // The limit is for the user's function, so it must not include the start of the sandbox.
      if (isCold) await worker.call('warmUp');
      if (worker === this.#worker) this.#startTimer(request);
      return worker.call('debug', request);
    };
    preview().then(
      (result) => this.#finishPreview(request, result),
      (thrown: unknown) => worker === this.#worker && this.#failPreview(request, thrownMessage(thrown)),
    );
  }

  #startTimer(request: MergeCheckInput): void {
    this.#stopTimer = realClock.after(LIMIT_SECONDS * 1000, () =>
      this.#failPreview(request, `stopped after ${LIMIT_SECONDS} seconds: a merge this slow would block its node`),
    );
  }

  #failPreview(request: MergeCheckInput, message: string): void {
    this.close();
    this.#finishPreview(request, { failure: { error: message } });
  }

  #finishPreview(request: MergeCheckInput, preview: DebugRun): void {
    this.#stopTimer();
    this.#isBusy = false;
    if (this.#next === undefined) this.onPreview(request, preview);
    else this.#runNext();
  }
}
