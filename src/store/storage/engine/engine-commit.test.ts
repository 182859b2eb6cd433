import { describe, expect, it } from 'vitest';
import { hexOf, utf8 } from '#base/bytes.ts';
import type { MaybePromise } from '#base/maybe-promise.ts';
import { randomStream } from '#base/random.ts';
import type { Disk, DiskSession, DiskWrite } from '../disk/disk';
import { faultyDisk } from '../disk/faulty-disk';
import { memoryDisk } from '../disk/memory-disk';
import { exportFiles } from '../import-export/export-files';
import type { StorageEvent } from '../storage-event';
import { expectSync, getText, openEngineSync, put, scanText } from '../testing/engine-helpers';
import { diskOf, filesOf } from '../testing/level-files';
import { slowDisk } from '../testing/slow-disk';
import { openEngine } from './engine';

// Returns the disk's files as hex, because the test compares strings much faster than byte arrays.
const hexFiles = (disk: Disk): string[][] => filesOf(disk).map(([name, bytes]) => [name, hexOf(bytes)]);

describe('an engine’s events, results and files (rule 34)', () => {
  const SMALL = 2_000;

  /** Runs a fixed sequence of writes and reads. Only the timing of commits (`commits`) and the disk's speed vary. */
  async function run(disk: Disk, memtableBytes: number, commits: 'never' | 'always' | 'sometimes', seed: number) {
    const events: StorageEvent[] = [];
    const engine = await openEngine(disk, { memtableBytes, onEvent: (event) => events.push(event) });
    const valueBytes = memtableBytes === SMALL ? 100 : 5_000;
    const script = randomStream(7, 'script');
    const timing = randomStream(seed, 'commits');
    const pending: MaybePromise<unknown>[] = [];
    for (let n = 0; n < 300; n++) {
      void engine.append([put(`k${script.integer(0, 60)}`, 'v'.repeat(script.integer(0, valueBytes)))]);
      pending.push(engine.get(utf8(`k${script.integer(0, 80)}`)));
      if (script.chance(0.05)) pending.push(engine.scan(utf8('k1')));
      if (commits === 'always' || (commits === 'sometimes' && timing.chance(0.2))) pending.push(engine.commit());
      if (timing.chance(0.1)) await pending[timing.integer(0, pending.length - 1)];
    }
    const answers = await Promise.all(pending);
    await engine.close();
    return { events, answers: answers.filter((answer) => answer !== undefined) };
  }

  it.each([
    { seed: 1, memtableBytes: SMALL },
    { seed: 2, memtableBytes: SMALL },
    { seed: 3, memtableBytes: SMALL },
    // Large enough that tables are built incrementally while the disk is busy.
    { seed: 4, memtableBytes: 280_000 },
  ])(
    'do not depend on commit timing or disk speed (seed $seed, memtable of $memtableBytes bytes)',
    { tags: 'nightly' },
    async (each) => {
      const { seed, memtableBytes } = each;
      const referenceDisk = memoryDisk();
      const reference = await run(referenceDisk, memtableBytes, 'never', 0);
      expect(reference.events.filter(({ kind }) => kind === 'TableWritten').length).toBeGreaterThan(1);
      for (const commits of ['always', 'sometimes'] as const) {
        const disk = memoryDisk();
        const outcome = await run(slowDisk(disk, randomStream(seed, commits)), memtableBytes, commits, seed);
        expect(outcome.events).toEqual(reference.events);
        expect(outcome.answers).toEqual(reference.answers);
        expect(hexFiles(disk)).toEqual(hexFiles(referenceDisk));
      }
    },
  );
});

