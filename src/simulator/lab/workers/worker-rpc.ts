// Typed calls to a Web Worker, built on Comlink. Errors keep their codes, and every call settles even if the worker
// fails to load, crashes or is terminated.
import { expose, proxy, releaseProxy, wrap } from 'comlink';
import type { ErrorCode } from '#base/error-code.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';

export type WorkerApi = Readonly<Record<string, (...args: never[]) => unknown>>;
type Reply = { readonly value: unknown } | { readonly code: ErrorCode; readonly message: string };
type Dispatch = (method: string, ...args: unknown[]) => Promise<Reply>;

export interface WorkerClient<Api extends WorkerApi> {
  /**
   * Calls a worker method; function arguments become asynchronous callbacks. Rejects with the method's LabError, or
   * with LabError `unexpected` for any other error.
   */
  call<Name extends keyof Api & string>(
    method: Name,
    ...args: Parameters<Api[Name]>
  ): Promise<Awaited<ReturnType<Api[Name]>>>;
  /** Pending and later calls reject with LabError `closed`. */
  terminate(): void;
  /** True once the worker has failed or been terminated. */
  isStopped(): boolean;
}

/** Exposes the worker's methods to the page. Call it once, in the worker's entry file. */
export function serveWorker(api: WorkerApi): void {
  const dispatch: Dispatch = async (method, ...args) => {
    try {
      return { value: await api[method]?.(...(args as never[])) };
    } catch (thrown) {
      return { code: thrown instanceof LabError ? thrown.code : 'unexpected', message: thrownMessage(thrown) };
    }
  };
  expose(dispatch);
}

/**
 * Connects to a worker, which the caller must construct because Vite only bundles a literal `new Worker(…)`. If the
 * worker fails, calls reject with a LabError built from `code` and `label`. Aborting `signal` terminates the worker.
 */
export function connectWorker<Api extends WorkerApi>(
  worker: Worker,
  { label, code, signal }: { readonly label: string; readonly code: ErrorCode; readonly signal?: AbortSignal },
): WorkerClient<Api> {
  const dispatch = wrap<Dispatch>(worker);
  // The `reject` functions of pending calls. Racing one shared failure promise instead would leak a listener per call.
  const pending = new Set<(reason: LabError) => void>();
  let stopped: LabError | undefined;
  const stop = (reason: LabError): void => {
    if (stopped !== undefined) return;

    stopped = reason;
    dispatch[releaseProxy](); // otherwise Comlink keeps the worker for ever, and through `reason`'s stack its owner
    worker.terminate();
    for (const reject of pending) reject(reason);
    pending.clear();
  };
  const fail = (why: string): void => stop(new LabError(code, `The ${label} worker failed: ${why}. Reload the page.`));
  const terminate = (): void => stop(new LabError('closed', `The ${label} worker was stopped.`));
  worker.onerror = ({ message }) => fail(message || 'its script could not be loaded');
  worker.onmessageerror = () => fail('its response could not be read');
  signal?.addEventListener('abort', terminate, { once: true });
  if (signal?.aborted) terminate();
  return {
    terminate,
    isStopped: () => stopped !== undefined,
    call: (method, ...args) =>
      new Promise((resolve, reject) => {
        if (stopped !== undefined) return reject(stopped);
        pending.add(reject);
        void dispatch(method, ...args.map((arg: unknown) => (typeof arg === 'function' ? proxy(arg) : arg)))
          .then(
            (reply) =>
              'code' in reply ? reject(new LabError(reply.code, reply.message)) : resolve(reply.value as never),
            reject,
          )
          .then(() => pending.delete(reject));
      }),
  };
}
