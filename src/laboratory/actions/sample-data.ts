// Sample keys with values of various types, and the writes that fill a node's memtables.
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { ObservableLab, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { FILL_CLIENT, SMALL_PRINT } from '#simulator/trace/story/sample-writes.ts';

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
/** The values are so large that a memtable, and so an SSTable, has few enough entries to draw them all. */
const ENTRIES_PER_MEMTABLE = 3;
const MAX_VALUE_BYTES = 96 * 1024;
/** With this many keys for each entry of a memtable, some keys are in two SSTables. */
const KEYS_PER_ENTRY = 2.7;
const MAX_MEMTABLES = 40;
const MAX_TRIED_KEYS = 100_000;

/** Returns `count` keys of which `node` is a replica. Their names cannot be mistaken for the user's own data. */
function fillKeysOn(lab: ObservableLab, node: NodeId, count: number): readonly string[] {
  const { changes } = lab.view('ring');
  const keys: string[] = [];
  for (let i = 0; keys.length < count && i < MAX_TRIED_KEYS; i++) {
    const key = `fill${i + 1}`;
    if (preferenceListOf(lab.config, key, changes).includes(node)) keys.push(key);
  }
  return keys;
}

export type StorageGoal = 'flush' | 'compaction';

/**
 * Writes prices, one at a time, until the node has ended its next flush or compaction. A named client remembers each
 * key's context, so a repeated key is overwritten without a read.
 */
export async function writeUntil(lab: ObservableLab, node: NodeId, goal: StorageGoal): Promise<void> {
  const { memtableBytes } = lab.config;
  const size = Math.min(MAX_VALUE_BYTES, Math.ceil(memtableBytes / ENTRIES_PER_MEMTABLE));
  const entries = Math.ceil(memtableBytes / size);
  const keys = fillKeysOn(lab, node, Math.round(KEYS_PER_ENTRY * entries));
  const lastAt = () => lab.view('storage').get(node)?.[goal === 'flush' ? 'lastFlush' : 'lastMerge']?.at;
  const before = lastAt();

  // A second press continues where the first one ended.
  const first = keys.reduce((sum, key) => sum + (lab.view('versions').get(key)?.seen ?? 0), 0);
  const writer = lab.client(FILL_CLIENT);
  for (let i = first; lastAt() === before; i++) {
    const key = keys[i % keys.length];
    if (key === undefined || i - first === MAX_MEMTABLES * entries)
      throw new LabError('not-written', `${node} stores too few of the writes for a ${goal}. Choose another node.`);

    // Spaces fill the value, because they keep a run's link short.
    const offer = `${10 + ((7 * i) % 89)} €, ${SMALL_PRINT}`.padEnd(size);
    await withoutPlayback(lab, writer.put(key, offer, { via: node, w: 1 }));
  }
}

/** Runs the clock at full speed until `work` ends, because the set-up is not worth watching. */
export async function withoutPlayback<T>(lab: ObservableLab, work: Promise<T>): Promise<T> {
  let isDone = false;
  const settled = Promise.allSettled([work]).then(() => {
    isDone = true;
  });
  while (!isDone) await Promise.race([settled, lab.runFor(lab.config.replicaTimeoutMs)]);
  return work;
}
