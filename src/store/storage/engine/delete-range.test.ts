import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { memoryDisk } from '../disk/memory-disk';
import { expectSync, openEngineSync, put, scanText } from '../testing/engine-helpers';

describe('deleting a range', () => {
  const filled = () => {
    const disk = memoryDisk();
    const engine = openEngineSync(disk, { memtableBytes: 500 });
    for (let n = 0; n < 100; n++) expectSync(engine.append([put(`k${n}`, `${n}`)]));
    expectSync(engine.commit());
    return { engine, disk };
  };

  it('deletes exactly its keys, from memtables and tables, and returns the count', () => {
    const { engine, disk } = filled();
    expect(expectSync(engine.deleteRange({ gte: utf8('k2'), lt: utf8('k3') }))).toBe(11);
    expect(expectSync(engine.deleteRange({ gt: utf8('k8'), reverse: true, limit: 5 }))).toBe(5);
    expect(expectSync(engine.deleteRange({ gte: utf8('k2'), lt: utf8('k3') }))).toBe(0);
    const kept = Array.from({ length: 100 }, (_, n) => `k${n}`)
      .sort()
      .filter((key, i) => !(key >= 'k2' && key < 'k3') && i < 95);
    expect(Object.keys(scanText(engine, ''))).toEqual(kept);
    expectSync(engine.commit());
    expect(Object.keys(scanText(openEngineSync(disk), ''))).toEqual(kept);
  });

  it('is not applied at all if the engine crashes before the commit', () => {
    const { engine, disk } = filled();
    const { lastSequence } = engine.stats();
    expectSync(engine.deleteRange({}));
    expect(engine.stats().lastSequence).toBe(lastSequence + 100);
    expect(Object.keys(scanText(openEngineSync(disk), ''))).toHaveLength(100);
  });

  it('fails and deletes nothing if it has more keys than fit in one batch', { tags: 'long' }, () => {
    const engine = openEngineSync(memoryDisk(), { memtableBytes: 50_000_000 });
    expectSync(engine.append(Array.from({ length: 100_001 }, (_, n) => put(`k${n}`, ''))));
    expect(() => engine.deleteRange({})).toThrow('The range holds more than 100000 keys');
    expect(expectSync(engine.deleteRange({ limit: 100_000 }))).toBe(100_000);
    expect(Object.keys(scanText(engine, ''))).toHaveLength(1);
  });
});
