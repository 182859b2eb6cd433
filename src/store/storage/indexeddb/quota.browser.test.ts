// Fills the browser's real storage quota. Chromium's quota is a fraction of the whole disk, so for Chromium the
// end-to-end tests set a small quota instead.
import { deleteDB, type IDBPDatabase, openDB } from 'idb';
import { expect, it, onTestFinished } from 'vitest';
import type { LabError } from '#base/lab-error.ts';
import { type Engine, openEngine } from '../engine/engine';
import { hasRoomFor } from './free-space';
import { indexedDbDisk } from './indexeddb-disk';
import { startTimer } from './testing/timers';

const randomBytes = (bytes: number): Uint8Array => {
  const value = new Uint8Array(bytes);
  for (let i = 0; i < bytes; i += 65_536) crypto.getRandomValues(value.subarray(i, i + 65_536));
  return value;
};

const codeOf = async (run: () => unknown): Promise<string> => {
  try {
    await run();
    return 'done';
  } catch (thrown) {
    return String((thrown as LabError).code ?? thrown);
  }
};

const open = async (): Promise<Engine> => {
  const disk = indexedDbDisk({ name: 'full', startTimer, onError: () => undefined });
  onTestFinished(async () => disk.destroy());
  return openEngine(disk, { onEvent: () => undefined });
};

/** A second database that uses up the quota to the last KiB. */
class OtherDatabase {
  private constructor(private readonly database: IDBPDatabase) {}

  static async open(): Promise<OtherDatabase> {
    return new OtherDatabase(
      await openDB('other', 1, { upgrade: (database) => void database.createObjectStore('all') }),
    );
  }

  /** Fills the quota until only `leaving` bytes are free. */
  async fill(leaving = 0): Promise<void> {
    for (let size = 1_000_000; size >= 1_000; size /= 10) {
      while (
        (await freeBytes()) > leaving &&
        (await codeOf(() => this.database.add('all', randomBytes(size), keys++))) === 'done'
      );
      // After a quota error, Firefox allows only deletes in the next transaction.
      await this.database.transaction('all', 'readwrite').done.catch(() => undefined);
    }
  }

  async remove(): Promise<void> {
    this.database.close();
    await deleteDB('other');
  }
}

let keys = 0;

async function freeBytes(): Promise<number> {
  const { quota = 0, usage = 0 } = await navigator.storage.estimate();
  return quota - usage;
}

it('a disk over its quota is read-only, even after a restart, until space is freed (rule 34)', async () => {
  const other = await OtherDatabase.open();
  await other.fill(10_000_000);
  const engine = await open();
  let writes = 0;
  // Loop until three rejections in a row, because a retry may fit in the space that a rejected commit had allocated.
  for (let rejections = 0; rejections < 3;) {
    if (rejections === 0) await engine.append([{ key: Uint8Array.of(writes++), value: randomBytes(500_000) }]);
    const answer = await codeOf(() => engine.commit());
    expect(['done', 'disk-quota']).toContain(answer);
    rejections = answer === 'done' ? 0 : rejections + 1;
    if (rejections === 1) await other.fill();
  }
  await codeOf(() => engine.close());

  const next = await open();
  expect((await next.scan(new Uint8Array(0))).length).toBe(writes - 1);
  const write = async (): Promise<void> => {
    await next.append([{ key: Uint8Array.of(255), value: randomBytes(5_000_000) }]);
    await next.commit();
  };
  expect(await codeOf(write)).toBe('disk-quota');
  await other.remove();
  expect(await codeOf(() => next.commit())).toBe('done');
  expect(await codeOf(write)).toBe('done');
  await next.close();
  expect(await (await open()).get(Uint8Array.of(255))).toHaveLength(5_000_000);
}, 120_000);

it('a trial write finds out whether data fits, and uses up no room', async () => {
  const other = await OtherDatabase.open();
  onTestFinished(() => other.remove());
  await other.fill(10_000_000);

  const megabytes = (count: number) => Array.from({ length: count / 2 }, () => randomBytes(2_000_000));
  for (const _round of [1, 2, 3]) {
    expect(await hasRoomFor(megabytes(14))).toBe(false);
    expect(await hasRoomFor(megabytes(6))).toBe(true);
  }
}, 120_000);
