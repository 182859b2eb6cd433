// @module-tag long
import { describe, expect, it } from 'vitest';
import { textOf, utf8 } from '#base/bytes.ts';
import { randomStream } from '#base/random.ts';
import { faultyDisk } from '../disk/faulty-disk';
import { memoryDisk } from '../disk/memory-disk';
import type { Engine } from '../engine/engine';
import type { StorageEvent } from '../storage-event';
import { expectSync, getText, openEngineSync, put, remove, scanText } from '../testing/engine-helpers';
import { diskOf, filesOf } from '../testing/level-files';
import type { CompactionStyle } from './compaction-plan';

const STYLES = ['levelled', 'size-tiered'] as const;
const MEMTABLE_BYTES = 1_000;

/** Opens an engine with a small memtable and records its events. */
function observed(style: CompactionStyle, disk = memoryDisk()) {
  const events: StorageEvent[] = [];
  const engine = openEngineSync(disk, {
    memtableBytes: MEMTABLE_BYTES,
    compaction: style,
    onEvent: (event) => events.push(event),
  });
  const only = <Kind extends StorageEvent['kind']>(kind: Kind) =>
    events.filter((event): event is Extract<StorageEvent, { kind: Kind }> => event.kind === kind);
  return { engine, events, only, disk };
}

const key = (n: number): string => `key-${String(n).padStart(4, '0')}`;

/** Applies random puts and deletes to 300 keys and returns the expected contents, starting from `initial`. */
function writeAtRandom(engine: Engine, seed: number, count: number, initial = {}): Record<string, string> {
  const random = randomStream(seed, 'compaction');
  const model: Record<string, string> = { ...initial };
  for (let n = 0; n < count; n++) {
    const name = key(random.integer(0, 299));
    if (random.chance(0.2)) {
      expectSync(engine.append([remove(name)]));
      delete model[name];
    } else {
      model[name] = `${n}.`.padEnd(random.integer(5, 60), 'v');
      expectSync(engine.append([put(name, model[name])]));
    }
    if (n % 10 === 0) expectSync(engine.commit());
  }
  return model;
}

const levelsOf = (engine: Engine): Map<number, { bytes: number; ranges: [string, string][] }> => {
  const levels = new Map<number, { bytes: number; ranges: [string, string][] }>();
  for (const { level, bytes, smallest, largest } of engine.stats().tables) {
    const known = levels.get(level) ?? { bytes: 0, ranges: [] };
    levels.set(level, { bytes: known.bytes + bytes, ranges: [...known.ranges, [smallest, largest]] });
  }
  return levels;
};

