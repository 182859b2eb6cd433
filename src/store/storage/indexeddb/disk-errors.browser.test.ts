// Tests how an IndexedDB disk handles errors that only a real browser produces.
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { cdp } from 'vitest/browser';
import { textOf, utf8 } from '#base/bytes.ts';
import type { LabError } from '#base/lab-error.ts';
import type { DiskWrite } from '../disk/disk';
import { openEngine } from '../engine/engine';
import { indexedDbDisk } from './indexeddb-disk';
import { startTimer } from './testing/timers';

const put = (name: string, value: Uint8Array): DiskWrite => ({ kind: 'PutMeta', name, value });

// Simulates Chromium exceeding its quota: it accepts the requests, then aborts the transaction with this error. The
// real quota cannot be lowered for one test, because it is read when the origin's storage is first opened.
function abortNextTransaction(errorName: string): void {
  const transaction = IDBDatabase.prototype.transaction;
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementationOnce(function (this: IDBDatabase, ...parameters) {
    const doomed = transaction.apply(this, parameters);
    Object.defineProperty(doomed, 'error', { configurable: true, value: new DOMException('', errorName) });
    Object.defineProperty(doomed, 'commit', { configurable: true, value: () => doomed.abort() });
    return doomed;
  });
  onTestFinished(() => {
    vi.restoreAllMocks();
  });
}

describe('an IndexedDB disk (rule 34)', () => {
  it.each([
    ['disk-quota', 'QuotaExceededError'],
    ['disk-failed', 'UnknownError'],
  ])('reports %s when a transaction aborts with %s, and keeps committed data', async (code, errorName) => {
    const disk = indexedDbDisk({ name: errorName, startTimer, onError: () => undefined });
    onTestFinished(async () => disk.destroy());
    const session = await disk.open();
    await session.commit([put('m', Uint8Array.of(7))]);
    abortNextTransaction(errorName);
    await expect(session.commit([put('m', Uint8Array.of(8))])).rejects.toMatchObject({ code });
    expect(await session.readMeta('m')).toEqual(Uint8Array.of(7));
  });

  it.each([
    ['disk-unavailable', 'SecurityError'],
    ['disk-unavailable', 'InvalidStateError'],
    ['disk-not-opened', 'UnknownError'],
  ])('reports %s when opening fails with %s', async (code, name) => {
    vi.spyOn(IDBFactory.prototype, 'open').mockImplementationOnce(() => {
      throw new DOMException('', name);
    });
    onTestFinished(() => {
      vi.restoreAllMocks();
    });
    const disk = indexedDbDisk({ name: `refused ${name}`, startTimer, onError: () => undefined });
    await expect(disk.open()).rejects.toMatchObject({ code });
    await expect(disk.open()).resolves.toBeDefined(); // the lock was released
    await disk.destroy();
  });

  it('makes the engine read-only while the storage quota is exhausted, and writable once space is freed', async () => {
    const disk = indexedDbDisk({ name: 'full engine', startTimer, onError: () => undefined });
    onTestFinished(async () => disk.destroy());
    const engine = await openEngine(disk, { onEvent: () => undefined });
    const write = (key: string) => engine.append([{ key: utf8(key), value: utf8(key) }]);
    await write('kept');
    await engine.commit();
    await write('waits');
    abortNextTransaction('QuotaExceededError');
    await expect((async () => engine.commit())()).rejects.toMatchObject({ code: 'disk-quota' });
    await expect((async () => write('refused'))()).rejects.toMatchObject({ code: 'disk-quota' });
    expect(await engine.get(utf8('kept'))).toEqual(utf8('kept'));
    await engine.commit();
    await write('later');
    await engine.close();
    const reopened = await openEngine(disk, { onEvent: () => undefined });
    const keys = (await reopened.scan(new Uint8Array(0))).map(([key]) => textOf(key));
    expect(keys).toEqual(['kept', 'later', 'waits']);
    await reopened.close();
  });

  it('commits none of a transaction if one of its IndexedDB requests throws', async () => {
    const disk = indexedDbDisk({ name: 'detached', startTimer, onError: () => undefined });
    onTestFinished(async () => disk.destroy());
    const session = await disk.open();
    const detached = new Uint8Array(8);
    structuredClone(detached, { transfer: [detached.buffer] });
    await expect(session.commit([put('m', Uint8Array.of(8)), put('n', detached)])).rejects.toMatchObject({
      code: 'disk-failed',
    });
    expect(await session.readMeta('m')).toBeUndefined();
  });

  // Clearing the whole origin is safe, because test files in one browser context run sequentially.
  it("reports 'disk-lost' when the site’s data is cleared while it is open", async () => {
    const { promise: reportedError, resolve: report } = Promise.withResolvers<LabError>();
    const session = await indexedDbDisk({ name: 'lost', startTimer, onError: report }).open();
    await cdp().send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' });
    expect(await reportedError).toMatchObject({ code: 'disk-lost' });
    await expect(session.readMeta('m')).rejects.toMatchObject({ code: 'disk-lost' });
  });
});
