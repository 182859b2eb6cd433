// Opens the IndexedDB database that holds one node's four stores.
import { type DBSchema, deleteDB, type IDBPDatabase, type IDBPTransaction, openDB, type StoreNames } from 'idb';
import { FILE_STORES } from '../disk/disk';

const SCRATCH = 'ringside: new log';
/**
 * How many times to force a new IndexedDB log file (see `rotateChromiumLog`). Chromium ignores an attempt that races
 * with one of its own writes (measured: 10 of 2,300, never twice in a row).
 */
const ROTATIONS = 2;
/**
 * A shared lock held by every worker that has opened a disk. If any worker holds it, `rotateChromiumLog` has already
 * run since the browser started.
 */
const ROTATED_LOCK = 'ringside: a new log has begun';

type FileChunks = { key: [file: number, chunk: number]; value: Uint8Array };

interface NodeSchema extends DBSchema {
  meta: { key: string; value: Uint8Array };
  manifest: FileChunks;
  wal: FileChunks;
  sst: FileChunks;
}

export type NodeDatabase = IDBPDatabase<NodeSchema>;
export type ReadTransaction = IDBPTransaction<NodeSchema, StoreNames<NodeSchema>[], 'readonly'>;

export interface ConnectionWatcher {
  /** An older connection is still open, so the open request keeps waiting. */
  blocked(): void;
  /** Another connection wants to upgrade or delete the database. */
  superseded(): void;
  /** The browser closed the connection. */
  lost(): void;
}

/**
 * Opens the database at the next version. The upgrade waits for all older connections and their transactions to end,
 * which fences off dead workers. REQUIRES: the node's lock is held, so that nothing else picks the same version.
 */
export async function openNextVersion(name: string, watcher: ConnectionWatcher): Promise<NodeDatabase> {
  await rotateChromiumLog();
  const known = (await indexedDB.databases()).find((database) => database.name === name);
  return openDB<NodeSchema>(name, (known?.version ?? 0) + 1, {
    upgrade(database, oldVersion) {
      if (oldVersion > 0) return;
      database.createObjectStore('meta');
      for (const store of FILE_STORES) database.createObjectStore(store);
    },
    blocked: () => watcher.blocked(),
    blocking: () => watcher.superseded(),
    terminated: () => watcher.lost(),
  });
}

let rotation: Promise<void> | undefined;

/**
 * Forces Chromium's IndexedDB backend to start a new log file, once per browser launch. A browser killed mid-write
 * leaves a partial record at the end of its log. The next launch appends after it, and the launch after that finds the
 * log corrupt and discards all of the site's databases. Deleting a database makes Chromium flush its log to a table
 * and start a new one. Does nothing outside Chromium or if the log has already been rotated. Rejects with IndexedDB's
 * errors.
 */
async function rotateChromiumLog(): Promise<void> {
  if (!('userAgentData' in navigator)) return;
  rotation ??= navigator.locks.request(SCRATCH, async () => {
    const { held = [] } = await navigator.locks.query();
    if (!held.some(({ name }) => name === ROTATED_LOCK)) {
      for (let time = 0; time < ROTATIONS; time++) {
        (await openDB(SCRATCH)).close();
        await deleteDB(SCRATCH);
      }
    }
    await holdUntilWorkerExit(ROTATED_LOCK);
  });
  rotation.catch(() => {
    rotation = undefined;
  });
  return rotation;
}

function holdUntilWorkerExit(name: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const holdLockForever = (): Promise<never> => {
      resolve();
      return new Promise(() => undefined);
    };
    navigator.locks.request(name, { mode: 'shared' }, holdLockForever).catch(reject);
  });
}