describe('compaction (rule 36)', () => {
  it.each(STYLES)('bounds the number of tables per read without changing any read result (%s)', (style) => {
    for (const seed of [1, 2]) {
      const { engine, only, disk } = observed(style);
      const model = writeAtRandom(engine, seed, 4_000);
      expect(scanText(engine, '')).toEqual(Object.fromEntries(Object.entries(model).sort()));
      for (let n = 0; n < 300; n++) expect(getText(engine, key(n))).toBe(model[key(n)]);
      expect(only('CompactionEnded').length).toBeGreaterThan(10);
      const asked = Math.max(...only('ReadServed').map(({ tables }) => tables.length));
      expect(asked).toBeLessThanOrEqual(style === 'levelled' ? 8 : 10);
      expectSync(engine.close());
      expect(scanText(openEngineSync(disk), '')).toEqual(Object.fromEntries(Object.entries(model).sort()));
    }
  });

  it('keeps each level after level 0 free of overlapping tables and close to its size limit', () => {
    const { engine } = observed('levelled');
    for (let n = 0; n < 8_000; n++) expectSync(engine.append([put(key((n * 7_919) % 4_000), 'v'.repeat(40))]));
    const levels = levelsOf(engine);
    expect([...levels.keys()].sort()).toEqual(expect.arrayContaining([1, 2, 3]));
    for (const [level, { bytes, ranges }] of levels) {
      if (level === 0) continue;
      // A level is compacted only after it exceeds its limit, so allow it a few extra tables.
      const tableBytes = 2 * MEMTABLE_BYTES;
      expect(bytes).toBeLessThanOrEqual(4 * MEMTABLE_BYTES * 10 ** (level - 1) + 5 * tableBytes);
      for (const [i, [smallest]] of ranges.entries()) expect(smallest > (ranges[i - 1]?.[1] ?? '')).toBe(true);
    }
  });

  it('starts when level 0 has four tables, and allows each level ten times the size of the previous one', () => {
    const { engine, only } = observed('levelled');
    for (let n = 0; n < 12_000; n++) expectSync(engine.append([put(key((n * 7_919) % 6_000), 'v'.repeat(40))]));
    const merges = only('CompactionStarted');
    const fromLevel0 = merges.filter(({ because }) => because === 'level-0-full');
    expect(fromLevel0.length).toBeGreaterThan(20);
    for (const { inputs } of fromLevel0) expect(inputs.filter(({ level }) => level === 0)).toHaveLength(4);
    // A level is compacted when it is just over its limit.
    const sizes = only('CompactionEnded').map(({ levels }) => levels);
    const maxBytes = (level: number): number =>
      Math.max(...sizes.map((levels) => levels.find((each) => each.level === level)?.bytes ?? 0));
    for (const level of [1, 2]) {
      expect(merges.some((merge) => merge.because === 'level-too-large' && merge.level === level)).toBe(true);
      expect(maxBytes(level) / (4 * MEMTABLE_BYTES * 10 ** (level - 1))).toBeGreaterThan(1);
      expect(maxBytes(level) / (4 * MEMTABLE_BYTES * 10 ** (level - 1))).toBeLessThan(level === 1 ? 3 : 1.5);
    }
  });

  it('has lower write amplification when size-tiered, and bounded space amplification in both styles', () => {
    const run = (style: CompactionStyle) => {
      const { engine } = observed(style);
      for (let n = 0; n < 8_000; n++) expectSync(engine.append([put(key((n * 7_919) % 4_000), 'v'.repeat(40))]));
      return engine.stats();
    };
    const [levelled, tiered] = STYLES.map(run);
    expect(tiered?.writeAmplification).toBeLessThan(levelled?.writeAmplification ?? 0);
    expect(levelled?.spaceAmplification).toBeLessThan(2);
    expect(levelled?.spaceAmplification).toBeGreaterThan(1);
    expect(tiered?.spaceAmplification).toBeLessThan(3);
    expect(levelled?.written.compactionBytes).toBeGreaterThan(levelled?.written.flushBytes ?? 0);
  });

  it('checks fewer tables per read when levelled than when size-tiered', () => {
    const [levelled = 0, tiered = 0] = STYLES.map((style) => {
      const { engine, only } = observed(style);
      for (let n = 0; n < 8_000; n++) {
        expectSync(engine.append([put(key((n * 7_919) % 4_000), 'v'.repeat(40))]));
        if (n % 10 === 0) getText(engine, key((n * 31) % 4_000));
      }
      return only('ReadServed').reduce((sum, { tables }) => sum + tables.length, 0);
    });
    expect(levelled).toBeLessThan(tiered);
  });

  it('moves a table that overlaps no other to the next level without rewriting it', () => {
    const { engine, only } = observed('levelled');
    for (let n = 0; n < 3_000; n++) expectSync(engine.append([put(key(n), 'v'.repeat(40))]));
    expect(only('TableMoved').length).toBeGreaterThan(50);
    expect(only('CompactionEnded')).toHaveLength(0);
    expect(getText(engine, key(17))).toBe('v'.repeat(40));
  });
});

describe('when it merges tables, compaction (rule 36)', () => {
  it.each(STYLES)(
    'drops tombstones and the versions they shadow once no deeper level can hold the key (%s)',
    (style) => {
      const { engine, only } = observed(style);
      for (let round = 0; round < 6; round++) {
        for (let n = 0; n < 200; n++) expectSync(engine.append([put(key(n), 'v'.repeat(30))]));
        for (let n = 0; n < 200; n++) expectSync(engine.append([remove(key(n))]));
      }
      for (let n = 0; n < 2_000; n++) expectSync(engine.append([put(`zzz-${n % 100}`, 'v'.repeat(30))]));
      expect(scanText(engine, 'key-')).toEqual({});
      expect(only('CompactionEnded').reduce((sum, each) => sum + each.droppedTombstones, 0)).toBeGreaterThan(200);
      expect(engine.stats().tables.reduce((sum, { bytes }) => sum + bytes, 0)).toBeLessThan(30_000);
    },
  );

  it.each(STYLES)('keeps a tombstone until it is compacted with the older value (%s)', (style) => {
    const { engine } = observed(style);
    for (let n = 0; n < 2_000; n++) expectSync(engine.append([put(key(n % 500), `${n}`.padEnd(30, 'v'))]));
    for (let n = 0; n < 500; n += 2) expectSync(engine.append([remove(key(n))]));
    const random = randomStream(1, 'more');
    for (let n = 0; n < 3_000; n++) {
      expectSync(engine.append([put(key(random.integer(0, 249) * 2 + 1), 'x'.repeat(20))]));
      if (n % 100 === 0) for (let k = 0; k < 500; k += 50) expect(getText(engine, key(k))).toBeUndefined();
    }
    for (let n = 0; n < 500; n += 2) expect(getText(engine, key(n))).toBeUndefined();
  });

  it.each(STYLES)('keeps versions visible to a snapshot until it is released (%s)', (style) => {
    const { engine, only } = observed(style);
    const before = writeAtRandom(engine, 5, 1_500);
    const snapshot = expectSync(engine.snapshot());
    const after = writeAtRandom(engine, 6, 3_000, before);
    for (let n = 0; n < 300; n++) {
      const value = expectSync(engine.get(utf8(key(n)), snapshot));
      expect(value && textOf(value)).toBe(before[key(n)]);
      expect(getText(engine, key(n))).toBe(after[key(n)]);
    }
    const iterator = expectSync(engine.iterator({ snapshot }));
    const seen = expectSync(iterator.next(1_000)).map(([name, value]) => [textOf(name), textOf(value)]);
    iterator.close();
    expect(Object.fromEntries(seen)).toEqual(before);
    snapshot.release();
    const ended = only('CompactionEnded').length;
    writeAtRandom(engine, 7, 3_000);
    const later = only('CompactionEnded').slice(ended);
    expect(later.reduce((sum, { droppedVersions }) => sum + droppedVersions, 0)).toBeGreaterThan(2_000);
  });
});

