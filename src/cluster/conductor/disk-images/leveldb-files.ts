// Loads the files of a LevelDB directory into a memory disk that an engine can open.

import { expectSync } from '../../../base/maybe-promise';
import type { Disk } from '../../../storage/disk/disk';
import { memoryDisk } from '../../../storage/disk/memory-disk';
import { type Engine, openEngine } from '../../../storage/engine/engine';
import type { ExportedFile } from '../../../storage/import-export/export-files';
import { fileWrites } from '../../../storage/import-export/import-files';
import { QUARANTINE_FOLDER } from '../../../storage/import-export/quarantine';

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
