// Flushes and compactions on request.
import { expect, it } from 'vitest';
import { memoryDisk } from '../disk/memory-disk';
import type { StorageEvent } from '../storage-event';
import { expectSync, getText, openEngineSync, put, remove, scanText } from '../testing/engine-helpers';
import type { EngineOptions } from './engine';

function open(options: Partial<EngineOptions> = {}) {
  const events: StorageEvent[] = [];
  return { events, engine: openEngineSync(memoryDisk(), { ...options, onEvent: (event) => events.push(event) }) };
}

it('has nothing to flush or compact in an empty engine', () => {
  const { engine } = open();
  expect([engine.flush(), engine.compactAll()]).toEqual([false, 'nothing-to-do']);
});

it('flushes the immutable memtable before the active one', () => {
  const { engine } = open({ memtableBytes: 100 });
  expectSync(engine.append([put('a', 'old'.repeat(50))]));
  expectSync(engine.append([put('a', 'new')]));
  expect(engine.stats().immutable).toBeDefined();

  expect(engine.flush()).toBe(true);
  expect(engine.stats()).toMatchObject({ memtable: { entries: 0 }, immutable: undefined, tables: [{}, {}] });
  expect(getText(engine, 'a')).toBe('new');
});

it('rewrites even a single table, to drop its tombstones', () => {
  const { engine, events } = open();
  expectSync(engine.append([put('a', '1'), remove('b')]));
  expectSync(engine.flush());

  expect(engine.compactAll()).toBe('ok');
  expect(events.at(-1)).toMatchObject({ kind: 'CompactionEnded', droppedTombstones: 1, outputs: [{ entries: 1 }] });
});

it.each(['levelled', 'size-tiered'] as const)(
  'finishes a running %s compaction, then merges all levels',
  (compaction) => {
    const { engine, events } = open({ memtableBytes: 20_000, compaction });
    const count = (kind: string) => events.filter((event) => event.kind === kind).length;
    const isRunning = () => count('CompactionEnded') > 2 && count('CompactionStarted') > count('CompactionEnded');
    for (let n = 0; !isRunning(); n++) expectSync(engine.append([put(`k${(n * 7) % 400}`, `${n}`.padEnd(1000))]));
    const before = scanText(engine, '');
    const deepest = Math.max(...engine.stats().tables.map(({ level }) => level));

    expect(engine.compactAll()).toBe('ok');
    expect(count('CompactionEnded')).toBe(count('CompactionStarted'));
    const levels = new Set(engine.stats().tables.map(({ level }) => level));
    expect(levels.size).toBe(1);
    expect(Math.min(...levels)).toBeGreaterThanOrEqual(deepest);
    expect(scanText(engine, '')).toEqual(before);
  },
);
