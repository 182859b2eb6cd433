import { describe, expect, it } from 'vitest';
import { textOf, utf8 } from '#base/bytes.ts';
import { runSteps } from '#base/maybe-promise.ts';
import type { Disk } from '../disk/disk';
import { faultyDisk } from '../disk/faulty-disk';
import { memoryDisk } from '../disk/memory-disk';
import { replaceFiles } from '../import-export/import-files';
import { expectSync, openEngineSync, put, remove, scanText } from '../testing/engine-helpers';
import { filesOf } from '../testing/level-files';
import { type DiskInspection, inspectDisk } from './inspect-disk';

const inspect = (disk: Disk, prefix = 'm/'): DiskInspection => expectSync(runSteps(inspectDisk(disk, utf8(prefix))));
const textsOf = ({ entries }: DiskInspection) => entries?.map(([key, value]) => `${textOf(key)}=${textOf(value)}`);

/** Creates a disk with tables and a log. The log overwrites and deletes keys that the tables hold. */
function usedDisk(disk = memoryDisk()): Disk {
  const engine = openEngineSync(disk, { memtableBytes: 100 });
  for (const n of [0, 1, 2, 3, 4, 5])
    expectSync(engine.append([put(`m/${n}`, `old ${n}`.repeat(5)), put(`d/${n}`, 'data')]));
  expectSync(engine.append([put('m/1', 'new'), remove('m/2')]));
  expectSync(engine.commit(utf8('first')));
  expectSync(engine.append([put('m/3', 'never durable')]));
  return disk;
}

describe('inspecting a disk', () => {
  it('returns only committed entries, and does not modify the disk', () => {
    const disk = usedDisk();
    const before = filesOf(disk);
    expect(textsOf(inspect(disk))).toEqual([
      `m/0=${'old 0'.repeat(5)}`,
      'm/1=new',
      ...[3, 4, 5].map((n) => `m/${n}=${`old ${n}`.repeat(5)}`),
    ]);
    expect(filesOf(disk)).toEqual(before);
    expect(scanText(openEngineSync(disk), 'm/1')).toEqual({ 'm/1': 'new' });
  });

  it('returns the last marker passed to commit(), and no marker after an import replaces the disk’s files', () => {
    const disk = usedDisk();
    expect(inspect(disk).mark).toEqual(utf8('first'));
    const engine = openEngineSync(disk);
    expectSync(engine.append([put('m/6', '')]));
    expectSync(engine.commit(utf8('second')));
    expectSync(engine.append([put('m/7', '')]));
    expectSync(engine.commit());
    expect(inspect(disk).mark).toEqual(utf8('second'));
    expectSync(runSteps(replaceFiles(disk, filesOf(disk))));
    expect(inspect(disk)).toMatchObject({ mark: undefined, entries: { length: 7 } });
  });

  it('finds nothing on an empty disk, and only the commit marker if the MANIFEST is corrupt', () => {
    expect(inspect(memoryDisk())).toEqual({ mark: undefined, entries: [] });
    const disk = faultyDisk(memoryDisk());
    usedDisk(disk);
    disk.inject({ kind: 'Damage', store: 'manifest', how: 'flipped', chunk: 0, offset: 0.5 });
    expect(inspect(disk)).toEqual({ mark: utf8('first'), entries: undefined });
  });
});
