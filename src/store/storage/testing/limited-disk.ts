// A memory disk that simulates running out of space.
import { LabError } from '#base/lab-error.ts';
import type { Disk, DiskWrite } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import { expectSync } from './engine-helpers';

/** Rejects a transaction with `disk-quota` when `isFull` returns true. */
export function limitedDisk(isFull: (writes: readonly DiskWrite[]) => boolean): Disk {
  const disk = memoryDisk();
  return {
    destroy: () => disk.destroy(),
    open() {
      const session = expectSync(disk.open());
      const commit = (writes: readonly DiskWrite[]): unknown => {
        if (isFull(writes)) throw new LabError('disk-quota', 'The storage of this site is full.');
        return session.commit(writes);
      };
      return Object.assign(Object.create(session), { commit });
    },
  };
}
