// The Storage view's explanations: of its headline, and of each step of a read.

import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import type { Entry, ReadStep } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord, rangeText } from '#simulator/trace/headlines/record-text.ts';
import type { StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { DropReason } from './compaction-excerpt';
import { type EngineLayout, filterOf, type PlacedCard } from './storage-layout';
import { entriesOf, type StoragePicture, type TableCard } from './storage-picture';

const READ_ORDER = 'A read checks memory first, then SSTables from newest to oldest.';
const WRITE_PATH = 'Each write goes to the write-ahead log and the memtable. A full memtable is flushed to an SSTable.';

export const EXPLANATIONS: Partial<Readonly<Record<StorageHeadline['kind'], string>>> = {
  found: READ_ORDER,
  'not-found': READ_ORDER,
  down: 'The write-ahead log is replayed on startup to rebuild the memtable.',
  empty: WRITE_PATH,
  contents: WRITE_PATH,
  purged: 'This local marker hides the key’s older entries. The next full compaction drops them, and the marker too.',
  flushed: 'SSTables are sorted by record type, then key, and never modified.',
  compacted: 'Compaction keeps each key’s newest entry, unless that is a tombstone with nothing left to hide.',
};

/** Returns display text for one step of a read: the outcome, and the reason for it. */
export function readStepText({ place, outcome, block, cache }: ReadStep): readonly [string, string] {
  const name = block === undefined ? 'the block' : `block ${block}`;
  const read = `${name} ${cache === undefined ? 'is read' : cache === 'hit' ? 'from the cache' : 'read from disk'}`;
  const match = 'Bloom filter match';
  switch (outcome) {
    case 'miss':
      return ['Not here', typeof place === 'number' ? `no Bloom filter; ${read}` : ''];
    case 'filtered':
      return ['Skipped', 'ruled out by the Bloom filter'];
    case 'false-positive':
      return ['False positive', `${match}, but ${name} lacks the key`];
    case 'found':
      return ['Found', typeof place === 'number' ? `${match}; ${read}` : ''];
    case 'corrupt':
      return ['Failed', 'the block is corrupt'];
    case 'over-limit':
      return ['Unknown', 'too much data to inspect'];
    case 'unreadable':
      return ['Unknown', 'the disk cannot be read'];
  }
}

/** Says briefly what a read did in a table, and why. */
export function verdictText(step: ReadStep): readonly [string, string] {
  const [outcome, reason] = readStepText(step);
  switch (step.outcome) {
    case 'filtered':
      return [outcome, 'its Bloom filter says “absent”'];
    case 'found':
    case 'miss':
      return [outcome, step.cache === 'hit' ? 'one block, from the cache' : 'one block read'];
    case 'false-positive':
      return [outcome, 'one block read in vain'];
    default:
      return [outcome, reason];
  }
}

/** Each list has the longest wording first. */
export const DROP_NOTES: Readonly<Record<DropReason, readonly string[]>> = {
  overwritten: ['overwritten: dropped', 'overwritten', 'dropped'],
  deleted: ['deleted: dropped', 'deleted', 'dropped'],
  purged: ['nothing left to hide: dropped', 'purged: dropped', 'dropped'],
  repeated: ['also in the newer entry: dropped', 'repeated: dropped', 'dropped'],
};

const DAY_MS = 86_400_000;

/** Rounds up, so that a tombstone of ten days does not count down while the user watches. */
export function waitText(ms: number): string {
  if (ms > DAY_MS) return countOf(Math.ceil(ms / DAY_MS), 'day');
  if (ms > 7_200_000) return `${Math.ceil(ms / 3_600_000)} h`;
  return ms > 120_000 ? `${Math.ceil(ms / 60_000)} min` : `${Math.ceil(ms / 1000)} s`;
}

/** Says why a client's tombstone stays, and for how long. `leftMs` is what remains of its grace period. */
export function tombstoneNotes(leftMs: number, reap: Settings['tombstoneReap']): readonly string[] {
  if (leftMs <= 0)
    return reap === 'confirmed'
      ? [
          'grace period over: kept until every replica confirms the delete',
          'kept until all replicas confirm',
          'overdue',
        ]
      : ['grace period over: about to be purged', 'overdue'];

  const wait = waitText(leftMs);
  const reason = 'in case a replica missed the delete';
  return [
    `grace period: kept ${wait} more, ${reason}`,
    `kept ${wait} more, ${reason}`,
    `kept ${wait} for other replicas`,
    `grace period: ${wait}`,
    `kept ${wait}`,
    wait,
  ];
}

/** Returns what remains of the grace period of a client's tombstone at the lab time `at`. */
export function graceLeftMs({ key, value }: Entry, { versions }: ClusterView, at: number, graceMs: number): number {
  const history = versions.get(clientKeyOfRecord(key) ?? '');
  const times = value?.siblings.map(({ dot }) => history?.versions.get(versionId(dot))?.mintedAt ?? at) ?? [];
  return graceMs - Math.max(0, at - Math.max(0, ...times)) / 1000;
}

/** Names a table's first and last client key. The node's own records sort around them, so either may be unknown. */
export function keyRangeText(table: TableCard): string {
  const { smallest, largest, listing } = table;
  const isClientKey = (key: string) => clientKeyOfRecord(key) !== undefined;
  const { hasEarlier = true, hasLater = true } = listing && 'entries' in listing ? listing : {};
  const listed = entriesOf(table).map(({ key }) => key);
  const first = [smallest, ...(hasEarlier ? [] : listed)].find(isClientKey);
  const last = [...(hasLater ? [] : listed), largest].findLast(isClientKey);

  const ends = rangeText(first ?? smallest, last ?? largest);
  const [from, to] = ends.map((end) => shortKey(end, ends, 18).text);
  if (first !== undefined) return last === undefined ? `keys from ${from}` : `keys ${from} … ${to}`;
  if (last !== undefined) return `keys up to ${to}`;
  return hasEarlier || hasLater ? '' : 'no client’s keys';
}

/** The picture's summary for screen readers: which of its cards stand in memory, and which on the disk. */
export function describeEngine(node: string, { levels }: StoragePicture, { cards }: EngineLayout): string {
  const isDrawn = (place: PlacedCard['place']) => cards.some((card) => card.place === place);
  const tables = levels.flatMap((level) => level.tables);
  const filters = tables.filter(({ table }) => isDrawn(filterOf(table))).length;
  const files = tables.filter(({ table }) => isDrawn(table));
  const newest = levels.find(({ level }) => level === 0)?.tables[0];
  const nameOf = (file: TableCard) => {
    if (file.role === 'output') return `New ${file.title}`;
    return file === newest && files.length > 1 ? `${file.title} (newest)` : file.title;
  };

  const zones = {
    'In memory, lost in a crash': [
      isDrawn('memtable') && 'the memtable',
      isDrawn('immutable') && 'a full memtable',
      filters > 0 && countOf(filters, 'Bloom filter'),
    ],
    'On disk': [isDrawn('log') && 'the write-ahead log', ...files.map(nameOf)],
  };
  const sentences = Object.entries(zones).flatMap(([zone, parts]) => {
    const drawn = parts.filter((part) => part !== false);
    return drawn.length === 0 ? [] : `${zone}: ${joinWithAnd(drawn)}.`;
  });
  return [`The storage of ${node}.`, ...sentences].join(' ');
}
