// Statements about one node's storage engine.
import type { NodeId } from '#base/ids.ts';
import { countText } from '../../text/units';
import { type KeyName, type Named, versionsText } from './terms';

type OfNode = { readonly node: NodeId };
/** A number identifies an SSTable. */
type Place = 'memtable' | 'immutable' | number;

export const STORAGE_WORDINGS = {
  'log-appended': ({ node, versions }: OfNode & { versions: readonly Named[] }) =>
    [versionsText(versions), 'the write'].map(
      (what) => `${node} appends ${what} to its write-ahead log on disk, and keeps it in its memtable in memory.`,
    ),
  'place-searched': searchText,
  'tables-out-of-range': ({ node, key, tables }: OfNode & { key: KeyName; tables: readonly number[] }) =>
    tables.length === 1
      ? `“${key.text}” is outside the key range of SSTable ${tables[0]}, so ${node} skips that file.`
      : `“${key.text}” is outside the key ranges of ${tables.length} SSTables, so ${node} skips those files.`,
  'memtable-filling': ({ node }: OfNode) => `Large sample values are written to ${node}, to fill its memtable.`,
  'memtable-full': ({ node }: OfNode) =>
    `${node}’s full memtable becomes immutable, and a new memtable takes the writes.`,
  'memtable-flushed': ({ node, table, isFull }: OfNode & { table: number; isFull: boolean }) =>
    isFull
      ? `${node} flushes its full memtable to a sorted file on disk, SSTable ${table}.`
      : `${node} flushes its memtable to a sorted file on disk, SSTable ${table}, and discards the log.`,
  'compaction-started': (start: OfNode & { level: number; isFull: boolean; inputs: number; outputLevel: number }) =>
    `Level ${start.level} ${start.isFull ? 'has too many SSTables' : 'is too large'}, so ${start.node} starts to merge ${countText(start.inputs, 'SSTable')} into level ${start.outputLevel}.`,
  'compaction-ended': ({ node, inputs, outputs }: OfNode & { inputs: number; outputs: number }) =>
    `${node} has merged ${countText(inputs, 'SSTable')} into ${outputs}, and deleted the old ${inputs === 1 ? 'file' : 'files'}.`,
  'engine-operated': ({ node, action }: OfNode & { action: 'flush' | 'compact' }) =>
    `${node} ${action === 'flush' ? 'flushes its memtable' : 'compacts its SSTables'}.`,

  'memtable-lost': ({ node }: OfNode) =>
    `The crash erases ${node}’s memtable, which was only in memory. Its files on disk remain.`,
  'log-replayed': ({ node }: OfNode) => `${node} replays its write-ahead log from disk to rebuild its memtable.`,
  'corruption-found': ({ node, where }: OfNode & { where: string }) =>
    `${node} finds corrupt data on its disk, in ${where}.`,
};

/** `isSkipped` is set if a table's Bloom filter rules the key out. */
function searchText(search: OfNode & { key: KeyName; place: Place; isFound: boolean; isSkipped: boolean }): string {
  const { node, place, isFound, isSkipped } = search;
  const key = `“${search.key.text}”`;
  if (typeof place !== 'number') {
    const memtable = place === 'memtable' ? 'its memtable first' : 'its immutable memtable';
    return `${node} looks for ${key} in ${memtable}, and ${isFound ? 'finds it' : 'does not find it'}.`;
  }

  const filter = `The Bloom filter of SSTable ${place} says`;
  if (isSkipped) return `${filter} “absent”, so ${node} skips that file.`;
  return `${filter} “maybe”, ${isFound ? `so ${node} reads one block and finds ${key}` : `but the file lacks ${key}: a false positive`}.`;
}
