// Writes imported entries as ordinary client requests, so that they appear in the trace and the command log.
import { thrownMessage } from '#base/lab-error.ts';
import type { Lab, LabClient } from '../../lab/api/lab-api';
import type { Entry, SkippedEntry } from './data-file';

interface PutOptions {
  /** Aborting stops new requests; in-flight requests still complete. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (done: number) => void;
}

export interface PutReport {
  readonly stored: number;
  readonly rejected: readonly (SkippedEntry & { readonly key: string })[];
}

/** High enough to keep every node busy, and low enough that cancelling an import is quick. */
const CONCURRENCY = 500;

/** Runs the lab at maximum speed during the import, then restores its speed and play state. */
export async function putEntries(
  lab: Lab,
  client: string,
  entries: readonly Entry[],
  { signal, onProgress }: PutOptions = {},
): Promise<PutReport> {
  const writer = lab.client(client);
  // Each later look at the view would apply the import's own events to it, which takes a third of the time.
  const known = new Set(lab.view('versions').keys());
  const rejected: (SkippedEntry & { readonly key: string })[] = [];
  let next = 0;
  let stored = 0;
  const putRemaining = async (): Promise<void> => {
    for (let entry = entries[next++]; entry !== undefined && signal?.aborted !== true; entry = entries[next++]) {
      const reason = await putEntry(writer, entry, known.has(entry.key));
      if (reason === undefined) stored++;
      else rejected.push({ location: entry.location, key: entry.key, reason });
      onProgress?.(stored + rejected.length);
    }
  };
  await atFullSpeed(lab, () =>
    Promise.all(Array.from({ length: Math.min(CONCURRENCY, entries.length) }, putRemaining)),
  );
  return { stored, rejected };
}

/** Returns the reason if the write fails. Reads an existing key first, so that a re-import creates no siblings. */
async function putEntry(writer: LabClient, { key, values }: Entry, exists: boolean): Promise<string | undefined> {
  const [first, ...others] = values;
  try {
    if (exists) await writer.get(key);
    let result = await writer.put(key, first);
    // Siblings reveal an existing key that the trace does not list. A second put with their context replaces them.
    if (result.outcome === 'ok' && (result.siblings?.length ?? 0) > 1) result = await writer.put(key, first);
    for (const value of others) if (result.outcome === 'ok') result = await writer.put(key, value, { blind: true });
    return result.outcome === 'ok' ? undefined : (result.reason ?? result.outcome);
  } catch (thrown) {
    return thrownMessage(thrown);
  }
}

async function atFullSpeed(lab: Lab, work: () => Promise<unknown>): Promise<void> {
  const { transport, speed } = lab.status();
  if (transport === 'on-demand') {
    await work();
    return;
  }
  await lab.speed('max');
  if (transport === 'paused') await lab.play();
  try {
    await work();
  } finally {
    if (transport === 'paused') await lab.pause();
    await lab.speed(speed);
  }
}
