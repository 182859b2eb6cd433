// A worker that writes as fast as possible until it is terminated. The worker's name is the database name.
import type { DiskSession } from '../../disk/disk';
import { indexedDbDisk } from '../indexeddb-disk';
import { startTimer } from './timers';

/** The worker posts 0 once it has opened the disk, then the number of each acknowledged commit. */
export type ZombieMessage = number;

const IN_FLIGHT = 8;

async function writeForEver(session: DiskSession): Promise<void> {
  const post = (message: ZombieMessage): void => postMessage(message);
  const filler = new Uint8Array(40_000);
  post(0);
  let next = 1;
  const lane = async (): Promise<void> => {
    for (;;) {
      const n = next++;
      await session.commit([
        { kind: 'PutMeta', name: 'count', value: Uint8Array.of(n & 0xff, n >> 8) },
        { kind: 'PutChunk', store: 'sst', file: 1, chunk: n % 16, value: filler },
      ]);
      post(n);
    }
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, lane));
}

const disk = indexedDbDisk({ name: self.name, durability: 'relaxed', startTimer, onError: () => undefined });
await writeForEver(await disk.open());
