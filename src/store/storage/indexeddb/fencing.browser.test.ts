// Tests that only one session can write to an IndexedDB disk, even if a worker is terminated mid-transaction or another
// tab opens the database. A memory disk cannot cover these cases.
import { describe, expect, it, onTestFinished } from 'vitest';
import type { LabError } from '#base/lab-error.ts';
import type { Disk, DiskSession } from '../disk/disk';
import { indexedDbDisk } from './indexeddb-disk';
import { startTimer } from './testing/timers';
import type { ZombieMessage } from './testing/zombie-worker';

let names = 0;
const freshName = (): string => `fencing ${names++}`;

const diskOf = (name: string, onError: (fault: LabError) => void = () => undefined): Disk => {
  const disk = indexedDbDisk({ name, durability: 'relaxed', startTimer, onError });
  onTestFinished(async () => disk.destroy());
  return disk;
};

/** Starts a worker that keeps writing to the disk. `acknowledged(count)` resolves after `count` commits. */
function startZombie(name: string): { worker: Worker; acknowledged(count: number): Promise<number[]> } {
  const worker = new Worker(new URL('./testing/zombie-worker.ts', import.meta.url), { type: 'module', name });
  const messages: ZombieMessage[] = [];
  const acknowledged = (count: number): Promise<number[]> =>
    new Promise((resolve, reject) => {
      const check = (): void => void (messages.length > count && resolve(messages));
      worker.addEventListener('message', ({ data }: MessageEvent<ZombieMessage>) => {
        messages.push(data);
        check();
      });
      worker.addEventListener('error', (event) => reject(new Error(event.message)));
      check();
    });
  return { worker, acknowledged };
}

const countOf = async (session: DiskSession): Promise<number> => {
  const bytes = await session.readMeta('count');
  return (bytes?.[0] ?? 0) + 256 * (bytes?.[1] ?? 0);
};

/** Opens the IndexedDB database directly, bypassing the disk's lock. */
function rawConnection(name: string, version?: number): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, version);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('the connection was refused'));
  });
}

describe('when a new worker takes over a disk from an old one (rule 34)', () => {
  it('every acknowledged commit survives, and the terminated worker commits nothing afterwards', async () => {
    const name = freshName();
    const disk = diskOf(name);
    for (let round = 0; round < 12; round++) {
      const { worker, acknowledged } = startZombie(name);
      const messages = await acknowledged(3 + 5 * round);
      worker.terminate();
      const successor = await disk.open();
      const found = await countOf(successor);
      expect(found).toBeGreaterThanOrEqual(messages.at(-1) ?? 0);
      for (let i = 0; i < 10; i++) {
        await successor.commit([{ kind: 'PutMeta', name: 'successor', value: Uint8Array.of(i) }]);
        expect(await countOf(successor)).toBe(found);
      }
      await successor.close();
    }
  });

  it('it opens the disk only after all of the old worker’s transactions have finished', async () => {
    const name = freshName();
    const disk = diskOf(name);
    await (await disk.open()).close();
    const zombie = await rawConnection(name);
    const order: string[] = [];
    const transaction = zombie.transaction('sst', 'readwrite');
    for (let i = 0; i < 300; i++) transaction.objectStore('sst').put(new Uint8Array(60_000), [1, i]);
    transaction.oncomplete = () => order.push('zombie landed');
    zombie.close();
    const successor = await disk.open();
    order.push('successor opened');
    expect(order).toEqual(['zombie landed', 'successor opened']);
    expect(await successor.listFiles('sst')).toEqual([{ file: 1, chunks: 300, nextChunk: 300 }]);
  });

  it('it waits while the old worker is alive, and opens the disk once that worker is terminated', async () => {
    const name = freshName();
    const { worker, acknowledged } = startZombie(name);
    await acknowledged(5);
    let isOpen = false;
    const opening = Promise.resolve(diskOf(name).open()).then((session) => {
      isOpen = true;
      return session;
    });
    await acknowledged(50);
    expect(isOpen).toBe(false);
    worker.terminate();
    expect(await countOf(await opening)).toBeGreaterThan(0);
  });
});

