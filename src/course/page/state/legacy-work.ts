// Reads the database in which earlier releases keep a student's work. It can hold the only copy, so it stays in place.
import { z } from 'zod';
import { drainObsoleteDatabase, lazyDatabase } from '#laboratory/browser/lazy-database.ts';
import { createRecordStore } from '#laboratory/browser/record-store.ts';

const connect = lazyDatabase('ringside-exercises', 2, ['attempts', 'solutions', 'code']);

/** `exercise` is the text of a result file. The other fields have defaults, because the first releases omitted them. */
export const attemptSchema = z.object({
  exercise: z.string(),
  hints: z.int().min(0).default(0),
  savedAtMs: z.number().default(0),
});
export const solutionSchema = z.object({ name: z.string(), commands: z.int().min(0), result: z.string() });
const codeSchema = z.object({ source: z.string(), solution: z.string(), hints: z.int().min(0) }).partial();
type LegacyCode = z.output<typeof codeSchema>;

export const legacyAttempts = createRecordStore(connect, 'attempts', attemptSchema);
export const legacySolutions = createRecordStore(connect, 'solutions', solutionSchema);
const code = createRecordStore(connect, 'code', codeSchema);

/** The records of the still older database `ringside-code`, in case they cannot be moved. */
const oldestCode = new Map<string, LegacyCode | undefined>();
let migration: Promise<void> | undefined;

export async function readLegacyCode(name: string): Promise<LegacyCode | undefined> {
  migration ??= drainObsoleteDatabase('ringside-code', 'code', async (key, record) => {
    oldestCode.set(key, codeSchema.parse(record)); // a damaged record keeps its database
    await code.update(key, (stored) => ({ ...oldestCode.get(key), ...stored }));
  }).catch(() => undefined); // the next page load tries again

  await migration;
  return (await code.read(name)) ?? oldestCode.get(name);
}
