// What the Storage view draws: one card for each log, memtable and SSTable. Entries and Bloom bits come from inspecting
// the node's engine. Until that result is available, the cards show only totals from the trace.

import {
  type Entry,
  type FollowedRead,
  inReadOrder,
  simulateRead,
  tablesOutOfRange,
  tracedReadToSteps,
} from '#simulator/trace/headlines/read-steps.ts';
import { isClientRecord } from '#simulator/trace/headlines/storage-headline.ts';
import type {
  Listing,
  RecordSummary,
  StorageContents,
  StorageView,
  TableView,
  Unlisted,
} from '#simulator/trace/views/views.ts';
import { bytesText } from '../../format/numbers';
import { type DropReason, isDropped } from './compaction-excerpt';
import type { LoadedCompaction } from './compaction-loader';

export interface Card {
  readonly title: string;
  readonly size: string;
  /** The card's entries, or the reason why they could not be listed. Undefined if the engine was not inspected. */
  readonly listing: Listing<RecordSummary> | Unlisted | undefined;
  /** The number of entries, counting those that the listing hides. */
  readonly entries?: number | undefined;
}

export interface TableCard extends Card, Omit<TableView, 'entries'> {
  /** If the read's key is outside the table's range, the step after which the read passed the table. */
  readonly passedAfter?: number | undefined;
  /** Its part in the compaction on display. */
  readonly role?: 'input' | 'output';
  /** The start and end of the table's key range, from 0 to 1 on a key axis that all tables share. */
  readonly span: readonly [number, number];
}

export interface Level {
  readonly level: number;
  /** In the order in which a read searches them. */
  readonly tables: readonly TableCard[];
}

/** How far the compaction on display has come. */
export interface Merge {
  /** By sequence number, what has become of the entries that it has reached. */
  readonly fates: ReadonlyMap<number, 'kept' | DropReason>;
  /** The record key that it is merging. */
  readonly current: string | undefined;
  /** The record keys that lose an entry. */
  readonly losing: readonly string[];
  /** Whether it has deleted its inputs. */
  readonly isDone: boolean;
}

export interface StoragePicture {
  /** With this, `levels` has only the compaction's inputs and its outputs. */
  readonly merge?: Merge;
  /** The record keys of the user's latest requests, newest first. Their rows are chosen before others. */
  readonly pinned?: readonly string[];
  /** The record key that listings are centred on. */
  readonly focus: string | undefined;
  /** The position of the displayed read's key on the key axis that `TableCard.span` uses. */
  readonly keyAt: number | undefined;
  readonly log: Card;
  /** Undefined while the node is down. */
  readonly memtable: (Card & { readonly share: number }) | undefined;
  readonly immutable: Card | undefined;
  readonly levels: readonly Level[];
  /** Set if a lesson hides tables, so that the disk may not be empty even without `levels`. */
  readonly hasHiddenTables?: boolean;
  readonly read: FollowedRead | undefined;
  /** The inputs of the running compaction. */
  readonly compacting: readonly number[];
  /** The outputs of the last compaction. */
  readonly compacted: readonly number[];
}

