// Rule 37: an iterator with `onDamage` skips corrupt blocks and returns everything else. Other iterators stop at the
// first one.
import { expect, it } from 'vitest';
import { textOf, utf8 } from '#base/bytes.ts';
import { type FaultyDisk, faultyDisk } from '../disk/faulty-disk';
import { memoryDisk } from '../disk/memory-disk';
import type { Engine } from '../engine/engine';
import { expectSync, openEngineSync, put } from '../testing/engine-helpers';

const key = (i: number): string => `k${String(i).padStart(3, '0')}`;

function damagedEngine(how: 'flipped' | 'missing'): Engine {
  const disk: FaultyDisk = faultyDisk(memoryDisk());
  const engine = openEngineSync(disk, { memtableBytes: 40_000 });
  for (let i = 0; i < 60; i++) expectSync(engine.append([put(key(i), 'x'.repeat(1500))]));
  expectSync(engine.close());
  disk.inject({ kind: 'Damage', store: 'sst', how, chunk: 0.3, offset: 0.5 });
  return openEngineSync(disk, { memtableBytes: 40_000 });
}

it.each(['flipped', 'missing'] as const)(
  'an iterator with `onDamage` skips a damaged table chunk (%s) and returns all readable keys',
  (how) => {
    const engine = damagedEngine(how);
    expect(() => expectSync(expectSync(engine.iterator({})).next(100))).toThrow('table');
    const damage: string[] = [];
    const iterator = expectSync(engine.iterator({ onDamage: ({ where }) => damage.push(where) }));
    const found = expectSync(iterator.next(100)).map(([name]) => textOf(name));
    iterator.close();
    expect(damage.length).toBeGreaterThan(0);
    const unreadable = Array.from({ length: 60 }, (_, i) => key(i)).filter((name) => {
      try {
        return expectSync(engine.get(utf8(name))) === undefined;
      } catch {
        return true;
      }
    });
    expect(unreadable.length).toBeGreaterThan(0);
    expect([...found, ...unreadable].sort()).toEqual(Array.from({ length: 60 }, (_, i) => key(i)));
  },
);
