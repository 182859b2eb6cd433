// The payload of a commit log record: a batch of entries that become visible together (leveldb db/write_batch.cc).

import { ByteWriter } from '#base/byte-writer.ts';
import { ByteReader } from '../format/byte-reader';
import { TYPE_DELETION, TYPE_VALUE } from '../format/constants';
import { corruptionError } from '../format/corruption';

/** One write in a batch. An undefined `value` deletes the key. */
export interface BatchEntry {
  key: Uint8Array;
  value: Uint8Array | undefined;
}

export interface WriteBatch {
  /** The sequence number of the first entry; the others follow without a gap. */
  sequence: number;
  entries: readonly BatchEntry[];
}

const scratch = new ByteWriter();

/** Encodes a batch into a shared buffer. The result is valid until the next call. */
export function encodeBatch(sequence: number, entries: readonly BatchEntry[]): Uint8Array {
  const out = scratch.restart().fixed64(sequence).fixed32(entries.length);
  for (const { key, value } of entries) {
    out.byte(value === undefined ? TYPE_DELETION : TYPE_VALUE).lengthPrefixed(key);
    if (value !== undefined) out.lengthPrefixed(value);
  }
  return out.view();
}

/** Decodes a batch, or throws a LabError naming `where`. Keys and values are views into `record`. */
export function decodeBatch(record: Uint8Array, where: string): WriteBatch {
  const reader = new ByteReader(record, where);
  const sequence = reader.fixed64();
  const count = reader.fixed32();
  const entries: BatchEntry[] = [];
  while (reader.remaining > 0) {
    const type = reader.byte();
    if (type !== TYPE_VALUE && type !== TYPE_DELETION) throw corruptionError(where, 'entry-type', type);
    entries.push({ key: reader.lengthPrefixed(), value: type === TYPE_VALUE ? reader.lengthPrefixed() : undefined });
  }
  if (entries.length !== count) throw corruptionError(where, 'entry-count', count, entries.length);
  return { sequence, entries };
}
