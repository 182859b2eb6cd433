// Starts an in-process cluster while the old one still runs, so that cancelling a slow start loses nothing.
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import { takeConductorWorker } from '../conductor-client/preload-conductor';
import { openWorkerConductor, type StartControl } from '../conductor-client/worker-conductor';
import { ClusterLab } from '../facade/cluster-lab';

/** If `control` aborts before the nodes have started, rejects with LabError `closed` and does not call `closeOld`. */
export async function startBeforeClosing(
  options: OpenOptions,
  control: StartControl,
  closeOld: () => Promise<void>,
): Promise<ClusterLab> {
  const lab = await ClusterLab.open({ ...options, transient: true }, (given, feed) =>
    openWorkerConductor(given, feed, control),
  );

  try {
    await closeOld();
    const { call, terminate } = takeConductorWorker();
    await call('save', options).finally(terminate);
    return lab;
  } catch (thrown) {
    await lab.close();
    throw thrown;
  }
}
