// Runs calls one at a time, in order. A call queues behind any that is waiting for the disk, so asynchronous and
// synchronous disks produce the same events.
import { isPromise, type MaybePromise } from '#base/maybe-promise.ts';

export class SerialQueue {
  /** A promise that resolves when the last queued call has finished; undefined when the queue is idle. */
  private last: PromiseLike<void> | undefined;

  /** Queues a call and makes later calls wait for it. If the queue is idle, the call runs synchronously. */
  run<T>(call: () => MaybePromise<T>): MaybePromise<T> {
    return this.blockQueueUntil(this.runWithoutBlocking(call));
  }

  get isIdle(): boolean {
    return this.last === undefined;
  }

  /** Makes later calls wait for this result. */
  blockQueueUntil<T>(result: MaybePromise<T>): MaybePromise<T> {
    if (!isPromise(result)) return result;
    const onSettled = (): void => {
      if (this.last === end) this.last = undefined;
    };
    const end = result.then(onSettled, onSettled);
    this.last = end;
    return result;
  }

  /** Like `run`, but later calls do not wait for the result. */
  runWithoutBlocking<T>(call: () => MaybePromise<T>): MaybePromise<T> {
    return this.last ? this.last.then(call) : call();
  }
}
