// Corrupts a database in many ways and checks that the engine never returns data that was not written.

import { describe, expect, it } from 'vitest';
import { ByteWriter } from '#base/byte-writer.ts';
import { concatBytes } from '#base/bytes.ts';
import { reasonFor } from '#base/reasons.ts';
import type { Disk, DiskWrite } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import { CorruptionError } from '../format/corruption';
import { encodeEdit } from '../format/version-edit';
import type { ExportedFile } from '../import-export/export-files';
import { LogWriter } from '../log/log-writer';
import type { StorageEvent } from '../storage-event';
import { expectSync, getText, openEngineSync, put, scanText } from '../testing/engine-helpers';
import { diskOf, filesOf } from '../testing/level-files';
import { recordingDisk, replayed } from '../testing/recording-disk';
import { reopen, replaced, smallDatabase } from '../testing/small-database';

/** Reads every key of the small database, omitting keys in corrupt blocks. */
function readAll(disk: Disk): { found: Record<string, string | undefined>; faults: number; events: StorageEvent[] } {
  const { engine, events } = reopen(disk);
  const found: Record<string, string | undefined> = {};
  let faults = 0;
  for (const n of [0, 1, 2, 3, 4, 5, 6, 7]) {
    try {
      found[`key-${n}`] = getText(engine, `key-${n}`);
    } catch (thrown) {
      expect(thrown).toMatchObject({ code: 'corrupt' });
      faults++;
    }
  }
  return { found, faults, events };
}

