// Stores a student's work in IndexedDB (docs/formats.md). Browsers flush localStorage lazily, so a killed browser would
// lose the latest writes there. An embedded lab keeps its work in memory only.

import { z } from 'zod';
import { IS_EMBED } from '../browser/embedding';
import { drainObsoleteDatabase, lazyDatabase } from '../browser/lazy-database';

const connect = lazyDatabase('ringside-exercises', 2, ['attempts', 'solutions', 'code']);

/** `exercise` is the text of a result file. The other fields have defaults, because earlier releases omitted them. */
export const attemptSchema = z.object({
  exercise: z.string(),
  hints: z.int().min(0).default(0),
  savedAtMs: z.number().default(0),
});
const solutionSchema = z.object({ name: z.string(), commands: z.int().min(0), result: z.string() });
/** `solution` is the last source code that passed the exercise, and `hints` is the number of hints shown. */
const codeSchema = z.object({ source: z.string(), solution: z.string(), hints: z.int().min(0) }).partial();

export type StoredAttempt = z.output<typeof attemptSchema>;
type StoredSolution = z.output<typeof solutionSchema>;
export interface StoredCode {
  readonly source: string;
  readonly solution?: string | undefined;
  readonly hints: number;
}

let hasRequestedPersistence = false;

/** Asks the browser, once per page, not to evict this site's storage. It may refuse, so the page still warns. */
export function requestPersistence(): void {
  if (hasRequestedPersistence) return;
  hasRequestedPersistence = true;
  void navigator.storage?.persist?.().catch(() => undefined);
}

/**
 * Wraps one IndexedDB object store. Blocked storage reads as empty, and damaged records are skipped. A failed write
 * rejects, but its record stays in memory until the page closes, so that a submission still includes it. A write
 * replaces the stored record unless `merge` is given.
 */
function createRecordStore<T>(store: string, schema: z.ZodType<T>, merge?: (stored: T, written: T) => T) {
  const unsaved = new Map<string, T>();
  const mergeWithStored = (stored: T | undefined, written: T): T =>
    stored === undefined || merge === undefined ? written : merge(stored, written);
  const load = async (key?: string): Promise<readonly T[]> => {
    if (IS_EMBED) return [];
    const records = await connect()
      .then((database) => database.getAll(store, key))
      .catch(() => []);
    return records.flatMap((record) => schema.safeParse(record).data ?? []);
  };
  return {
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
      requestPersistence();
      const transaction = (await connect()).transaction(store, 'readwrite', { durability: 'strict' });
      const put = async (): Promise<void> => {
        const stored = merge && schema.safeParse(await transaction.store.get(key)).data;
        const request = transaction.store.put(mergeWithStored(stored, written), key);
        transaction.commit(); // completes even if the page unloads now
        await request;
      };
      await Promise.all([put(), transaction.done]);
      if (unsaved.get(key) === written) unsaved.delete(key);
    },
  };
}

const attempts = createRecordStore('attempts', attemptSchema);
const solutions = createRecordStore('solutions', solutionSchema, (best, next) =>
  next.commands <= best.commands ? next : best,
);
const code = createRecordStore('code', codeSchema, (stored, change) => ({ ...stored, ...change }));

export const readAttempt = attempts.read;
export const writeAttempt = attempts.write;

/** Returns the saved solution of the task whose URL is `link`, or of every task if `link` is omitted. */
export async function readSolutions(link?: string): Promise<readonly StoredSolution[]> {
  if (link === undefined) return solutions.readAll();
  const best = await solutions.read(link);
  return best === undefined ? [] : [best];
}

/** Saves a solution, unless the stored one has fewer commands. */
export const writeSolution = solutions.write;

let migration: Promise<void> | undefined;

/** Migrates saved code from `ringside-code`, the database of version 1. The next page load retries a failure. */
function migrateCode(): Promise<void> {
  migration ??= drainObsoleteDatabase('ringside-code', 'code', async (name, record) => {
    const old = codeSchema.safeParse(record).data;
    if (old !== undefined) await code.write(name, { ...old, ...(await code.read(name)) });
  }).catch(() => undefined); // the records stay in the old database and remain readable from memory
  return migration;
}

export async function readSavedCode(name: string): Promise<StoredCode | undefined> {
  await migrateCode();
  const stored = await code.read(name);
  return stored && { source: stored.source ?? '', solution: stored.solution, hints: stored.hints ?? 0 };
}

/** Changes only the given fields, so that typing in one tab keeps a solution saved by another. */
export const updateSavedCode = (name: string, change: Partial<StoredCode>): Promise<void> => code.write(name, change);

export const isCodeUnsaved = code.isUnsaved;
