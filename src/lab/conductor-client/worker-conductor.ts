// Opens a conductor in a Web Worker and calls it through Comlink.
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import type { CallResult, ConductorPort, Feed } from './conductor-port';
import { takeConductorWorker } from './preload-conductor';

/** If a node's storage cannot be opened, or `signal` aborts first, terminates the worker and rejects with a LabError. */
export async function openWorkerConductor(
  options: OpenOptions,
  feed: (part: Feed) => void,
  signal?: AbortSignal,
): Promise<ConductorPort> {
  const { call, terminate } = takeConductorWorker();
  signal?.addEventListener('abort', terminate);
  if (signal?.aborted) terminate();
  try {
    return {
      opening: await call('open', options, feed),
      call: (name, ...given) => call('call', name, given) as Promise<CallResult<typeof name>>,
      close: async () => {
        await call('close').catch(() => undefined);
        terminate();
      },
    };
  } catch (thrown) {
    terminate();
    throw thrown;
  } finally {
    signal?.removeEventListener('abort', terminate);
  }
}
