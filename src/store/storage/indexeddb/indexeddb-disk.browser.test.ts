import { describeDisk } from '../testing/disk-contract';
import { indexedDbDisk } from './indexeddb-disk';
import { startTimer } from './testing/timers';

let disks = 0;

for (const durability of ['strict', 'relaxed'] as const) {
  describeDisk(`IndexedDB, ${durability}`, () =>
    indexedDbDisk({ name: `contract ${durability} ${disks++}`, durability, startTimer, onError: () => undefined }),
  );
}
