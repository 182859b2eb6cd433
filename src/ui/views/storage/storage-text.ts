// The Storage view's sentences: its headline and the outcome of each step of a read.
import type { NodeId } from '../../../base/ids';
import { shortKey } from '../../../trace/text/short-value';
import type { StorageView } from '../../../trace/views/views';
import { countText } from '../../format/numbers';
import type { FollowedRead, ReadStep } from './read-steps';
import { recordKeyLabel } from './record-text';
import type { StoragePicture } from './storage-picture';

export interface Summary {
  readonly headline: string;
  readonly detail: string;
}

export const entriesText = (count: number, adjective = ''): string =>
  `${count.toLocaleString('en')} ${adjective}${count === 1 ? 'entry' : 'entries'}`;

export const readLocationText = (place: ReadStep['place']): string =>
  typeof place === 'number' ? `SSTable ${place}` : place === 'memtable' ? 'the memtable' : 'the immutable memtable';

export function summarizeStorage(
  node: NodeId,
  storage: StorageView,
  { read, levels, memtable }: StoragePicture,
  keys: Iterable<string>,
): Summary {
  if (read) return summarizeRead(node, read, keys);
  const count = levels.reduce((sum, level) => sum + level.tables.length, 0);
  const tables = count === 0 ? 'no SSTables' : countText(count, 'SSTable');
  if (memtable === undefined) {
    const isEmpty = count === 0 && storage.logBytes + storage.olderLogBytes === 0;
    return isEmpty
      ? { headline: `${node} is down`, detail: 'This disk is empty.' }
      : {
          headline: `${node} is down: only its disk remains`,
          detail: 'The write-ahead log is replayed on startup to rebuild the memtable.',
        };
  }

  const { merging, lastMerge } = storage;
  if (merging) {
    const because = merging.because === 'level-0-full' ? 'has too many tables' : 'is too large';
    return {
      headline: `${node} is compacting ${countText(merging.inputs.length, 'SSTable')} into level ${merging.outputLevel}`,
      detail: `Level ${merging.level} ${because}. Each write advances the compaction.`,
    };
  }

  if (lastMerge && isCompactionLatestChange(storage)) {
    const { inputs, outputLevel, droppedVersions } = lastMerge;
    const dropped = droppedVersions === 0 ? '' : ` and dropped ${entriesText(droppedVersions, 'obsolete ')}`;
    return {
      headline: `${node} compacted ${countText(inputs.length, 'SSTable')} into level ${outputLevel}${dropped}`,
      detail: 'Compaction merges sorted SSTables and keeps only the newest entry of each key.',
    };
  }

  const total = memtable.listing && 'total' in memtable.listing ? memtable.listing.total : undefined;
  return {
    headline: `${node} has ${tables} and ${total === undefined ? memtable.size : entriesText(total)} in its memtable`,
    detail:
      memtable.share >= 1
        ? 'The memtable is full. The next write starts a new memtable, and a later write flushes this one to an SSTable.'
        : 'Each write goes to the write-ahead log and the memtable. A full memtable is flushed to an SSTable.',
  };
}

export const isCompactionLatestChange = ({ lastMerge, lastFlush }: StorageView): boolean =>
  lastMerge !== undefined && lastMerge.at >= (lastFlush?.at ?? 0);

function summarizeRead(
  node: NodeId,
  { key, tookPlace, steps, isDeleted }: FollowedRead,
  keys: Iterable<string>,
): Summary {
  const name = `“${shortKey(recordKeyLabel(key), keys, 32).text}”`;
  const countStepsWith = (outcome: ReadStep['outcome']) => steps.filter((step) => step.outcome === outcome).length;
  const blocks = steps.filter(({ outcome, block }) => block !== undefined && outcome !== 'filtered');
  const fromDisk = blocks.filter(({ cache }) => cache !== 'hit').length;
  const reads = tookPlace ? fromDisk : blocks.length;
  const free = blocks.length > 0 ? 'using its block cache' : 'without a disk read';
  const cost = reads === 0 ? free : `with ${countText(reads, tookPlace ? 'disk read' : 'block read')}`;
  const filtered = countStepsWith('filtered');
  const falsePositives = countStepsWith('false-positive');
  const detail =
    filtered === 0
      ? 'A read checks memory first, then SSTables from newest to oldest.'
      : `Bloom filters ruled out ${countText(filtered, 'SSTable')}: one 0 bit proves that the key is absent.`;
  const last = steps.at(-1);
  const place = readLocationText(last?.place ?? 'memtable');
  switch (last?.outcome) {
    case 'found': {
      const what = isDeleted ? `a tombstone for ${name}` : name;
      return { headline: `${node} ${tookPlace ? 'found' : 'would find'} ${what} in ${place} ${cost}`, detail };
    }
    case 'corrupt':
      return { headline: `A read of ${name} on ${node} would fail: ${place} is corrupt`, detail };
    case 'over-limit':
    case 'unreadable':
      return { headline: `A read of ${name} on ${node} cannot be traced beyond ${place}`, detail };
    default: {
      const verdict = `${node} ${tookPlace ? 'did not find' : 'would not find'} ${name}`;
      if (falsePositives === 0) return { headline: `${verdict}, ${cost}`, detail };
      const wasted = `${countText(falsePositives, 'false positive')} ${tookPlace ? 'wasted' : 'would waste'}`;
      return { headline: `${verdict}: ${wasted} ${countText(falsePositives, 'block read')}`, detail };
    }
  }
}

/** Returns display text for one step of a read: the outcome, and the reason for it. */
export function readStepText({ place, outcome, block, cache, bloom }: ReadStep): readonly [string, string] {
  const read = `block ${block} ${cache === undefined ? 'is read' : cache === 'hit' ? 'from the cache' : 'read from disk'}`;
  const match = bloom ? `Bloom bits ${bloom.probes.join(', ')} are 1` : 'Bloom filter match';
  switch (outcome) {
    case 'miss':
      return ['Not here', typeof place === 'number' ? `no Bloom filter; ${read}` : ''];
    case 'filtered':
      return [
        'Skipped',
        bloom ? `Bloom bit ${bloom.probes.at(-1)} is 0, no block read` : 'ruled out by the Bloom filter',
      ];
    case 'false-positive':
      return ['False positive', `${match}, but block ${block} lacks the key`];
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
