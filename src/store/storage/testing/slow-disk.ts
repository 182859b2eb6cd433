// A disk with random asynchronous delays, for testing that behaviour does not depend on disk speed.
import type { RandomStream } from '#base/random.ts';
import type { Disk, DiskSession } from '../disk/disk';

/** Delays each call by a random number of microtasks. A commit takes effect after its delay. */
export function slowDisk(disk: Disk, random: RandomStream): Disk {
  const delayed = async <T>(run: () => T): Promise<Awaited<T>> => {
    for (let turns = random.integer(0, 20); turns > 0; turns--) await undefined;
    return await run();
  };
  // Transactions commit in call order, as in IndexedDB.
  let lastCommit: Promise<unknown> = Promise.resolve();
  const slowSession = (session: DiskSession): DiskSession => ({
    readMeta: (name) => delayed(() => session.readMeta(name)),
    readChunks: (store, file, first, last) => delayed(() => session.readChunks(store, file, first, last)),
    listFiles: (store) => delayed(() => session.listFiles(store)),
    commit(writes) {
      const committed = lastCommit.then(() => delayed(() => session.commit(writes)));
      lastCommit = committed.catch(() => undefined);
      return committed;
    },
    close: () => delayed(() => session.close()),
  });
  return {
    open: () => delayed(async () => slowSession(await disk.open())),
    destroy: () => delayed(() => disk.destroy()),
  };
}
