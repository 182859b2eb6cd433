// Retries failed downloads of lazily loaded chunks. The user chooses to retry or cancel in chunk-error.tsx.
import { create } from 'zustand';
import { LabError, thrownMessage } from '#base/lab-error.ts';

interface FailedLoad {
  readonly retry: () => void;
  readonly cancel: () => void;
  readonly wasRetried: boolean;
}

interface FailedLoads {
  readonly loads: readonly FailedLoad[];
  /** True after the user closes the error dialog, until a load that started later fails. */
  readonly isDismissed: boolean;
}

export const useFailedLoads = create<FailedLoads>()(() => ({ loads: [], isDismissed: false }));

/** A failed import has no error type, so match the messages of Chromium, Firefox, WebKit and worker-rpc.ts. */
const IMPORT_FAILED = /dynamically imported module|Importing a module script failed|its script could not be loaded/;

export const isChunkError = (message: string): boolean => IMPORT_FAILED.test(message);

/** How often the user closed the error dialog. Only loads that started after the last closing may reopen it. */
let dismissals = 0;

interface RetryOptions {
  /** Aborts when the result is no longer needed. */
  readonly signal?: AbortSignal;
  /** Called instead of rejecting when the user cancels; the load can still be retried. */
  readonly onCancel?: () => void;
  /** True if the user did not ask for this load. Its failure then never reopens a dialog that the user closed. */
  readonly isBackground?: boolean;
}

/**
 * Runs `load`, which must be safe to repeat. If an import or a worker script fails, shows the error and calls `load`
 * again on "Retry". Rejects with code `cancelled` if the user cancels or the signal aborts. Other errors pass through.
 */
export async function withChunkRetry<T>(load: () => Promise<T>, options: RetryOptions = {}): Promise<T> {
  for (let wasRetried = false; ; wasRetried = true) {
    const dismissalsAtStart = dismissals;
    try {
      return await load();
    } catch (thrown) {
      if (!isChunkError(thrownMessage(thrown))) throw thrown;
      const isQuiet = options.isBackground === true || dismissals !== dismissalsAtStart;
      if (options.signal?.aborted === true || !(await askToRetry(wasRetried, isQuiet, options)))
        throw new LabError('cancelled', 'Cancelled: part of Ringside could not be loaded.', { cause: thrown });
    }
  }
}

function askToRetry(wasRetried: boolean, isQuiet: boolean, { signal, onCancel }: RetryOptions): Promise<boolean> {
  return new Promise((resolve) => {
    const settle = (shouldRetry: boolean) => (): void => {
      useFailedLoads.setState(({ loads }) => ({ loads: loads.filter((load) => load !== failed) }));
      resolve(shouldRetry);
    };
    const failed: FailedLoad = { retry: settle(true), cancel: onCancel ?? settle(false), wasRetried };
    signal?.addEventListener('abort', settle(false));
    useFailedLoads.setState(({ loads, isDismissed }) => ({
      loads: [...loads, failed],
      isDismissed: isDismissed && isQuiet,
    }));
  });
}

export function retryFailedLoads(): void {
  for (const load of useFailedLoads.getState().loads) load.retry();
}

export function cancelFailedLoads(): void {
  dismissals++;
  useFailedLoads.setState({ isDismissed: true });
  for (const load of useFailedLoads.getState().loads) load.cancel();
}

export const isCancellation = (thrown: unknown): boolean => thrown instanceof LabError && thrown.code === 'cancelled';

export function reportUnlessCancelled(thrown: unknown): void {
  if (!isCancellation(thrown)) reportError(thrown);
}
