// A Promise that reports when it is awaited. In on-demand mode, awaiting a result is what advances lab time.
import { LabError } from '#base/lab-error.ts';

export class AwaitedPromise<T> extends Promise<T> {
  private onAwait: (() => void) | undefined;
  private source: Promise<T> | undefined;

  /** Promises derived with `then` are ordinary promises. */
  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  /** Wraps `source` and calls `onAwait` each time the result is awaited. */
  static of<T>(source: Promise<T>, onAwait: () => void): AwaitedPromise<T> {
    const awaited = new AwaitedPromise<T>((resolve, reject) => {
      source.then(resolve, (reason: unknown) => {
        reject(reason);
        // Closing the lab also rejects calls that nobody awaits. Mark those as handled, so the process does not crash.
        if (reason instanceof LabError && reason.code === 'closed')
          Promise.prototype.then.call(awaited, undefined, () => {});
      });
    });
    awaited.onAwait = onAwait;
    awaited.source = source;
    return awaited;
  }

  /** Calls the listener when the result is there. This neither advances lab time nor handles a rejection. */
  onSettled(listener: () => void): void {
    this.source?.then(listener, listener);
  }

  // biome-ignore lint/suspicious/noThenProperty: this class overrides `then` to detect when it is awaited
  override then<A = T, B = never>(
    onFulfilled?: ((value: T) => A | PromiseLike<A>) | null,
    onRejected?: ((reason: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    this.onAwait?.();
    return super.then(onFulfilled, onRejected);
  }
}

/** Turns a synchronous error into a rejection. Not `async`, because awaiting the result would advance lab time. */
export function rejectOnThrow<T>(start: () => Promise<T>): Promise<T> {
  try {
    return start();
  } catch (thrown) {
    return Promise.reject(thrown);
  }
}
