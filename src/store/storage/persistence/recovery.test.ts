// Reopening an engine replays its log and reports data missing from the log's tail.
import { describe, expect, it } from 'vitest';
import { concatBytes, utf8 } from '#base/bytes.ts';
import { runSteps } from '#base/maybe-promise.ts';
import type { Disk } from '../disk/disk';
import { faultyDisk } from '../disk/faulty-disk';
import { memoryDisk } from '../disk/memory-disk';
import { LOG_END } from '../format/integrity-records';
import type { ExportedFile } from '../import-export/export-files';
import { replaceFiles } from '../import-export/import-files';
import type { StorageEvent } from '../storage-event';
import { expectSync, getText, openEngineSync, put, scanText } from '../testing/engine-helpers';
import { diskOf, filesOf } from '../testing/level-files';
import { reopen, replaced, smallDatabase } from '../testing/small-database';

describe('recovery (rule 37)', () => {
  it('replays the log, and the engine then continues appending to it', () => {
    const disk = memoryDisk();
    const first = openEngineSync(disk);
    expectSync(first.append([put('a', '1')]));
    expectSync(first.commit());
    const { engine, events } = reopen(disk);
    expect(events).toEqual([
      { kind: 'LogRecovered', log: 2, records: 1, droppedBytes: 0 },
      expect.objectContaining({
        kind: 'EngineRecovered',
        logs: 1,
        records: 1,
        droppedBytes: 0,
        tables: [],
        entries: 1,
      }),
    ]);
    expectSync(engine.append([put('b', '2')]));
    expectSync(engine.commit());
    expect(scanText(openEngineSync(disk), '')).toEqual({ a: '1', b: '2' });
    expect(filesOf(disk).map(([name]) => name)).toEqual(['CURRENT', 'MANIFEST-000001', '000002.log']);
  });

  it('writes nothing when there is nothing to repair', () => {
    const { files } = smallDatabase();
    const disk = diskOf(files);
    expectSync(openEngineSync(disk).close());
    expect(filesOf(disk)).toEqual(files);
  });

  it('flushes the log of a memtable that was immutable when the node died', () => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk, { memtableBytes: 20 });
    expectSync(engine.append([put('a', 'v'.repeat(20))]));
    expectSync(engine.append([put('b', '2')]));
    expectSync(engine.commit());
    const { engine: restarted, events } = reopen(disk);
    expect(events.map(({ kind }) => kind)).toEqual(['LogRecovered', 'TableWritten', 'LogRecovered', 'EngineRecovered']);
    expect(scanText(restarted, '')).toEqual({ a: 'v'.repeat(20), b: '2' });
    expect(filesOf(disk).map(([name]) => name)).toEqual(['CURRENT', 'MANIFEST-000001', '000003.log', '000004.ldb']);
  });

  it('distinguishes a log from a MANIFEST with the same file number', () => {
    const { files, content } = smallDatabase();
    const renamed = files.map(([name, bytes]): ExportedFile => {
      if (name === 'CURRENT') return [name, utf8('MANIFEST-000005\n')];
      return [name.replace('MANIFEST-000001', 'MANIFEST-000005'), bytes];
    });
    expect(renamed.map(([name]) => name)).toContain('000005.log');
    const disk = diskOf(renamed);
    const options = { memtableBytes: 120 };
    const engine = openEngineSync(disk, options);
    for (let n = 0; n < 5; n++) {
      expectSync(engine.append([put(`later-${n}`, 'x'.repeat(50))]));
      expectSync(engine.commit());
    }
    expectSync(engine.close());
    const reopened = openEngineSync(disk, options);
    expect(Object.keys(scanText(reopened, 'later-'))).toHaveLength(5);
    expect(scanText(reopened, 'key-')).toEqual(content);
  });

  it('deletes files that the MANIFEST does not refer to', () => {
    const { files, content } = smallDatabase();
    const orphans: ExportedFile[] = [
      ['000077.ldb', utf8('left over')],
      ['000001.log', utf8('old')],
      ['MANIFEST-000050', utf8('old')],
    ];
    const disk = diskOf([...files, ...orphans]);
    const { engine, events } = reopen(disk);
    expect(events.at(-1)).toMatchObject({ kind: 'EngineRecovered', orphans: 3 });
    expect(scanText(engine, '')).toEqual(content);
    expect(filesOf(disk).map(([name]) => name)).toEqual(files.map(([name]) => name));
  });
});

