// Files and folders dropped on the page.

export type DroppedItems = readonly (File | FileSystemDirectoryEntry)[];

/** Call this synchronously in the drop handler: the browser invalidates `data` after the event. */
export const getDroppedItems = (data: DataTransfer): DroppedItems =>
  [...data.items].flatMap((item) => {
    const entry = item.webkitGetAsEntry?.();
    return entry?.isDirectory === true ? (entry as FileSystemDirectoryEntry) : (item.getAsFile() ?? []);
  });

/** `readEntries` returns batches of up to 100 and ends with an empty batch. */
export async function listDirectory(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (more.length === 0) return all;
    all.push(...more);
  }
}
