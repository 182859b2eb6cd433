// Parses a commit log or MANIFEST (leveldb doc/log_format.md, db/log_reader.cc). LevelDB skips unreadable data, but
// this reader reports it as corruption. The one exception is a torn write: an incomplete last record with no valid
// record after it.

import { concatBytes } from '#base/bytes.ts';
import { type Reason, reasonFor } from '#base/reasons.ts';
import { LOG_BLOCK_BYTES, LOG_HEADER_BYTES, RECORD_FIRST, RECORD_FULL, RECORD_LAST } from '../format/constants';
import { maskedCrc } from '../format/crc32c';

export interface LogContents {
  /** The complete records before any corruption, in order. */
  records: Uint8Array[];
  /** The number of trailing bytes that belong to an incomplete record. */
  tornBytes: number;
  /** The kind and offset of the corruption, if a completely written record is unreadable. */
  damage?: { readonly fault: Reason; readonly offset: number };
}

interface Fragment {
  type: number;
  payload: Uint8Array;
  /** Where the next fragment starts. */
  next: number;
}

/**
 * Parses a whole log file; the returned records may be views into `bytes`. Data past `durableBytes` was never
 * acknowledged, so an incomplete record there is treated as a torn write even if its payload looks like valid records.
 */
export function readLog(bytes: Uint8Array, durableBytes = Number.POSITIVE_INFINITY): LogContents {
  const records: Uint8Array[] = [];
  let parts: Uint8Array[] = [];
  let recordStart = 0;
  let offset = 0;
  const resultWithCorruption = (fault: Reason): LogContents => ({ records, tornBytes: 0, damage: { fault, offset } });
  for (;;) {
    offset = skipBlockTrailer(offset);
    if (parts.length === 0) recordStart = offset;
    if (offset >= bytes.length) break;
    const fragment = readFragment(bytes, offset);
    if (fragment === 'torn' || isAllZeroFrom(bytes, offset)) break;
    if ('code' in fragment) return resultWithCorruption(fragment);
    const opens = fragment.type === RECORD_FULL || fragment.type === RECORD_FIRST;
    if (opens !== (parts.length === 0)) return resultWithCorruption(reasonFor('fragment-order'));
    parts.push(fragment.payload);
    offset = fragment.next;
    if (fragment.type === RECORD_FULL || fragment.type === RECORD_LAST) {
      records.push(joinFragments(parts));
      parts = [];
    }
  }
  if (recordStart < durableBytes && containsValidFragment(bytes, offset + 1)) {
    return resultWithCorruption(reasonFor('fragment-torn'));
  }
  return { records, tornBytes: Math.max(0, bytes.length - recordStart) };
}

// If six bytes or fewer remain in a block, they cannot hold a header and are left empty.
function skipBlockTrailer(offset: number): number {
  const left = LOG_BLOCK_BYTES - (offset % LOG_BLOCK_BYTES);
  return left < LOG_HEADER_BYTES ? offset + left : offset;
}

// Returns a fragment, 'torn' if the file ends inside it, or a description of the corruption.
function readFragment(bytes: Uint8Array, offset: number): Fragment | 'torn' | Reason {
  const blockEnd = offset - (offset % LOG_BLOCK_BYTES) + LOG_BLOCK_BYTES;
  if (offset + LOG_HEADER_BYTES > bytes.length) return 'torn';
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, LOG_HEADER_BYTES);
  const length = view.getUint16(4, true);
  const type = view.getUint8(6);
  const start = offset + LOG_HEADER_BYTES;
  const next = start + length;
  if (next > blockEnd) return reasonFor('fragment-length');
  if (next > bytes.length) return 'torn';
  const payload = bytes.subarray(start, next);
  if (view.getUint32(0, true) !== maskedCrc(bytes.subarray(start - 1, next))) return reasonFor('fragment-checksum');
  if (type < RECORD_FULL || type > RECORD_LAST) return reasonFor('fragment-type', type);
  return { type, payload, next };
}

// Detects a tail of zeros, left when a file was extended but not written before a power cut.
function isAllZeroFrom(bytes: Uint8Array, from: number): boolean {
  let offset = from;
  while (bytes[offset] === 0) offset++;
  return offset >= bytes.length;
}

// Called only for a torn tail. The scan is short, because that tail lies within one block.
function containsValidFragment(bytes: Uint8Array, from: number): boolean {
  for (let offset = from; offset + LOG_HEADER_BYTES <= bytes.length; offset++) {
    const type = bytes[offset + LOG_HEADER_BYTES - 1] ?? 0;
    if (type < RECORD_FULL || type > RECORD_LAST) continue;
    const fragment = readFragment(bytes, offset);
    if (fragment !== 'torn' && 'payload' in fragment) return true;
  }
  return false;
}

const joinFragments = (parts: readonly Uint8Array[]): Uint8Array => {
  const only = parts.length === 1 ? parts[0] : undefined;
  return only ?? concatBytes(parts);
};
