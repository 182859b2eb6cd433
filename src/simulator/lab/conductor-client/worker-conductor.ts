// Opens a conductor in a Web Worker and calls it through Comlink.

import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import type { CallArguments, CallResult, ConductorPort, Feed } from './conductor-port';
import { packLinks, unpackLinks } from './packed-links';
import { takeConductorWorker } from './preload-conductor';

/** Follows and cancels the start of an in-process cluster. */
export interface StartControl {
  readonly signal: AbortSignal;
  /** Reports how many nodes have started. */
  readonly onProgress: (started: number) => void;
}

/** If a node's storage cannot be opened, or `signal` aborts first, terminates the worker and rejects with a LabError. */
export async function openWorkerConductor(
  options: OpenOptions,
  feed: (part: Feed) => void,
  { signal, onProgress }: Partial<StartControl> = {},
): Promise<ConductorPort> {
  const { call, terminate } = takeConductorWorker();
  signal?.addEventListener('abort', terminate);
  if (signal?.aborted) terminate();

  const submit = async ([commands]: CallArguments<'submit'>): Promise<CallResult<'submit'>> => {
    const { value, part } = await call('submit', commands.map(packLinks));
    return { value: value.map(({ at, command }) => ({ at, command: unpackLinks(command) })), part };
  };

  try {
    return {
      opening: await call('open', options, feed, onProgress),
      call: (name, ...given) =>
        (name === 'submit' ? submit(given as CallArguments<'submit'>) : call('call', name, given)) as Promise<
          CallResult<typeof name>
        >,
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
