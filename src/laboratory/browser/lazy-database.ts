// An IndexedDB connection that opens on first use and reopens after it is lost.
import { deleteDB, type IDBPDatabase, openDB } from 'idb';

/** Returns a function that connects to the database. A version upgrade creates any missing object stores. */
export function lazyDatabase(name: string, version: number, stores: readonly string[]): () => Promise<IDBPDatabase> {
  let connection: Promise<IDBPDatabase> | undefined;
  const forgetConnection = (): void => {
    connection = undefined;
  };
  return async () => {
    connection ??= openDB(name, version, {
      upgrade(database) {
        for (const store of stores) if (!database.objectStoreNames.contains(store)) database.createObjectStore(store);
      },
      blocking() {
        void connection?.then((database) => database.close());
        forgetConnection();
      },
      terminated: forgetConnection,
    });
    try {
      return await connection;
    } catch (thrown) {
      forgetConnection();
      throw thrown;
    }
  };
}

/** Passes every record of an obsolete database to `keep`, and deletes the database once all calls have resolved. */
export async function drainObsoleteDatabase(
  name: string,
  store: string,
  keep: (key: string, record: unknown) => Promise<void>,
): Promise<void> {
  const database = await openDB(name); // creates an empty database if it does not exist
  try {
    const keys = database.objectStoreNames.contains(store) ? await database.getAllKeys(store) : [];
    const records = await Promise.all(keys.map((key) => database.get(store, key)));
    await Promise.all(keys.map((key, i) => keep(String(key), records[i])));
  } finally {
    database.close();
  }
  await deleteDB(name);
}

export interface StoredRecord {
  readonly key: IDBValidKey;
  readonly stored: unknown;
}

/** Returns the records of each object store, whatever the database's version. */
export async function readDatabase(name: string): Promise<Record<string, readonly StoredRecord[]>> {
  const database = await openDB(name);
  try {
    const stores = [...database.objectStoreNames].map(async (storeName) => {
      const { store } = database.transaction(storeName);
      const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()]);
      return [storeName, keys.map((key, i) => ({ key, stored: values[i] }))] as const;
    });
    return Object.fromEntries(await Promise.all(stores));
  } finally {
    database.close();
  }
}
