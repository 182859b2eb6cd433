// The Storage view's headline: the get, put, purge, flush, compaction or replay that a node's engine did last.

import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { shortKey } from '../text/short-value';
import type { ClusterView, StorageContents, StorageView } from '../views/views';
import { type Entry, type FollowedRead, isClientTombstone, type ReadStep } from './read-steps';
import { clientKeyOfRecord, hintOfRecord, recordKeyLabel } from './record-text';

interface ReadCost {
  /** The key as it is shown. */
  readonly name: string;
  /** The data blocks that the read searched, and how many of them came from the block cache. */
  readonly blocks: number;
  readonly cached: number;
}

export type StorageHeadline = { readonly node: NodeId } & (
  | { readonly kind: 'empty' | 'unknown' | 'imported' | 'replayed' }
  | { readonly kind: 'down'; readonly isEmpty: boolean }
  | ({ readonly kind: 'found'; readonly place: ReadStep['place']; readonly isDeleted: boolean } & ReadCost)
  | ({ readonly kind: 'not-found'; readonly falsePositives: number } & ReadCost)
  | { readonly kind: 'put' | 'purged'; readonly name: string; readonly entry: Entry }
  | { readonly kind: 'flushed'; readonly table: number }
  | { readonly kind: 'compacting'; readonly inputs: number; readonly level: number }
  /** `dropped` counts clients' entries. The trace cannot tell them from metadata, so only the inputs' listings give it. */
  | {
      readonly kind: 'compacted';
      readonly inputs: number;
      readonly level: number;
      readonly dropped?: number | undefined;
    }
  | { readonly kind: 'contents'; readonly tables: number; readonly percentFull: number }
);

export interface Engine {
  readonly view: ClusterView;
  readonly node: NodeId;
  /** Undefined if the engine could not be inspected. */
  readonly contents: StorageContents | undefined;
  /** The read on display. REQUIRES: it took place. */
  readonly read: FollowedRead | undefined;
  /** If false, the last flush or compaction stays the subject while puts follow it. */
  readonly followsPuts: boolean;
}

export const isClientRecord = ({ key }: Pick<Entry, 'key'>): boolean => /^[dh]\//.test(key);

/** Whether the entry is the engine tombstone of a client's key. */
export const isPurge = ({ key, value }: Entry): boolean => value === undefined && clientKeyOfRecord(key) !== undefined;

export function storageHeadline({ view, node, contents, read, followsPuts }: Engine): StorageHeadline {
  const storage = view.storage.get(node);
  const own = view.nodes.get(node);
  if (storage === undefined) return { node, kind: own?.state === 'live' ? 'empty' : 'unknown' };
  if (storage.imported !== undefined) return { node, kind: 'imported' };

  const nameOf = (record: string) => shortKey(recordKeyLabel(record), view.versions.keys(), 32).text;
  if (read !== undefined) return readHeadline(node, nameOf(read.key), read);

  const tables = (contents?.tables.filter(({ isDurable }) => storage.isOpen || isDurable) ?? storage.tables).length;
  if (!storage.isOpen)
    return { node, kind: 'down', isEmpty: tables === 0 && storage.logBytes + storage.olderLogBytes === 0 };
  if (storage.merging !== undefined)
    return { node, kind: 'compacting', inputs: storage.merging.inputs.length, level: storage.merging.outputLevel };

  const change = latestChange(node, storage, own?.since ?? 0);
  // A put that caused the flush or compaction was accepted before it.
  const entry = followsPuts ? lastWrite(contents) : undefined;
  if (entry?.value !== undefined && (change === undefined || acceptedAt(view, entry) > change.at))
    return { node, kind: 'put', name: nameOf(entry.key), entry };
  // A flush starts a new log, so a purge in the log is later. A replay may have brought back an earlier one.
  if (entry !== undefined && isPurge(entry) && change?.headline.kind !== 'replayed')
    return { node, kind: 'purged', name: nameOf(entry.key), entry };
  if (change !== undefined) return change.headline;

  const listing = contents?.memtable.listing;
  const holdsNoKey = listing?.total === listing?.entries.length && listing?.entries.some(isClientRecord) === false;
  if (tables === 0 && contents?.immutable === undefined && holdsNoKey) return { node, kind: 'empty' };

  const share = (contents?.memtable.bytes ?? storage.memtableBytes) / Math.max(1, storage.memtableLimitBytes);
  return { node, kind: 'contents', tables, percentFull: Math.min(100, Math.round(100 * share)) };
}

function latestChange(node: NodeId, { lastFlush, lastMerge, isReplayed }: StorageView, startedAt: number) {
  const changes: { readonly at: number; readonly headline: StorageHeadline }[] = [];
  if (lastFlush) changes.push({ at: lastFlush.at, headline: { node, kind: 'flushed', table: lastFlush.table } });
  if (lastMerge) {
    const { at, inputs, outputLevel: level } = lastMerge;
    changes.push({ at, headline: { node, kind: 'compacted', inputs: inputs.length, level } });
  }
  if (isReplayed) changes.push({ at: startedAt, headline: { node, kind: 'replayed' } });

  return changes.sort((a, b) => a.at - b.at).at(-1);
}

