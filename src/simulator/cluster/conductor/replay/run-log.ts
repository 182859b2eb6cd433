// Replays a command log at full speed, for replays, grading and tests. It is synchronous if the executor is in-process
// and uses memory disks.
import type { LabTime } from '#base/ids.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import type { Executor } from '../../wire/executor';
import type { TimedReply } from '../../wire/grant';
import type { LabEvent } from '../../wire/lab-event';
import type { LoggedCommand } from '../commands/command';
import { ClusterRun } from '../run/cluster-run';
import type { RunOptions } from '../run/cluster-state';

export interface RunSinks {
  readonly events?: (events: readonly LabEvent[]) => void;
  readonly replies?: (replies: readonly TimedReply[]) => void;
}

/** Returns the run after processing all events before `until`. The executor stays open. */
export function runLog(
  options: RunOptions,
  executor: Executor,
  log: readonly LoggedCommand[],
  until: LabTime,
  sinks: RunSinks = {},
): MaybePromise<ClusterRun> {
  return runSteps(replayUntil(new ClusterRun(options, executor, log), until, sinks));
}

function* replayUntil(run: ClusterRun, until: LabTime, sinks: RunSinks): Steps<ClusterRun> {
  yield* wait(run.open());
  for (let more = true; more;) {
    more = yield* wait(run.advance(until));
    const events = run.takeEvents();
    const replies = run.takeReplies();
    if (events.length > 0) sinks.events?.(events);
    if (replies.length > 0) sinks.replies?.(replies);
  }
  return run;
}
