// Stores a student's work in IndexedDB (docs/formats.md). Browsers flush localStorage lazily, so a killed browser would
// lose the latest writes there. An embedded lab keeps its work in memory only.

import { z } from 'zod';
import { IS_EMBED } from '../browser/embedding';
import { drainObsoleteDatabase, lazyDatabase } from '../browser/lazy-database';
import { createRecordStore } from '../browser/record-store';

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

function createWorkStore<T>(store: string, schema: z.ZodType<T>, merge?: (stored: T, written: T) => T) {
  const records = createRecordStore(connect, store, schema, merge);
  const write = (key: string, record: T): Promise<void> => {
    if (!IS_EMBED) requestPersistence();
    return records.write(key, record);
  };
  return { ...records, write };
}

const attempts = createWorkStore('attempts', attemptSchema);
const solutions = createWorkStore('solutions', solutionSchema, (best, next) =>
  next.commands <= best.commands ? next : best,
);
const code = createWorkStore('code', codeSchema, (stored, change) => ({ ...stored, ...change }));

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
