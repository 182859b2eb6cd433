// Builds the files of a small database, for tests that corrupt them and then reopen the database.
import type { Disk } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import type { Engine } from '../engine/engine';
import type { ExportedFile } from '../import-export/export-files';
import type { StorageEvent } from '../storage-event';
import { expectSync, openEngineSync, put, remove, scanText } from './engine-helpers';
import { filesOf } from './level-files';

export function reopen(disk: Disk): { readonly engine: Engine; readonly events: StorageEvent[] } {
  const events: StorageEvent[] = [];
  const engine = openEngineSync(disk, { onEvent: (event) => events.push(event) });
  return { engine, events };
}

/** Returns a database with two tables and a log, and its expected contents. */
export function smallDatabase(): { files: ExportedFile[]; content: Record<string, string> } {
  const disk = memoryDisk();
  const engine = openEngineSync(disk, { memtableBytes: 120 });
  for (const n of [0, 1, 2, 3, 4, 5, 6, 7]) expectSync(engine.append([put(`key-${n}`, `value-${n}`.repeat(3))]));
  expectSync(engine.append([put('key-1', 'changed')]));
  expectSync(engine.append([remove('key-3')]));
  const content = scanText(engine, '');
  expectSync(engine.close());
  return { files: filesOf(disk), content };
}

/** Returns a copy of the files in which one file is changed. */
export const replaced = (
  files: readonly ExportedFile[],
  name: string,
  change: (bytes: Uint8Array) => Uint8Array,
): ExportedFile[] => files.map(([each, bytes]) => [each, each === name ? change(bytes.slice()) : bytes]);
