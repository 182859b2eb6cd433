// Imports a LevelDB directory into a node's disk in one atomic transaction.
import { type Steps, wait } from '#base/maybe-promise.ts';
import {
  chunkWrites,
  type Disk,
  type DiskWrite,
  FILE_STORES,
  type FileStore,
  withSession,
  writesToDeleteAllFiles,
} from '../disk/disk';
import { TABLE_CHUNK_BYTES } from '../format/constants';
import { LOG_END, MANIFEST_SUM, MARK, UNKNOWN_END } from '../format/integrity-records';
import { CURRENT } from '../persistence/manifest';
import type { ExportedFile } from './export-files';

/** All `meta` keys that an engine writes. */
export const META_KEYS = [CURRENT, LOG_END, MANIFEST_SUM, MARK] as const;

/** Replaces the disk's contents with `files`, which may be corrupt. REQUIRES: no engine has the disk open. */
export function replaceFiles(disk: Disk, files: readonly ExportedFile[]): Steps<void> {
  return withSession(disk, function* (session) {
    const writes: DiskWrite[] = META_KEYS.map((name) => ({ kind: 'PutMeta', name, value: UNKNOWN_END }));
    writes.push(...(yield* writesToDeleteAllFiles(session, FILE_STORES)));
    for (const [name, bytes] of files) writes.push(...fileWrites(name, bytes));
    yield* wait(session.commit(writes));
  });
}

/** Returns the writes that store one LevelDB file; none for files that the engine does not keep (LOCK, LOG). */
export function fileWrites(name: string, bytes: Uint8Array): DiskWrite[] {
  if (name === CURRENT) return [{ kind: 'PutMeta', name, value: bytes }];
  const [, manifest, numbered, extension] = /^(?:MANIFEST-(\d{1,12})|(\d{1,12})\.(log|ldb|sst))$/.exec(name) ?? [];
  if (manifest === undefined && extension === undefined) return [];
  const store: FileStore = manifest !== undefined ? 'manifest' : extension === 'log' ? 'wal' : 'sst';
  return chunkWrites(store, Number(manifest ?? numbered), bytes, TABLE_CHUNK_BYTES);
}
