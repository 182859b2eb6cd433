// Copies LevelDB files between a node's disk and a directory, for corruption tests and for tests with real LevelDB.

import { mkdtempDisposable, readdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Disk } from '../disk/disk';
import { memoryDisk } from '../disk/memory-disk';
import { type ExportedFile, exportFiles } from '../import-export/export-files';
import { fileWrites } from '../import-export/import-files';
import { expectSync } from './engine-helpers';

export const filesOf = (disk: Disk): ExportedFile[] => expectSync(exportFiles(disk));

/** A memory disk that holds these LevelDB files. Files that the engine does not keep (LOCK, LOG) are left out. */
export function diskOf(files: readonly ExportedFile[]): Disk {
  const disk = memoryDisk();
  const session = expectSync(disk.open());
  expectSync(session.commit(files.flatMap(([name, bytes]) => fileWrites(name, bytes))));
  return disk;
}

/** Runs `use` on a temporary directory that holds these files, then removes the directory. */
export async function inDirectory<T>(files: readonly ExportedFile[], use: (path: string) => Promise<T>): Promise<T> {
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'ringside-level-'));
  const path = temporary.path;
  for (const [name, bytes] of files) await writeFile(join(path, name), bytes);
  return await use(path);
}

export async function readDirectory(path: string): Promise<ExportedFile[]> {
  const files: ExportedFile[] = [];
  for (const name of (await readdir(path)).sort()) files.push([name, new Uint8Array(await readFile(join(path, name)))]);
  return files;
}