describe('a compaction (rule 36)', () => {
  it('loses no data if a disk read fails while it runs', () => {
    for (let at = 100; at < 400; at += 30) {
      const disk = faultyDisk(memoryDisk());
      const engine = openEngineSync(disk, { memtableBytes: 20_000, cacheBytes: 0 });
      const model: Record<string, string> = {};
      for (let n = 0; n < 600; n++) {
        const name = key((n * 7) % 500);
        model[name] = `${n}`.padEnd(1_000, '.');
        if (n === at) disk.inject({ kind: 'FailRead' });
        try {
          expectSync(engine.append([put(name, model[name])]));
        } catch (thrown) {
          expect(thrown).toMatchObject({ code: 'disk-failed' });
        }
        expectSync(engine.commit());
      }
      disk.inject({ kind: 'ClearFaults' });
      expect(scanText(engine, '')).toEqual(Object.fromEntries(Object.entries(model).sort()));
    }
  });

  it('writes no single-entry table, except possibly its last output', () => {
    const { engine, only } = observed('levelled');
    const random = randomStream(4, 'sizes');
    for (let n = 0; n < 12_000; n++) expectSync(engine.append([put(key(random.integer(0, 9_999)), 'v'.repeat(20))]));
    const merged = only('CompactionEnded').flatMap(({ outputs }) => outputs.slice(0, -1));
    expect(merged.length).toBeGreaterThan(300);
    expect(merged.filter(({ entries }) => entries === 1)).toEqual([]);
  });

  it('leaves no unused table files behind, even if an iterator was open while it ran', () => {
    const { engine, disk } = observed('levelled');
    const model = writeAtRandom(engine, 8, 1_000);
    const iterator = expectSync(engine.iterator({}));
    expect(expectSync(iterator.next(1))).toHaveLength(1);
    writeAtRandom(engine, 9, 1_000);
    expectSync(engine.commit());
    expect(expectSync(iterator.next(1_000))).toHaveLength(Object.keys(model).length - 1);
    iterator.close();
    expectSync(engine.close());
    const files = filesOf(disk).filter(([name]) => name.endsWith('.ldb'));
    expect(files).toHaveLength(openEngineSync(disk).stats().tables.length);
  });

  it('that is interrupted by a crash has its partial outputs deleted during recovery', () => {
    const { engine, only } = observed('levelled');
    for (let n = 0; only('CompactionStarted').length <= only('CompactionEnded').length; n++) {
      expectSync(engine.append([put(key((n * 37) % 500), 'v'.repeat(700))]));
    }
    let cut = memoryDisk();
    let orphans = 0;
    for (let n = 0; n < 200 && orphans === 0; n++) {
      expectSync(engine.append([put(key((n * 37) % 500), 'v'.repeat(700))]));
      expectSync(engine.commit());
      cut = diskOf(expectSync(engine.exportFiles()));
      const reopened = observed('levelled', cut);
      orphans = reopened.only('EngineRecovered')[0]?.orphans ?? 0;
      expect(Object.keys(scanText(reopened.engine, '')).sort()).toEqual(Object.keys(scanText(engine, '')).sort());
    }
    expect(orphans).toBeGreaterThan(0);
    expect(observed('levelled', cut).only('EngineRecovered')[0]?.orphans).toBe(0);
  });

  it('picks its level 1 inputs from across the key range, not always from the start', () => {
    const { engine, only } = observed('levelled');
    for (let n = 0; n < 3_000; n++) expectSync(engine.append([put(key((n * 37) % 1_000), 'v'.repeat(40))]));
    const outputs = only('CompactionEnded').filter(({ level }) => level === 1);
    const starts = outputs.map((each) => each.outputs[0]?.smallest ?? '');
    expect(new Set(starts.map((start) => start.slice(0, 6))).size).toBeGreaterThan(3);
  });
});

