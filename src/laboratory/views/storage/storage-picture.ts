// What the Storage view draws: one card for each log, memtable and SSTable. Entries and Bloom bits come from inspecting
// the node's engine. Until that result is available, the cards show only totals from the trace.

import {
  type Entry,
  type FollowedRead,
  simulateRead,
  tracedReadToSteps,
} from '#simulator/trace/headlines/read-steps.ts';
import type {
  Listing,
  RecordSummary,
  StorageContents,
  StorageView,
  TableView,
  Unlisted,
} from '#simulator/trace/views/views.ts';
import { bytesText } from '../../format/numbers';

export interface Card {
  readonly title: string;
  readonly size: string;
  /** The card's entries, or the reason why they could not be listed. Undefined if the engine was not inspected. */
  readonly listing: Listing<RecordSummary> | Unlisted | undefined;
  /** The number of entries, counting those that the listing hides. */
  readonly entries?: number | undefined;
}

export interface TableCard extends Card, Omit<TableView, 'entries'> {
  /** Whether the table's key range includes the key of the displayed read. */
  readonly coversKey: boolean;
  /** The start and end of the table's key range, from 0 to 1 on a key axis that all tables share. */
  readonly span: readonly [number, number];
}

export interface Level {
  readonly level: number;
  /** In the order in which a read searches them. */
  readonly tables: readonly TableCard[];
}

export interface StoragePicture {
  /** The record key that listings are centred on. */
  readonly focus: string | undefined;
  /** The position of the displayed read's key on the key axis that `TableCard.span` uses. */
  readonly keyAt: number | undefined;
  readonly log: Card;
  /** Undefined while the node is down. */
  readonly memtable: (Card & { readonly share: number }) | undefined;
  readonly immutable: (Card & { readonly isFreed?: boolean; readonly share?: number }) | undefined;
  readonly levels: readonly Level[];
  /** Set if a lesson hides tables, so that the disk may not be empty even without `levels`. */
  readonly hasHiddenTables?: boolean;
  readonly read: FollowedRead | undefined;
  /** The inputs of the running compaction. */
  readonly compacting: readonly number[];
  /** The outputs of the last compaction. */
  readonly compacted: readonly number[];
}

/**
 * Builds the Storage view's cards. `follows` selects the read to show: none, the node's last real read ('traced'), or
 * the path that a read of the inspected key would take ('key').
 */
export function buildStoragePicture(
  storage: StorageView,
  contents: StorageContents | undefined,
  follows: 'nothing' | 'traced' | 'key',
): StoragePicture {
  const { isOpen, memtableLimitBytes, lastRead } = storage;
  const traced = lastRead?.isOutdated === false ? tracedReadToSteps(lastRead) : undefined;
  const path = follows !== 'nothing' && isOpen ? (contents ? simulateRead(contents, lastRead) : traced) : undefined;
  const read = follows === 'key' || path?.tookPlace ? path : undefined;

  const tables = tablesOf(storage, contents);
  const axis = keyAxis(tables, read);
  const cards = tables.map(
    (table): TableCard => ({
      ...table,
      ...namesOf(table),
      coversKey:
        'search' in table
          ? table.search !== undefined
          : read !== undefined && table.smallest <= read.key && read.key <= table.largest,
      span: axis.spanOf(table),
    }),
  );

  const memtableBytes = contents?.memtable.bytes ?? storage.memtableBytes;
  const immutable = contents ? contents.immutable : storage.immutable && { ...storage.immutable, listing: undefined };
  const memtable = {
    title: 'Memtable',
    size: `${bytesText(memtableBytes)} of ${bytesText(memtableLimitBytes)}`,
    listing: contents?.memtable.listing,
    share: Math.min(1, memtableBytes / Math.max(1, memtableLimitBytes)),
  };

  return {
    focus: contents?.key,
    keyAt: axis.keyAt,
    log: buildLogCard(storage, contents),
    memtable: isOpen ? memtable : undefined,
    immutable:
      isOpen && immutable
        ? { title: 'Immutable memtable', size: bytesText(immutable.bytes), listing: immutable.listing }
        : undefined,
    levels: [...new Set(cards.map(({ level }) => level))].map((level) => ({
      level,
      tables: cards.filter((card) => card.level === level),
    })),
    read,
    compacting: storage.merging?.inputs.map(({ table }) => table) ?? [],
    compacted: storage.lastMerge?.outputs ?? [],
  };
}