/** The last entry of a key or a hint in the log of the current memtable. */
function lastWrite(contents: StorageContents | undefined): Entry | undefined {
  const [log] = contents === undefined || 'unlisted' in contents.logs ? [] : contents.logs;
  return log?.listing.entries.findLast(isClientRecord);
}

function acceptedAt({ versions }: ClusterView, { key: record, value }: Entry): number {
  const history = versions.get(clientKeyOfRecord(record) ?? hintOfRecord(record)?.key ?? '');
  const times = value?.siblings.map(({ dot }) => history?.versions.get(`${dot.actor}:${dot.counter}`)?.mintedAt ?? 0);
  return Math.max(0, ...(times ?? []));
}

function readHeadline(node: NodeId, name: string, { steps, isDeleted }: FollowedRead): StorageHeadline {
  const searched = steps.filter(({ outcome, block }) => block !== undefined && outcome !== 'filtered');
  const cached = searched.filter(({ cache }) => cache === 'hit').length;
  const cost = { node, name, blocks: searched.length, cached };

  const { outcome, place = 'memtable' } = steps.at(-1) ?? {};
  if (outcome === 'found') return { ...cost, kind: 'found', place, isDeleted };

  const falsePositives = steps.filter((step) => step.outcome === 'false-positive').length;
  return { ...cost, kind: 'not-found', falsePositives };
}

export const entriesText = (count: number, adjective = ''): string =>
  `${count.toLocaleString('en')} ${adjective}${count === 1 ? 'entry' : 'entries'}`;

export const readLocationText = (place: ReadStep['place']): string =>
  typeof place === 'number' ? `SSTable ${place}` : place === 'memtable' ? 'the memtable' : 'the immutable memtable';

function costText({ blocks, cached }: ReadCost): string {
  if (blocks === 0) return 'without a disk read';
  if (blocks === cached) return 'using data cached in memory';
  return `with ${countOf(blocks - cached, 'disk read')}`;
}

/** The headline while the picture is still playing the operation. It does not give away the result. */
export function operationInProgressText(headline: StorageHeadline): string {
  const { node, kind } = headline;
  if (kind === 'found' || kind === 'not-found') return `${node} is looking for “${headline.name}”`;
  return storageHeadlineText(kind === 'compacted' ? { ...headline, kind: 'compacting' } : headline);
}

export function storageHeadlineText(headline: StorageHeadline): string {
  const { node } = headline;
  switch (headline.kind) {
    case 'empty':
      return `${node} stores no key yet`;
    case 'unknown':
      return `The disk of ${node} is unknown until it starts`;
    case 'imported':
      return `${node} reads its imported disk when it starts`;
    case 'down':
      return headline.isEmpty ? `${node} is down, and its disk is empty` : `${node} is down: only its disk remains`;
    case 'replayed':
      return `${node} rebuilt its memtable from the write-ahead log`;

    case 'found': {
      const { name, isDeleted, place } = headline;
      const what = `${isDeleted ? 'a tombstone for ' : ''}“${name}”`;
      return `${node} found ${what} in ${readLocationText(place)} ${costText(headline)}`;
    }
    case 'not-found': {
      const { name, falsePositives } = headline;
      const verdict = `${node} did not find “${name}”`;
      if (falsePositives === 0) return `${verdict}, ${costText(headline)}`;
      return `${verdict}: ${countOf(falsePositives, 'false positive')} wasted ${countOf(falsePositives, 'block read')}`;
    }

    case 'put':
      return `${node} wrote ${isClientTombstone(headline.entry) ? 'a tombstone for ' : ''}“${headline.name}” to its log, then to its memtable`;
    case 'purged':
      return `${node} purged “${headline.name}” by writing an engine tombstone`;
    case 'flushed':
      return `${node} flushed its memtable to SSTable ${headline.table}`;
    case 'compacting':
      return `${node} is compacting ${countOf(headline.inputs, 'SSTable')} into level ${headline.level}`;
    case 'compacted': {
      const { inputs, level, dropped } = headline;
      const result = dropped ? `and dropped ${entriesText(dropped, 'obsolete ')}` : `into level ${level}`;
      return `${node} compacted ${countOf(inputs, 'SSTable')} ${result}`;
    }
    case 'contents': {
      const tables = headline.tables === 0 ? 'no SSTables' : countOf(headline.tables, 'SSTable');
      return `${node} has ${tables}, and its memtable is ${headline.percentFull || 'under 1'} % full`;
    }
    default:
      return assertUnreachable(headline);
  }
}
