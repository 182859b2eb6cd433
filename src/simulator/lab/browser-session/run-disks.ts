// Allocates temporary disks for a replayed run, under a reserved cluster name that this tab locks. The disks are
// deleted when the run closes. If no tab holds a name's lock, its disks are orphans.

import { indexedDbDisk } from '#store/storage/indexeddb/indexeddb-disk.ts';
import { listDatabases } from '#store/storage/indexeddb/list-databases.ts';
import { realClock } from '../../cluster/wall-clock';
import { nodeResourceName } from '../../cluster/wire/worker-messages';
import { canLock, lockTab, type TabLock } from '../tabs/tab-lock';

const PREFIX = '.run-';

export interface RunDisks {
  readonly name: string;
  /** Removes the disks. REQUIRES: no node is running on them. */
  leave(): Promise<void>;
}

/** Reserves the first unused cluster name for a run's disks. Throws LabError `no-locks`. */
export async function allocateRunDisks(): Promise<RunDisks> {
  for (let number = 1; ; number++) {
    const name = `${PREFIX}${number}`;
    const lock = await tryLock(name);
    if (lock !== undefined) return { name, leave: () => deleteRunDisks(name, lock) };
  }
}

/** Removes the disks of runs whose tab is gone. */
export async function removeOrphanedRunDisks(): Promise<void> {
  if (!canLock()) return; // a sandboxed frame has no databases and may not list them
  const [start = ''] = nodeResourceName(PREFIX, '').split(PREFIX);
  const databases = await listDatabases(`${start}${PREFIX}`);
  const names = new Set(databases.map((database) => database.slice(start.length).split('/')[0] ?? ''));
  for (const name of names) {
    const lock = await tryLock(name);
    if (lock !== undefined) await deleteRunDisks(name, lock);
  }
}

const tryLock = (name: string): Promise<TabLock | undefined> =>
  lockTab(name, { steal: false, onStolen: () => undefined }); // run locks are never stolen

// Deletes a run's disks and releases its lock. The next cleanup retries any disk that could not be deleted.
async function deleteRunDisks(name: string, lock: TabLock): Promise<void> {
  const databases = await listDatabases(nodeResourceName(name, ''));
  const disks = databases.map((database) =>
    indexedDbDisk({ name: database, startTimer: realClock.after, onError: () => undefined }),
  );
  await Promise.allSettled(disks.map((disk) => disk.destroy()));
  lock.release();
}
