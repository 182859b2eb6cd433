import { describe, expect, it } from 'vitest';
import type { EventBody } from '../events/event';
import { foldOf } from '../testing/plain-view';
import { node, sibling, stored, TraceBuilder } from '../testing/trace-builder';
import { MAX_CORRUPTIONS, MAX_TABLES } from './storage';

const appended = (logBytes: number): EventBody => ({
  kind: 'LogAppended',
  log: 1,
  records: 2,
  bytes: 50,
  logBytes,
  memtableBytes: logBytes - 10,
  memtableLimitBytes: 4096,
});
const table = (number: number): EventBody => ({
  kind: 'TableWritten',
  table: number,
  level: 0,
  entries: 9,
  bytes: 900,
  blocks: 1,
  smallest: 'd/a',
  largest: 'd/z',
});
const RECOVERED: EventBody = {
  kind: 'EngineRecovered',
  logs: 1,
  records: 12,
  droppedBytes: 0,
  lostBytes: 0,
  entries: 12,
  logBytes: 300,
  memtableBytes: 250,
  memtableLimitBytes: 4096,
  tables: [],
  orphans: 0,
};
const view = (trace: TraceBuilder) => foldOf(trace.events).storage.get(node('n1'));

describe('the trace’s storage projection', () => {
  it('tracks log and memtable growth and the flush to a table', () => {
    const trace = new TraceBuilder().by('n1', appended(60)).by('n1', appended(120));
    expect(view(trace)).toMatchObject({
      logBytes: 120,
      logRecords: 4,
      memtableBytes: 110,
      memtableLimitBytes: 4096,
      tables: [],
    });
    trace.by('n1', { kind: 'MemtableRotated', entries: 4, bytes: 110, oldLog: 1, newLog: 2 }).by('n1', table(5));
    expect(view(trace)).toMatchObject({ logBytes: 0, logRecords: 0, memtableBytes: 0 });
    expect(view(trace)?.tables).toEqual([
      { table: 5, level: 0, entries: 9, bytes: 900, smallest: 'd/a', largest: 'd/z' },
    ]);
  });

  it('lists a repeated corruption once, and records when an unreadable key is repaired', () => {
    const found: EventBody = { kind: 'CorruptionFound', where: 'block 2 of table 4', detail: 'is wrong' };
    const unreadable = (what: 'copy' | 'hint'): EventBody => ({ kind: 'RecordUnreadable', key: 'k', what, reason: '' });
    const trace = new TraceBuilder().at(1).by('n1', found).by('n1', found).by('n1', unreadable('hint'));
    expect(view(trace)).toMatchObject({ corruptions: [{ at: 1000 }], unreadable: [] });
    expect(view(trace.by('n1', unreadable('copy')))?.unreadable).toEqual([{ key: 'k', at: 1000, backAt: undefined }]);
    trace.at(9).by('n1', stored('k', 'n2:1', [sibling('n2:1', 'a')], 'anti-entropy'));
    expect(view(trace)?.unreadable).toEqual([{ key: 'k', at: 1000, backAt: 9000 }]);
  });

  it('lists the keys missing from a corrupt table at start-up', () => {
    const copy = (key: string) => stored(key, 'n2:1', [sibling('n2:1', 'a')], 'recovered');
    const trace = new TraceBuilder().at(1).by('n1', copy('a')).by('n1', copy('b')).at(5).by('n1', copy('b'));
    trace.by('n1', { kind: 'HintsRecovered', hints: [] });
    expect(view(trace)?.unreadable).toEqual([{ key: 'a', at: 5000, backAt: undefined }]);
  });

  it('lists an injected bit flip until the node crashes on it, then lists the quarantined disk', () => {
    const subject = node('n1');
    const trace = new TraceBuilder().at(1).by('lab', { kind: 'BitFlipped', subject, file: '000003.log' });
    expect(view(trace)?.flipped).toEqual({ file: '000003.log', at: 1000 });
    trace.by('lab', { kind: 'NodeCrashed', subject, code: 'corrupt', reason: 'log 3 has a hole' });
    expect(view(trace)?.flipped).toBeUndefined();
    trace
      .by('lab', { kind: 'DiskWiped', subject })
      .by('lab', { kind: 'DiskPutAside', subject, damage: 'log 3 has a hole', files: 3, bytes: 90 })
      .by('lab', { kind: 'NodeStarted', subject, incarnation: 2, freshDisk: true })
      .by('n1', RECOVERED);
    expect(view(trace)?.putAside).toEqual({ damage: 'log 3 has a hole', files: 3, bytes: 90, at: 1000 });
  });

  it('drops the memtables and keeps both logs when the node stops', () => {
    const subject = node('n1');
    const trace = new TraceBuilder()
      .by('n1', appended(120))
      .by('n1', { kind: 'MemtableRotated', entries: 4, bytes: 110, oldLog: 1, newLog: 2 })
      .by('n1', appended(60));
    expect(view(trace)).toMatchObject({ olderLogBytes: 120, logBytes: 60, memtableBytes: 50 });
    trace.by('lab', { kind: 'NodeKilled', subject });
    expect(view(trace)).toMatchObject({
      isOpen: false,
      olderLogBytes: 120,
      logBytes: 60,
      memtableBytes: 0,
      immutable: undefined,
    });
  });

  it('adds a recovered log to the bytes written only once, however often the node restarts', () => {
    const trace = new TraceBuilder().by('n1', RECOVERED).by('n1', appended(50));
    expect(view(trace)?.written.logBytes).toBe(350);
    expect(view(trace.by('n1', RECOVERED))?.written.logBytes).toBe(350);
  });

  it('takes the log bytes written from the log’s size, so that untraced appends are counted too', () => {
    const trace = new TraceBuilder().by('n1', { ...RECOVERED, logBytes: 0 } as EventBody).by('n1', appended(50));
    expect(view(trace.by('n1', appended(900)))?.written.logBytes).toBe(900);
  });

  it('marks the last read as outdated when the engine changes', () => {
    const read: EventBody = {
      kind: 'ReadServed',
      key: 'd/a',
      memtable: 'miss',
      immutable: 'absent',
      tables: [],
      found: false,
    };
    const trace = new TraceBuilder().by('n1', read);
    expect(view(trace)?.lastRead).toMatchObject({ isOutdated: false });
    trace.by('n1', appended(60));
    expect(view(trace)?.lastRead).toMatchObject({ isOutdated: true });
    trace.by('n1', read);
    expect(view(trace)?.lastRead).toMatchObject({ isOutdated: false });
  });

  it('shows the summary of an imported disk until the engine opens it', () => {
    const subject = node('n1');
    const trace = new TraceBuilder()
      .by('n1', appended(60))
      .by('lab', { kind: 'DiskWiped', subject })
      .by('lab', { kind: 'DiskImported', subject, files: 3, bytes: 2048, records: 12 });
    expect(view(trace)).toMatchObject({ imported: { files: 3, bytes: 2048, records: 12 }, logBytes: 0 });
    trace.by('n1', RECOVERED);
    expect(view(trace)).toMatchObject({ imported: undefined, logBytes: 300 });
  });

  it('shows a running compaction, then replaces its inputs with its outputs and counts the bytes written', () => {
    const inputs = [
      { table: 6, level: 0 },
      { table: 5, level: 0 },
    ];
    const trace = new TraceBuilder()
      .by('n1', appended(60))
      .by('n1', { kind: 'MemtableRotated', entries: 4, bytes: 110, oldLog: 1, newLog: 2 });
    expect(view(trace)?.immutable).toEqual({ entries: 4, bytes: 110, since: 0 });
    trace.by('n1', table(5)).by('n1', table(6)).at(7).by('n1', {
      kind: 'CompactionStarted',
      because: 'level-0-full',
      level: 0,
      outputLevel: 1,
      inputs,
      bytes: 1800,
    });
    expect(view(trace)).toMatchObject({ immutable: undefined, merging: { inputs, outputLevel: 1, since: 7000 } });
    trace.by('n1', {
      kind: 'CompactionEnded',
      level: 0,
      outputLevel: 1,
      inputs,
      outputs: [{ table: 7, level: 1, bytes: 900, smallest: 'a', largest: 'z', entries: 9 }],
      droppedVersions: 9,
      droppedTombstones: 2,
      readBytes: 1800,
      writtenBytes: 900,
      levels: [{ level: 1, tables: 1, bytes: 900 }],
    });
    expect(view(trace)).toMatchObject({
      merging: undefined,
      lastMerge: { at: 7000, outputs: [7], droppedVersions: 9 },
      written: { logBytes: 60, flushBytes: 1800, compactionBytes: 900 },
    });
    expect(view(trace)?.tables.map((one) => [one.table, one.level, one.entries])).toEqual([[7, 1, 9]]);
    trace.by('n1', { kind: 'TableMoved', table: 7, level: 1, toLevel: 2, levels: [] });
    expect(view(trace)?.tables).toMatchObject([{ table: 7, level: 2 }]);
  });

  it('shows the path of the last read', () => {
    const tables = [{ table: 5, bloom: 'maybe' as const, block: 0, found: true }];
    const trace = new TraceBuilder()
      .at(3)
      .by('n1', { kind: 'ReadServed', key: 'd/a', memtable: 'miss', immutable: 'absent', tables, found: true });
    expect(view(trace)?.lastRead).toEqual({
      key: 'd/a',
      at: 3000,
      isOutdated: false,
      memtable: 'miss',
      immutable: 'absent',
      tables,
      found: true,
    });
  });

  it('keeps a node’s tables and counts its replayed log records after a restart, and clears both after a wipe', () => {
    const trace = new TraceBuilder()
      .by('n1', table(5))
      .by('lab', { kind: 'NodeKilled', subject: node('n1') })
      .by('lab', { kind: 'NodeStarted', subject: node('n1'), incarnation: 1, freshDisk: false })
      .by('n1', {
        kind: 'EngineRecovered',
        logs: 1,
        records: 7,
        droppedBytes: 0,
        lostBytes: 0,
        entries: 7,
        logBytes: 500,
        memtableBytes: 600,
        memtableLimitBytes: 1000,
        tables: [{ table: 5, level: 0, bytes: 900, smallest: 'a', largest: 'z' }],
        orphans: 0,
      });
    expect(view(trace)).toMatchObject({ logRecords: 7, isReplayed: true, tables: [{ table: 5 }] });
    expect(view(trace.by('lab', { kind: 'DiskWiped', subject: node('n1') }))).toMatchObject({
      logRecords: 0,
      tables: [],
    });
  });

  it('lists the last 1,000 tables and 100 corruptions', () => {
    const trace = new TraceBuilder();
    for (let i = 0; i <= MAX_TABLES; i++) trace.by('n1', table(i));
    for (let i = 0; i <= MAX_CORRUPTIONS; i++)
      trace.by('n1', { kind: 'CorruptionFound', where: `block ${i}`, detail: 'checksum' });
    const shown = view(trace);
    expect([shown?.tables.length, shown?.tables[0]?.table]).toEqual([1000, 1]);
    expect([shown?.corruptions.length, shown?.corruptions[0]?.where]).toEqual([100, 'block 1']);
  });
});
