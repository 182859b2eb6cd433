// Inputs for the merging iterator: successive sorted batches of entries from memtables or tables (leveldb
// table/two_level_iterator.cc).
import { compareBytes } from '#base/bytes.ts';
import type { Steps } from '#base/maybe-promise.ts';
import { CorruptionError } from '../format/corruption';
import { internalKey, typeOfValue } from '../format/internal-key';
import type { KeyRange } from '../format/key-range';
import type { TableMeta } from '../format/version-edit';
import type { MemtableEntry, MemtableView } from '../memtable/memtable';
import type { TableStore } from '../persistence/table-store';
import type { BlockEntry } from '../sstable/block-reader';
import type { Direction, SourceOptions } from '../sstable/table-reader';

/**
 * A lazy sequence of entry batches. Each element is the steps that load one batch, which may be empty. Callers may keep
 * entries but must not modify them.
 */
export type EntrySource = Iterator<Steps<readonly BlockEntry[]>>;

/** Entries per memtable batch: enough to amortise the cost per batch, and few enough to keep short reads cheap. */
const BATCH_ENTRIES = 64;

export function* memtableSource(view: MemtableView, range: KeyRange, direction: Direction): EntrySource {
  let batch: BlockEntry[] = [];
  const keys = direction === 'up' ? view.forward(range.start) : view.backward(range.end);
  for (const { key, newest } of keys) {
    // The iteration starts at one bound of the range, so only the other bound needs checking.
    if (direction === 'up' && range.end && compareBytes(key, range.end) >= 0) break;
    if (direction === 'down' && range.start && compareBytes(key, range.start) < 0) break;
    const versions = versionsOf(key, newest);
    batch.push(...(direction === 'up' ? versions : versions.reverse()));
    if (batch.length < BATCH_ENTRIES) continue;
    yield stepsReturningBatch(batch);
    batch = [];
  }
  yield stepsReturningBatch(batch);
}

/** Yields every version of the keys in a range. REQUIRES: the tables are in key order and do not overlap. */
export function* tablesSource(
  metas: readonly TableMeta[],
  tables: TableStore,
  range: KeyRange,
  direction: Direction,
  options: SourceOptions,
): EntrySource {
  for (const meta of direction === 'up' ? metas : metas.toReversed()) {
    let source: EntrySource | undefined;
    const openSource = function* (): Steps<readonly BlockEntry[]> {
      try {
        source = (yield* tables.openReader(meta)).entryBatches(range, direction, options);
      } catch (thrown) {
        if (!(thrown instanceof CorruptionError) || !options.onDamage) throw thrown;
        options.onDamage(thrown);
      }
      return [];
    };
    yield tagCorruptTable(meta.table, openSource());
    for (let next = source?.next(); next && !next.done; next = source?.next())
      yield tagCorruptTable(meta.table, next.value);
  }
}

function* tagCorruptTable<T>(table: number, steps: Steps<T>): Steps<T> {
  try {
    return yield* steps;
  } catch (thrown) {
    if (thrown instanceof CorruptionError) thrown.table = table;
    throw thrown;
  }
}

/** The versions of a key as table entries, newest first. */
function versionsOf(key: Uint8Array, newest: MemtableEntry): BlockEntry[] {
  const versions: BlockEntry[] = [];
  for (let entry: MemtableEntry | undefined = newest; entry; entry = entry.older) {
    const { sequence, value } = entry;
    versions.push({ key: internalKey(key, sequence, typeOfValue(value)), value: value ?? EMPTY });
  }
  return versions;
}

const EMPTY = new Uint8Array(0);

// biome-ignore lint/correctness/useYield: in-memory reads never wait for I/O
function* stepsReturningBatch(entries: readonly BlockEntry[]): Steps<readonly BlockEntry[]> {
  return entries;
}
