// The records that a node stores in its engine. Each kind has a key prefix and a compact binary value.
// - d/<key>: the version set of a key that this node owns
// - h/<owner>/<key>: a hint, which is a version set held for another node (rule 26)
// - a/<key>: the last fallback actor and counter, kept while the key has hints (rule 15)
// - r/<key>: the key's purge record (purge-record.ts)
// - m/incarnation, m/identity, m/forgotten (counter-floor.ts), m/stand-ins (local-replica.ts)
// - m/ring (ring-state.ts), m/stream (range-receiver.ts), m/rebuilding (amnesia.ts)
import { decode as decodeVarint } from 'uint8-varint';
import { ByteWriter } from '#base/byte-writer.ts';
import { textOf, utf8 } from '#base/bytes.ts';
import { type NodeId, nodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { RecordReader } from './record-reader';
import { readSet, writeSet } from './version-set-codec';
import type { VersionSet } from './versions/version-set';

export const INCARNATION_KEY = 'm/incarnation';
export const IDENTITY_KEY = 'm/identity';
export const FLOOR_KEY = 'm/forgotten';
export const FALLBACK_ACTORS_KEY = 'm/stand-ins';
export const RING_KEY = 'm/ring';
export const STREAM_KEY = 'm/stream';
export const REBUILDING_KEY = 'm/rebuilding';
/** A reused buffer for encoding. Finished records are copied out of it. */
const scratch = new ByteWriter();
/**
 * `encodeSet` stores the version set on the encoded array under this symbol. The memtable returns that same array, so
 * recent writes need no decoding. A separate cache map would cost as much as encoding.
 */
const DECODED_SET = Symbol('version set');
type SetRecord = Uint8Array & { [DECODED_SET]?: VersionSet };

const DATA = 'd/';
export const dataKey = (key: string): string => DATA + key;
/** Returns the user key of a d/ record key. */
export const keyOfDataRecord = (record: string): string => record.slice(DATA.length);
export const hintKey = (owner: NodeId, key: string): string => `h/${owner}/${key}`;
export const fallbackActorRecordKey = (key: string): string => `a/${key}`;
export const purgedRecordKey = (key: string): string => `r/${key}`;

export type RecordName =
  | { readonly kind: 'data'; readonly key: string }
  | { readonly kind: 'hint'; readonly owner: NodeId; readonly key: string }
  | { readonly kind: 'actor'; readonly key: string }
  | { readonly kind: 'reaped'; readonly key: string }
  | { readonly kind: 'meta' };

/** Parses a storage key. Node names contain no slash, so a hint's owner ends at the first one. */
export function parseRecordKey(storageKey: string): RecordName {
  const rest = storageKey.slice(2);
  switch (storageKey.slice(0, 2)) {
    case DATA:
      return { kind: 'data', key: rest };
    case 'a/':
      return { kind: 'actor', key: rest };
    case 'r/':
      return { kind: 'reaped', key: rest };
    case 'm/':
      return { kind: 'meta' };
    case 'h/': {
      const slash = rest.indexOf('/');
      return { kind: 'hint', owner: nodeId(rest.slice(0, slash)), key: rest.slice(slash + 1) };
    }
    default:
      throw new LabError('corrupt-record', `a record is stored under the unknown key '${storageKey}'`);
  }
}

export interface Hint {
  readonly storedAtMs: number;
  readonly set: VersionSet;
}

export const encodeNumber = (value: number): Uint8Array => new ByteWriter(8).varint(value).copyBytes();
export const decodeNumber = (bytes: Uint8Array): number => decodeVarint(bytes);
export const encodeText = utf8;
export const decodeText = textOf;

/** The actor and counter that this node last used for a key when it coordinated a write as a fallback. */
export interface FallbackActor {
  /** The number of the fallback actor, counted from 1 across all keys. */
  readonly epoch: number;
  readonly counter: number;
}

export const encodeActor = ({ epoch, counter }: FallbackActor): Uint8Array =>
  new ByteWriter(16).varint(epoch).varint(counter).copyBytes();

export function decodeActor(bytes: Uint8Array): FallbackActor {
  const reader = new RecordReader(bytes);
  return { epoch: reader.number(), counter: reader.number() };
}

export const encodeHint = ({ storedAtMs, set }: Hint): Uint8Array => encodeTimestampedSet(storedAtMs, set);

export function decodeHint(bytes: Uint8Array): Hint {
  const reader = new RecordReader(bytes);
  return { storedAtMs: reader.number(), set: readSet(reader) };
}

interface PurgedTombstones {
  readonly atMs: number;
  readonly tombstones: readonly VersionSet[];
}

/** Takes the place of a version set's format byte if a list of length-prefixed sets follows. */
const SET_LIST = 0;

export function encodePurged({ atMs, tombstones }: PurgedTombstones): Uint8Array {
  const [first, ...others] = tombstones;
  if (first !== undefined && others.length === 0) return encodeTimestampedSet(atMs, first);

  const out = new ByteWriter().varint(atMs).byte(SET_LIST);
  for (const tombstone of tombstones) out.lengthPrefixed(encodeSet(tombstone));
  return out.copyBytes();
}

export function decodePurged(bytes: Uint8Array): PurgedTombstones {
  const reader = new RecordReader(bytes);
  const atMs = reader.number();
  if (!reader.skipByte(SET_LIST)) return { atMs, tombstones: [readSet(reader)] };

  const tombstones: VersionSet[] = [];
  do tombstones.push(decodeSet(reader.bytes(reader.number())));
  while (!reader.isAtEnd);
  return { atMs, tombstones };
}

function encodeTimestampedSet(atMs: number, set: VersionSet): Uint8Array {
  writeSet(scratch.restart().varint(atMs), set);
  return scratch.copyBytes();
}

export function encodeSet(set: VersionSet): Uint8Array {
  writeSet(scratch.restart(), set);
  const bytes: SetRecord = scratch.copyBytes();
  bytes[DECODED_SET] = set;
  return bytes;
}

export const decodeSet = (bytes: SetRecord): VersionSet => bytes[DECODED_SET] ?? readSet(new RecordReader(bytes));
