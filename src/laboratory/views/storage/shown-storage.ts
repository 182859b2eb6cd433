// Removes the parts that a lesson hides from the storage picture. The cards and their spoken texts use the result. The
// layout leaves out the cards that the picture always has, such as the log.

import type { Entry, FollowedRead } from '#simulator/trace/headlines/read-steps.ts';
import { isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord } from '#simulator/trace/headlines/record-text.ts';
import { isClientRecord } from '#simulator/trace/headlines/storage-headline.ts';
import type { DiagramPart } from '../../guidance/parts';
import { type Card, keyAxis, type StoragePicture, type TableCard } from './storage-picture';

type Shows = (part: DiagramPart) => boolean;

export function withoutHiddenParts(picture: StoragePicture, hidden: readonly DiagramPart[]): StoragePicture {
  const { log, memtable, immutable, levels, focus } = picture;
  const shows: Shows = (part) => !hidden.includes(part);
  const shownCard = <Kind extends Card>(card: Kind) => withoutHiddenEntries(card, focus, shows);

  const steps = picture.read?.steps ?? [];
  const searched = shows('read') ? steps.flatMap(({ place }) => (typeof place === 'number' ? place : [])) : [];
  const isShown = ({ table, level }: TableCard) =>
    shows('table') &&
    shows(`level:${level}`) &&
    (shows('false-positive') || !steps.some(({ place, outcome }) => place === table && outcome === 'false-positive')) &&
    (shows('unsearched') || searched.length === 0 || searched.includes(table)); // without a read, all would go
  const shown = levels.map(({ level, tables }) => ({ level, tables: tables.filter(isShown).map(shownCard) }));
  const all = shown.flatMap(({ tables }) => tables);

  const read = shows('read') ? picture.read && shownRead(picture.read, all, shows) : undefined;
  const axis = keyAxis(all, read);
  // Without their files' numbers, the tables count from 1, by age.
  const placed = (card: TableCard): TableCard => ({
    ...card,
    ...(!shows('numbers') && { title: `SSTable ${all.filter(({ table }) => table <= card.table).length}` }),
    span: axis.spanOf(card),
  });
  // The figure counts hidden records, such as those that each restart writes, and so would not match the entries.
  const sizeOf = ({ size }: Card) => (shows('metadata') || shows('numbers') ? size : '');

  return {
    ...picture,
    read,
    keyAt: axis.keyAt,
    log: shownCard(log),
    // The write that fills a memtable may exceed its limit.
    memtable: memtable && shownCard({ ...memtable, size: memtable.share < 1 ? sizeOf(memtable) : 'full' }),
    immutable: immutable && shownCard(immutable),
    levels: shown
      .map(({ level, tables }) => ({ level, tables: tables.map(placed) }))
      .filter(({ tables }) => tables.length > 0),
    hasHiddenTables: all.length < levels.flatMap(({ tables }) => tables).length,
  };
}

function shownRead(read: FollowedRead, tables: readonly TableCard[], shows: Shows): FollowedRead {
  const steps = read.steps.filter(
    ({ place }) => typeof place !== 'number' || tables.some(({ table }) => table === place),
  );
  return { ...read, steps: shows('numbers') ? steps : steps.map(({ block: _, ...step }) => step) };
}

function withoutHiddenEntries<Kind extends Card>(card: Kind, focus: string | undefined, shows: Shows): Kind {
  const { listing } = card;
  if (listing === undefined || !('entries' in listing)) return card;

  const isShown = (entry: Entry) =>
    (shows('key') || entry.key !== focus) &&
    (shows('tombstone') || (entry.value !== undefined && !isClientTombstone(entry)));
  const all = listing.entries
    .filter(isShown)
    .map((entry) => (shows('shadowed') ? entry : { ...entry, isShadowed: false }));
  const totalWith = ({ length }: readonly Entry[]) => listing.total && listing.total - listing.entries.length + length;
  if (shows('metadata')) return { ...card, listing: { ...listing, entries: all, total: totalWith(all) } };

  // Hints sort after all keys, so among them they would look out of order. A compaction's captions name them.
  const keys = all.filter(({ key }) => clientKeyOfRecord(key) !== undefined);
  const entries = 'largest' in card && !('role' in card) && keys.length > 0 ? keys : all.filter(isClientRecord);
  const total = totalWith(entries);
  const largest = 'largest' in card && !listing.hasLater && entries.at(-1)?.key;
  return {
    entries: listing.total,
    ...card,
    ...(total === 0 && { size: '', share: 0 }),
    ...(largest && { largest }),
    listing: { ...listing, entries, total },
  };
}
