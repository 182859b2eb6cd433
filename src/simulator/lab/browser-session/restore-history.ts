// Restores the trace from before a page reload. The cluster resumes immediately while a worker replays the journal. The
// replayed events are prepended if they agree with the current session. Otherwise the user gets a warning.

import { LabError, thrownMessage } from '#base/lab-error.ts';
import type { ReplaySession } from '../../cluster/conductor/replay/replay-sessions';
import { realClock } from '../../cluster/wall-clock';
import type { LabEvent } from '../../trace/events/event';
import { TRACE_LIMITS, type TraceHead, TraceLog } from '../../trace/log/trace-log';
import { lastResponseOf } from '../../trace/projections/client-contexts';
import type { ObservableLab } from '../api/lab-api';
import type { ClusterLab } from '../facade/cluster-lab';
import { connectWorker, type WorkerClient } from '../workers/worker-rpc';
import type { HistoryWorker } from './history.worker';
import { ReplayProgress } from './replay-progress';

/** Enough for a tab that was left open for a week. */
const TIMEOUT_MINUTES = 5;
/** Size limit for the journal's commands, because they pass through the main thread. */
const MAX_JOURNAL_BYTES = 4 * 1024 * 1024;

const DATA_IS_SAFE = 'The stored data is not affected.';

const failureListeners = new Set<(message: string) => void>();

/** Notifies the listener when the history of any lab on the page cannot be restored. */
export function onHistoryFailure(listener: (message: string) => void): void {
  failureListeners.add(listener);
}

interface Restoration {
  readonly progress: ReplayProgress;
  /** Resolves to the requests of the earlier sessions. */
  readonly requests: Promise<readonly { readonly client?: string | undefined; readonly key: string }[]>;
}

const restoring = new WeakMap<ObservableLab, Restoration>();

/** Returns the progress of the lab's history replay, or undefined if none is running. */
export const historyProgress = (lab: ObservableLab): ReplayProgress | undefined => restoring.get(lab)?.progress;

/** Returns a promise for the end of the lab's history replay, or undefined if none is running. It never rejects. */
export const pendingHistory = (lab: ObservableLab): Promise<void> | undefined => historyProgress(lab)?.finished;

/** Whether the client's context of this key is in a history that has not been restored yet. */
export async function awaitsContext(lab: ObservableLab, client: string | undefined, key: string): Promise<boolean> {
  const requests = (await restoring.get(lab)?.requests) ?? [];
  const hadContext = requests.some((request) => request.client === client && request.key === key);
  return hadContext && lastResponseOf(lab.view('requests'), client ?? '', key) === undefined;
}

/** Like `restoreHistory`, for a lab that a rewind has put in the place of `old`. `wasPending` is about its history. */
export function continueHistory(lab: ClusterLab, old: ObservableLab, wasPending: boolean): () => void {
  const isSameSession = lab.opened.session === old.view('cluster').session;
  // A history that could not be restored has been reported already.
  if (isSameSession && !old.trace.hasEarlierSessions && !wasPending) return () => undefined;

  const earlier = isSameSession && old.trace.hasEarlierSessions ? old.trace.copyEarlierSessions() : undefined;
  if (earlier === undefined) return restoreHistory(lab);
  lab.prependHistory(earlier);
  return () => undefined;
}

/** Starts the background replay and returns a function that cancels it. Failures are reported as lab warnings. */
export function restoreHistory(lab: ClusterLab): () => void {
  if (lab.opened.session === 1) return () => undefined;
  const worker = new Worker(new URL('./history.worker.ts', import.meta.url), { type: 'module', name: 'past' });
  const client = connectWorker<HistoryWorker>(worker, { label: 'history', code: 'worker-error' });
  const reportFailure = (cause: string | undefined): void => {
    if (cause === undefined) return;
    const message = `The history before the last reload could not be restored. ${cause}`;
    lab.warnings.emit(message);
    for (const listener of failureListeners) listener(message);
  };
  const cancelTimeout = realClock.after(TIMEOUT_MINUTES * 60_000, () => {
    client.terminate();
    reportFailure(`Replaying it takes more than ${TIMEOUT_MINUTES} minutes. ${DATA_IS_SAFE}`);
  });

  const progress = new ReplayProgress();
  const journal = lab.sessions(MAX_JOURNAL_BYTES);
  restoring.set(lab, { progress, requests: journal.then(earlierRequests).catch(() => []) });
  void journal
    .then((sessions) => replayAndPrepend(lab, sessions, client, progress))
    .then(reportFailure)
    .catch((thrown: unknown) => {
      if (!(thrown instanceof LabError && thrown.code === 'closed')) reportFailure(thrownMessage(thrown));
    })
    .finally(() => {
      cancelTimeout();
      client.terminate();
      restoring.delete(lab);
      progress.finish();
    });
  return client.terminate;
}

const earlierRequests = (sessions: readonly ReplaySession[] = []) =>
  sessions
    .slice(0, -1)
    .flatMap(({ commands }) => commands)
    .flatMap(({ command }) => (command.kind === 'Request' ? command.request : []));

/** Replays earlier sessions and prepends their events to the trace. On failure, resolves to an explanation. */
async function replayAndPrepend(
  lab: ClusterLab,
  sessions: readonly ReplaySession[] | undefined,
  worker: WorkerClient<HistoryWorker>,
  progress: ReplayProgress,
): Promise<string | undefined> {
  if (sessions === undefined) return `Its journal is too large or incomplete. ${DATA_IS_SAFE}`;
  if (sessions.length < 2)
    return `Its journal is no longer available; a new one was started from the data on disk. ${DATA_IS_SAFE}`;

  let restored: TraceLog | undefined;
  const take = (events: readonly LabEvent[], head: TraceHead | undefined): void => {
    restored ??= new TraceLog(TRACE_LIMITS, head);
    restored.append(events);
    restored.latest(); // compute the cluster state now rather than on first access
  };
  const opening = await worker.call('play', { ...lab.opened.cluster }, sessions, take, progress.report);
  if (lab.trace.completeFrom > 0) return `The events since the reload have already filled the history. ${DATA_IS_SAFE}`;

  const isConsistent = opening.every((event, i) => JSON.stringify(event) === JSON.stringify(lab.trace.eventAt(i)));
  if (!isConsistent)
    return `It replays differently now, probably because it was saved before a protocol fix. ${DATA_IS_SAFE}`;
  if (restored !== undefined) lab.prependHistory(restored);
  return undefined;
}
