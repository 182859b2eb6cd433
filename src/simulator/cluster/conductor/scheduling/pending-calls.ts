// Queues API calls that must run between simulation windows. A call resolves only after listeners have received its
// effects.
import { LabError } from '#base/lab-error.ts';
import type { MaybePromise } from '#base/maybe-promise.ts';

const MAX_WAITING_CALLS = 10_000;

interface Call {
  /** Runs the call and returns a function that settles the caller's promise. Rejects if the whole lab has failed. */
  readonly run: () => Promise<() => void>;
  readonly reject: (reason: unknown) => void;
}

export class PendingCalls {
  readonly #waiting: Call[] = [];

  get count(): number {
    return this.#waiting.length;
  }

  /** Queues a call. An error from `check` rejects only this call; an error from `work` fails the whole lab. */
  add<T>(check: () => MaybePromise<void>, work: () => MaybePromise<T>): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      if (this.#waiting.length >= MAX_WAITING_CALLS) {
        reject(new LabError('busy', `${MAX_WAITING_CALLS} calls are already pending: await them before making more.`));
        return;
      }
      const run = async (): Promise<() => void> => {
        try {
          await check();
        } catch (thrown) {
          return () => reject(thrown);
        }
        const result = await work();
        return () => resolve(result);
      };
      this.#waiting.push({ run, reject });
    });
  }

  /** Runs the queued calls in order, notifies listeners, then settles the calls' promises. */
  async runAll(notifyListeners: () => Promise<void>): Promise<void> {
    const calls = this.#waiting.splice(0);
    const resolvers: (() => void)[] = [];
    try {
      for (const call of calls) resolvers.push(await call.run());
    } catch (thrown) {
      for (const call of calls.slice(resolvers.length)) call.reject(thrown);
      throw thrown;
    } finally {
      await notifyListeners();
      for (const resolver of resolvers) resolver();
    }
  }

  rejectAll(reason: unknown): void {
    for (const call of this.#waiting.splice(0)) call.reject(reason);
  }
}