/** Builds the Storage view's cards. With `showsRead`, they show the node's last read, if that is of the inspected key. */
export function buildStoragePicture(
  storage: StorageView,
  contents: StorageContents | undefined,
  showsRead: boolean,
): StoragePicture {
  const { isOpen, memtableLimitBytes, lastRead } = storage;
  const traced = lastRead?.isOutdated === false ? tracedReadToSteps(lastRead) : undefined;
  const path = showsRead && isOpen ? (contents ? simulateRead(contents, lastRead) : traced) : undefined;
  const read = path?.tookPlace ? path : undefined;

  const tables = tablesOf(storage, contents);
  const axis = keyAxis(tables, read);
  const passed = read && tablesOutOfRange(tables, read);
  const cards = tables.map(
    (table): TableCard => ({
      ...table,
      ...namesOf(table),
      listing: withPinned(table.listing),
      passedAfter: passed?.get(table.table),
      span: axis.spanOf(table),
    }),
  );

  const memtableBytes = contents?.memtable.bytes ?? storage.memtableBytes;
  const immutable = contents ? contents.immutable : storage.immutable && { ...storage.immutable, listing: undefined };
  const memtable = {
    title: 'Memtable',
    size: `${bytesText(memtableBytes)} of ${bytesText(memtableLimitBytes)}`,
    listing: withPinned(contents?.memtable.listing),
    share: Math.min(1, memtableBytes / Math.max(1, memtableLimitBytes)),
  };

  return {
    focus: contents?.key,
    keyAt: axis.keyAt,
    log: buildLogCard(storage, contents),
    memtable: isOpen ? memtable : undefined,
    immutable:
      isOpen && immutable
        ? { title: 'Immutable memtable', size: bytesText(immutable.bytes), listing: withPinned(immutable.listing) }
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

const byKey = (a: Entry, b: Entry): number => (a.key === b.key ? b.sequence - a.sequence : a.key < b.key ? -1 : 1);

/** Sorts the entries of the pinned keys in among the others. */
function withPinned(listing: Card['listing']): Card['listing'] {
  if (listing === undefined || 'unlisted' in listing || !listing.pinned?.length) return listing;
  return { ...listing, entries: [...listing.entries, ...listing.pinned].sort(byKey) };
}

/**
 * Puts a compaction's inputs and outputs in the place of the tables. Step 0 shows the inputs, each further step merges
 * one key, and the step after the last key deletes the inputs.
 */
export function withCompaction(picture: StoragePicture, compaction: LoadedCompaction, step: number): StoragePicture {
  const { inputs, outputs, keys, listed } = compaction;
  const all = keys.flatMap(({ entries }) => entries);
  const reached = keys.slice(0, step).flatMap(({ entries }) => entries);
  const isDone = step > keys.length;

  const cardOf = (table: TableView, role: 'input' | 'output'): TableCard => {
    const own =
      role === 'input'
        ? all.filter((each) => each.table === table.table)
        : reached.filter(({ fate }) => fate === table.table);
    const entries = own.map(({ entry }) => ({ ...entry, isShadowed: false }));
    const { listing } = listed.find((each) => each.table === table.table) ?? {};
    const known = listing && 'entries' in listing ? listing : undefined;
    const internal = known?.entries.filter((entry) => !isClientRecord(entry)).length ?? 0;
    const count = table.entries ?? known?.total;
    const total = role === 'output' && !isDone ? entries.length : count && count - internal;
    const rest = { total, hasEarlier: false, hasLater: total === undefined || total > entries.length };
    return { ...table, ...namesOf(table), role, entries: total, span: [0, 1], listing: { entries, ...rest } };
  };

  return {
    ...picture,
    read: undefined,
    levels: [
      {
        level: Math.min(...inputs.map(({ level }) => level)),
        tables: inReadOrder(inputs).map((each) => cardOf(each, 'input')),
      },
      { level: outputs[0]?.level ?? 1, tables: inReadOrder(outputs).map((each) => cardOf(each, 'output')) },
    ],
    merge: {
      fates: new Map(reached.map(({ entry, fate }) => [entry.sequence, typeof fate === 'number' ? 'kept' : fate])),
      current: keys[step - 1]?.key,
      losing: keys.filter(({ entries }) => entries.some(isDropped)).map(({ key }) => key),
      isDone,
    },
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

/**
 * Returns the `count` entries that a card has room for, in their own order: those of the key in question, then of the
 * user's other keys, and then the nearest. In a log, the nearest are the latest. A compaction prefers what it drops.
 */
export function chooseEntries(
  entries: readonly Entry[],
  count: number,
  { focus = '', pinned = [], merge }: StoragePicture,
  isLog: boolean,
): readonly Entry[] {
  const { current, losing = [] } = merge ?? {};
  const wanted = [current, ...pinned.filter((key) => losing.includes(key)), focus, ...pinned, ...losing];
  const rankOf = ({ key }: Entry) => (wanted.includes(key) ? wanted.indexOf(key) : wanted.length);
  const next = entries.findIndex(({ key }) => key >= focus);
  const centre = isLog || next < 0 ? entries.length : next;
  const distanceOf = (entry: Entry) => Math.abs(entries.indexOf(entry) - centre);

  const chosen = entries.toSorted((a, b) => rankOf(a) - rankOf(b) || distanceOf(a) - distanceOf(b)).slice(0, count);
  return entries.filter((entry) => chosen.includes(entry));
}

export const allListedEntries = ({ log, memtable, immutable, levels }: StoragePicture): Entry[] =>
  [log, memtable, immutable, ...levels.flatMap(({ tables }) => tables)].flatMap(entriesOf);

function tablesOf({ isOpen, tables }: StorageView, contents: StorageContents | undefined) {
  if (contents) {
    const counts = new Map(tables.map(({ table, entries }) => [table, entries]));
    const live = contents.tables.filter(({ isDurable }) => isOpen || isDurable);
    return live.map((table) => ({ ...table, entries: counts.get(table.table) }));
  }

  return inReadOrder(tables).map((table) => ({ ...table, listing: undefined }));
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
  const last = read.slice(Math.max(0, lastTruncated)).flatMap((log) => log.entries);
  const entries = [...read.flatMap(({ pinned = [] }) => pinned), ...last].sort((a, b) => a.sequence - b.sequence);
  const total = read.reduce((sum, log) => sum + (log.total ?? 0), 0);
  return { title, size, listing: { entries, total, hasEarlier: total > entries.length, hasLater: false } };
}
