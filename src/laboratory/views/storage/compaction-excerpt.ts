// Chooses the few keys with which the Storage view plays a compaction, from the real entries of its inputs and outputs.
import { groupBy } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import type { Entry } from '#simulator/trace/headlines/read-steps.ts';
import { isClientRecord } from '#simulator/trace/headlines/storage-headline.ts';
import type { StorageContents, TableView } from '#simulator/trace/views/views.ts';

export interface Compaction {
  readonly inputs: readonly TableView[];
  /** Empty until it has ended. */
  readonly outputs: readonly TableView[];
  /** When it ended, or else when it began. */
  readonly at: LabTime;
  readonly hasEnded: boolean;
}

export interface MergedEntry {
  readonly entry: Entry;
  readonly table: number;
  /** Whether an output has the entry. */
  readonly isKept: boolean;
}

export interface MergedKey {
  readonly key: string;
  /** Newest first. */
  readonly entries: readonly MergedEntry[];
}

/** Deeper levels are older. Within level 0, a higher number is newer, and within another level, keys decide. */
export const newestFirst = (tables: readonly TableView[]): readonly TableView[] =>
  tables.toSorted((a, b) => a.level - b.level || (a.level === 0 ? b.table - a.table : a.table - b.table));

/** Undefined if a table could not be listed. */
function listingsOf(tables: readonly TableView[], contents: StorageContents | undefined) {
  const listings = tables.flatMap(({ table, level, entries }) => {
    // One write can flush a memtable and compact the new table. Just before, its entries were still in memory.
    const flushed = level === 0 && contents?.immutable?.listing.total === entries ? contents?.immutable : undefined;
    const { listing } = contents?.tables.find((each) => each.table === table) ?? flushed ?? {};
    return listing !== undefined && 'entries' in listing ? { ...listing, table } : [];
  });
  return listings.length === tables.length ? listings : undefined;
}

/**
 * Returns at most `count` consecutive keys, around the first that loses an entry. `before` and `after` are inspections
 * of the engine at the same key. Returns none if they lack one of the compaction's tables.
 */
export function excerptOf(
  { inputs, outputs }: Compaction,
  before: StorageContents | undefined,
  after: StorageContents | undefined,
  count: number,
): readonly MergedKey[] {
  const read = listingsOf(inputs, before);
  const written = listingsOf(outputs, after);
  if (read === undefined || written === undefined) return [];

  // A large table is listed only in part. Beyond that part, nothing is known about a key.
  const isCovered = (key: string) =>
    [...read, ...written].every(
      ({ entries, hasEarlier, hasLater }) =>
        !(hasEarlier && key <= (entries[0]?.key ?? key)) && !(hasLater && key >= (entries.at(-1)?.key ?? key)),
    );
  const kept = new Set(written.flatMap(({ entries }) => entries.map(({ sequence }) => sequence)));
  const merged = read
    .flatMap(({ entries, table }) => entries.map((entry) => ({ entry, table, isKept: kept.has(entry.sequence) })))
    .filter(({ entry }) => isClientRecord(entry) && isCovered(entry.key))
    .sort((a, b) => b.entry.sequence - a.entry.sequence);
  const keys = [...groupBy(merged, ({ entry }) => entry.key)]
    .map(([key, entries]) => ({ key, entries }))
    .sort((a, b) => (a.key < b.key ? -1 : 1));

  const repeated = keys.findIndex(({ entries }) => entries.length > 1);
  const start = repeated < count ? 0 : Math.min(repeated - 1, keys.length - count);
  return keys.slice(start, start + count);
}
