// Runs previews in a worker, one at a time. While one runs, only the newest request is kept.

import { thrownMessage } from '#base/lab-error.ts';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { WorkerClient } from '#simulator/lab/workers/worker-rpc.ts';
import type { DebugRun } from './calls/debug-run';
import type { MergeCheckInput } from './checker/check-input';
import { startMergeWorker } from './checker-client';
import type { MergeWorker } from './merge.worker';

/** The sandbox limits only the number of steps. One step, such as a string search, can still be slow. */
const LIMIT_SECONDS = 10;
/** A computer that is slow to start the sandbox is slow to run it too, so the limit grows with the time of the start. */
const LIMIT_IN_STARTS = 10;
const MAX_LIMIT_SECONDS = 60;

/** The `name` of the failure of a preview that exceeded its limit. */
export const TIMED_OUT = 'TimedOut';

export class Previewer {
  #worker: WorkerClient<MergeWorker> | undefined;
  #isBusy = false;
  #next: MergeCheckInput | undefined;
  #limitSeconds = LIMIT_SECONDS;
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
      if (isCold) await this.#warmUp(worker);
      if (worker === this.#worker) this.#startTimer(request);
      return worker.call('debug', request);
    };
    preview().then(
      (result) => this.#finishPreview(request, result),
      (thrown: unknown) => worker === this.#worker && this.#failPreview(request, thrownMessage(thrown)),
    );
  }

  async #warmUp(worker: WorkerClient<MergeWorker>): Promise<void> {
    const startMs = realClock.nowMs();
    await worker.call('warmUp');

    const scaled = Math.round((LIMIT_IN_STARTS * (realClock.nowMs() - startMs)) / 1000);
    this.#limitSeconds = Math.min(MAX_LIMIT_SECONDS, Math.max(LIMIT_SECONDS, scaled));
  }

  #startTimer(request: MergeCheckInput): void {
    const seconds = this.#limitSeconds;
    const message = `stopped after ${seconds} seconds: the merge is very slow, or this computer is overloaded`;
    this.#stopTimer = realClock.after(seconds * 1000, () => this.#failPreview(request, message, TIMED_OUT));
  }

  #failPreview(request: MergeCheckInput, message: string, name?: string): void {
    this.close();
    this.#finishPreview(request, { failure: { error: message, name } });
  }

  #finishPreview(request: MergeCheckInput, preview: DebugRun): void {
    this.#stopTimer();
    this.#isBusy = false;
    if (this.#next === undefined) this.onPreview(request, preview);
    else this.#runNext();
  }
}
