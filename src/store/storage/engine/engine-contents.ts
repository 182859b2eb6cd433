// Read-only inspection of an open engine: the entries of its logs, memtables and tables, and the result of looking up
// one key in each table. It uses its own readers and cache, so it changes no statistic and emits no event.
import { concatBytes } from '#base/bytes.ts';
import { LabError } from '#base/lab-error.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import { peekChunks } from '../disk/disk';
import { TYPE_VALUE } from '../format/constants';
import { CorruptionError, corruptionError } from '../format/corruption';
import { sequenceOf, typeOf, userKeyOf } from '../format/internal-key';
import type { TableMeta } from '../format/version-edit';
import { readLog } from '../log/log-reader';
import { decodeBatch } from '../log/write-batch';
import type { Memtable, MemtableKey } from '../memtable/memtable';
import { tablesCoveringKey } from '../persistence/levels';
import { BlockCache } from '../sstable/block-cache';
import type { BlockEntry } from '../sstable/block-reader';
import { bloomProbes } from '../sstable/bloom-filter';
import { TableReader } from '../sstable/table-reader';
import { summariseTable } from '../sstable/table-summary';
import type {
  EngineContents,
  ListedEntry,
  Listing,
  LogContents,
  TableContents,
  TableSearch,
  Unlisted,
} from '../storage-contents';
import { printableKey } from '../storage-event';
import type { WritePath } from './write-path';

/** Entries listed for each log, memtable and table. */
export const MAX_LISTED_ENTRIES = 16;
/** The most tables whose entries are listed. Tables whose range covers the queried key come first. */
export const MAX_LISTED_TABLES = 32;
/** Further pinned keys of a query are ignored. */
const MAX_PINNED_KEYS = 16;
/** An inspection stops reading once it has read this many bytes. */
export const MAX_INSPECTED_BYTES = 8 * 1024 * 1024;

export interface ContentsQuery<Value> {
  /** The key to look up in each table. Each memtable and table also lists the entries nearest to it. */
  readonly key: Uint8Array;
  /** Keys whose entries are listed wherever they lie. */
  readonly pinned?: readonly Uint8Array[] | undefined;
  /** Summarises a stored value, so that large values need not leave the node. */
  describe(key: Uint8Array, value: Uint8Array): Value;
}

interface RawEntry {
  readonly key: Uint8Array;
  readonly sequence: number;
  readonly value: Uint8Array | undefined;
}

type EngineState = Pick<WritePath, 'parts' | 'immutable'>;

/** Reads the engine's logs, memtables and tables for display. REQUIRES: no append runs until it has finished. */
export const readContents = <Value>(state: EngineState, query: ContentsQuery<Value>): Steps<EngineContents<Value>> =>
  new Inspection(state, query).contents();

class OverLimit extends Error {}

class Inspection<Value> {
  private readonly cache = new BlockCache(MAX_INSPECTED_BYTES);
  private readonly readers = new Map<number, TableReader>();
  private readonly chunks = new Map<string, readonly Uint8Array[]>();
  private readBytes = 0;

  constructor(
    private readonly path: EngineState,
    private readonly query: ContentsQuery<Value>,
  ) {}

  *contents(): Steps<EngineContents<Value>> {
    const { parts, immutable } = this.path;
    const all = parts.manifest.tables;
    const covering = tablesCoveringKey(parts.manifest.levels, this.query.key);
    const searches = new Map<TableMeta, TableSearch | Unlisted>();
    for (const meta of covering) searches.set(meta, yield* catchInspectionError(this.searchTable(meta)));
    const logs = yield* catchInspectionError(this.inspectLogs());
    const listings = new Map<TableMeta, Listing<Value> | Unlisted>();
    for (const meta of [...new Set([...covering, ...all])].slice(0, MAX_LISTED_TABLES)) {
      listings.set(meta, yield* catchInspectionError(this.listTable(meta)));
    }
    const staged = parts.tables.uncommittedTables();
    const tables = all.map(
      (meta): TableContents<Value> => ({
        ...summariseTable(meta),
        listing: listings.get(meta) ?? { unlisted: 'over-limit' },
        search: searches.get(meta),
        isDurable: !staged.includes(meta.table),
      }),
    );
    return {
      key: printableKey(this.query.key),
      memtable: { bytes: parts.memtable.bytes, listing: this.listMemtable(parts.memtable) },
      immutable: immutable && { bytes: immutable.memtable.bytes, listing: this.listMemtable(immutable.memtable) },
      logs,
      tables,
    };
  }

