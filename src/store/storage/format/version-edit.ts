// One record of the MANIFEST: what changed in the set of live files (leveldb db/version_edit.cc).

import { ByteWriter } from '#base/byte-writer.ts';
import { textOf, utf8 } from '#base/bytes.ts';
import { ByteReader } from './byte-reader';
import {
  EDIT_COMPACT_POINTER,
  EDIT_COMPARATOR,
  EDIT_DELETED_FILE,
  EDIT_LAST_SEQUENCE,
  EDIT_LOG_NUMBER,
  EDIT_NEW_FILE,
  EDIT_NEXT_FILE,
  EDIT_PREVIOUS_LOG,
  LEVELS,
} from './constants';
import { corruptionError } from './corruption';
import { typeOf } from './internal-key';

export interface TableMeta {
  table: number;
  level: number;
  bytes: number;
  /** The table's key range, as internal keys. */
  smallest: Uint8Array;
  largest: Uint8Array;
}

export type TablePlace = Pick<TableMeta, 'level' | 'table'>;

export interface CompactPointer {
  level: number;
  key: Uint8Array;
}

export interface VersionEdit {
  comparator?: string;
  /** Logs below this number have been fully flushed to tables. */
  logNumber?: number;
  nextFile?: number;
  lastSequence?: number;
  /** The internal key after which each level's next compaction starts. */
  pointers?: readonly CompactPointer[];
  deleted: readonly TablePlace[];
  added: readonly TableMeta[];
}

export function encodeEdit(edit: VersionEdit): Uint8Array {
  const out = new ByteWriter(256);
  if (edit.comparator !== undefined) out.varint(EDIT_COMPARATOR).lengthPrefixed(utf8(edit.comparator));
  if (edit.logNumber !== undefined) out.varint(EDIT_LOG_NUMBER).varint(edit.logNumber);
  if (edit.nextFile !== undefined) out.varint(EDIT_NEXT_FILE).varint(edit.nextFile);
  if (edit.lastSequence !== undefined) out.varint(EDIT_LAST_SEQUENCE).varint(edit.lastSequence);
  for (const { level, key } of edit.pointers ?? []) out.varint(EDIT_COMPACT_POINTER).varint(level).lengthPrefixed(key);
  for (const { level, table } of edit.deleted) out.varint(EDIT_DELETED_FILE).varint(level).varint(table);
  for (const { level, table, bytes, smallest, largest } of edit.added) {
    out
      .varint(EDIT_NEW_FILE)
      .varint(level)
      .varint(table)
      .varint(bytes)
      .lengthPrefixed(smallest)
      .lengthPrefixed(largest);
  }
  return out.view();
}

/**
 * Decodes a MANIFEST record, ignoring LevelDB's obsolete "previous log number" field. Throws a LabError if the record
 * is invalid; `where` names it in the message.
 */
export function decodeEdit(record: Uint8Array, where: string): VersionEdit {
  const reader = new ByteReader(record, where);
  const pointers: CompactPointer[] = [];
  const deleted: TablePlace[] = [];
  const added: TableMeta[] = [];
  const edit: VersionEdit = { pointers, deleted, added };
  while (reader.remaining > 0) {
    const tag = reader.varint();
    if (tag === EDIT_COMPARATOR) edit.comparator = textOf(reader.lengthPrefixed());
    else if (tag === EDIT_LOG_NUMBER) edit.logNumber = reader.varint();
    else if (tag === EDIT_NEXT_FILE) edit.nextFile = reader.varint();
    else if (tag === EDIT_LAST_SEQUENCE) edit.lastSequence = reader.varint();
    else if (tag === EDIT_PREVIOUS_LOG) reader.varint();
    else if (tag === EDIT_DELETED_FILE) deleted.push({ level: readLevel(reader), table: reader.varint() });
    else if (tag === EDIT_NEW_FILE) added.push(readTableMeta(reader));
    else if (tag === EDIT_COMPACT_POINTER) pointers.push({ level: readLevel(reader), key: reader.lengthPrefixed() });
    else throw corruptionError(where, 'edit-tag', tag);
  }
  return edit;
}

function readTableMeta(reader: ByteReader): TableMeta {
  const level = readLevel(reader);
  const meta = {
    level,
    table: reader.varint(),
    bytes: reader.varint(),
    smallest: reader.lengthPrefixed(),
    largest: reader.lengthPrefixed(),
  };
  typeOf(meta.smallest);
  typeOf(meta.largest);
  return meta;
}

function readLevel(reader: ByteReader): number {
  const level = reader.varint();
  if (level >= LEVELS) throw reader.truncationError();
  return level;
}
