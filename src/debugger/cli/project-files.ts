// Finds and reads the files of the project around the user's module.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'jsonc-parser';

const MAX_FOLDERS = 1000;

/** Returns `folder` and the folders above it, nearest first. */
export const foldersAbove = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersAbove(dirname(folder))];

/** Returns the first file with one of these names in `folder` or above it. */
export const nearestFile = (folder: string, ...names: string[]): string | undefined =>
  foldersAbove(folder)
    .flatMap((one) => names.map((name) => join(one, name)))
    .find(existsSync);

/** Reads as much as it can of a JSON file, which may have comments and mistakes. */
export const readSettingsFile = <T extends object>(file: string): Partial<T> =>
  Object(parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, '')));

/** Lists the folders in `root`, the shallowest first, without the insides of `node_modules`. */
export function projectFolders(root: string): readonly string[] {
  const folders = [root];
  for (const folder of folders) {
    if (folders.length > MAX_FOLDERS) break;
    if (folder.endsWith('node_modules')) continue;
    for (const entry of entriesIn(folder))
      if (entry.isDirectory() && !entry.name.startsWith('.')) folders.push(join(folder, entry.name));
  }
  return folders;
}

/** A folder that cannot be read counts as empty. */
export function entriesIn(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}
