// Lets a caller await the load that its input starts.

import type { LoadResult } from './messages';

const callers = new Map<number, (result: LoadResult) => void>();
let lastLoad = 0;

/** Calls `start` with a new id. Resolves to whether the activity was displayed, or rejects with the load's error. */
export const awaitLoad = (start: (load: number) => void): Promise<boolean> =>
  new Promise((resolve, reject) => {
    lastLoad += 1;
    callers.set(lastLoad, (result) => ('error' in result ? reject(result.error) : resolve(result.isShown)));
    start(lastLoad);
  });

export function settleLoad(load: number, result: LoadResult): void {
  callers.get(load)?.(result);
  callers.delete(load);
}