describe('recovery drops a torn last record (rule 37)', () => {
  it('wherever the log is truncated, and later writes are kept', { tags: 'long' }, () => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk);
    const ends = [1, 2, 3].map((n) => {
      expectSync(engine.append([put(`key-${n}`, `value-${n}`), put(`and-${n}`, 'x')]));
      return engine.stats().log.bytes;
    });
    expectSync(engine.close());
    const files = filesOf(disk);
    for (let cut = 1; cut <= (ends[2] ?? 0); cut++) {
      const torn = diskOf(replaced(files, '000002.log', (bytes) => bytes.subarray(0, cut)));
      const { engine: recovered, events } = reopen(torn);
      const whole = ends.filter((end) => end <= cut);
      const droppedBytes = cut - (whole.at(-1) ?? 0);
      expect(events.at(-1)).toMatchObject({ kind: 'EngineRecovered', records: whole.length, droppedBytes });
      expectSync(recovered.append([put('later', 'kept')]));
      expectSync(recovered.commit());
      const restarted = reopen(torn);
      expect(restarted.events.at(-1)).toMatchObject({ droppedBytes: 0 });
      expect(Object.keys(scanText(restarted.engine, 'key-'))).toHaveLength(whole.length);
      expect(getText(restarted.engine, 'later')).toBe('kept');
    }
  });
});

const write = (disk: Disk, n: number): void => {
  const engine = openEngineSync(disk, { memtableBytes: 100 });
  expectSync(engine.append([put(`key-${n}`, `value-${n}`)]));
  expectSync(engine.close());
};

