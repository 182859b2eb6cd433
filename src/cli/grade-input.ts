// Reads the files, folders and zips that are to be graded.
import { createReadStream, existsSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { LabError } from '../base/lab-error';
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
  for (const pattern of paths) for (const path of await expandWildcards(pattern)) await addPath(path, true);
  return collectFiles(entries, options);
}

/** Expands `*` and `?` in a file's name, which Windows' shells leave to the program. No match gives the pattern itself. */
async function expandWildcards(path: string): Promise<readonly string[]> {
  if (!/[*?]/.test(path) || existsSync(path)) return [path];

  const folder = dirname(path);
  if (/[*?]/.test(folder) && !existsSync(folder))
    throw new LabError('usage', `${path}: * and ? work only in a file’s name. Name the folder that has all the files.`);

  const escaped = basename(path).replace(/[.+^${}()|[\]\\]/g, '\\$&');
  const pattern = new RegExp(`^${escaped.replaceAll('?', '.').replace(/\*+/g, '.*')}$`, 'i');
  const names = (await readdir(folder).catch(() => [])).filter((name) => pattern.test(name)).sort();
  return names.length === 0 ? [path] : names.map((name) => join(folder, name));
}
