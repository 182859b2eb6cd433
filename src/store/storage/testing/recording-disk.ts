// A memory disk that records its transactions, so that a test can restore the state after any of them.
import type { Disk, DiskWrite } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import { expectSync } from './engine-helpers';

export interface RecordingDisk {
  readonly disk: Disk;
  /** All transactions so far, with copies of what they wrote. */
  readonly transactions: (readonly DiskWrite[])[];
}

export function recordingDisk(disk = memoryDisk()): RecordingDisk {
  const transactions: (readonly DiskWrite[])[] = [];
  const recording: Disk = {
    destroy: () => disk.destroy(),
    open() {
      const session = expectSync(disk.open());
      const commit = (writes: readonly DiskWrite[]): unknown => {
        transactions.push(writes.map((write) => ('value' in write ? { ...write, value: write.value.slice() } : write)));
        return session.commit(writes);
      };
      return Object.assign(Object.create(session), { commit });
    },
  };
  return { disk: recording, transactions };
}

/** Returns a new memory disk to which these transactions have been applied. */
export function replayed(transactions: readonly (readonly DiskWrite[])[]): Disk {
  const disk = memoryDisk();
  const session = expectSync(disk.open());
  for (const writes of transactions) session.commit(writes);
  expectSync(session.close());
  return disk;
}
