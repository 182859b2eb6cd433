// Writes a full memtable out as a level-0 table and retires its log (leveldb doc/impl.md "Level 0"). Everything is staged
// together, so the next transaction publishes all of it or nothing.

import { assert } from '#base/assert.ts';
import type { Compression } from '../format/compression';
import { FLUSHED_CHUNK_BYTES } from '../format/constants';
import { userKeyOf } from '../format/internal-key';
import type { TableDraft } from '../memtable/table-draft';
import { printableKey, type StorageEvent } from '../storage-event';
import type { Manifest } from './manifest';
import type { Staging } from './staging';
import type { TableStore } from './table-store';

/** The parts of an open engine that a flush changes. */
export interface FlushTarget {
  staging: Staging;
  manifest: Manifest;
  tables: TableStore;
  compression: Compression;
}

/** Stages the new table, its MANIFEST record and the deletion of `log`. `nextLog` is the oldest log still needed. */
export function flushMemtable(
  target: FlushTarget,
  draft: TableDraft,
  log: number,
  nextLog: number,
): Extract<StorageEvent, { kind: 'TableWritten' }> {
  assert(log < nextLog, 'a flush must delete only a log that is older than the live one (rule 34)');

  const { staging, manifest, tables } = target;
  const { bytes, entries, blocks, smallest, largest } = draft.finish();
  const table = manifest.newFileNumber();
  const level = 0;
  tables.add(table, bytes, FLUSHED_CHUNK_BYTES);
  manifest.logAndApply({ logNumber: nextLog, added: [{ table, level, bytes: bytes.length, smallest, largest }] });
  staging.deleteFile('wal', log);
  return {
    kind: 'TableWritten',
    table,
    level,
    entries,
    bytes: bytes.length,
    blocks,
    smallest: printableKey(userKeyOf(smallest)),
    largest: printableKey(userKeyOf(largest)),
  };
}
