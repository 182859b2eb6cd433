// Opens a conductor in a worker of this page and speaks to it through Comlink.
import { proxy } from 'comlink';
import { Fault } from '../base/fault';
import type { OpenOptions } from '../cluster/conductor/conductor-api';
import type { Told } from './conductor.worker';
import type { Answer, ConductorPort, Feed } from './conductor-port';
import { takeConductor } from './ready-conductor';

/** Rejects with a Fault when a node's storage refuses; then no worker is left behind. */
export async function openWorkerConductor(options: OpenOptions, feed: (part: Feed) => void): Promise<ConductorPort> {
  const { remote, watched, terminate } = takeConductor();
  const answer = async <T>(told: Promise<Told<T>>): Promise<T> => {
    const outcome = await watched(told);
    if (outcome.ok) return outcome.value;
    throw new Fault(outcome.code, outcome.sentence);
  };
  try {
    const opening = await answer(remote.open(options, proxy(feed)));
    return {
      opening,
      call: (name, ...given) => answer(remote.call(name, given) as Promise<Told<Answer<typeof name>>>),
      close: async () => {
        await answer(remote.close()).catch(() => undefined);
        terminate();
      },
    };
  } catch (thrown) {
    terminate();
    throw thrown;
  }
}
