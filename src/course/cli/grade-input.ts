// Reads the files, folders and zips that are to be graded.
import { createReadStream, existsSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { escapePath, glob } from 'tinyglobby';
import { LabError } from '#base/lab-error.ts';
import type { FileEntry } from '#base/zip-entries.ts';
import { fileErrorReason, readBytes } from '#simulator/cli/files.ts';
import {
  type CollectedFile,
  type CollectOptions,
  collectFiles,
  downloadTooLargeError,
  MAX_FILES,
} from '../gradebook/collect-files';

export async function readUploads(
  patterns: readonly string[],
  options: CollectOptions,
): Promise<readonly CollectedFile[]> {
  const named = (await Promise.all(patterns.map(expandWildcards))).flat();
  const paths = (await Promise.all(named.map(filesAt))).flat();
  if (paths.length > MAX_FILES) throw downloadTooLargeError();

  return collectFiles(await Promise.all(paths.map(entryAt)), options);
}

async function filesAt(path: string): Promise<readonly string[]> {
  const found = await stat(path).catch(() => undefined);
  return found?.isDirectory() ? (await filesIn(path)).toSorted() : [path];
}

/**
 * Searches a folder recursively. The option `recursive` would follow a symbolic link round a loop. A glob would silently
 * leave out a broken link or an unreadable folder, and with it a student's work.
 */
async function filesIn(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch((thrown) => {
    throw new LabError('no-file', `${folder} cannot be read: ${fileErrorReason(thrown, 'folder')}.`);
  });
  const paths = entries.map(async (entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesIn(path) : [path];
  });
  return (await Promise.all(paths)).flat();
}

/** If `stat` fails, `readBytes` reports the cause. */
async function entryAt(path: string): Promise<FileEntry> {
  const found = await stat(path).catch(() => undefined);
  return {
    path,
    sizeBytes: found?.size ?? 0,
    read: () => (found?.isFile() ? readFile(path) : readBytes(path)),
    readStart: () => buffer(createReadStream(path, { end: 3 })),
  };
}

/** Expands `*` and `?` in a file's name, which Windows' shells leave to the program. No match gives the pattern itself. */
async function expandWildcards(path: string): Promise<readonly string[]> {
  if (!/[*?]/.test(path) || existsSync(path)) return [path];

  const folder = dirname(path);
  if (/[*?]/.test(folder) && !existsSync(folder))
    throw new LabError('usage', `${path}: * and ? work only in a file’s name. Name the folder that has all the files.`);

  const pattern = basename(path).replace(/[^*?]+/g, escapePath);
  const options = { cwd: folder, deep: 0, dot: true, onlyFiles: false, caseSensitiveMatch: false };
  const names = await glob(pattern, { ...options, expandDirectories: false });
  return names.length === 0 ? [path] : names.sort().map((name) => join(folder, name));
}
