// Writing the journal and reading it back.
import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { runSteps } from '#base/maybe-promise.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { Disk, DiskSession } from '#store/storage/disk/disk.ts';
import { faultyDisk } from '#store/storage/disk/faulty-disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { expectSync, kill, put } from '../../testing/scripts';
import type { LoggedCommand } from '../commands/command';
import { Journal } from './journal';
import { INITIAL_HEAD, readJournalRecords, readLog, resetJournal } from './journal-pages';
import { parseJournal } from './parse-journal';
import { defaultSnapshot } from './resume';
import { RetryingWriter } from './retrying-writer';

const FIRST = { settings: settingsFrom({ nodes: 4, r: 1 }), seed: 7, executor: 'workers', created: 1234 } as const;
const SNAPSHOT = { ...defaultSnapshot(FIRST.settings), session: 1, at: labTime(50) };

/** SNAPSHOT as it is read back from the journal: the JSON round trip drops undefined fields. */
const READ = JSON.parse(JSON.stringify(SNAPSHOT));

const SESSION_START = { session: 1, standing: undefined, disks: [] } as const;

const at = (time: number, command: LoggedCommand['command']): LoggedCommand => ({ at: labTime(time), command });
const BYTES = new Uint8Array([0, 1, 2, 254, 255]);
const ZIP = btoa('a zip');
const COMMANDS = [
  at(10, put(1, 'cart', 'milk')),
  at(20, put(2, 'blob', BYTES)),
  at(20, kill('n1')),
  at(30, { kind: 'ImportDisk', node: nodeId('n1'), zip: ZIP }),
];

const open = (disk: Disk): DiskSession => expectSync(disk.open());
const journalOn = (disk: Disk, maxLogBytes?: number): Journal =>
  new Journal(FIRST, INITIAL_HEAD, new RetryingWriter(disk, open(disk)), undefined, maxLogBytes);

/** Reads the journal from disk, as the lab does after a page reload. */
const pagesOf = (disk: Disk) => {
  const stored = expectSync(runSteps(readJournalRecords(open(disk))));
  return stored && parseJournal(stored);
};
const logOf = (disk: Disk) => expectSync(runSteps(readLog(open(disk))));