  private listMemtable(memtable: Memtable): Listing<Value> {
    const view = memtable.view();
    const toEntries = (keys: Iterable<MemtableKey>): RawEntry[] => {
      const taken: RawEntry[] = [];
      for (const { key, newest } of keys) if (taken.push({ key, ...newest }) > MAX_LISTED_ENTRIES) break;
      return taken;
    };
    const { entries, ...ends } = nearestEntries(
      toEntries(view.backward(this.query.key)),
      toEntries(view.forward(this.query.key)),
    );
    const listed = entries.map((entry) => this.toListedEntry(entry, this.isShadowedInMemory(entry)));
    const pinned = this.pinnedBeyond(entries).flatMap((key) => {
      const newest = memtable.get(key);
      return newest ? this.toListedEntry({ key, ...newest }, this.isShadowedInMemory({ key, ...newest })) : [];
    });
    return { ...ends, entries: listed, total: memtable.entries, pinned };
  }

  private pinnedBeyond(excerpt: readonly RawEntry[]): readonly Uint8Array[] {
    const listed = new Set(excerpt.map(({ key }) => printableKey(key)));
    return (this.query.pinned ?? []).slice(0, MAX_PINNED_KEYS).filter((key) => !listed.has(printableKey(key)));
  }

  // Lists the entries in the log files on disk. Uncommitted appends are not included.
  private *inspectLogs(): Steps<LogContents<Value>[]> {
    const { parts, immutable } = this.path;
    if (parts.log.writer.bytes + (immutable?.log.writer.bytes ?? 0) > MAX_INSPECTED_BYTES / 2) throw new OverLimit();
    const logs: LogContents<Value>[] = [];
    const newest = new Map<string, number>();
    for (const { file, nextChunk } of (yield* wait(parts.tables.session.listFiles('wal'))).toReversed()) {
      const bytes = concatBytes(yield* this.readCachedChunks('wal', file, 0, nextChunk - 1));
      logs.push({ file, bytes: bytes.length, listing: this.listLog(file, bytes, newest) });
    }
    return logs;
  }

  // Lists a log's last entries. `newest` maps each key to its highest sequence number in the logs listed so far. This
  // call updates the map, and uses it to mark overwritten entries.
  private listLog(file: number, bytes: Uint8Array, newest: Map<string, number>): Listing<Value> {
    const { records, damage } = readLog(bytes);
    if (damage !== undefined) throw corruptionError(`log ${file}`, 'log-record', damage.fault, damage.offset);
    const all = records.flatMap((record) => {
      const { sequence, entries } = decodeBatch(record, `log ${file}`);
      return entries.map((entry, i) => ({ ...entry, sequence: sequence + i }));
    });
    for (const { key, sequence } of all) {
      const name = printableKey(key);
      newest.set(name, Math.max(sequence, newest.get(name) ?? 0));
    }
    const toListed = (entry: RawEntry) =>
      this.toListedEntry(entry, newest.get(printableKey(entry.key)) !== entry.sequence);
    const last = all.slice(-MAX_LISTED_ENTRIES);
    const wanted = new Set(this.pinnedBeyond(last).map(printableKey));
    const latest = new Map(all.map((entry) => [printableKey(entry.key), entry]));
    const pinned = [...wanted].flatMap((name) => latest.get(name) ?? []).map(toListed);
    return {
      entries: last.map(toListed),
      total: all.length,
      hasEarlier: all.length > last.length,
      hasLater: false,
      pinned,
    };
  }

  private *listTable(meta: TableMeta): Steps<Listing<Value>> {
    const reader = yield* this.openReader(meta);
    const { key } = this.query;
    const before = yield* takeEntries(reader.entryBatches({ start: undefined, end: key }, 'down', {}));
    const after = yield* takeEntries(reader.entryBatches({ start: key, end: undefined }, 'up', {}));
    const { entries, hasEarlier, hasLater } = nearestEntries(before, after);
    const listed = yield* this.toTableEntries(entries, meta);
    if (!hasEarlier && !hasLater) return { entries: listed, total: listed.length, hasEarlier, hasLater };

    const pinned: RawEntry[] = [];
    for (const start of this.pinnedBeyond(entries)) {
      if (!(yield* this.tableHoldsKey(meta, start))) continue;
      const end = concatBytes([start, Uint8Array.of(0)]);
      pinned.push(...(yield* takeEntries(reader.entryBatches({ start, end }, 'up', {}))));
    }
    return {
      entries: listed,
      total: undefined,
      hasEarlier,
      hasLater,
      pinned: yield* this.toTableEntries(pinned, meta),
    };
  }

  private *toTableEntries(entries: readonly RawEntry[], meta: TableMeta): Steps<ListedEntry<Value>[]> {
    const listed: ListedEntry<Value>[] = [];
    for (const entry of entries) {
      const isRepeat = listed.at(-1)?.key === printableKey(entry.key);
      listed.push(this.toListedEntry(entry, isRepeat || (yield* this.isShadowed(entry, meta))));
    }
    return listed;
  }

