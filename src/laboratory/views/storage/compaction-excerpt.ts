// Chooses the few keys with which the Storage view plays a compaction, from the real entries of its inputs and outputs.
import { groupBy } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import { type Entry, isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { isClientRecord } from '#simulator/trace/headlines/storage-headline.ts';
import type { StorageContents, TableView } from '#simulator/trace/views/views.ts';

export interface Compaction {
  readonly inputs: readonly TableView[];
  readonly outputs: readonly TableView[];
  /** When it ended. */
  readonly at: LabTime;
}

/** Why a compaction drops an entry. A `repeated` one has only versions that the key's newest entry has too. */
export type DropReason = 'overwritten' | 'deleted' | 'purged' | 'repeated';

export interface MergedEntry {
  readonly entry: Entry;
  readonly table: number;
  /** The output that has the entry, or else why none has. */
  readonly fate: number | DropReason;
}

export interface MergedKey {
  readonly key: string;
  /** Newest first. */
  readonly entries: readonly MergedEntry[];
}

export interface Excerpt {
  /** In key order. */
  readonly keys: readonly MergedKey[];
  /** How many of the clients' entries were dropped. Undefined unless `keys` has them all. */
  readonly dropped: number | undefined;
}

export const isDropped = ({ fate }: Pick<MergedEntry, 'fate'>): boolean => typeof fate !== 'number';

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

function dropReason(entry: Entry, newest: Entry): DropReason {
  const isHint = entry.key.startsWith('h/');
  if (newest.value === undefined)
    return !isHint && (entry.value === undefined || isClientTombstone(entry)) ? 'purged' : 'deleted';

  const remaining = newest.value.siblings.map(({ dot }) => versionId(dot));
  if (entry.value?.siblings.every(({ dot }) => remaining.includes(versionId(dot)))) return 'repeated';
  return isClientTombstone(newest) ? 'deleted' : 'overwritten';
}

/**
 * Returns at most `count` keys: the `pinned` ones first, and then those that lose an entry. `before` and `after` are
 * inspections of the engine with those pinned keys. Returns none if they lack one of the compaction's tables.
 */
export function excerptOf(
  { inputs, outputs }: Compaction,
  before: StorageContents | undefined,
  after: StorageContents | undefined,
  count: number,
  pinned: readonly string[] = [],
): Excerpt {
  const read = listingsOf(inputs, before);
  const written = listingsOf(outputs, after);
  if (read === undefined || written === undefined) return { keys: [], dropped: undefined };

  // A large table is listed only in part. Beyond that part, nothing is known about a key.
  const isCovered = (key: string) =>
    pinned.includes(key) ||
    [...read, ...written].every(
      ({ entries, hasEarlier, hasLater }) =>
        !(hasEarlier && key <= (entries[0]?.key ?? key)) && !(hasLater && key >= (entries.at(-1)?.key ?? key)),
    );
  const entriesIn = (listings: typeof read) =>
    listings.flatMap(({ entries, pinned = [], table }) => [...entries, ...pinned].map((entry) => ({ entry, table })));
  const kept = new Map(entriesIn(written).map(({ entry, table }) => [entry.sequence, table]));
  const merged = entriesIn(read)
    .filter(({ entry }) => isClientRecord(entry) && isCovered(entry.key))
    .sort((a, b) => b.entry.sequence - a.entry.sequence);

  const all = [...groupBy(merged, ({ entry }) => entry.key)].map(([key, entries]): MergedKey => {
    const fateOf = (entry: Entry) => kept.get(entry.sequence) ?? dropReason(entry, entries[0]?.entry ?? entry);
    return { key, entries: entries.map((each) => ({ ...each, fate: fateOf(each.entry) })) };
  });
  const byKey = (a: MergedKey, b: MergedKey) => (a.key < b.key ? -1 : 1);
  const rankOf = ({ key, entries }: MergedKey) => 2 * Number(pinned.includes(key)) + Number(entries.some(isDropped));
  const keys = all
    .toSorted((a, b) => rankOf(b) - rankOf(a) || byKey(a, b))
    .slice(0, count)
    .sort(byKey);

  const droppedIn = (some: readonly MergedKey[]) => some.flatMap(({ entries }) => entries.filter(isDropped)).length;
  const isWhole = [...read, ...written].every(({ hasEarlier, hasLater }) => !hasEarlier && !hasLater);
  return { keys, dropped: isWhole && droppedIn(keys) === droppedIn(all) ? droppedIn(all) : undefined };
}