describe('a journal', () => {
  it('reads back the cluster’s settings, its snapshot and every logged command', () => {
    const disk = memoryDisk();
    expect(pagesOf(disk)).toBeUndefined();
    const journal = journalOn(disk);
    journal.logSessionStart(SESSION_START);
    for (const one of COMMANDS) journal.logCommand(one);
    journal.setSnapshot(SNAPSHOT);
    expectSync(journal.flush());
    expect(pagesOf(disk)).toMatchObject({ first: FIRST, standing: READ });
    expect(logOf(disk)).toEqual([{ session: 1, standing: undefined, disks: [], commands: COMMANDS }]);
  });

  it('reads back only the latest snapshot, with its time advanced to the last logged command', () => {
    const disk = memoryDisk();
    const journal = journalOn(disk);
    journal.setSnapshot({
      ...SNAPSHOT,
      links: [{ from: nodeId('n1'), to: nodeId('n2'), state: { cut: true, settings: FIRST.settings.link } }],
    });
    expectSync(journal.flush());
    journal.setSnapshot(SNAPSHOT);
    journal.logCommand(at(90, kill('n2')));
    expectSync(journal.flush());
    expect(pagesOf(disk)?.standing).toEqual({ ...SNAPSHOT, at: 90 });
  });

  it('continues the log in a second session, and records the state of each disk at that session’s start', () => {
    const disk = memoryDisk();
    const first = journalOn(disk);
    first.logSessionStart(SESSION_START);
    first.logCommand(COMMANDS[3] as LoggedCommand);
    first.setSnapshot(SNAPSHOT);
    expectSync(first.flush());
    const read = pagesOf(disk);
    const reach = { session: 1, start: 1, from: labTime(40), until: labTime(45), events: 0, commands: 1, flips: 0 };
    const found = [{ node: nodeId('n1'), incarnation: 3, ring: undefined, proposals: [], reach }] as const;
    const second = new Journal(FIRST, read?.now ?? INITIAL_HEAD, new RetryingWriter(disk, open(disk)));
    second.logSessionStart({ session: 2, standing: SNAPSHOT, disks: found });
    second.logCommand({ ...(COMMANDS[3] as LoggedCommand), at: labTime(60) });
    second.setSnapshot(SNAPSHOT);
    expectSync(second.flush());
    expect(logOf(disk)).toMatchObject([
      { session: 1, commands: [{ at: 30, command: { zip: ZIP } }] },
      {
        session: 2,
        standing: READ,
        disks: [{ node: 'n1', incarnation: 3, reach }],
        commands: [{ at: 60, command: { zip: ZIP } }],
      },
    ]);
  });

  it('stops logging commands at its size limit but still saves snapshots', () => {
    const disk = memoryDisk();
    const journal = journalOn(disk, 2000);
    journal.logSessionStart(SESSION_START);
    for (let i = 1; i < 50; i++) journal.logCommand(at(i, put(i, 'cart', 'x'.repeat(100))));
    journal.logCommand(at(50, kill('n1')));
    journal.setSnapshot(SNAPSHOT);
    expectSync(journal.flush());
    expect(logOf(disk)).toBeUndefined();
    expect(pagesOf(disk)).toMatchObject({ standing: READ, now: { isLogging: false } });
    expect(pagesOf(disk)?.now.logBytes).toBeLessThanOrEqual(2000);
  });

  it('reports a full disk and writes the backlog once space is freed', () => {
    const disk = faultyDisk(memoryDisk());
    const journal = journalOn(disk);
    journal.logSessionStart(SESSION_START);
    journal.setSnapshot(SNAPSHOT);
    expectSync(journal.flush());
    disk.inject({ kind: 'Full' });
    for (const one of COMMANDS) journal.logCommand(one);
    expectSync(journal.flush());
    expect(journal.writeError).toMatch(/full/);
    disk.inject({ kind: 'ClearFaults' });
    journal.logCommand(at(70, kill('n3')));
    expectSync(journal.flush());
    expect(journal.writeError).toBeUndefined();
    expect(logOf(disk)?.[0]?.commands).toEqual([...COMMANDS, at(70, kill('n3'))]);
  });

  it('saves the cluster’s settings and snapshot again after the browser has deleted its database', () => {
    const inner = memoryDisk();
    const disk = faultyDisk(inner);
    const journal = journalOn(disk);
    journal.logSessionStart(SESSION_START);
    journal.setSnapshot(SNAPSHOT);
    expectSync(journal.flush());
    expectSync(inner.destroy());
    disk.inject({ kind: 'Disconnect' });
    for (const time of [60, 61]) {
      journal.logCommand(at(time, kill('n2')));
      expectSync(journal.flush());
    }
    expect(journal.writeError).toBeUndefined();
    expect(pagesOf(disk)).toMatchObject({ first: FIRST, standing: { ...READ, at: 61 } });
    expect(logOf(disk)).toBeUndefined();
  });
});

describe('resetting a journal for a new cluster', () => {
  const NEXT = { ...FIRST, seed: 8, created: 5678 };

  function usedDisk(): ReturnType<typeof faultyDisk> {
    const disk = faultyDisk(memoryDisk());
    const journal = journalOn(disk);
    journal.logSessionStart(SESSION_START);
    journal.logCommand(COMMANDS[3] as LoggedCommand);
    journal.setSnapshot(SNAPSHOT);
    expectSync(journal.flush());
    return disk;
  }

  it('replaces all records of the old cluster', () => {
    const disk = usedDisk();
    expectSync(runSteps(resetJournal(open(disk), NEXT, () => undefined)));
    expect(pagesOf(disk)).toEqual({ first: NEXT, now: INITIAL_HEAD, standing: undefined });
    expect(logOf(disk)).toEqual([]);
  });

  it('discards the old cluster’s data to free space on a full disk, and never mixes the two clusters', () => {
    const disk = usedDisk();
    disk.inject({ kind: 'Full' });
    const seen: unknown[] = [];
    const makeRoom = (): void => {
      seen.push(pagesOf(disk));
      throw new LabError('killed', 'in the middle of it');
    };
    expect(() => expectSync(runSteps(resetJournal(open(disk), NEXT, makeRoom)))).toThrow('in the middle');
    expect(seen).toMatchObject([{ first: FIRST, standing: undefined }]);
    const freeSpace = (): void => disk.inject({ kind: 'ClearFaults' });
    expectSync(runSteps(resetJournal(open(disk), NEXT, freeSpace)));
    expect(pagesOf(disk)?.first).toEqual(NEXT);
  });
});

it('reading a journal fails if its format version is unknown', () => {
  const disk = memoryDisk();
  const value = new TextEncoder().encode('{"format":99}');
  expectSync(open(disk).commit([{ kind: 'PutChunk', store: 'manifest', file: 1, chunk: 0, value }]));
  expect(() => pagesOf(disk)).toThrow('has format 99, but this version reads only 2');
});
