// Gives access to a folder that the user dropped or chose. Its files are read on demand, and never leave the browser.

import { LabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { decodeText } from '#base/text/decode-text.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { listDirectory } from '#laboratory/browser/dropped-items.ts';
import { isOwnFile } from '../conflicts/ignored-import';
import type { ProjectFolder, ProjectImports } from '../conflicts/project-folder';

export const SOURCE_FILE = /\.[cm]?[jt]sx?$/;
const MAX_FILE_BYTES = 16 * 2 ** 20;
const MAX_LISTED_ENTRIES = 50_000;
const MAX_NAMED_MISSING = 5;

const isListed = (name: string): boolean => name !== 'node_modules' && !name.startsWith('.');

async function textOf(file: File | undefined): Promise<string | undefined> {
  if (file === undefined || file.size > MAX_FILE_BYTES) return undefined;
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}

/** `files` come from a file input with `webkitdirectory`. */
export function chosenFolder(files: readonly File[]): ProjectFolder {
  const byPath = new Map(files.map((file) => [file.webkitRelativePath.replace(/^[^/]*/, '.'), file]));
  const sources = [...byPath].filter(([path]) => SOURCE_FILE.test(path) && path.split('/').slice(1).every(isListed));
  return {
    name: files[0]?.webkitRelativePath.split('/')[0] ?? '',
    sizes: new Map(sources.map(([path, { size }]) => [path, size])),
    read: (path) => textOf(byPath.get(path)),
  };
}

/** Resolves to undefined if there is no such file. */
const fileAt = (root: FileSystemDirectoryEntry, path: string) =>
  new Promise<File | undefined>((resolve) => {
    const absent = () => resolve(undefined);
    root.getFile(path, {}, (entry) => (entry as FileSystemFileEntry).file(resolve, absent), absent);
  });

/** Rejects with LabError `bad-data` if the folder is too large to be one project. */
export async function droppedFolder(root: FileSystemDirectoryEntry): Promise<ProjectFolder> {
  const sizes = new Map<string, number>();
  const directories = [root];
  let count = 0;

  for (const directory of directories)
    for (const entry of (await listDirectory(directory)).filter(({ name }) => isListed(name))) {
      if (++count > MAX_LISTED_ENTRIES)
        throw new LabError('bad-data', `${root.name} has too many files. Drop only the folder of your project.`);

      const path = `.${entry.fullPath.slice(root.fullPath.length)}`;
      if (entry.isDirectory) directories.push(entry as FileSystemDirectoryEntry);
      else if (SOURCE_FILE.test(path)) sizes.set(path, (await fileAt(root, path))?.size ?? 0);
    }
  return { name: root.name, sizes, read: async (path) => textOf(await fileAt(root, path)) };
}

function describeRead({ name }: ProjectFolder, { imports, missing, isTruncated }: ProjectImports): string {
  const { length } = Object.keys(imports);
  if (length + missing.length === 0) return `The code imports nothing from ${name}. Paste the file with your function.`;

  const packages = missing.filter((path) => !isOwnFile(path));
  const list = (label: string, paths: readonly string[]) => {
    const names = [...paths.slice(0, MAX_NAMED_MISSING), ...(paths.length > MAX_NAMED_MISSING ? ['…'] : [])];
    return names.length > 0 ? [`${label}: ${names.join(', ')}.`] : [];
  };
  return [
    `Read ${countOf(length, 'file')} from ${name}. Nothing was uploaded.`,
    ...list(isTruncated ? 'Left out, because the code is too large' : 'Not found', missing.filter(isOwnFile)),
    ...list('Packages are not read', packages),
  ].join(' ');
}

/** Returns the imports of `source`. Of the `earlier` ones, only those that the folder lacks are kept. */
export async function importsFromFolder(
  folder: ProjectFolder,
  source: string,
  earlier: Readonly<Record<string, string>>,
  fileName?: string,
) {
  const { readProjectImports } = await withChunkRetry(() => import('../conflicts/project-folder'));
  const read = await readProjectImports(folder, source, fileName);

  const kept = Object.entries(earlier).filter(([path]) => read.missing.includes(path));
  return {
    imports: { ...Object.fromEntries(kept), ...read.imports },
    fileName: read.filePath?.split('/').at(-1) ?? fileName,
    filePath: read.filePath,
    note: describeRead(folder, read),
  };
}
