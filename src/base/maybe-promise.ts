// Lets one code path serve synchronous disks (memory) and asynchronous ones (IndexedDB). Code that may have to wait is
// a generator that yields promises; `runSteps` drives it and stays synchronous until the first promise.

export type MaybePromise<T> = T | PromiseLike<T>;

/** A possibly asynchronous computation. Inside it, write `const x = yield* wait(maybePromise)`. */
export type Steps<T> = Generator<unknown, T, unknown>;

export const isPromise = (value: unknown): value is PromiseLike<unknown> =>
  typeof value === 'object' && value !== null && typeof (value as { then?: unknown }).then === 'function';

/** Unwraps a result from a memory disk, which is always synchronous. */
export function expectSync<T>(result: MaybePromise<T>): T {
  if (isPromise(result)) throw new Error('broken invariant: memory disks must be synchronous');
  return result;
}

/** The equivalent of `await` inside a Steps generator. Does not suspend for a plain value. */
export function* wait<T>(value: MaybePromise<T>): Steps<T> {
  return isPromise(value) ? ((yield value) as T) : (value as T);
}

/** Runs the generator to completion. Returns a promise only if the generator yields. */
export function runSteps<T>(steps: Steps<T>): MaybePromise<T> {
  const first = steps.next();
  return first.done ? first.value : finishAsync(steps, first.value);
}

async function finishAsync<T>(steps: Steps<T>, firstAwaited: unknown): Promise<T> {
  let awaited = firstAwaited;
  for (;;) {
    let step: IteratorResult<unknown, T>;
    try {
      const value = await awaited;
      step = steps.next(value);
    } catch (thrown) {
      step = steps.throw(thrown);
    }
    if (step.done) return step.value;
    awaited = step.value;
  }
}
