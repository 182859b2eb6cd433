// Replays a run synchronously in this thread, for callers such as grading that need only its events.
import { append } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import { isPromise } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { runLog } from '../../cluster/conductor/replay/run-log';
import { newClusterOptions } from '../../cluster/conductor/run/cluster-state';
import { loadMergeCompiler, loadOverrides } from '../../cluster/node/custom-function/load';
import type { LabEvent } from '../../trace/events/event';
import { createInProcessExecutor } from '../conductor-client/in-process';
import type { Run } from './run-file';

type PlayedRun = Pick<Run, 'settings' | 'seed' | 'commands'> & { readonly until: LabTime };

/** Loads the sandbox for user code if the settings include a custom function or merge function. */
export const prepareReplay = async (settings: Settings): Promise<void> => {
  if (settings.customFunction !== undefined) await loadOverrides();
  if (settings.mergeFunction !== undefined) await loadMergeCompiler();
};

/** Returns all events before `until`. REQUIRES: `prepareReplay` has finished for these settings. */
export function replaySync({ settings, seed, commands, until }: PlayedRun): readonly LabEvent[] {
  const events: LabEvent[] = [];
  const executor = createInProcessExecutor();
  const collectEvents = (some: readonly LabEvent[]): void => append(events, some);
  const run = runLog(newClusterOptions(settings, seed, false), executor, commands, until, { events: collectEvents });
  if (isPromise(run)) throw new Error('broken invariant: memory disks must be synchronous');
  return events;
}