describe('to limit the number of level 0 tables, the engine (rule 36)', () => {
  it.each([
    ['levelled', 1_000, 250],
    ['levelled', 90_000, 40],
    ['size-tiered', 600_000, 20],
  ] as const)(
    'keeps compacting despite a corrupt table and repeated restarts (%s, values of %i bytes)',
    (compaction, valueBytes, keys) => {
      const disk = faultyDisk(memoryDisk());
      const options = { memtableBytes: Math.max(16_000, valueBytes / 3), compaction };
      let engine = openEngineSync(disk, options);
      let written = 0;
      const writeSome = (): void => {
        for (let n = 0; n < Math.min(150, 4e6 / valueBytes); n++) {
          const name = key((written++ * 37) % keys);
          expectSync(engine.append([{ key: utf8(name), value: new Uint8Array(valueBytes).fill(n) }]));
          expectSync(engine.commit());
        }
      };
      writeSome();
      disk.inject({ kind: 'Damage', store: 'sst', how: 'flipped', chunk: 0.5, offset: 0.5 });
      for (let life = 0; life < 12; life++) {
        writeSome();
        expect(engine.stats().tables.filter(({ level }) => level === 0).length).toBeLessThan(13);
        expectSync(engine.close());
        engine = openEngineSync(disk, options);
      }
    },
  );

  it('makes large writes wait for compaction', () => {
    const { engine, only } = observed('levelled');
    const random = randomStream(3, 'large');
    for (let n = 0; n < 150; n++) {
      const batch = Array.from({ length: 40 }, () => put(key(random.integer(0, 3_000)), 'v'.repeat(100)));
      expectSync(engine.append(batch));
      const level0 = engine.stats().tables.filter(({ level }) => level === 0).length;
      expect(level0).toBeLessThan(12);
    }
    expect(only('CompactionEnded').length).toBeGreaterThan(5);
  });

  it('slows appends when level 0 keeps growing, and stalls them at twelve tables', () => {
    const { engine, only } = observed('size-tiered');
    const random = randomStream(4, 'held');
    for (let n = 0; n < 1_500; n++) {
      expectSync(engine.append([put(key(random.integer(0, 4_000)), 'v'.repeat(4 * MEMTABLE_BYTES))]));
      expect(engine.stats().tables.filter(({ level }) => level === 0).length).toBeLessThan(12);
    }
    expect(only('WritesHeld')).toContainEqual({ kind: 'WritesHeld', how: 'slowed', tables: 8, limit: 8 });
    const times = (wanted: 'slowed' | 'stopped'): number =>
      only('WritesHeld').filter(({ how }) => how === wanted).length;
    expect(times('stopped')).toBeGreaterThan(0);
    expect(times('stopped')).toBeLessThan(times('slowed') / 4); // slowed writes rarely escalate to a full stall
  });

  it.each(STYLES)('reports corrupt tables, leaves them in place and compacts the rest (%s)', (style) => {
    const written = observed(style);
    for (let n = 0; n < 300; n++) expectSync(written.engine.append([put(key(n % 100), 'v'.repeat(50))]));
    expectSync(written.engine.close());
    const files = filesOf(written.disk);
    for (const [damaged] of files.filter(([name]) => name.endsWith('.ldb'))) {
      const { engine, only, disk } = observed(
        style,
        diskOf(
          files.map(([name, bytes]) => [name, name === damaged ? bytes.map((b, i) => (i === 100 ? b ^ 1 : b)) : bytes]),
        ),
      );
      const model: Record<string, string> = {};
      for (let n = 0; n < 3_000; n++) {
        const name = key((n * 37) % 150);
        model[name] = `${n}`.padEnd(50, 'v');
        expectSync(engine.append([put(name, model[name])]));
        expectSync(engine.commit());
      }
      expect(only('CompactionAbandoned').length).toBe(1);
      expect(engine.stats().tables.filter(({ level }) => level === 0).length).toBeLessThan(12);
      for (const [name, value] of Object.entries(model)) expect(getText(engine, name)).toBe(value);
      expectSync(engine.close());
      const reopened = openEngineSync(disk);
      for (const [name, value] of Object.entries(model)) expect(getText(reopened, name)).toBe(value);
    }
  });
});
