// Rule 34 on a full disk: the engine becomes read-only, and accepts writes again once space is freed.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { DiskWrite } from '../disk/disk';
import { expectSync, getText, openEngineSync, put, scanText } from '../testing/engine-helpers';
import { limitedDisk } from '../testing/limited-disk';

const writesTo = (store: 'wal' | 'sst') => (writes: readonly DiskWrite[]) =>
  writes.some((write) => write.kind === 'PutChunk' && write.store === store);
const removesTables = (writes: readonly DiskWrite[]): boolean =>
  writes.some((write) => write.kind === 'DeleteFile' && write.store === 'sst');

describe('a full disk', () => {
  it.each([
    ['the log', writesTo('wal')],
    ['a flush', writesTo('sst')],
    ['a compaction', removesTables],
  ])(
    'makes the engine read-only when a write for %s fails, and nothing is lost once space is freed',
    (_, meetsTheLimit) => {
      let isFull = false;
      const disk = limitedDisk((writes) => isFull && meetsTheLimit(writes));
      const engine = openEngineSync(disk, { memtableBytes: 200 });
      const expected: Record<string, string> = {};
      const write = (n: number): void => {
        expectSync(engine.append([put(`key-${n % 30}`, `${n}`.padEnd(20, '.'))]));
        expected[`key-${n % 30}`] = `${n}`.padEnd(20, '.');
        expectSync(engine.commit());
      };
      for (let n = 0; n < 100; n++) write(n);
      isFull = true;
      let refused = 100;
      expect(() => {
        for (; refused < 300; refused++) write(refused);
      }).toThrow('The storage of this site is full.');
      for (let n = 0; n < 3; n++) {
        expect(() => engine.append([put('new', '1')])).toThrow('The storage of this site is full.');
        expect(() => engine.commit()).toThrow('The storage of this site is full.');
      }
      expect(scanText(engine, 'key-')).toEqual(expected);
      // Once space is freed, the pending commit succeeds and writing continues.
      isFull = false;
      expectSync(engine.commit());
      for (let n = 300; n < 400; n++) write(n);
      expect(scanText(engine, '')).toEqual(expected);
      expectSync(engine.close());
      expect(scanText(openEngineSync(disk), '')).toEqual(expected);
    },
  );

  it('still serves acknowledged writes when the engine is reopened on it', () => {
    let isFull = false;
    const disk = limitedDisk(() => isFull);
    const engine = openEngineSync(disk, { memtableBytes: 40 });
    for (let n = 0; n < 3; n++) expectSync(engine.append([put(`key-${n}`, 'v'.repeat(30))]));
    expectSync(engine.commit());
    isFull = true;
    expectSync(engine.append([put('lost', '1')]));
    expect(() => engine.commit()).toThrow('full');
    const next = openEngineSync(disk, { memtableBytes: 40 });
    expect(Object.keys(scanText(next, ''))).toEqual(['key-0', 'key-1', 'key-2']);
    expect(() => next.append([put('more', '1')])).toThrow('full');
    isFull = false;
    expectSync(next.commit());
    expectSync(next.append([put('more', '1')]));
    expectSync(next.close());
    expect(getText(openEngineSync(disk), 'more')).toBe('1');
  });

  it('does not make the pending transaction grow when its commit is retried', () => {
    const asked: number[] = [];
    const engine = openEngineSync(limitedDisk((writes) => asked.push(writes.length) > 1));
    expectSync(engine.append([put('waits', '1')]));
    for (let n = 0; n < 5; n++) expect(() => engine.commit(Uint8Array.of(n))).toThrow('full');
    expect(new Set(asked.slice(1)).size).toBe(1);
  });

  it('causes no lost or duplicated writes, at whatever point it fills up', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.record({ key: fc.nat(20), full: fc.boolean() }), { maxLength: 120 }),
        fc.integer({ min: 1, max: 400 }),
        (steps, memtableBytes) => {
          let isFull = false;
          const disk = limitedDisk(() => isFull);
          const engine = openEngineSync(disk, { memtableBytes });
          const model: Record<string, string> = {};
          let isReadOnly = false;
          steps.forEach(({ key, full }, n) => {
            isFull = full;
            try {
              expectSync(engine.append([put(`k${key}`, `${n}`)]));
              model[`k${key}`] = `${n}`;
            } catch (thrown) {
              expect([isReadOnly, thrown]).toMatchObject([true, { code: 'disk-quota' }]);
            }
            try {
              expectSync(engine.commit());
              isReadOnly = false;
            } catch (thrown) {
              expect([isFull, thrown]).toMatchObject([true, { code: 'disk-quota' }]);
              isReadOnly = true;
            }
            expect(scanText(engine, '')).toEqual(model);
          });
          isFull = false;
          expectSync(engine.close());
          expect(scanText(openEngineSync(disk), '')).toEqual(model);
        },
      ),
      { numRuns: 100 },
    );
  });
});
