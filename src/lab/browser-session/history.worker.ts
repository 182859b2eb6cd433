// Worker that replays a cluster's earlier sessions in the background.

import { runSteps } from '../../base/maybe-promise';
import type { Cluster } from '../../cluster/conductor/journal/journal';
import {
  type ReplaySession,
  replayEarlierSessions,
  replayStartupEvents,
} from '../../cluster/conductor/replay/replay-sessions';
import type { LabEvent } from '../../trace/events/event';
import { type HistoryBatch, HistoryTail } from '../../trace/log/history-tail';
import { createInProcessExecutor } from '../conductor-client/in-process';
import { checkJournal } from '../runs/command-schema';
import { serveWorker } from '../workers/worker-rpc';

const historyWorker = {
  /** Replays all sessions but the last, and passes their newest events to `take`. Returns the last one's start-up events. */
  async play(
    cluster: Cluster,
    sessions: readonly ReplaySession[],
    take: (batch: HistoryBatch) => Promise<void>,
  ): Promise<readonly LabEvent[]> {
    checkJournal(sessions);

    const tail = new HistoryTail();
    const events = (session: number, fresh: readonly LabEvent[]) => tail.add(session, fresh);
    const disks = await runSteps(
      replayEarlierSessions(cluster, sessions, { executorFor: createInProcessExecutor, events }),
    );
    for (const batch of tail.batches()) await take(batch);

    const last = sessions.at(-1);
    return last === undefined ? [] : runSteps(replayStartupEvents(cluster, last, disks, createInProcessExecutor));
  },
};

export type HistoryWorker = typeof historyWorker;

serveWorker(historyWorker);
