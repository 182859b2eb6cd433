import { describe, expect, it } from 'vitest';
import { concatBytes } from '#base/bytes.ts';
import type { Disk, DiskWrite } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import { FLUSHED_CHUNK_BYTES, TABLE_CHUNK_BYTES } from '../format/constants';
import { expectSync, getText, openEngineSync, put, scanText } from '../testing/engine-helpers';

const MEMTABLE_BYTES = 100_000;

const key = (n: number): string => `key-${String(n).padStart(6, '0')}`;

/** Returns a disk with several multi-chunk tables and one table that is small enough for a single chunk. */
function filledDisk(writes = 1_900): { disk: Disk; model: Record<string, string> } {
  const disk = memoryDisk();
  const model: Record<string, string> = {};
  const engine = openEngineSync(disk, { memtableBytes: MEMTABLE_BYTES });
  for (let n = 0; n < writes; n++) {
    const name = key((n * 7_919) % 5_000);
    model[name] = `${n}.`.padEnd(40, 'v');
    expectSync(engine.append([put(name, model[name])]));
    if (n % 100 === 0) expectSync(engine.commit());
  }
  expectSync(engine.commit());
  for (const [name, value] of Object.entries(model)) expect(getText(engine, name)).toBe(value);
  expectSync(engine.close());
  const small = openEngineSync(disk, { memtableBytes: 1 });
  expectSync(small.append([put('small', 'one chunk')]));
  expectSync(small.close());
  return { disk, model };
}

/** The size of the first chunk of each multi-chunk table. */
function chunkSizes(disk: Disk): (number | undefined)[] {
  const session = expectSync(disk.open());
  const sizes = expectSync(session.listFiles('sst'))
    .filter(({ nextChunk }) => nextChunk > 1)
    .map(({ file }) => expectSync(session.readChunks('sst', file, 0, 0))[0]?.length);
  expectSync(session.close());
  return sizes;
}

/** Rewrites every table with a new chunk size. Returns each table's chunk count. */
function rechunk(disk: Disk, chunkBytes: number): Record<number, number> {
  const session = expectSync(disk.open());
  const writes: DiskWrite[] = [];
  const counts: Record<number, number> = {};
  for (const { file, nextChunk } of expectSync(session.listFiles('sst'))) {
    const bytes = concatBytes(expectSync(session.readChunks('sst', file, 0, nextChunk - 1)));
    writes.push({ kind: 'DeleteFile', store: 'sst', file });
    counts[file] = Math.ceil(bytes.length / chunkBytes);
    for (let chunk = 0; chunk * chunkBytes < bytes.length; chunk++) {
      const value = bytes.slice(chunk * chunkBytes, (chunk + 1) * chunkBytes);
      writes.push({ kind: 'PutChunk', store: 'sst', file, chunk, value });
    }
  }
  expectSync(session.commit(writes));
  expectSync(session.close());
  return counts;
}

function removeChunks(disk: Disk, file: number, from: number): void {
  const session = expectSync(disk.open());
  const writes: DiskWrite[] = expectSync(session.readChunks('sst', file, 0, from - 1)).map((value, chunk) => ({
    kind: 'PutChunk',
    store: 'sst',
    file,
    chunk,
    value,
  }));
  expectSync(session.commit([{ kind: 'DeleteFile', store: 'sst', file }, ...writes]));
  expectSync(session.close());
}

describe('the table store (rule 35)', () => {
  it('reads flushed and compacted tables, which use different chunk sizes, before and after a restart', {
    tags: 'long',
  }, () => {
    const { disk, model } = filledDisk(10_000);
    const sizes = chunkSizes(disk);
    expect(sizes).toContain(FLUSHED_CHUNK_BYTES);
    expect(sizes).toContain(TABLE_CHUNK_BYTES);
    const engine = openEngineSync(disk, { memtableBytes: MEMTABLE_BYTES });
    expect(getText(engine, 'small')).toBe('one chunk');
    for (const [name, value] of Object.entries(model)) expect(getText(engine, name)).toBe(value);
    expect(scanText(engine, 'key-')).toEqual(
      Object.fromEntries(Object.entries(model).toSorted(([a], [b]) => (a < b ? -1 : 1))),
    );
    expectSync(engine.close());
  });

  it.each([FLUSHED_CHUNK_BYTES, TABLE_CHUNK_BYTES])('reads tables that all use chunks of %i bytes', (chunkBytes) => {
    const { disk, model } = filledDisk();
    expect(Math.max(...Object.values(rechunk(disk, chunkBytes)))).toBeGreaterThan(1);
    const engine = openEngineSync(disk, { memtableBytes: MEMTABLE_BYTES });
    expect(getText(engine, 'small')).toBe('one chunk');
    for (const [name, value] of Object.entries(model)) expect(getText(engine, name)).toBe(value);
    expectSync(engine.close());
  });

  it('reports a compacted table with missing chunks as corrupt, instead of mistaking it for a flushed table', () => {
    const { disk } = filledDisk();
    const counts = rechunk(disk, TABLE_CHUNK_BYTES);
    const [table, count] = Object.entries(counts)
      .map(([file, chunks]) => [Number(file), chunks] as const)
      .toSorted(([, a], [, b]) => b - a)[0] as readonly [number, number];
    for (let left = count - 1; left > 0; left--) {
      removeChunks(disk, table, left);
      const engine = openEngineSync(disk, { memtableBytes: MEMTABLE_BYTES });
      expect(() => scanText(engine, 'key-')).toThrowError(expect.objectContaining({ code: 'corrupt' }));
      expectSync(engine.close());
    }
  });
});