describe('when the end of a log is missing or damaged, recovery (rules 15, 37)', () => {
  it('reports lost bytes, whether the last chunk, the whole newest log or only its last bytes are missing', () => {
    for (const how of ['missing', 'truncated'] as const) {
      for (let writes = 1; writes <= 12; writes++) {
        const disk = faultyDisk(memoryDisk());
        for (let n = 1; n <= writes; n++) write(disk, n);
        expect(reopen(disk).events.at(-1)).toMatchObject({ droppedBytes: 0, lostBytes: 0 });
        disk.inject({ kind: 'Damage', store: 'wal', how, chunk: 0.999, offset: 0.5 });
        const { engine, events } = reopen(disk);
        expect(events.at(-1)).toMatchObject({ kind: 'EngineRecovered', lostBytes: expect.toSatisfy((n) => n > 0) });
        expect(getText(engine, `key-${writes}`)).toBeUndefined();
        expectSync(engine.append([put('later', 'kept')]));
        expectSync(engine.close());
        expect(reopen(disk).events.at(-1)).toMatchObject({ lostBytes: 0 });
      }
    }
  });

  it('reports lost bytes even for a log that is not the newest', () => {
    for (const offset of [0, 0.5]) {
      const disk = faultyDisk(memoryDisk());
      const engine = openEngineSync(disk, { memtableBytes: 20 });
      for (const key of ['a', 'b', 'c']) {
        expectSync(engine.append([put(key, 'v'.repeat(20))]));
        expectSync(engine.commit());
      }
      disk.inject({ kind: 'Damage', store: 'wal', how: 'truncated', chunk: 0, offset });
      const { engine: recovered, events } = reopen(disk);
      expect(events.at(-1)).toMatchObject({ kind: 'EngineRecovered', lostBytes: expect.toSatisfy((n) => n > 0) });
      expect(scanText(recovered, '')).toEqual({ a: 'v'.repeat(20), c: 'v'.repeat(20) });
    }
  });

  it('reports data loss once if the LOG-END record, which stores the log’s length, is corrupt', () => {
    const disk = memoryDisk();
    write(disk, 1);
    const session = expectSync(disk.open());
    expectSync(session.commit([{ kind: 'PutMeta', name: LOG_END, value: Uint8Array.of(0x80) }]));
    expectSync(session.close());
    const { engine, events } = reopen(disk);
    expect(events[0]).toMatchObject({ kind: 'CorruptionFound', where: LOG_END });
    expect(events.at(-1)).toMatchObject({ kind: 'EngineRecovered', lostBytes: 1 });
    expect(getText(engine, 'key-1')).toBe('value-1');
    expectSync(engine.append([put('later', 'kept')]));
    expectSync(engine.close());
    expect(reopen(disk).events.at(-1)).toMatchObject({ lostBytes: 0 });
  });

  it('does not report a torn write as lost data', () => {
    const disk = faultyDisk(memoryDisk());
    write(disk, 1);
    const engine = openEngineSync(disk);
    expectSync(engine.append([put('key-2', 'torn')]));
    disk.inject({ kind: 'TearCommit', share: 0.5 });
    expect(() => expectSync(engine.commit())).toThrow('could not be written');
    const { engine: recovered, events } = reopen(disk);
    expect(events.at(-1)).toMatchObject({ kind: 'EngineRecovered', lostBytes: 0 });
    expect(events.at(-1)).not.toMatchObject({ droppedBytes: 0 });
    expect(scanText(recovered, '')).toEqual({ 'key-1': 'value-1' });
  });

  it('keeps writes made after the recovery, even if the MANIFEST refers to log entries that were lost', () => {
    const disk = faultyDisk(memoryDisk());
    const options = { memtableBytes: 2_000 };
    const merged: StorageEvent[] = [];
    const onEvent = (event: StorageEvent): void => {
      if (event.kind === 'CompactionEnded') merged.push(event);
    };
    const engine = openEngineSync(disk, { ...options, onEvent });
    // Write until a compaction has just finished and the current log holds at least two entries. The MANIFEST then
    // refers to log entries that the damage below removes.
    for (let n = 0; n < 1_000 && (merged.length === 0 || engine.stats().memtable.entries < 2); n++) {
      merged.length = 0;
      expectSync(engine.append([put(`key-${n % 50}`, `${n}`.padEnd(60, '.'))]));
      expectSync(engine.commit());
    }
    expect(merged).toHaveLength(1);
    disk.inject({ kind: 'Damage', store: 'wal', how: 'missing', chunk: 0.999, offset: 0 });
    const recovered = openEngineSync(disk, options);
    expectSync(recovered.append([put('later', 'kept')]));
    expectSync(recovered.close());
    expect(getText(openEngineSync(disk, options), 'later')).toBe('kept');
  });

  it('drops a torn record even if its value contains valid log records', () => {
    const log = smallDatabase().files.find(([name]) => name.endsWith('.log'))?.[1] ?? new Uint8Array(0);
    const disk = faultyDisk(memoryDisk());
    write(disk, 1);
    const engine = openEngineSync(disk);
    expectSync(engine.append([{ key: utf8('an exported log'), value: concatBytes([log, new Uint8Array(100)]) }]));
    disk.inject({ kind: 'TearCommit', share: 0.9 });
    expect(() => expectSync(engine.commit())).toThrow('could not be written');
    expect(scanText(openEngineSync(disk), '')).toEqual({ 'key-1': 'value-1' });
  });
});

it('recovery reports no data loss when an import replaces the log with a shorter one (rules 15, 37)', () => {
  const disk = memoryDisk();
  for (let n = 1; n <= 12; n++) write(disk, n);
  expectSync(runSteps(replaceFiles(disk, smallDatabase().files)));
  expect(reopen(disk).events.at(-1)).toMatchObject({ kind: 'EngineRecovered', droppedBytes: 0, lostBytes: 0 });
});
