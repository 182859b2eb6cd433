// Sample keys with values of various types, and filler data for memtables.
import type { ObservableLab, PlainValue } from '../../lab/api/lab-api';

export interface Sample {
  readonly key: string;
  readonly value: PlainValue;
}

export const SAMPLES: readonly Sample[] = [
  { key: 'user:1234:name', value: 'Alice' },
  { key: 'user:1234:age', value: 30 },
  { key: 'session:5678', value: 'active' },
  { key: 'product:4321', value: 'Widget' },
  { key: 'last_logged_in', value: '2024-08-14T10:30:00Z' },
  { key: 'hashed_key:ABC', value: "{'username':'john_doe'}" },
];

/** The largest memtable size that the UI offers to fill. Larger ones would take too long. */
export const MAX_FILLED_BYTES = 4 * 1024 * 1024;
/** Write more than the memtables hold: keys spread unevenly, and a full memtable is flushed only by a later write. */
const OVERFILL_FACTOR = 2;

/** Generates enough data to fill the memtable of each of `nodes` nodes. */
function generateFillerData({ memtableBytes, n }: ObservableLab['config'], nodes: number): readonly Sample[] {
  const bytes = (OVERFILL_FACTOR * memtableBytes * nodes) / Math.min(n, nodes);
  const size = Math.ceil(Math.min(8 * 1024, memtableBytes / 4));
  return Array.from({ length: Math.ceil(bytes / size) }, (_, i) => {
    const key = `filling:${String(i + 1).padStart(3, '0')}`;
    return { key, value: key.padEnd(size, '.') };
  });
}

/**
 * Writes the filler data. A named client remembers each key's context, so a repeated call overwrites the keys without
 * reading them first. Those reads would make the run too long for a link.
 */
export async function fillMemtables(lab: ObservableLab): Promise<void> {
  const writer = lab.client('filler');
  await Promise.all(
    generateFillerData(lab.config, lab.view('nodes').size).map(({ key, value }) => writer.put(key, value)),
  );
}
