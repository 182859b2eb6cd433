// Runs previews in a worker, one at a time. While one runs, only the newest request is kept.

import { thrownMessage } from '../../base/lab-error';
import { realClock } from '../../cluster/wall-clock';
import type { WorkerClient } from '../../lab/workers/worker-rpc';
import { startMergeWorker } from './checker-client';
import type { MergeWorker } from './merge.worker';
import type { Preview, PreviewRequest } from './preview';

/** The sandbox limits only the number of steps. One step, such as a string search, can still be slow. */
const LIMIT_SECONDS = 10;

export class Previewer {
  #worker: WorkerClient<MergeWorker> | undefined;
  #isBusy = false;
  #next: PreviewRequest | undefined;
  #stopTimer = (): void => {};

  constructor(private readonly onPreview: (preview: Preview) => void) {}

  request(request: PreviewRequest): void {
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
    worker
      .call('preview', request, () => worker === this.#worker && this.#startTimer())
      .then(
        (preview) => this.#finishPreview(preview),
        (thrown: unknown) => worker === this.#worker && this.#failPreview(thrownMessage(thrown)),
      );
  }

  #startTimer(): void {
    this.#stopTimer = realClock.after(LIMIT_SECONDS * 1000, () =>
      this.#failPreview(`stopped after ${LIMIT_SECONDS} seconds: a merge this slow would block its node`),
    );
  }

  #failPreview(message: string): void {
    this.close();
    this.#finishPreview({ result: { ok: false, error: { message, line: undefined } } });
  }

  #finishPreview(preview: Preview): void {
    this.#stopTimer();
    this.#isBusy = false;
    if (this.#next === undefined) this.onPreview(preview);
    else this.#runNext();
  }
}
