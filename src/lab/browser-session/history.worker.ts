// Worker that replays a cluster's earlier sessions in the background.

import { append } from '../../base/collections';
import { runSteps } from '../../base/maybe-promise';
import type { Cluster } from '../../cluster/conductor/journal/journal';
import {
  type ReplaySession,
  replayEarlierSessions,
  replayStartupEvents,
} from '../../cluster/conductor/replay/replay-sessions';
import type { LabEvent } from '../../trace/events/event';
import { createInProcessExecutor } from '../conductor-client/in-process';
import { checkJournal } from '../runs/command-schema';
import { serveWorker } from '../workers/worker-rpc';

/** Events per batch, few enough for the page to process within a frame. */
const BATCH_SIZE = 500;

const historyWorker = {
  /** Replays all sessions but the last, streaming their events to `take`. Returns the last one's start-up events. */
  async play(
    cluster: Cluster,
    sessions: readonly ReplaySession[],
    take: (session: number, events: readonly LabEvent[]) => Promise<void>,
  ): Promise<readonly LabEvent[]> {
    checkJournal(sessions);
    let waiting: LabEvent[] = [];
    let from = 1;
    const flush = async (session: number, minEvents: number): Promise<void> => {
      while (waiting.length >= minEvents && waiting.length > 0) {
        await take(session, waiting.slice(0, BATCH_SIZE));
        waiting = waiting.slice(BATCH_SIZE);
      }
    };
    const events = (session: number, fresh: readonly LabEvent[]): void | Promise<void> => {
      if (session === from) {
        append(waiting, fresh);
        return waiting.length < BATCH_SIZE ? undefined : flush(from, BATCH_SIZE);
      }
      const before = from;
      from = session;
      return flush(before, 0).then(() => append(waiting, fresh));
    };
    const disks = await runSteps(
      replayEarlierSessions(cluster, sessions, { executorFor: createInProcessExecutor, events }),
    );
    await flush(from, 0);
    const last = sessions.at(-1);
    return last === undefined ? [] : runSteps(replayStartupEvents(cluster, last, disks, createInProcessExecutor));
  },
};

export type HistoryWorker = typeof historyWorker;

serveWorker(historyWorker);
