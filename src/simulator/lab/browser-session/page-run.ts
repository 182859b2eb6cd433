// Replays a run in the browser on separate disks, alongside the user's own cluster. The user can then continue it.

import { type LabTime, labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import type { TraceHead } from '../../trace/log/trace-log';
import type { ExecutorName, ObservableLab } from '../api/lab-api';
import { openWorkerConductor } from '../conductor-client/worker-conductor';
import { ClusterLab } from '../facade/cluster-lab';
import { isQuickOnWorkers, labTimeReachedText, longWorkWarning, workOfRun } from '../runs/replay-work';
import { endOfRun, matchesTraceHash, mismatchText, type Run } from '../runs/run-file';
import { ReplayProgress, SETTLED_AFTER_US } from './replay-progress';
import { ReplayThrottle } from './replay-throttle';
import { allocateRunDisks, removeOrphanedRunDisks } from './run-disks';

export interface PageRunOptions {
  /** Default: `workers`, falling back to `in-process`. */
  readonly executor?: ExecutorName;
  /** Reports that the replay has reached `at` and ends at `until`. A long replay also gives that in words. */
  readonly onProgress?: (at: LabTime, until: LabTime, reached?: string) => void;
  /** Is awaited before a replay that would take very long. */
  readonly confirm?: ((warning: string) => Promise<void>) | undefined;
  /** Cancels the replay and deletes its disks. */
  readonly signal?: AbortSignal;
  /** Restricts commands after the replay: returns the reason to reject one, or undefined to allow it. */
  readonly refusalOf?: ((command: Command) => string | undefined) | undefined;
  /** Returns the run as soon as its first action can be watched, and replays the rest in the background. */
  readonly opensEarly?: boolean | undefined;
  /** What the lab's trace begins with. */
  readonly head?: TraceHead;
}

export interface PageRun extends Pick<PageRunOptions, 'refusalOf'> {
  /** Paused at the end of the run, unless `rest` is set. */
  readonly lab: ObservableLab;
  /** False if the replayed trace differs from the hash saved with the run. */
  readonly isSame: boolean;
  /** Explains why the replayed trace differs from the recorded one, if it does. */
  readonly mismatch?: string | undefined;
  /** Set while the rest of the run is being replayed. Its `outcome` then replaces the fields above. */
  readonly rest?:
    | { readonly progress: ReplayProgress; readonly throttle: ReplayThrottle; readonly outcome: Promise<Outcome> }
    | undefined;
  /** Stops the nodes and deletes their disks. */
  close(): Promise<void>;
}

type Outcome = Pick<PageRun, 'isSame' | 'mismatch'>;

/** Replays a run at full speed. Rejects with a LabError, whose code is `cancelled` if the signal aborted. */
export async function openPageRun(
  run: Run,
  { executor = 'workers', onProgress, signal, refusalOf, opensEarly, confirm, head }: PageRunOptions = {},
): Promise<PageRun> {
  const warning = longWorkWarning('run', workOfRun(run));
  if (warning !== undefined) await confirm?.(warning);
  const report = (at: LabTime, until: LabTime) =>
    onProgress?.(at, until, warning && labTimeReachedText(at / 1000, endOfRun(run) / 1000));

  const onWorkers = executor === 'workers' ? await tryOpenOnWorkers(run, head) : undefined;
  const { lab, close } = onWorkers ?? (await openLab(run, 'run', 'in-process', async () => undefined, head));
  const cancel = (): void => void lab.close();
  signal?.addEventListener('abort', cancel);

  try {
    signal?.throwIfAborted();
    if (refusalOf !== undefined) lab.restrictCommands(refusalOf);
    return { lab, close, refusalOf, ...(await replayUntilReady(lab, run, opensEarly === true, report)) };
  } catch (thrown) {
    await close();
    throw signal?.aborted === true
      ? new LabError('cancelled', 'The replay stopped before the end of the run.')
      : thrown;
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
}

function replayUntilReady(
  lab: ClusterLab,
  run: Run,
  opensEarly: boolean,
  onProgress: PageRunOptions['onProgress'],
): Promise<Outcome & Pick<PageRun, 'rest'>> {
  const end = endOfRun(run);
  const first = [...(run.sessions ?? []), run].find(({ commands }) => commands.length > 0)?.commands[0];
  const readyAt = opensEarly ? labTime(Math.min(end, (first?.at ?? 0) + 2 * SETTLED_AFTER_US)) : end;

  // Both calls are queued now, so that no command of the user can come between them.
  // Hashing is slow, and a branch or another ending has no hash to compare with.
  const replayed = Promise.all([lab.replayPaused(end), run.trace === undefined ? '' : lab.traceHash()]);
  const outcome = replayed.then(([, hash]): Outcome => {
    const isSame = matchesTraceHash(run, hash);
    return { isSame, mismatch: isSame ? undefined : mismatchText(run) };
  });

  const throttle = new ReplayThrottle(lab.trace);
  if (opensEarly) lab.throttle = throttle;

  return new Promise((resolve, reject) => {
    const progress = new ReplayProgress();
    const offStatus = lab.on('status', ({ now }) => {
      progress.report(now / end);
      if (now <= readyAt) onProgress?.(now, readyAt);
      if (now >= readyAt && now < end) resolve({ isSame: true, rest: { progress, throttle, outcome } });
    });
    void outcome.then(resolve, reject).then(() => {
      offStatus();
      progress.finish();
    });
  });
}

type OpenedRun = Pick<PageRun, 'close'> & { readonly lab: ClusterLab };

/**
 * Opens a lab for the run on Web Workers. Returns undefined if the run must be replayed in process instead: it is too
 * much work, has too many nodes or spans page reloads, or storage is unavailable.
 */
async function tryOpenOnWorkers(run: Run, head?: TraceHead): Promise<OpenedRun | undefined> {
  if (run.sessions !== undefined || !isQuickOnWorkers(run)) return undefined;
  try {
    settingsFrom({ ...run.settings, nodes: [...run.settings.nodes] }, 'workers');
    await removeOrphanedRunDisks();
    const disks = await allocateRunDisks();
    return await openLab(run, disks.name, 'workers', disks.leave, head);
  } catch {
    return undefined; // the caller retries in process, which reports any error in the run itself
  }
}

async function openLab(
  run: Run,
  name: string,
  executor: ExecutorName,
  leave: () => Promise<void>,
  head?: TraceHead,
): Promise<OpenedRun> {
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
    const lab = await ClusterLab.open(options, openWorkerConductor, head);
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
