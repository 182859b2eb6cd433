// The class state saved in this browser, so that a reloaded or reopened page can resume the class.
import { z } from 'zod';
import { readStored, writeStored } from '#laboratory/browser/local-storage.ts';
import { randomSecret } from '../../classroom/wire/random-secret';

const STORAGE_KEY = 'ringside.class';

const schema = z.object({
  version: z.literal(1),
  secret: z.string(),
  /** The join code of the room that `started` belongs to. An expired room is reopened with a new code. */
  code: z.string().optional(),
  /** The join code of the last room for which the shared cart was emptied. */
  cartOf: z.string().optional(),
  /** The `seq` of the last request started, by student number. */
  started: z.record(z.string(), z.number()),
});

/** Returns the secret of this browser's class, creating one if there is none. */
export function getOrCreateClassSecret(): string {
  const saved = readStored(STORAGE_KEY, schema) ?? { version: 1, secret: randomSecret(), started: {} };
  writeStored(STORAGE_KEY, saved);
  return saved.secret;
}

export const forgetClass = (): void => void writeStored(STORAGE_KEY, null);

/** Calls `empty` to empty the shared cart, unless that has already been done for this room. */
export async function emptyCartOncePerRoom(code: string, empty: () => Promise<void>): Promise<void> {
  const before = readStored(STORAGE_KEY, schema);
  if (before?.cartOf === code || before?.code === code) return;
  await empty();
  const saved = readStored(STORAGE_KEY, schema);
  if (saved !== undefined) writeStored(STORAGE_KEY, { ...saved, cartOf: code });
}

/** Marks a student's request as started. Returns false if any tab has already started it. */
export function claimRequest(code: string, student: number, seq: number): boolean {
  const saved = readStored(STORAGE_KEY, schema);
  const started = saved?.code === code ? saved.started : {};
  if (seq <= (started[student] ?? 0)) return false;
  if (saved !== undefined) writeStored(STORAGE_KEY, { ...saved, code, started: { ...started, [student]: seq } });
  return true;
}
