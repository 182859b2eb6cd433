// Opens a run's cluster on in-memory disks, for callers that advance it themselves.
import { type Steps, wait } from '#base/maybe-promise.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { replayEarlierSessions } from '../../cluster/conductor/replay/replay-sessions';
import { ClusterRun } from '../../cluster/conductor/run/cluster-run';
import { createInProcessExecutor } from '../conductor-client/in-process';
import type { Run } from './run-file';

export type ReplayedRun = Pick<Run, 'settings' | 'seed' | 'commands' | 'sessions'>;

/** Returns the cluster at the start of the run's last session. It computes no trace hash. */
export function* openReplayedCluster(run: ReplayedRun): Steps<ClusterRun> {
  const { settings, seed, commands, sessions = [] } = run;
  const ports = { executorFor: createInProcessExecutor, events: () => undefined };
  const disks = yield* replayEarlierSessions(run, sessions, ports);

  const executor = createInProcessExecutor({ diskOf: (node) => disks.get(node) ?? memoryDisk() });
  const options = { settings, seed, standing: sessions.at(-1)?.standing, hashing: false };
  const cluster = new ClusterRun(options, executor, commands);
  yield* wait(cluster.open());
  return cluster;
}
