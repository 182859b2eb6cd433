// Lazy loading of modules that most runs do not need.
import type { MaybePromise } from './maybe-promise';

/** Returns a getter that loads on first use and is synchronous afterwards. If loading fails, the next call retries. */
export function lazyLoad<T>(load: () => Promise<T>): () => MaybePromise<T> {
  let loaded: MaybePromise<T> | undefined;
  return () => {
    loaded ??= load().then(
      (ready) => {
        loaded = ready;
        return ready;
      },
      (thrown: unknown) => {
        loaded = undefined;
        throw thrown;
      },
    );
    return loaded;
  };
}
