// Quarantines a corrupt disk: its files are kept unchanged while an empty disk replaces it.
import { type Steps, wait } from '#base/maybe-promise.ts';
import type { Disk } from '../disk/disk';
import { type ExportedFile, exportFiles } from './export-files';
import { replaceFiles } from './import-files';

/** The folder for quarantined files in an export. */
export const QUARANTINE_FOLDER = 'damaged/';

/** Moves all files from `disk` to `quarantine`. If `quarantine` has no space for them, `disk` is unchanged. */
export function* quarantineDisk(disk: Disk, quarantine: Disk): Steps<readonly ExportedFile[]> {
  const files = yield* wait(exportFiles(disk));
  yield* replaceFiles(quarantine, files);
  yield* wait(disk.destroy());
  return files;
}

export function* withQuarantinedFiles(
  files: readonly ExportedFile[],
  quarantine: Disk | undefined,
): Steps<readonly ExportedFile[]> {
  if (quarantine === undefined) return files;
  const kept = yield* wait(exportFiles(quarantine));
  return [...files, ...kept.map(([name, bytes]): ExportedFile => [`${QUARANTINE_FOLDER}${name}`, bytes])];
}
