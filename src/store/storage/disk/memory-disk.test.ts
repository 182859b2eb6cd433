import { expect, it } from 'vitest';
import { describeDisk } from '../testing/disk-contract';
import { expectSync } from '../testing/engine-helpers';
import type { DiskWrite } from './disk';
import { memoryDisk } from './memory-disk';

describeDisk('memory', memoryDisk);

it('a memory disk can list a log file of 200,000 chunks', { tags: 'long' }, () => {
  const session = expectSync(memoryDisk().open());
  const chunks = 200_000;
  const value = Uint8Array.of(1);
  expectSync(
    session.commit(
      Array.from(
        { length: chunks },
        (_, chunk): DiskWrite => ({ kind: 'PutChunk', store: 'wal', file: 1, chunk, value }),
      ),
    ),
  );
  expect(expectSync(session.listFiles('wal'))).toEqual([{ file: 1, chunks, nextChunk: chunks }]);
});