describe('an IndexedDB disk (rule 34)', () => {
  /** A disk whose open timeout is triggered manually by the test. */
  function manualTimeoutDisk(
    name: string,
    onError: (fault: LabError) => void = () => undefined,
  ): { disk: Disk; timeOut(): void } {
    let timeOut = (): void => undefined;
    const disk = indexedDbDisk({
      name,
      onError,
      startTimer: (_delayMs, onDue) => {
        timeOut = onDue;
        return () => undefined;
      },
    });
    onTestFinished(async () => disk.destroy());
    return { disk, timeOut: () => timeOut() };
  }

  it("reports 'disk-locked' if another session does not release the disk’s lock in time", async () => {
    const name = freshName();
    const holder = await diskOf(name).open();
    const { disk, timeOut } = manualTimeoutDisk(name);
    const opening = disk.open();
    timeOut();
    await expect(opening).rejects.toMatchObject({ code: 'disk-locked' });
    await holder.close();
    await (await disk.open()).close();
  });

  it("reports 'disk-blocked' while an older connection stays open, and opens once it closes", async () => {
    const name = freshName();
    await (await diskOf(name).open()).close();
    const stubborn = await rawConnection(name);
    const errors: string[] = [];
    const { disk, timeOut } = manualTimeoutDisk(name, ({ code }) => {
      errors.push(code);
      timeOut();
    });
    await expect(disk.open()).rejects.toMatchObject({ code: 'disk-blocked' });
    expect(errors).toEqual(['disk-blocked']);
    stubborn.close();
    await (await disk.open()).close();
  });

  it("reports 'disk-open-timeout' when the browser does not respond", async () => {
    const databases = indexedDB.databases;
    onTestFinished(() => {
      indexedDB.databases = databases;
    });
    const { disk, timeOut } = manualTimeoutDisk(freshName());
    let answer = (_: IDBDatabaseInfo[]): void => undefined;
    indexedDB.databases = () => {
      timeOut();
      return new Promise((resolve) => {
        answer = resolve;
      });
    };
    await expect(disk.open()).rejects.toMatchObject({ code: 'disk-open-timeout' });
    answer([]);
  });

  it('does not time out if the browser takes half a minute to open the database', async () => {
    const { databases } = indexedDB;
    onTestFinished(() => {
      indexedDB.databases = databases;
    });
    const timers = new Set<{ delayMs: number; onDue: () => void }>();
    const disk = indexedDbDisk({
      name: freshName(),
      onError: () => undefined,
      startTimer: (delayMs, onDue) => {
        const timer = { delayMs, onDue };
        timers.add(timer);
        return () => timers.delete(timer);
      },
    });
    indexedDB.databases = () => {
      for (const { delayMs, onDue } of timers) if (delayMs <= 30_000) onDue();
      return databases.call(indexedDB);
    };
    const session = await disk.open();
    await session.close();
    await disk.destroy();
  });

  it("reports 'disk-superseded' and closes when another connection upgrades the database", async () => {
    const name = freshName();
    const errors: string[] = [];
    const session = await diskOf(name, ({ code }) => errors.push(code)).open();
    const intruder = await rawConnection(name, 1000);
    expect(errors).toEqual(['disk-superseded']);
    const write = async () => session.commit([{ kind: 'PutMeta', name: 'm', value: Uint8Array.of(1) }]);
    await expect(write()).rejects.toMatchObject({ code: 'disk-superseded' });
    intruder.close();
  });

  it("reports 'disk-superseded' when its Web Lock is stolen", async () => {
    const name = freshName();
    const reportedError = new Promise<LabError>(
      (resolve) =>
        void Promise.resolve(diskOf(name, resolve).open()).then(() =>
          navigator.locks.request(`disk of ${name}`, { steal: true }, () => undefined),
        ),
    );
    expect(await reportedError).toMatchObject({ code: 'disk-superseded' });
  });
});
