// Wires up the conductor inside its worker: an executor for the nodes and an IndexedDB disk for the journal.

import { hasRoomFor } from '#store/storage/indexeddb/free-space.ts';
import { indexedDbDisk } from '#store/storage/indexeddb/indexeddb-disk.ts';
import type { ConductorPorts, OpenOptions } from '../../cluster/conductor/conductor-api';
import { openSession } from '../../cluster/conductor/open-session';
import { NodeDatabases } from '../../cluster/executors/node-databases';
import type { SpareWorkers } from '../../cluster/executors/spare-workers';
import { WorkerHandover } from '../../cluster/executors/worker-handover';
import { WorkersExecutor } from '../../cluster/executors/workers-executor';
import { realClock } from '../../cluster/wall-clock';
import { journalDatabaseName } from '../../cluster/wire/worker-messages';
import type { Feed } from './conductor-port';
import { ConductorService } from './conductor-service';

const PROGRESS_REPORTS = 50;

/** `onProgress` reports how many nodes of an in-process cluster have started. */
export function openInWorker(
  options: OpenOptions,
  feed: (part: Feed) => void,
  spares: SpareWorkers,
  onProgress?: (started: number) => void,
): Promise<ConductorService> {
  const total = options.cluster.settings.nodes.length;
  let started = 0;
  const onBoot = () => {
    const left = total - ++started;
    if (left >= 0 && left % Math.ceil(total / PROGRESS_REPORTS) === 0) onProgress?.(started);
  };
  return ConductorService.open(options, feed, portsOf(spares, onBoot));
}

/** Erases the saved cluster and saves an in-process one in its place, without starting any node. */
export async function saveInWorker(options: OpenOptions, spares: SpareWorkers): Promise<void> {
  await openSession(options, portsOf(spares));
}

const portsOf = (spares: SpareWorkers, onBoot?: () => void): ConductorPorts => ({
  executorFor: async ({ executor }, lab, options) => {
    if (executor === 'workers') return new WorkersExecutor({ lab, clock: realClock, spares });
    const { createInProcessExecutor } = await import('./in-process');
    return createInProcessExecutor(options, onBoot);
  },
  nodeStorage: {
    disksOf: (lab) => new NodeDatabases(lab, realClock),
    handoverTo: (lab) => new WorkerHandover({ lab, clock: realClock, spares }),
  },
  journalDisk: (lab) =>
    indexedDbDisk({ name: journalDatabaseName(lab), startTimer: realClock.after, onError: () => undefined }),
  hasRoomFor,
  clock: realClock,
});
