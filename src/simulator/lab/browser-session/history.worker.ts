// Worker that replays a cluster's earlier sessions in the background.

import { runSteps } from '#base/maybe-promise.ts';
import type { Cluster } from '../../cluster/conductor/journal/journal';
import {
  type ReplaySession,
  replayEarlierSessions,
  replayStartupEvents,
} from '../../cluster/conductor/replay/replay-sessions';
import type { LabEvent } from '../../trace/events/event';
import { MAX_EVENTS, TRACE_LIMITS, type TraceHead, TraceLog } from '../../trace/log/trace-log';
import { createInProcessExecutor } from '../conductor-client/in-process';
import { checkJournal } from '../runs/command-schema';
import { serveWorker } from '../workers/worker-rpc';

/** The page receives this many events in full, and the older ones without their idle gossip. */
const COMPLETE_EVENTS = MAX_EVENTS / 2;
/** Few enough events for the page to process within a frame. */
const BATCH_SIZE = 1000;
/** The replay's share of the progress. The rest is the transfer to the page. */
const REPLAY_SHARE = 0.7;

const historyWorker = {
  /**
   * Replays all sessions but the last, and passes their trace to `take`, with its head in the first call. Reports the
   * progress from 0 to 1. Returns the last session's start-up events.
   */
  async play(
    cluster: Cluster,
    sessions: readonly ReplaySession[],
    take: (events: readonly LabEvent[], head: TraceHead | undefined) => void | Promise<void>,
    onProgress: (done: number) => void,
  ): Promise<readonly LabEvent[]> {
    checkJournal(sessions);

    let reported = 0;
    const report = (done: number): void => {
      if (done < reported + 0.01) return;
      reported = done;
      onProgress(done);
    };

    const from = sessions[0]?.standing?.at ?? 0;
    const durationUs = Math.max(1, (sessions.at(-1)?.standing?.at ?? 0) - from);
    const trace = new TraceLog({ ...TRACE_LIMITS, unfolded: MAX_EVENTS });
    const record = (_session: number, events: readonly LabEvent[]): void => {
      trace.append(events);
      report((REPLAY_SHARE * (trace.lastAt - from)) / durationUs);
    };
    const disks = await runSteps(
      replayEarlierSessions(cluster, sessions, { executorFor: createInProcessExecutor, events: record }),
    );

    const { head, events } = trace.split(COMPLETE_EVENTS);
    for (let sent = 0; sent < events.length; sent += BATCH_SIZE) {
      report(REPLAY_SHARE + ((1 - REPLAY_SHARE) * sent) / events.length);
      await take(events.slice(sent, sent + BATCH_SIZE), sent === 0 ? head : undefined);
    }

    const last = sessions.at(-1);
    return last === undefined ? [] : runSteps(replayStartupEvents(cluster, last, disks, createInProcessExecutor));
  },
};

export type HistoryWorker = typeof historyWorker;

serveWorker(historyWorker);
