// Wraps a read so that it emits a CorruptionFound event before it throws a CorruptionError.
import { isPromise, type MaybePromise, type Steps } from '#base/maybe-promise.ts';
import { CorruptionError } from '../format/corruption';
import type { StorageEvent } from '../storage-event';

type OnEvent = (event: StorageEvent) => void;

export function* reportCorruptionInSteps<T>(read: Steps<T>, onEvent: OnEvent): Steps<T> {
  try {
    return yield* read;
  } catch (thrown) {
    return emitAndRethrow(thrown, onEvent);
  }
}

/** Like `reportCorruptionInSteps`, but avoids a generator, for reads that are usually synchronous. */
export function reportCorruptionInRead<T>(read: () => MaybePromise<T>, onEvent: OnEvent): MaybePromise<T> {
  try {
    const result = read();
    return isPromise(result) ? result.then(undefined, (thrown) => emitAndRethrow(thrown, onEvent)) : result;
  } catch (thrown) {
    return emitAndRethrow(thrown, onEvent);
  }
}

function emitAndRethrow(thrown: unknown, onEvent: OnEvent): never {
  if (thrown instanceof CorruptionError) {
    onEvent(thrown.toEvent());
  }
  throw thrown;
}
