// Files and folders dropped on the page.

export type DroppedItems = readonly (File | FileSystemDirectoryEntry)[];

/** Call this synchronously in the drop handler: the browser invalidates `data` after the event. */
export const getDroppedItems = (data: DataTransfer): DroppedItems =>
  [...data.items].flatMap((item) => {
    const entry = item.webkitGetAsEntry?.();
    return entry?.isDirectory === true ? (entry as FileSystemDirectoryEntry) : (item.getAsFile() ?? []);
  });
