// Creates labs in Node. The conductor and the nodes run in this thread, with in-memory disks.

import { LabError } from '#base/lab-error.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { OpenOptions } from '../cluster/conductor/conductor-api';
import { realClock } from '../cluster/wall-clock';
import { MAX_EVENTS } from '../trace/log/trace-log';
import { parseExecutor, parseSeed } from './api/arguments';
import type { CreateOptions, ObservableLab } from './api/lab-api';
import { ConductorService } from './conductor-client/conductor-service';
import { createInProcessExecutor } from './conductor-client/in-process';
import { ClusterLab } from './facade/cluster-lab';
import { endOfRun, type Run } from './runs/run-file';
import { rejectMisplacedOptions, warnOnSetupOptions } from './warnings/warnings';

/**
 * Creates a lab whose clock advances only while a call is awaited. Throws LabError `bad-config`, `bad-seed`,
 * `bad-executor` or `no-workers`.
 */
export async function create(config: unknown = {}, options: CreateOptions = {}): Promise<ObservableLab> {
  warnOnSetupOptions('create', options);
  rejectMisplacedOptions(config);
  const { name = 'lab' } = options;
  const seed = parseSeed(options.seed ?? 1);
  const executor = parseExecutor(options.executor ?? 'in-process');
  if (executor === 'workers')
    throw new LabError('no-workers', "The executor 'workers' needs a browser: use 'in-process' here.");
  return openInProcessLab({ name, cluster: { settings: settingsFrom(config, executor), seed, executor } });
}

interface ReplayOptions {
  /** Whether the views and `events({ from: 0 })` also have the history before the run's reloads. */
  readonly withHistory?: boolean;
  /** Called before the run's last session is replayed. */
  readonly onOpen?: (lab: ObservableLab) => void;
}

/** Replays a run to its end and returns a lab that can continue from there. */
export async function replay(run: Run, { withHistory = false, onOpen }: ReplayOptions = {}): Promise<ObservableLab> {
  const lab = await openReplay(run, withHistory);
  onOpen?.(lab);
  await lab.replayUntil(endOfRun(run));
  return lab;
}

/** Like `replay`, but the views and `events({ from: 0 })` also have the history before the run's reloads. */
export const replayWithHistory = (run: Run): Promise<ObservableLab> => replay(run, { withHistory: true });

/** Returns a lab at the start of the run's last session. It applies the run's commands as its clock advances. */
const openReplay = ({ settings, seed, commands, sessions }: Run, withHistory = false): Promise<ClusterLab> =>
  openInProcessLab({
    name: 'lab',
    cluster: { settings, seed, executor: 'in-process' },
    log: commands,
    withHistory,
    ...(sessions === undefined ? {} : { sessions }),
  });

const openInProcessLab = (options: OpenOptions): Promise<ClusterLab> =>
  ClusterLab.open({ ...options, traceBacklog: MAX_EVENTS }, (given, feed) =>
    ConductorService.open(given, feed, {
      executorFor: (_cluster, _name, replay) => createInProcessExecutor(replay),
      clock: realClock,
    }),
  );
