// Collects every key with its latest value or siblings by merging the disks of all nodes, including dead ones. It sends
// no requests, so the run is unaffected.
import { textOf } from '#base/bytes.ts';
import { getOrInsert } from '#base/collections.ts';
import { expectSync } from '#base/maybe-promise.ts';
import { decodeHint, decodeSet, parseRecordKey } from '#store/protocol/records.ts';
import { decodePurgeRecord, mergeAfterPurges } from '#store/protocol/repair/purge-record.ts';
import type { PurgeRecord } from '#store/protocol/repair/purged-key.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { unwrapValue } from '#store/protocol/value.ts';
import type { VersionSet } from '#store/protocol/versions/version-set.ts';
import { versioningOf } from '#store/protocol/versions/versioning.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import type { KeyValue } from '#store/storage/iterators/engine-iterator.ts';
import { diskFromFiles, openEngineSync } from '../../cluster/conductor/disk-images/leveldb-files';
import { unzipFiles } from '../../cluster/conductor/disk-images/zip-files';
import { type Entry, rejectData } from './data-file';

export type StoredKey = Omit<Entry, 'location'>;

/** Reads exported disks and returns their contents sorted by key. */
export function storedKeysOnDisks(disks: readonly Uint8Array[], settings: Settings): readonly StoredKey[] {
  const directories = disks.map((disk) => unzipFiles(disk, MAX_DISK_MIB, rejectData));
  return storedKeysInRecords(directories.filter((files) => files.length > 0).flatMap(readLiveRecords), settings);
}

const MAX_DISK_MIB = 1024;

/** Returns the live records of a LevelDB directory. Throws LabError `corrupt`. */
export function readLiveRecords(files: readonly ExportedFile[]): readonly KeyValue[] {
  const engine = openEngineSync(diskFromFiles(files));
  try {
    return expectSync(engine.scan(new Uint8Array(0)));
  } finally {
    expectSync(engine.close());
  }
}

interface KeyRecords {
  readonly sets: VersionSet[];
  readonly purges: PurgeRecord[];
}

// Groups records by key. This includes hints, which may be the only copy of a write, and purge records, which hide
// deleted values still held by a node that was offline.
function groupRecords(records: readonly KeyValue[], settings: Settings): ReadonlyMap<string, KeyRecords> {
  const keys = new Map<string, KeyRecords>();
  for (const [name, bytes] of records) {
    const record = parseRecordKey(textOf(name));
    if (record.kind !== 'data' && record.kind !== 'hint' && record.kind !== 'reaped') continue;

    const { sets, purges } = getOrInsert(keys, record.key, () => ({ sets: [], purges: [] }));
    if (record.kind === 'reaped') purges.push(decodePurgeRecord(settings, bytes).record);
    else sets.push(record.kind === 'data' ? decodeSet(bytes) : decodeHint(bytes).set);
  }
  return keys;
}

/** Like `storedKeysOnDisks`, for the live records of any number of nodes. */
export function storedKeysInRecords(records: readonly KeyValue[], settings: Settings): readonly StoredKey[] {
  const versioning = versioningOf(settings);
  return [...groupRecords(records, settings)]
    .flatMap(([key, { sets, purges }]): StoredKey[] => {
      const set = mergeAfterPurges({ settings, versioning }, purges, sets);
      const merged = versioning.mergeSiblings(set);
      const values = merged?.outcome === 'merged' ? [merged.value] : set.siblings.map(({ value }) => value);
      const [first, ...others] = values.flatMap((value) => (value === undefined ? [] : [unwrapValue(value)]));
      return first === undefined ? [] : [{ key, values: [first, ...others] }];
    })
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}
