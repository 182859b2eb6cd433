// Collects every key with its latest value or siblings by merging the disks of all nodes, including dead ones. It sends
// no requests, so the run is unaffected.
import { textOf } from '../../base/bytes';
import { expectSync } from '../../base/maybe-promise';
import { diskFromFiles, openEngineSync } from '../../cluster/conductor/disk-images/leveldb-files';
import { unzipFiles } from '../../cluster/conductor/disk-images/zip-files';
import { decodeHint, decodePurged, decodeSet, parseRecordKey } from '../../protocol/records';
import type { Settings } from '../../protocol/settings';
import { unwrapValue } from '../../protocol/value';
import type { VersionSet } from '../../protocol/versions/version-set';
import { versioningOf } from '../../protocol/versions/versioning';
import type { ExportedFile } from '../../storage/import-export/export-files';
import type { KeyValue } from '../../storage/iterators/engine-iterator';
import { type Entry, rejectData } from './data-file';

export type StoredKey = Omit<Entry, 'location'>;

/** Reads exported disks and returns their contents sorted by key. */
export function storedKeysOnDisks(disks: readonly Uint8Array[], settings: Settings): readonly StoredKey[] {
  const sets = new Map<string, VersionSet>();
  for (const disk of disks) {
    const files = unzipFiles(disk, MAX_DISK_MIB, rejectData);
    if (files.length > 0) addVersionSets(sets, readLiveRecords(files), settings);
  }
  return toStoredKeys(sets, settings);
}

const MAX_DISK_MIB = 1024;

/** Like `storedKeysOnDisks`, for the records of a single node. */
export function storedKeysInRecords(records: readonly KeyValue[], settings: Settings): readonly StoredKey[] {
  const sets = new Map<string, VersionSet>();
  addVersionSets(sets, records, settings);
  return toStoredKeys(sets, settings);
}

/** Returns the live records of a LevelDB directory. Throws LabError `corrupt`. */
export function readLiveRecords(files: readonly ExportedFile[]): readonly KeyValue[] {
  const engine = openEngineSync(diskFromFiles(files));
  try {
    return expectSync(engine.scan(new Uint8Array(0)));
  } finally {
    expectSync(engine.close());
  }
}

// Merges a node's stored versions into `sets`. This includes hints, which may be the only copy of a write, and purged
// tombstones, which override deleted values still held by a node that was offline.
function addVersionSets(sets: Map<string, VersionSet>, records: readonly KeyValue[], settings: Settings): void {
  const { merge } = versioningOf(settings);
  for (const [name, bytes] of records) {
    const record = parseRecordKey(textOf(name));
    if (record.kind !== 'data' && record.kind !== 'hint' && record.kind !== 'reaped') continue;
    const set =
      record.kind === 'data'
        ? decodeSet(bytes)
        : record.kind === 'hint'
          ? decodeHint(bytes).set
          : decodePurged(bytes).tombstone;
    const known = sets.get(record.key);
    sets.set(record.key, known === undefined ? set : merge(known, set));
  }
}

function toStoredKeys(sets: ReadonlyMap<string, VersionSet>, settings: Settings): readonly StoredKey[] {
  const { mergeSiblings } = versioningOf(settings);
  return [...sets]
    .flatMap(([key, set]): StoredKey[] => {
      const merged = mergeSiblings(set);
      const values = merged?.outcome === 'merged' ? [merged.value] : set.siblings.map(({ value }) => value);
      const [first, ...others] = values.flatMap((value) => (value === undefined ? [] : [unwrapValue(value)]));
      return first === undefined ? [] : [{ key, values: [first, ...others] }];
    })
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}
