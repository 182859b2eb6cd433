// Validated records in IndexedDB. An embed reads none.
import type { IDBPDatabase } from 'idb';
import type { z } from 'zod';
import { IS_EMBED } from './embedding';

/** Wraps one IndexedDB object store. Blocked storage reads as empty, and damaged records are skipped. */
export function createRecordStore<T>(connect: () => Promise<IDBPDatabase>, store: string, schema: z.ZodType<T>) {
  const load = async (key?: string): Promise<readonly T[]> => {
    if (IS_EMBED) return [];
    const records = await connect()
      .then((database) => database.getAll(store, key))
      .catch(() => []);
    return records.map((record) => schema.safeParse(record).data).filter((record) => record !== undefined);
  };

  /** Reads and replaces a record in one transaction. Rejects if the record is damaged, and leaves it as it is. */
  async function update(key: string, change: (stored: T | undefined) => T): Promise<T> {
    const transaction = (await connect()).transaction(store, 'readwrite', { durability: 'strict' });
    const put = async (): Promise<T> => {
      const record = change(schema.optional().parse(await transaction.store.get(key)));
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
    readAll: (): Promise<readonly T[]> => load(),
    read: async (key: string): Promise<T | undefined> => (await load(key))[0],
  };
}