describe('the engine (rule 34)', () => {
  /** A slow disk that records its transactions. */
  function watchedDisk() {
    const disk = slowDisk(memoryDisk(), randomStream(1, 'watched'));
    const transactions: (readonly DiskWrite[])[] = [];
    let inFlight = 0;
    let mostInFlight = 0;
    const watched: Disk = {
      destroy: () => disk.destroy(),
      open: async () => {
        const session = await disk.open();
        return Object.assign(Object.create(session), {
          ...session,
          async commit(writes: readonly DiskWrite[]) {
            transactions.push(writes);
            mostInFlight = Math.max(mostInFlight, ++inFlight);
            await session.commit(writes);
            inFlight--;
          },
        });
      },
    };
    return { watched, transactions, mostInFlight: () => mostInFlight };
  }

  it('keeps one disk transaction in flight, and groups the commits made meanwhile into the next', async () => {
    const { watched, transactions, mostInFlight } = watchedDisk();
    const engine = await openEngine(watched, { onEvent: () => undefined });
    transactions.length = 0;
    const acknowledged = Array.from({ length: 50 }, (_, n) => {
      void engine.append([put(`key-${n}`, `${n}`)]);
      return engine.commit();
    });
    await Promise.all(acknowledged);
    expect(transactions).toHaveLength(1);
    void engine.append([put('first', '1')]);
    const first = engine.commit();
    while (transactions.length < 2) await undefined;
    void engine.append([put('second', '2')]);
    await Promise.all([first, engine.commit(), engine.commit()]);
    expect(transactions).toHaveLength(3);
    expect(mostInFlight()).toBe(1);
    await engine.commit();
    expect(transactions).toHaveLength(3);
  });

  it('keeps grouping commits when fifty clients each commit again as soon as they are acknowledged', async () => {
    const { watched, transactions } = watchedDisk();
    const engine = await openEngine(watched, { onEvent: () => undefined });
    transactions.length = 0;
    const client = async (name: number): Promise<void> => {
      for (let n = 0; n < 10; n++) {
        void engine.append([put(`key-${name}`, `${n}`)]);
        await engine.commit();
      }
    };
    await Promise.all(Array.from({ length: 50 }, (_, name) => client(name)));
    expect(transactions.length).toBeLessThanOrEqual(21);
  });

  it('resolves a commit only when all earlier appends are durable', async () => {
    const disk = slowDisk(memoryDisk(), randomStream(2, 'durable'));
    const engine = await openEngine(disk, { memtableBytes: 200, onEvent: () => undefined });
    for (let n = 0; n < 40; n++) {
      void engine.append([put(`key-${n}`, 'first')]);
      const first = engine.commit();
      void engine.append([put(`key-${n}`, 'second')]);
      const second = engine.commit();
      await first;
      const files = await engine.exportFiles();
      expect(['first', 'second']).toContain(getText(openEngineSync(diskOf(files)), `key-${n}`));
      await second;
      expect(getText(openEngineSync(diskOf(await engine.exportFiles())), `key-${n}`)).toBe('second');
    }
  });

  it('has made its data durable by the time a second, overlapping close() resolves', async () => {
    const disk = memoryDisk();
    const engine = await openEngine(slowDisk(disk, randomStream(4, 'closed')), { onEvent: () => undefined });
    void engine.append([put('kept', '1')]);
    void engine.close();
    await engine.close();
    expect(getText(openEngineSync(disk), 'kept')).toBe('1');
  });

  it('closes its disk session when an export fails', () => {
    const disk = faultyDisk(memoryDisk());
    const engine = openEngineSync(disk);
    expectSync(engine.append([put('kept', '1')]));
    expectSync(engine.close());
    let sessions = 0;
    const counted: Disk = {
      destroy: () => disk.destroy(),
      open() {
        const session = expectSync(disk.open());
        sessions++;
        return new Proxy(session, {
          get(target, name: keyof DiskSession) {
            if (name === 'close') sessions--;
            const member: unknown = target[name];
            return typeof member === 'function' ? member.bind(target) : member;
          },
        });
      },
    };
    disk.inject({ kind: 'FailRead' });
    expect(() => exportFiles(counted)).toThrow('could not be read');
    expect(sessions).toBe(0);
  });

  it('exports a consistent state during concurrent commits and flushes', { tags: 'long' }, async () => {
    const disk = slowDisk(memoryDisk(), randomStream(3, 'export'));
    const engine = await openEngine(disk, { memtableBytes: 50, onEvent: () => undefined });
    let appended = 0;
    for (let round = 0; round < 20; round++) {
      const before = appended;
      const exporting = engine.exportFiles();
      const committing: MaybePromise<void>[] = [];
      for (let n = 0; n < 10; n++) {
        void engine.append([put(`key-${appended++}`, 'v'.repeat(30))]);
        committing.push(engine.commit());
        await undefined;
      }
      const copy = openEngineSync(diskOf(await exporting));
      expect(Object.keys(scanText(copy, 'key-')).length).toBeGreaterThanOrEqual(before);
      await Promise.all(committing);
    }
  });

  it('becomes read-only after a failed commit', async () => {
    const disk = memoryDisk();
    let isFull = false;
    const failing: Disk = {
      destroy: () => disk.destroy(),
      open: () => {
        const session = expectSync(disk.open());
        return {
          readMeta: (name) => session.readMeta(name),
          readChunks: (store, file, first, last) => session.readChunks(store, file, first, last),
          listFiles: (store) => session.listFiles(store),
          close: () => session.close(),
          commit(writes) {
            if (isFull) throw new Error('the disk is full');
            return session.commit(writes);
          },
        };
      },
    };
    const engine = openEngineSync(failing);
    void engine.append([put('kept', '1')]);
    expectSync(engine.commit());
    isFull = true;
    void engine.append([put('unsure', '2')]);
    expect(() => engine.commit()).toThrow('the disk is full');
    isFull = false;
    expect(() => engine.append([put('refused', '3')])).toThrow('the disk is full');
    expect(() => engine.commit()).toThrow('the disk is full');
    expect(getText(engine, 'kept')).toBe('1');
    expect(scanText(openEngineSync(failing), '')).toEqual({ kept: '1' });
  });

  it('commits on close and rejects later calls', () => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk);
    expectSync(engine.append([put('a', '1')]));
    expectSync(engine.close());
    expectSync(engine.close());
    for (const call of [
      () => engine.get(utf8('a')),
      () => engine.append([put('b', '2')]),
      () => engine.commit(),
      () => engine.scan(utf8('')),
    ]) {
      expect(call).toThrow('This engine is closed. Open it again.');
    }
    expect(getText(openEngineSync(disk), 'a')).toBe('1');
  });
});
