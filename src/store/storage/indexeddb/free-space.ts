// Finds out whether the browser has room for some data by writing it. The browser's own estimate of free space is of no
// use, because Chromium reports a constant.
import { deleteDB, openDB } from 'idb';
import { standaloneBytes } from '../disk/disk';
import { isQuotaError, toDiskError } from './disk-errors';

const SCRATCH = 'ringside: free space';
const STORE = 'contents';

/**
 * Resolves to whether all of `contents` fit at once, and leaves none of them stored. Each is written as one value:
 * Chromium keeps a large value in a file of its own, whereas chunks would use up its quota until its next compaction.
 * Rejects with a LabError if storage fails for another reason.
 */
export async function hasRoomFor(contents: readonly Uint8Array[]): Promise<boolean> {
  try {
    const database = await openDB(SCRATCH, 1, { upgrade: (created) => void created.createObjectStore(STORE) });
    try {
      const { store, done } = database.transaction(STORE, 'readwrite');
      await Promise.all([...contents.map((bytes, i) => store.put(standaloneBytes(bytes), i)), store.clear(), done]);
    } finally {
      database.close();
      await deleteDB(SCRATCH);
    }
    return true;
  } catch (thrown) {
    if (isQuotaError(thrown)) return false;
    throw toDiskError(thrown);
  }
}
