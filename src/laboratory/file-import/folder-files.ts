// Recursively reads the files of a dropped folder.
import { checkFileSize } from '#simulator/interop/data/data-file.ts';
import { type DroppedItems, listDirectory } from '../browser/dropped-items';

type NamedFile = [path: string, bytes: Uint8Array];

/** Throws LabError `bad-data` if the files' total size exceeds the import limit. */
export async function readDroppedFiles(dropped: DroppedItems): Promise<NamedFile[]> {
  const files: NamedFile[] = [];
  let size = 0;
  const addFile = async (path: string, file: File): Promise<void> => {
    size += file.size;
    checkFileSize(size);
    files.push([path, new Uint8Array(await file.arrayBuffer())]);
  };
  const pending = [...dropped];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (next instanceof File) {
      await addFile(next.name, next);
      continue;
    }
    for (const entry of await listDirectory(next)) {
      if (entry.isDirectory) pending.push(entry as FileSystemDirectoryEntry);
      else await addFile(entry.fullPath.replace(/^\//, ''), await fileOf(entry as FileSystemFileEntry));
    }
  }
  return files;
}

const fileOf = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => entry.file(resolve, reject));