  private *searchTable(meta: TableMeta): Steps<TableSearch> {
    const reader = yield* this.openReader(meta);
    const { key } = this.query;
    const { block, blocks, filter } = reader.locateBlockAndFilter(key);
    const bloom = filter && { bits: filterBitString(filter), probes: bloomProbes(filter, key) };
    const { probe } = yield* wait(reader.get(key));
    const outcome = probe.found ? 'found' : probe.bloom === 'no' ? 'filtered' : 'absent';
    return { outcome, block, blocks, bloom };
  }

  private isShadowedInMemory({ key, sequence }: RawEntry): boolean {
    const newest = this.path.parts.memtable.get(key) ?? this.path.immutable?.memtable.get(key);
    return newest !== undefined && newest.sequence > sequence;
  }

  // Whether a newer entry shadows this one. Undefined if a newer table that may hold the key is unreadable.
  private *isShadowed(entry: RawEntry, own: TableMeta): Steps<boolean | undefined> {
    if (this.isShadowedInMemory(entry)) return true;
    let isKnown = true;
    for (const meta of tablesCoveringKey(this.path.parts.manifest.levels, entry.key)) {
      if (meta === own) break;
      const found = yield* catchInspectionError(this.tableHoldsKey(meta, entry.key));
      if (found === true) return true;
      if (found !== false) isKnown = false;
    }
    return isKnown ? false : undefined;
  }

  private *tableHoldsKey(meta: TableMeta, key: Uint8Array): Steps<boolean> {
    const reader = yield* this.openReader(meta);
    return (yield* wait(reader.get(key))).probe.found;
  }

  private toListedEntry({ key, sequence, value }: RawEntry, isShadowed: boolean | undefined) {
    return { key: printableKey(key), sequence, value: value && this.query.describe(key, value), isShadowed };
  }

  private *openReader(meta: TableMeta): Steps<TableReader> {
    const known = this.readers.get(meta.table);
    if (known) return known;
    const read = this.path.parts.tables.byteReaderFor(meta, (first, last) =>
      this.readCachedChunks('sst', meta.table, first, last),
    );
    const reader = yield* TableReader.open(meta, read, this.cache);
    this.readers.set(meta.table, reader);
    return reader;
  }

  private *readCachedChunks(
    store: 'wal' | 'sst',
    file: number,
    first: number,
    last: number,
  ): Steps<readonly Uint8Array[]> {
    const name = `${store} ${file} ${first} ${last}`;
    const known = this.chunks.get(name);
    if (known) return known;
    if (this.readBytes >= MAX_INSPECTED_BYTES) throw new OverLimit();
    const chunks = yield* wait(peekChunks(this.path.parts.tables.session, store, file, first, last));
    for (const chunk of chunks) this.readBytes += chunk.length;
    this.chunks.set(name, chunks);
    return chunks;
  }
}

function* catchInspectionError<T>(steps: Steps<T>): Steps<T | Unlisted> {
  try {
    return yield* steps;
  } catch (thrown) {
    if (thrown instanceof CorruptionError) return { unlisted: 'corrupt', detail: `${thrown.where} ${thrown.detail}` };
    if (thrown instanceof OverLimit) return { unlisted: 'over-limit' };
    if (!(thrown instanceof LabError)) throw thrown;
    return { unlisted: 'unreadable', detail: thrown.message };
  }
}

// Takes up to MAX_LISTED_ENTRIES + 1 entries. The extra one shows the caller that more follow.
function* takeEntries(batches: Iterable<Steps<readonly BlockEntry[]>>): Steps<RawEntry[]> {
  const taken: RawEntry[] = [];
  for (const batch of batches) {
    for (const { key, value } of yield* batch) {
      const stored = typeOf(key) === TYPE_VALUE ? value : undefined;
      if (taken.push({ key: userKeyOf(key), sequence: sequenceOf(key), value: stored }) > MAX_LISTED_ENTRIES)
        return taken;
    }
  }
  return taken;
}

// Picks the entries to list, centred on the queried key. `before` is in descending key order.
function nearestEntries(before: readonly RawEntry[], after: readonly RawEntry[]) {
  const earlier = Math.min(before.length, Math.max(MAX_LISTED_ENTRIES / 2, MAX_LISTED_ENTRIES - after.length));
  const later = MAX_LISTED_ENTRIES - earlier;
  const entries = [...before.slice(0, earlier).reverse(), ...after.slice(0, later)];
  return { entries, hasEarlier: before.length > earlier, hasLater: after.length > later };
}

// Formats a Bloom filter as 0s and 1s. The last byte is omitted, because it holds the probe count.
const filterBitString = (filter: Uint8Array): string =>
  Array.from(filter.subarray(0, -1), (byte) => [...byte.toString(2).padStart(8, '0')].reverse().join('')).join('');