/** Returns the picture as far as a read had got after `count` of its steps. */
export const withReadSteps = (picture: StoragePicture, count: number): StoragePicture =>
  picture.read === undefined
    ? picture
    : { ...picture, read: { ...picture.read, steps: picture.read.steps.slice(0, count) } };

/** Adds the memtable that a flush has emptied. Until it `isDone`, the new table's entries are still in that memtable. */
export function withFlush(picture: StoragePicture, flushed: number, isDone: boolean): StoragePicture {
  const title = 'Full memtable';
  if (isDone) return { ...picture, immutable: { title, size: '', listing: undefined, isFreed: true } };

  const { listing } = picture.levels.flatMap(({ tables }) => tables).find(({ table }) => table === flushed) ?? {};
  const emptied = (card: TableCard) => (card.table === flushed ? { ...card, listing: undefined } : card);
  return {
    ...picture,
    immutable: { title, size: '', listing, share: 1 },
    levels: picture.levels.map(({ level, tables }) => ({ level, tables: tables.map(emptied) })),
  };
}

const namesOf = ({ table, bytes }: Pick<TableView, 'table' | 'bytes'>) => ({
  title: `SSTable ${table}`,
  size: bytesText(bytes),
});

type Bounds = Pick<TableView, 'smallest' | 'largest'>;

/** Places the tables' smallest and largest keys and the read's key evenly from 0 to 1, in key order. */
export function keyAxis(tables: readonly Bounds[], read: FollowedRead | undefined) {
  const bounds = tables.flatMap(({ smallest, largest }) => [smallest, largest]);
  const keys = [...new Set(read ? [...bounds, read.key] : bounds)].sort();
  const ranks = new Map(keys.map((key, rank) => [key, rank / Math.max(1, keys.length - 1)]));
  const spanOf = ({ smallest, largest }: Bounds) => [ranks.get(smallest) ?? 0, ranks.get(largest) ?? 1] as const;
  return { spanOf, keyAt: read && ranks.get(read.key) };
}

export const entriesOf = (card: Card | undefined): readonly Entry[] =>
  card?.listing && 'entries' in card.listing ? card.listing.entries : [];

/** A card that is listed whole counts only the entries that it lists, and so not the node's hidden records. */
export function entryCount(card: Card): number | undefined {
  const listing = card.listing && 'entries' in card.listing ? card.listing : undefined;
  if (listing !== undefined && !listing.hasEarlier && !listing.hasLater) return listing.entries.length;
  return card.entries ?? listing?.total;
}

export const allListedEntries = ({ log, memtable, immutable, levels }: StoragePicture): Entry[] =>
  [log, memtable, immutable, ...levels.flatMap(({ tables }) => tables)].flatMap(entriesOf);

function tablesOf({ isOpen, tables }: StorageView, contents: StorageContents | undefined) {
  if (contents) {
    const counts = new Map(tables.map(({ table, entries }) => [table, entries]));
    const live = contents.tables.filter(({ isDurable }) => isOpen || isDurable);
    return live.map((table) => ({ ...table, entries: counts.get(table.table) }));
  }

  const byKey = (a: TableView, b: TableView) => (a.smallest < b.smallest ? -1 : 1);
  return tables
    .toSorted((a, b) => a.level - b.level || (a.level === 0 ? b.table - a.table : byKey(a, b)))
    .map((table) => ({ ...table, listing: undefined }));
}

function buildLogCard({ logBytes, olderLogBytes }: StorageView, contents: StorageContents | undefined): Card {
  const title = 'Write-ahead log';
  const logs = contents?.logs;
  if (logs === undefined || 'unlisted' in logs) {
    return { title, size: bytesText(logBytes + olderLogBytes), listing: logs };
  }
  // Show the immutable memtable's log and the current log as one list.
  const read = logs.toReversed().map(({ listing }) => listing);
  const size = bytesText(logs.reduce((sum, { bytes }) => sum + bytes, 0));
  const lastTruncated = read.findLastIndex(({ hasEarlier }) => hasEarlier);
  const entries = read.slice(Math.max(0, lastTruncated)).flatMap((log) => log.entries);
  const total = read.reduce((sum, log) => sum + (log.total ?? 0), 0);
  return { title, size, listing: { entries, total, hasEarlier: total > entries.length, hasLater: false } };
}