describe('the engine reports corruption (rule 37)', () => {
  it('when any single bit of a database flips, except in unused padding', { tags: 'nightly' }, () => {
    const { files, content } = smallDatabase();
    expect(files.map(([name]) => name)).toEqual([
      'CURRENT',
      'MANIFEST-000001',
      '000005.log',
      '000004.ldb',
      '000006.ldb',
    ]);

    const unnoticed: string[] = [];
    for (const [name, bytes] of files) {
      for (let flip = 0; flip < 8 * bytes.length; flip++) {
        const place = flip >> 3;
        const damaged = diskOf(
          replaced(files, name, (copy) => {
            copy[place] = (copy[place] ?? 0) ^ (1 << (flip & 7));
            return copy;
          }),
        );

        let outcome: ReturnType<typeof readAll>;
        try {
          outcome = readAll(damaged);
        } catch (thrown) {
          expect(thrown).toMatchObject({ code: 'corrupt', message: expect.stringMatching(/peers repair it, or wipe/) });
          continue;
        }

        const reported = outcome.events.some(
          (event) => event.kind === 'CorruptionFound' || (event.kind === 'EngineRecovered' && event.droppedBytes > 0),
        );
        expect(reported).toBe(
          outcome.faults > 0 || outcome.events.some((event) => 'droppedBytes' in event && event.droppedBytes > 0),
        );
        if (reported) continue;
        unnoticed.push(name);
        const expected = Object.fromEntries(Object.keys(outcome.found).map((key) => [key, content[key]]));
        expect(outcome.found).toEqual(expected);
      }
    }

    // Only flips in the unused padding of the two table footers go unnoticed.
    expect(new Set(unnoticed)).toEqual(new Set(['000004.ldb', '000006.ldb']));
    expect(unnoticed.length).toBeLessThan(8 * 80);
  });

  it('when the older of two logs is missing, even after a compaction has recorded the newer one in the MANIFEST', {
    tags: 'nightly',
  }, () => {
    const { disk, transactions } = recordingDisk();
    const engine = openEngineSync(disk, { memtableBytes: 2_000 });
    let tried = 0;
    for (let n = 0; n < 400; n++) {
      expectSync(engine.append([put(`key-${(n * 7) % 300}`, `${n}`.padEnd(600, '.'))]));
      expectSync(engine.commit());
      const copy = replayed(transactions);
      const session = expectSync(copy.open());
      const [older, newer] = expectSync(session.listFiles('wal'));
      if (!older || !newer) continue;
      expectSync(session.commit([{ kind: 'DeleteFile', store: 'wal', file: older.file }]));
      expect(() => openEngineSync(copy)).toThrow(`log ${older.file} is missing`);
      tried++;
    }
    expect(tried).toBeGreaterThan(50);
  });

  it('when a MANIFEST’s file number or sequence number is out of range', () => {
    const { files } = smallDatabase();
    for (const counters of [{ nextFile: 1e15 }, { lastSequence: Number.MAX_SAFE_INTEGER }]) {
      const edit = encodeEdit({ ...counters, deleted: [], added: [] });
      const counted = replaced(files, 'MANIFEST-000001', (bytes) => {
        const longer = new ByteWriter().raw(bytes);
        new LogWriter(bytes.length).write(edit, longer);
        return longer.copyBytes();
      });
      expect(() => openEngineSync(diskOf(counted))).toThrow(/^MANIFEST 1 has a counter that is out of range/);
    }
  });

  it('and names the damaged block, while other blocks and newer writes stay readable', () => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk, { memtableBytes: 10_000 });
    for (let n = 0; n < 101; n++)
      expectSync(engine.append([put(`key-${String(n).padStart(3, '0')}`, 'v'.repeat(100))]));
    expectSync(engine.close());
    const [table] = filesOf(disk).filter(([name]) => name.endsWith('.ldb'));
    const damaged = diskOf(replaced(filesOf(disk), table?.[0] ?? '', (bytes) => bytes.fill(0, 5_000, 5_010)));
    const { engine: opened, events } = reopen(damaged);
    events.length = 0;
    expect(getText(opened, 'key-001')).toBe('v'.repeat(100));
    expect(() => getText(opened, 'key-050')).toThrow(/^block 1 of table 4 does not match its checksum/);
    expect(events.at(-1)).toEqual({
      kind: 'CorruptionFound',
      where: 'block 1 of table 4',
      detail: 'does not match its checksum',
      reasonData: reasonFor('block-checksum'),
    });
    expect(() => scanText(opened, 'key-')).toThrow(/^block 1 of table 4/);
    expectSync(opened.append([put('key-050', 'repaired')]));
    expect(getText(opened, 'key-050')).toBe('repaired');
  });

  it.each([
    ['wal', 3, 0, /^log 3 lacks a chunk/],
    ['manifest', 1, 0, /^MANIFEST 1 is missing or lacks a chunk/],
    ['manifest', 1, 1, /^MANIFEST 1 is corrupt: data is missing or misplaced/],
    ['manifest', 1, -1, /^MANIFEST 1 is corrupt: data is missing or misplaced/],
  ] as const)('when %s file %i is missing chunk %i', (store, file, gone, message) => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk, { memtableBytes: 100 });
    for (let n = 0; n < 8; n++) {
      expectSync(engine.append([put(`key-${n}`, 'v'.repeat(20))]));
      expectSync(engine.commit());
    }
    const session = expectSync(disk.open());
    const writes = expectSync(session.readChunks(store, file, 0, 99)).map(
      (value, chunk): DiskWrite => ({ kind: 'PutChunk', store, file, chunk, value }),
    );
    expectSync(
      session.commit([{ kind: 'DeleteFile', store, file }, ...writes.filter((write) => write !== writes.at(gone))]),
    );
    expect(() => openEngineSync(disk)).toThrow(message);
  });

  it('when a MANIFEST chunk is misplaced or truncated, even at a record boundary', {
    tags: 'nightly',
  }, () => {
    const filled = (): Disk => {
      const disk = memoryDisk();
      const engine = openEngineSync(disk, { memtableBytes: 1_000 });
      for (let n = 0; n < 40; n++) {
        expectSync(engine.append([put(`key-${n}`, 'v'.repeat(300))]));
        if (n % 10 === 9) expectSync(engine.commit());
      }
      return disk;
    };
    const file = 1;
    const store = 'manifest';
    const chunks = expectSync(expectSync(filled().open()).readChunks(store, file, 0, 99));
    expect(chunks.length).toBeGreaterThan(3);
    const expectRejected = (chunk: number, value: Uint8Array): void => {
      const disk = filled();
      const session = expectSync(disk.open());
      expectSync(session.commit([{ kind: 'PutChunk', store, file, chunk, value }]));
      expectSync(session.close());
      expect(() => openEngineSync(disk)).toThrow(CorruptionError);
    };
    for (const [chunk, bytes] of chunks.entries()) {
      for (let length = 0; length < bytes.length; length++) expectRejected(chunk, bytes.slice(0, length));
      for (const other of chunks) if (other !== bytes) expectRejected(chunk, other);
    }
  });

  it.each([
    ['CURRENT', /^CURRENT is missing/],
    ['MANIFEST-000001', /^MANIFEST 1 is missing/],
  ])('when the file %s is missing', (name, message) => {
    const disk = diskOf(smallDatabase().files.filter(([each]) => each !== name));
    const events: StorageEvent[] = [];
    expect(() => openEngineSync(disk, { onEvent: (event) => events.push(event) })).toThrow(message);
    expect(events).toMatchObject([{ kind: 'CorruptionFound', where: name.replace('-00000', ' ') }]);
  });

  it('when two similar tables, or two blocks of one table, are swapped', () => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk, { memtableBytes: 9_000 });
    for (let n = 0; n < 212; n++)
      expectSync(engine.append([put(`key-${String(n % 106).padStart(3, '0')}`, 'v'.repeat(70))]));
    for (const key of ['y', 'z']) expectSync(engine.append([put(key, '')]));
    expectSync(engine.close());
    const files = filesOf(disk);
    const tables = files.filter(([name]) => name.endsWith('.ldb'));
    const [one, two] = tables;
    if (!one || !two) throw new Error('there are two tables');
    expect(one[1].length).toBe(two[1].length);
    const changed = files.map(([name, bytes]): ExportedFile => {
      if (name === one[0]) return [name, two[1]];
      return [name, name === two[0] ? one[1] : bytes];
    });
    for (const key of ['key-000', 'key-050', 'key-099']) {
      expect(() => getText(openEngineSync(diskOf(changed)), key)).toThrow(/table \d+ contains data from another table/);
    }
    const newest = two[0];
    const turned = replaced(files, newest, (bytes) => {
      const blockBytes = 4_110; // size of each of the two data blocks
      const first = bytes.slice(0, blockBytes);
      const second = bytes.slice(blockBytes, 2 * blockBytes);
      bytes.set(second);
      bytes.set(first, blockBytes);
      return bytes;
    });
    expect(() => getText(openEngineSync(diskOf(turned)), 'key-001')).toThrow(CorruptionError);
  });

  it('when a whole table is missing, instead of treating its keys as absent', () => {
    const { found, faults } = readAll(diskOf(smallDatabase().files.filter(([name]) => name !== '000004.ldb')));
    expect(faults).toBeGreaterThan(0);
    expect(found['key-1']).toBe('changed');
  });

  it('when a log record is missing between two intact ones', () => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk);
    const ends = [1, 2, 3].map((n) => {
      expectSync(engine.append([put(`key-${n}`, '1')]));
      return engine.stats().log.bytes;
    });
    expectSync(engine.close());
    const cut = replaced(filesOf(disk), '000002.log', (bytes) =>
      concatBytes([bytes.subarray(0, ends[0]), bytes.subarray(ends[1])]),
    );
    expect(() => openEngineSync(diskOf(cut))).toThrow(/^log 2 has record 3 after record 1/);
  });

  it('when the database uses an unknown comparator', () => {
    const { files } = smallDatabase();
    const foreign = new ByteWriter();
    new LogWriter().write(
      encodeEdit({ comparator: 'rocksdb.Reverse', logNumber: 2, nextFile: 9, lastSequence: 1, deleted: [], added: [] }),
      foreign,
    );
    expect(() => openEngineSync(diskOf(replaced(files, 'MANIFEST-000001', () => foreign.view())))).toThrow(
      /orders keys by rocksdb.Reverse/,
    );
  });
});
