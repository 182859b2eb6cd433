// Replays a run in the browser on separate disks, alongside the user's own cluster. The user can then continue it.

import type { LabTime } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import type { Command } from '../../cluster/conductor/commands/command';
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import { settingsFrom } from '../../protocol/settings';
import type { ExecutorName, ObservableLab } from '../api/lab-api';
import { openWorkerConductor } from '../conductor-client/worker-conductor';
import { RingLab } from '../facade/ring-lab';
import { endOfRun, matchesTraceHash, mismatchText, type Run } from '../runs/run-file';
import { allocateRunDisks, removeOrphanedRunDisks } from './run-disks';

export interface PageRunOptions {
  /** Default: `workers`, falling back to `in-process`. */
  readonly executor?: ExecutorName;
  /** Reports that the replay has reached `at` and ends at `until`. */
  readonly onProgress?: (at: LabTime, until: LabTime) => void;
  /** Cancels the replay and deletes its disks. */
  readonly signal?: AbortSignal;
  /** Restricts commands after the replay: returns the reason to reject one, or undefined to allow it. */
  readonly refusalOf?: ((command: Command) => string | undefined) | undefined;
}

export interface PageRun {
  /** Paused at the end of the run. */
  readonly lab: ObservableLab;
  /** False if the replayed trace differs from the hash saved with the run. */
  readonly isSame: boolean;
  /** Explains why the replayed trace differs from the recorded one, if it does. */
  readonly mismatch?: string | undefined;
  /** Stops the nodes and deletes their disks. */
  close(): Promise<void>;
}

/** Longer runs are replayed in process rather than on workers. That avoids disk I/O and is over ten times as fast. */
const MAX_WORKER_REPLAY_US = 600_000_000;

/** Replays a run at full speed. Rejects with a LabError, whose code is `cancelled` if the signal aborted. */
export async function openPageRun(
  run: Run,
  { executor = 'workers', onProgress, signal, refusalOf }: PageRunOptions = {},
): Promise<PageRun> {
  const onWorkers = executor === 'workers' ? await tryOpenOnWorkers(run) : undefined;
  const { lab, close } = onWorkers ?? (await openLab(run, 'run', 'in-process', async () => undefined));
  const end = endOfRun(run);
  const cancel = (): void => void lab.close();
  signal?.addEventListener('abort', cancel);
  const offStatus = lab.on('status', ({ now }) => onProgress?.(now, end));
  try {
    signal?.throwIfAborted();
    await lab.replayUntil(end);
    await lab.pause();
    if (refusalOf !== undefined) lab.restrictCommands(refusalOf);
    const isSame = matchesTraceHash(run, await lab.traceHash());
    return { lab, isSame, mismatch: isSame ? undefined : mismatchText(run), close };
  } catch (thrown) {
    await close();
    throw signal?.aborted === true
      ? new LabError('cancelled', 'The replay stopped before the end of the run.')
      : thrown;
  } finally {
    offStatus();
    signal?.removeEventListener('abort', cancel);
  }
}

type OpenedRun = Pick<PageRun, 'close'> & { readonly lab: RingLab };

/**
 * Opens a lab for the run on Web Workers. Returns undefined if the run must be replayed in process instead: it is long,
 * has too many nodes or spans page reloads, or storage is unavailable.
 */
async function tryOpenOnWorkers(run: Run): Promise<OpenedRun | undefined> {
  if (run.sessions !== undefined || endOfRun(run) > MAX_WORKER_REPLAY_US) return undefined;
  try {
    settingsFrom({ ...run.settings, nodes: [...run.settings.nodes] }, 'workers');
    await removeOrphanedRunDisks();
    const disks = await allocateRunDisks();
    return await openLab(run, disks.name, 'workers', disks.leave);
  } catch {
    return undefined; // the caller retries in process, which reports any error in the run itself
  }
}

async function openLab(run: Run, name: string, executor: ExecutorName, leave: () => Promise<void>): Promise<OpenedRun> {
  const { settings, seed, commands, sessions } = run;
  const cluster = { settings, seed, executor };
  const options: OpenOptions = {
    name,
    cluster,
    transient: executor === 'in-process',
    log: commands,
    withHistory: true,
    ...(sessions === undefined ? {} : { sessions }),
  };
  try {
    const lab = await RingLab.open(options, openWorkerConductor);
    const close = async (): Promise<void> => {
      await lab.close();
      await leave();
    };
    return { lab, close };
  } catch (thrown) {
    await leave();
    throw thrown;
  }
}
