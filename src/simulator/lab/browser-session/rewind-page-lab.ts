// Takes the page's own cluster to another state of its run. A second conductor rebuilds that state while the old lab is
// still open, so that a failure or a cancellation until then changes nothing.
import { assert } from '#base/assert.ts';
import { LabError } from '#base/lab-error.ts';
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import type { ObservableLab } from '../api/lab-api';
import { openWorkerConductor } from '../conductor-client/worker-conductor';
import { ClusterLab } from '../facade/cluster-lab';
import { endOfRun } from '../runs/run-file';
import type { LabState } from './lab-state';
import { type Rewound, replaceWithRewound, storedClusterName } from './page-lab';

export interface RewindControl {
  readonly signal: AbortSignal;
  /** Reports the progress of the replay, from 0 to 1. */
  readonly onProgress: (done: number) => void;
  /** Is awaited after the replay, and can reject to stop the rewind. Afterwards it cannot be cancelled. */
  readonly beforeCommit: () => Promise<void>;
}

/** Rejects with a LabError. The new lab is paused, unless the old one ran on demand. REQUIRES: `old` is not playing. */
export async function rewindPageLab(old: ObservableLab, state: LabState, control: RewindControl): Promise<Rewound> {
  assert(old instanceof ClusterLab, 'a tab that only watches cannot rewind');

  const { signal, onProgress, beforeCommit } = control;
  const until = endOfRun(state.run);
  const commands = old.commandLog().length;
  const lab = await ClusterLab.open(openOptionsFor(old, state), (options, feed) =>
    openWorkerConductor(options, feed, { signal }),
  );

  const cancel = (): void => void lab.close();
  signal.addEventListener('abort', cancel);
  const offStatus = lab.on('status', ({ now }) => onProgress(now / Math.max(1, until)));
  try {
    if (old.status().transport !== 'on-demand') await lab.pause();
    await (state.source === undefined ? lab.replayUntil(until) : lab.prepareRewind());
    await beforeCommit();
    signal.throwIfAborted();
    if (old.commandLog().length !== commands) throw new LabError('busy', 'A program has sent a command meanwhile.');
  } catch (thrown) {
    await lab.close();
    throw thrown;
  } finally {
    offStatus();
    signal.removeEventListener('abort', cancel);
  }
  return replaceWithRewound(old, lab);
}

function openOptionsFor(old: ClusterLab, { run, source }: LabState): OpenOptions {
  const { settings, seed, commands: log, trace: hash } = run;
  const options = { name: storedClusterName(), cluster: { settings, seed, executor: old.executor }, log };
  if (source === undefined) return { ...options, transient: true };

  const { sessions, startDisks } = source;
  const { created, session } = old.opened;
  return { ...options, rewind: { sessions, startDisks, until: endOfRun(run), hash, replaces: { created, session } } };
}
