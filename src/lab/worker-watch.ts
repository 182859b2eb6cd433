// Calls to a worker that fail when the worker does: by themselves they would wait for ever.
import type { Fault } from '../base/fault';

/** The call's answer, unless its worker fails first. */
export type Watched = <T>(call: Promise<T>) => Promise<T>;

/** No race with a promise of the failure: each call would leave a listener on it for as long as the worker lives. */
export function watchWorker(worker: Worker, faultOf: (message: string) => Fault): Watched {
  const waiting = new Set<(fault: Fault) => void>();
  let failure: Fault | undefined;
  worker.onerror = ({ message }) => {
    failure ??= faultOf(message);
    for (const reject of waiting) reject(failure);
    waiting.clear();
  };
  return (call) =>
    new Promise((resolve, reject) => {
      if (failure === undefined) waiting.add(reject);
      else reject(failure);
      void call.then(resolve, reject).then(() => waiting.delete(reject));
    });
}
