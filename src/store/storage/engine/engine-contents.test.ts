import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { faultyDisk } from '../disk/faulty-disk';
import { memoryDisk } from '../disk/memory-disk';
import type { StorageEvent } from '../storage-event';
import { expectSync, getText, openEngineSync, put, remove } from '../testing/engine-helpers';
import type { Engine } from './engine';
import { MAX_INSPECTED_BYTES, MAX_LISTED_ENTRIES, MAX_LISTED_TABLES, readContents } from './engine-contents';

const contentsOf = (engine: Engine, key: string) =>
  expectSync(engine.inspect((state) => readContents(state, { key: utf8(key), describe: (_, value) => value.length })));

function fill(engine: Engine, keys: number, valueBytes: number): void {
  for (let i = 0; i < keys; i++) expectSync(engine.append([put(`k${1000 + i}`, 'v'.repeat(valueBytes))]));
  expectSync(engine.commit());
}

it('inspecting an engine changes no statistics, emits no events and does not consume an injected read failure', () => {
  const disk = faultyDisk(memoryDisk());
  const events = [] as StorageEvent[];
  const engine = openEngineSync(disk, { memtableBytes: 2000, onEvent: (event) => events.push(event) });
  fill(engine, 100, 20);
  expectSync(engine.append([remove('k1001')]));
  disk.inject({ kind: 'FailRead' });
  const before = structuredClone([engine.stats(), events]);
  const { memtable, tables } = contentsOf(engine, 'k1001');
  expect(memtable.listing.entries[0]).toMatchObject({ key: 'k1001', value: undefined, isShadowed: false });
  expect(tables[0]).toMatchObject({ search: { outcome: 'found' }, listing: { hasEarlier: false, hasLater: true } });
  expect(tables[0]).toHaveProperty('listing.entries.length', MAX_LISTED_ENTRIES);
  expect(tables[0]).toHaveProperty('listing.entries.1.isShadowed', true);
  expect([engine.stats(), events]).toEqual(before);
  expect(() => getText(engine, 'k1002')).toThrow('The disk could not be read');
});

it('readContents lists entries for at most MAX_LISTED_TABLES tables, including the one with the given key', () => {
  const engine = openEngineSync(memoryDisk(), { memtableBytes: 256 });
  fill(engine, 400, 60);
  const { tables } = contentsOf(engine, 'k1000');
  expect(tables.length).toBeGreaterThan(MAX_LISTED_TABLES);
  expect(tables.filter(({ listing }) => 'entries' in listing)).toHaveLength(MAX_LISTED_TABLES);
  expect(tables.find(({ search }) => search !== undefined)).toHaveProperty('listing.entries.0.key', 'k1000');
});

it('readContents does not list a log that is larger than MAX_INSPECTED_BYTES', () => {
  const engine = openEngineSync(memoryDisk(), { memtableBytes: MAX_INSPECTED_BYTES });
  fill(engine, 5, MAX_INSPECTED_BYTES / 8);
  expect(contentsOf(engine, '')).toMatchObject({
    logs: { unlisted: 'over-limit' },
    memtable: { listing: { total: 5 } },
  });
});
