// Validated records in IndexedDB. An embed keeps them in memory only.
import type { IDBPDatabase } from 'idb';
import type { z } from 'zod';
import { IS_EMBED } from './embedding';
import { setUnsaved } from './unsaved-work';

/**
 * Wraps one IndexedDB object store. Blocked storage reads as empty, and damaged records are skipped. A failed write
 * rejects, but its record stays in memory until the page closes, so that a submission still includes it. A write
 * replaces the stored record unless `merge` is given.
 */
export function createRecordStore<T>(
  connect: () => Promise<IDBPDatabase>,
  store: string,
  schema: z.ZodType<T>,
  merge?: (stored: T, written: T) => T,
) {
  const unsaved = new Map<string, T>();
  const mergeWithStored = (stored: T | undefined, written: T): T =>
    stored === undefined || merge === undefined ? written : merge(stored, written);
  const load = async (key?: string): Promise<readonly T[]> => {
    if (IS_EMBED) return [];
    const records = await connect()
      .then((database) => database.getAll(store, key))
      .catch(() => []);
    return records.map((record) => schema.safeParse(record).data).filter((record) => record !== undefined);
  };

  /** Reads and replaces a record in one transaction, so that no other tab can write in between. */
  async function update(key: string, change: (stored: T | undefined) => T, readsStored = true): Promise<T> {
    const transaction = (await connect()).transaction(store, 'readwrite', { durability: 'strict' });
    const put = async (): Promise<T> => {
      const record = change(readsStored ? schema.safeParse(await transaction.store.get(key)).data : undefined);
      const request = transaction.store.put(record, key);
      transaction.commit(); // completes even if the page unloads now
      await request;
      return record;
    };
    const [record] = await Promise.all([put(), transaction.done]);
    return record;
  }

  return {
    update,
    isUnsaved: (key: string): boolean => unsaved.has(key),
    readAll: async (): Promise<readonly T[]> => [...(await load()), ...unsaved.values()],
    async read(key: string): Promise<T | undefined> {
      const before = unsaved.get(key); // a pending write may commit and clear this entry during the load
      const [stored] = await load(key);
      const written = unsaved.get(key) ?? before;
      return written === undefined ? stored : mergeWithStored(stored, written);
    },
    async write(key: string, record: T): Promise<void> {
      const written = mergeWithStored(unsaved.get(key), record);
      unsaved.set(key, written);
      if (IS_EMBED) return;

      try {
        await update(key, (stored) => mergeWithStored(stored, written), merge !== undefined);
      } catch (thrown) {
        setUnsaved(`${store}/${key}`, true);
        throw thrown;
      }
      setUnsaved(`${store}/${key}`, false);
      if (unsaved.get(key) === written) unsaved.delete(key);
    },
  };
}
