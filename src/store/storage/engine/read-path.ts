// The read path (rule 35): checks the memtable, the immutable memtable, then tables newest first, using their Bloom
// filters, until one contains the key.
import { isPromise, type MaybePromise } from '#base/maybe-promise.ts';
import type { TableMeta } from '../format/version-edit';
import { tablesCoveringKey } from '../persistence/levels';
import type { TableStore } from '../persistence/table-store';
import type { TableLookup } from '../sstable/table-reader';
import { type MemtableLookup, printableKey, type StorageEvent, type TableProbe } from '../storage-event';
import type { WritePath } from './write-path';

/** A value, or a tombstone. */
interface Found {
  readonly value: Uint8Array | undefined;
}

/** The result of a get and the places that it checked. */
export class ReadResult {
  constructor(
    private readonly key: Uint8Array,
    private readonly found: Found | undefined,
    private readonly memtable: MemtableLookup,
    private readonly immutable: MemtableLookup | 'absent',
    private readonly tables: TableProbe[],
  ) {}

  get value(): Uint8Array | undefined {
    return this.found?.value;
  }

  toEvent(): Extract<StorageEvent, { kind: 'ReadServed' }> {
    const { key, memtable, immutable, tables, value } = this;
    return { kind: 'ReadServed', key: printableKey(key), memtable, immutable, tables, found: value !== undefined };
  }
}

const NO_TABLES: TableProbe[] = [];

/** Looks the key up in the memtables, synchronously. Returns undefined if the tables must be searched. */
export function readFromMemtables(
  { parts, immutable }: WritePath,
  key: Uint8Array,
  sequence?: number,
): ReadResult | undefined {
  const newest = parts.memtable.get(key, sequence);
  if (newest) return new ReadResult(key, newest, lookupOutcomeOf(newest), 'absent', NO_TABLES);
  const frozen = immutable?.memtable.get(key, sequence);
  return frozen && new ReadResult(key, frozen, 'miss', lookupOutcomeOf(frozen), NO_TABLES);
}

/**
 * Looks the key up in the SSTables. Fails with a CorruptionError if a needed block is corrupt, because falling back to
 * an older table could return a stale value. REQUIRES: no memtable contains the key.
 */
export function readFromTables(
  { parts, immutable }: WritePath,
  key: Uint8Array,
  sequence?: number,
): MaybePromise<ReadResult> {
  const probes: TableProbe[] = [];
  const found = searchTables(parts.tables, tablesCoveringKey(parts.manifest.levels, key), { key, sequence, probes });
  const toReadResult = (entry: Found | undefined): ReadResult =>
    new ReadResult(key, entry, 'miss', immutable ? 'miss' : 'absent', probes);
  return isPromise(found) ? found.then(toReadResult) : toReadResult(found);
}

interface Lookup {
  readonly key: Uint8Array;
  readonly sequence: number | undefined;
  /** The outcome for each table checked. */
  readonly probes: TableProbe[];
}

// Searches the tables in order until one contains the key. Returns a promise only if a table read is asynchronous.
function searchTables(
  tables: TableStore,
  metas: readonly TableMeta[],
  lookup: Lookup,
  first = 0,
): MaybePromise<Found | undefined> {
  const { key, sequence, probes } = lookup;
  for (let i = first; i < metas.length; i++) {
    const result = tables.lookUp(metas[i] as TableMeta, key, sequence);
    const recordLookup = ({ probe, entry }: TableLookup): Found | undefined => {
      probes.push(probe);
      return entry;
    };
    if (isPromise(result))
      return result.then((late) => recordLookup(late) ?? searchTables(tables, metas, lookup, i + 1));
    const found = recordLookup(result);
    if (found) return found;
  }
  return undefined;
}

const lookupOutcomeOf = ({ value }: Found): MemtableLookup => (value === undefined ? 'tombstone' : 'hit');
