// Restores the trace from before a page reload. The cluster resumes immediately while a worker replays the journal. The
// replayed events are prepended if they agree with the current session. Otherwise the user gets a warning.

import { LabError, thrownMessage } from '../../base/lab-error';
import { realClock } from '../../cluster/wall-clock';
import type { HistoryBatch } from '../../trace/log/history-tail';
import { TRACE_LIMITS, TraceLog } from '../../trace/log/trace-log';
import type { ObservableLab } from '../api/lab-api';
import type { RingLab } from '../facade/ring-lab';
import { connectWorker, type WorkerClient } from '../workers/worker-rpc';
import type { HistoryWorker } from './history.worker';

const TIMEOUT_MS = 60_000;
/** Size limit for the journal's commands, because they pass through the main thread. */
const MAX_JOURNAL_BYTES = 4 * 1024 * 1024;
/** Pause between batches to keep the main thread responsive. */
const PAUSE_MS = 6;

const DATA_IS_SAFE = 'The stored data is not affected.';

const failureListeners = new Set<(message: string) => void>();

/** Notifies the listener when the history of any lab on the page cannot be restored. */
export function onHistoryFailure(listener: (message: string) => void): void {
  failureListeners.add(listener);
}

const restoring = new WeakMap<ObservableLab, Promise<void>>();

/** Returns a promise for the end of the lab's history replay, or undefined if none is running. It never rejects. */
export const pendingHistory = (lab: ObservableLab): Promise<void> | undefined => restoring.get(lab);

const withoutContexts = new WeakSet<ObservableLab>();

/** Like `pendingHistory`, but undefined once the journal shows that no client has a context to restore. */
export const pendingContexts = (lab: ObservableLab): Promise<void> | undefined =>
  withoutContexts.has(lab) ? undefined : restoring.get(lab);

/** Starts the background replay and returns a function that cancels it. Failures are reported as lab warnings. */
export function restoreHistory(lab: RingLab): () => void {
  // An unreadable journal is reported elsewhere, so it needs no warning here.
  if (lab.opened.session === 1 || lab.opened.unreadable !== undefined) return () => undefined;
  const worker = new Worker(new URL('./history.worker.ts', import.meta.url), { type: 'module', name: 'past' });
  const client = connectWorker<HistoryWorker>(worker, { label: 'history', code: 'worker-error' });
  const reportFailure = (cause: string | undefined): void => {
    if (cause === undefined) return;
    const message = `The history before the last reload could not be restored. ${cause}`;
    lab.warnings.emit(message);
    for (const listener of failureListeners) listener(message);
  };
  const cancelTimeout = realClock.after(TIMEOUT_MS, () => {
    client.terminate();
    reportFailure(`Replaying it takes more than a minute. ${DATA_IS_SAFE}`);
  });
  const replay = replayAndPrepend(lab, client)
    .then(reportFailure)
    .catch((thrown: unknown) => {
      if (!(thrown instanceof LabError && thrown.code === 'closed')) reportFailure(thrownMessage(thrown));
    })
    .finally(() => {
      cancelTimeout();
      client.terminate();
      restoring.delete(lab);
    });
  restoring.set(lab, replay);
  return client.terminate;
}

/** Replays earlier sessions and prepends their events to the trace. On failure, resolves to an explanation. */
async function replayAndPrepend(lab: RingLab, worker: WorkerClient<HistoryWorker>): Promise<string | undefined> {
  const sessions = await lab.sessions(MAX_JOURNAL_BYTES);
  if (sessions === undefined) return `Its journal is too large or incomplete. ${DATA_IS_SAFE}`;
  if (sessions.length < 2)
    return `Its journal is no longer available; a new one was started from the data on disk. ${DATA_IS_SAFE}`;

  const earlierCommands = sessions.slice(0, -1).flatMap(({ commands }) => commands);
  if (earlierCommands.every(({ command }) => command.kind !== 'Request')) withoutContexts.add(lab);

  let restored: { readonly session: number; readonly log: TraceLog } | undefined;
  const addSessionEvents = async ({ session, events, before: start }: HistoryBatch): Promise<void> => {
    const before = restored;
    const log = before?.session === session ? before.log : new TraceLog(TRACE_LIMITS, start);
    log.append(events);
    log.latest(); // compute the cluster state now rather than on first access
    if (log !== before?.log) {
      if (before !== undefined) log.prepend(before.log);
      restored = { session, log };
    }
    await new Promise<void>((resolve) => realClock.after(PAUSE_MS, resolve));
  };
  const opening = await worker.call('play', { ...lab.opened.cluster }, sessions, addSessionEvents);
  const isConsistent = opening.every((event, i) => JSON.stringify(event) === JSON.stringify(lab.trace.eventAt(i)));
  if (!isConsistent)
    return `It replays differently now, probably because it was saved before a protocol fix. ${DATA_IS_SAFE}`;
  if (restored !== undefined) lab.prependHistory(restored.log);
  return undefined;
}
