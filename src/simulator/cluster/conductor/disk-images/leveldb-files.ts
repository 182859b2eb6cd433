// Loads the files of a LevelDB directory into a memory disk that an engine can open.

import { expectSync } from '#base/maybe-promise.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { type Engine, openEngine } from '#store/storage/engine/engine.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import { fileWrites } from '#store/storage/import-export/import-files.ts';
import { QUARANTINE_FOLDER } from '#store/storage/import-export/quarantine.ts';

/** Returns the files of the one folder that contains CURRENT, with relative paths. Ignores a quarantine subfolder. */
export function findLevelDbDirectory(files: readonly ExportedFile[], reject: (why: string) => never): ExportedFile[] {
  const folders = files.flatMap(([path]) => (/(^|\/)CURRENT$/.test(path) ? [path.slice(0, -'CURRENT'.length)] : []));
  const candidates = folders.filter((folder) => !folders.some((other) => folder === `${other}${QUARANTINE_FOLDER}`));
  const [folder] = candidates;
  if (folder === undefined) {
    const inner = files.find(([path]) => /\.zip$/i.test(path))?.[0];
    return reject(
      inner === undefined
        ? 'it holds no LevelDB directory: CURRENT is missing'
        : `it holds another zip, ${inner}: unpack the outer one first`,
    );
  }
  if (candidates.length > 1) return reject(`it holds ${candidates.length} LevelDB directories: keep only one`);
  return files.flatMap(([path, bytes]): ExportedFile[] =>
    path.startsWith(folder) ? [[path.slice(folder.length), bytes]] : [],
  );
}

export function diskFromFiles(files: readonly ExportedFile[]): Disk {
  const disk = memoryDisk();
  expectSync(disk.open()).commit(files.flatMap(([name, bytes]) => fileWrites(name, bytes)));
  return disk;
}

/** Opens a storage engine synchronously. Throws a LabError if the disk is corrupt. REQUIRES: a memory disk. */
export const openEngineSync = (disk: Disk): Engine => expectSync(openEngine(disk, { onEvent: () => undefined }));
