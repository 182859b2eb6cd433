// Reads the files, folders and zips that are to be graded.
import { createReadStream } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { FileEntry } from '../base/zip-entries';
import {
  type CollectedFile,
  type CollectOptions,
  collectFiles,
  downloadTooLargeError,
  MAX_FILES,
} from '../interop/gradebook/collect-files';
import { readBytes } from './files';

/** Searches folders recursively, without following symbolic links to folders. */
export async function readUploads(
  paths: readonly string[],
  options: CollectOptions,
): Promise<readonly CollectedFile[]> {
  const entries: FileEntry[] = [];
  const addPath = async (path: string, mayDescend: boolean): Promise<void> => {
    if (entries.length >= MAX_FILES) throw downloadTooLargeError();
    // If `readdir` or `stat` fails, treat the path as a file; `readBytes` then reports the cause.
    const children = mayDescend ? await readdir(path, { withFileTypes: true }).catch(() => undefined) : undefined;
    if (children === undefined) {
      const found = await stat(path).catch(() => undefined);
      entries.push({
        path,
        sizeBytes: found?.size ?? 0,
        read: () => (found?.isFile() ? readFile(path) : readBytes(path)),
        readStart: () => buffer(createReadStream(path, { end: 3 })),
      });
      return;
    }
    for (const child of children.sort((a, b) => (a.name < b.name ? -1 : 1)))
      await addPath(join(path, child.name), child.isDirectory());
  };
  for (const path of paths) await addPath(path, true);
  return collectFiles(entries, options);
}
