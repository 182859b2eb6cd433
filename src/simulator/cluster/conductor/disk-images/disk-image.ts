// Exports and imports a node's disk as a zipped LevelDB directory.
//
// An import is read in full before any disk is changed, and the actor ID stored in it is removed. A node that kept
// another node's actor ID, or an outdated one of its own, would reuse vector clock counters (rule 15).
import { zipSync } from 'fflate';
import { textOf, utf8 } from '#base/bytes.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { expectSync } from '#base/maybe-promise.ts';
import { decodeRingConfiguration } from '#store/protocol/membership/ring-state.ts';
import {
  dataKey,
  decodeHint,
  decodePurged,
  decodeSet,
  encodeSet,
  FLOOR_KEY,
  IDENTITY_KEY,
  INCARNATION_KEY,
  parseRecordKey,
  type RecordName,
  RING_KEY,
} from '#store/protocol/records.ts';
import type { RingConfiguration } from '#store/protocol/ring/configuration.ts';
import type { Engine } from '#store/storage/engine/engine.ts';
import { CorruptionError } from '#store/storage/format/corruption.ts';
import { type ExportedFile, exportFiles } from '#store/storage/import-export/export-files.ts';
import { diskFromFiles, findLevelDbDirectory, openEngineSync } from './leveldb-files';
import { unzipFiles } from './zip-files';

/** The uncompressed size limit: more than a node ever stores, but small enough to pass in a command. */
const MAX_IMPORT_MIB = 64;

export interface DiskImage {
  readonly files: readonly ExportedFile[];
  /** Number of keys and hints in the disk image. */
  readonly records: number;
}

/** Zips the files deterministically: the same files always give the same bytes. */
export function packDisk(files: readonly ExportedFile[]): Uint8Array {
  return zipSync(Object.fromEntries(files), { mtime: '1980-01-02T00:00:00', level: 6 });
}

/** Whether a ring stored on a disk is part of this cluster's history. */
export type IsKnownRing = (ring: RingConfiguration) => boolean;

/** Unzips and validates a disk image for import into `node`. Throws LabError `bad-import` if any part is invalid. */
export function unpackDisk(zip: Uint8Array, isKnownRing: IsKnownRing, node: NodeId): DiskImage {
  const disk = diskFromFiles(findLevelDbDirectory(unzipFiles(zip, MAX_IMPORT_MIB, rejectImport), rejectImport));
  try {
    const engine = openEngineSync(disk);
    const records = stripNodeIdentity(engine, isKnownRing, node);
    expectSync(engine.close());
    const files = expectSync(exportFiles(disk));
    expectSync(openEngineSync(disk).close()); // check that a node can open the result
    return { files, records };
  } catch (thrown) {
    if (thrown instanceof LabError && thrown.code === BAD_IMPORT) throw thrown;
    return rejectImport(thrown instanceof CorruptionError ? `${thrown.where} ${thrown.detail}` : thrownMessage(thrown));
  }
}

// Validates every record, deletes the node-specific ones, and returns the number of keys and hints left.
//
// Keeps the records of purged tombstones and the lower bound for new clock counters, so that deleted keys stay deleted.
// Keeps this cluster's ring, which is the only record of membership once all disks have been replaced by imports.
// Hints addressed to `node` become its replicas.
function stripNodeIdentity(engine: Engine, isKnownRing: IsKnownRing, node: NodeId): number {
  let records = 0;
  let isNode = false;
  const own: Uint8Array[] = [];
  for (const [key, value] of expectSync(engine.scan(new Uint8Array(0)))) {
    const { kind, name } = classifyRecord(key, value);
    const isShared = kind === 'data' || kind === 'hint';
    if (applyOwnHint(engine, name, value, node)) own.push(key);
    if (isShared) records++;
    else if (name === RING_KEY ? !isKnownRing(decodeRingConfiguration(value)) : kind !== 'reaped' && name !== FLOOR_KEY)
      own.push(key);
    isNode ||= isShared || kind === 'reaped' || NODE_KEYS.includes(name);
  }
  if (!isNode)
    return rejectImport("it is an empty LevelDB directory, or another program's: it contains no Ringside records");
  expectSync(engine.append(own.map((key) => ({ key, value: undefined }))));
  return records;
}

/**
 * Returns true if the record is a hint for `node`. Stores the hint as `node`'s replica, unless the key already exists.
 */
function applyOwnHint(engine: Engine, name: string, value: Uint8Array, node: NodeId): boolean {
  const record = parseRecordKey(name);
  if (record.kind !== 'hint' || record.owner !== node) return false;
  const key = utf8(dataKey(record.key));
  if (expectSync(engine.get(key)) === undefined)
    expectSync(engine.append([{ key, value: encodeSet(decodeHint(value).set) }]));
  return true;
}

/** Metadata keys that a node writes to its disk. They identify a LevelDB directory as Ringside's. */
const NODE_KEYS: readonly string[] = [IDENTITY_KEY, INCARNATION_KEY, FLOOR_KEY];

/** Returns the record's kind and name. Rejects the import if no node could have written it. */
function classifyRecord(
  key: Uint8Array,
  value: Uint8Array,
): { readonly kind: RecordName['kind']; readonly name: string } {
  try {
    const name = textOf(key);
    const { kind } = parseRecordKey(name);
    if (kind === 'data') decodeSet(value);
    else if (kind === 'hint') decodeHint(value);
    else if (kind === 'reaped') decodePurged(value);
    return { kind, name };
  } catch (thrown) {
    const shown = JSON.stringify(new TextDecoder().decode(key.subarray(0, SHOWN_BYTES)));
    return rejectImport(
      `it is another program's LevelDB directory, as shown by its record ${shown} (${thrownMessage(thrown)})`,
    );
  }
}

const SHOWN_BYTES = 40;

const BAD_IMPORT = 'bad-import';

function rejectImport(why: string): never {
  throw new LabError(
    BAD_IMPORT,
    `This file cannot be imported: ${why}. Nothing was changed; choose a zip created with “Export disk”.`,
  );
}
