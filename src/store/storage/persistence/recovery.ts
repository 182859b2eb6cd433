// Recovers an engine from its disk (leveldb doc/impl.md "Recovery"): reads the MANIFEST, replays unflushed logs and
// deletes orphaned files. Its changes are staged for the caller to commit.

import { concatBytes } from '#base/bytes.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import { probe } from '#base/probe.ts';
import { type DiskSession, FILE_STORES, type FileStore, type StoredFile } from '../disk/disk';
import type { Compression } from '../format/compression';
import { CorruptionError, corruptionError } from '../format/corruption';
import { crc32c } from '../format/crc32c';
import {
  decodeLogEnd,
  decodeManifestSum,
  LOG_END,
  type LogEnd,
  MANIFEST_SUM,
  type ManifestSum,
} from '../format/integrity-records';
import { readLog } from '../log/log-reader';
import { LogWriter } from '../log/log-writer';
import { decodeBatch } from '../log/write-batch';
import { Memtable } from '../memtable/memtable';
import { TableDraft } from '../memtable/table-draft';
import { BlockCache } from '../sstable/block-cache';
import { summariseTable } from '../sstable/table-summary';
import type { StorageEvent } from '../storage-event';
import { type FlushTarget, flushMemtable } from './flush';
import { CURRENT, Manifest, manifestFileOf } from './manifest';
import { Staging } from './staging';
import { TableStore } from './table-store';

/** A commit log that is open for appending. */
export interface OpenLog {
  file: number;
  writer: LogWriter;
}

/** The mutable state of an open engine. */
export interface EngineParts extends FlushTarget {
  memtable: Memtable;
  log: OpenLog;
}

/** Passed to `Memtable.put` to mean that no snapshot is open, which is always true during recovery. */
const NO_SNAPSHOT = 0;

export interface RecoveryOptions {
  memtableLimitBytes: number;
  cacheBytes: number;
  compression: Compression;
}

interface Replay {
  session: DiskSession;
  parts: EngineParts;
  onEvent(event: StorageEvent): void;
  records: number;
  /** Sequence number of the last replayed entry; initially the MANIFEST's last sequence number. */
  lastSequence: number;
  end: KnownEnd;
  droppedBytes: number;
  /** Length of each log's intact prefix. */
  goodBytes: Map<number, number>;
  /** Bytes lost from the tails of logs other than the newest. */
  cutBytes: number;
}

/** Rebuilds the engine's state from its disk. Throws a CorruptionError if committed data is corrupt. */
export function* recover(
  session: DiskSession,
  options: RecoveryOptions,
  onEvent: (event: StorageEvent) => void,
): Steps<EngineParts> {
  const staging = new Staging();
  const files = yield* listAllFiles(session);
  const end = decodeOrReport(decodeLogEnd, yield* wait(session.readMeta(LOG_END)), onEvent);
  const sum = decodeOrReport(decodeManifestSum, yield* wait(session.readMeta(MANIFEST_SUM)), onEvent);
  const current = yield* wait(session.readMeta(CURRENT));
  if (!current && FILE_STORES.some((store) => files[store].length > 0))
    throw corruptionError('CURRENT', 'file-missing');
  const manifest = current
    ? yield* loadManifest(session, staging, { file: manifestFileOf(current), sum }, files.manifest)
    : Manifest.create(staging);
  for (const store of FILE_STORES) for (const { file } of files[store]) manifest.markFileNumberUsed(file);

  const log = { file: manifest.logNumber || manifest.newFileNumber(), writer: new LogWriter() };
  const { compression, memtableLimitBytes } = options;
  const tables = new TableStore(session, staging, new BlockCache(options.cacheBytes), files.sst);
  const parts: EngineParts = { staging, manifest, tables, compression, memtable: new Memtable(), log };
  const replay: Replay = {
    session,
    parts,
    onEvent,
    records: 0,
    lastSequence: manifest.lastSequence,
    end,
    droppedBytes: 0,
    goodBytes: new Map(),
    cutBytes: 0,
  };
  const oldestLog = manifest.logNumber;
  const logs = files.wal.filter(({ file }) => file >= oldestLog);
  // Treat a missing oldest log as corruption only if this engine wrote the disk (it has a LOG-END record). An imported
  // disk may lack the log, because imports drop empty files. Log number 0 means that there is no log.
  if (end !== undefined && oldestLog > 0 && logs[0] && logs[0].file !== oldestLog)
    throw corruptionError(`log ${oldestLog}`, 'file-missing');
  if (manifest.isTorn) checkTornManifest(manifest, files);
  const orphans = removeOrphans(parts, files);
  if (manifest.isTorn) manifest.rewrite();
  for (const [i, stored] of logs.entries()) yield* replayLog(replay, stored, logs[i + 1]?.file);
  manifest.lastSequence = Math.max(manifest.lastSequence, replay.lastSequence);
  onEvent({
    kind: 'EngineRecovered',
    logs: logs.length,
    records: replay.records,
    droppedBytes: replay.droppedBytes,
    lostBytes: lostBytesOf(oldestLog, replay),
    entries: parts.memtable.entries,
    logBytes: parts.log.writer.bytes,
    memtableBytes: parts.memtable.bytes,
    memtableLimitBytes,
    tables: manifest.tables.map(summariseTable),
    orphans,
  });
  return parts;
}

type KnownEnd = LogEnd | 'unreadable' | undefined;

// Decodes the LOG-END or MANIFEST-SUM record, which verify the log and the MANIFEST. A corrupt record is reported but
// does not stop recovery, because the file that it describes may be intact.
function decodeOrReport<Decoded>(
  decode: (stored: Uint8Array | undefined) => Decoded | undefined,
  stored: Uint8Array | undefined,
  onEvent: (event: StorageEvent) => void,
): Decoded | 'unreadable' | undefined {
  try {
    return decode(stored);
  } catch (thrown) {
    if (!(thrown instanceof CorruptionError)) throw thrown;
    probe('file-end-unreadable');
    onEvent(thrown.toEvent());
    return 'unreadable';
  }
}

// Returns how many committed bytes are missing from the end of the logs. Without a LOG-END record, any dropped bytes
// may have been committed, so they count as lost. If LOG-END is corrupt, at least one byte is assumed lost.
function lostBytesOf(oldestLog: number, { end, droppedBytes, goodBytes, cutBytes }: Replay): number {
  if (end === undefined) return droppedBytes;
  if (end === 'unreadable') return Math.max(1, droppedBytes);
  if (end.file < oldestLog) return 0; // that log was fully flushed
  return cutBytes + Math.max(0, end.bytes - (goodBytes.get(end.file) ?? 0));
}

// How many bytes of a log were acknowledged; Infinity if all of them may have been.
function durableBytesOf(end: KnownEnd, file: number): number {
  if (end === undefined || end === 'unreadable' || file < end.file) return Number.POSITIVE_INFINITY;
  return file === end.file ? end.bytes : 0;
}

type Files = Record<FileStore, readonly StoredFile[]>;

function* listAllFiles(session: DiskSession): Steps<Files> {
  return {
    manifest: yield* wait(session.listFiles('manifest')),
    wal: yield* wait(session.listFiles('wal')),
    sst: yield* wait(session.listFiles('sst')),
  };
}

function* loadManifest(
  session: DiskSession,
  staging: Staging,
  { file, sum }: { readonly file: number; readonly sum: ManifestSum | 'unreadable' | undefined },
  manifests: readonly StoredFile[],
): Steps<Manifest> {
  const stored = manifests.find((manifest) => manifest.file === file);
  if (!stored || stored.chunks < stored.nextChunk) throw corruptionError(`MANIFEST ${file}`, 'manifest-incomplete');
  const chunks = yield* wait(session.readChunks('manifest', file, 0, stored.nextChunk - 1));
  const bytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  const crc = chunks.reduce((before, chunk) => crc32c(chunk, before), 0);
  if (typeof sum === 'object' && (sum.file !== file || sum.crc !== crc)) {
    throw corruptionError(`MANIFEST ${file}`, 'manifest-altered');
  }
  staging.resumeFile({ store: 'manifest', file, nextChunk: stored.nextChunk, bytes, crc });
  return Manifest.load(staging, file, chunks);
}

// Throws if the MANIFEST's incomplete last record is due to corruption rather than a torn write. A torn record never
// committed, so the files that it would have deleted must still exist.
function checkTornManifest(manifest: Manifest, { wal, sst }: Files): void {
  const isComplete = (files: readonly StoredFile[], file: number): boolean =>
    files.some((stored) => stored.file === file && stored.chunks === stored.nextChunk);
  const known = new Set(manifest.tables.map(({ table }) => table));
  // The log may be missing because it was empty. But if the disk also has an unlisted table, the log was flushed to
  // that table, so the incomplete record had committed.
  const isLogThere = isComplete(wal, manifest.logNumber) || sst.every(({ file }) => known.has(file));
  if (isLogThere && manifest.tables.every(({ table }) => isComplete(sst, table))) return;
  throw corruptionError(`MANIFEST ${manifest.file}`, 'manifest-truncated');
}

// Deletes files that the MANIFEST does not refer to, such as the remains of a partial transaction.
function removeOrphans({ staging, manifest }: EngineParts, files: Files): number {
  const live: Record<FileStore, (file: number) => boolean> = {
    manifest: (file) => file === manifest.file,
    wal: (file) => file >= manifest.logNumber,
    sst: (file) => manifest.tables.some(({ table }) => table === file),
  };
  let orphans = 0;
  for (const store of FILE_STORES) {
    for (const { file } of files[store]) {
      if (live[store](file)) continue;
      probe('orphan-removed');
      staging.deleteFile(store, file);
      orphans++;
    }
  }
  return orphans;
}

// Replays one log into the memtable. The newest log stays open for appending if it is not torn and has reached the
// MANIFEST's last sequence number. Any other log is flushed to a table and deleted.
function* replayLog(replay: Replay, stored: StoredFile, nextLog: number | undefined): Steps<void> {
  const { session, parts, onEvent } = replay;
  const { file, nextChunk } = stored;
  if (stored.chunks < nextChunk) throw corruptionError(`log ${file}`, 'log-hole');
  const bytes = concatBytes(yield* wait(session.readChunks('wal', file, 0, nextChunk - 1)));
  const durableBytes = durableBytesOf(replay.end, file);
  const { records, tornBytes, damage } = readLog(bytes, durableBytes);
  if (damage !== undefined) throw corruptionError(`log ${file}`, 'log-record', damage.fault, damage.offset);
  for (const record of records) replayRecord(replay, `log ${file}`, record);
  if (tornBytes > 0) probe('torn-log-tail-dropped');
  if (nextLog !== undefined) probe('several-logs-replayed');
  replay.droppedBytes += tornBytes;
  // All of this log may have been acknowledged, so a torn or empty log counts as lost data.
  if (durableBytes === Number.POSITIVE_INFINITY && (tornBytes > 0 || records.length === 0))
    replay.cutBytes += Math.max(1, tornBytes);
  replay.goodBytes.set(file, bytes.length - tornBytes);
  onEvent({ kind: 'LogRecovered', log: file, records: records.length, droppedBytes: tornBytes });
  if (nextLog === undefined && tornBytes === 0 && replay.lastSequence >= parts.manifest.lastSequence) {
    if (parts.manifest.logNumber !== file) parts.manifest.logAndApply({ logNumber: file });
    parts.staging.resumeFile({ store: 'wal', file, nextChunk, bytes: bytes.length });
    parts.log = { file, writer: new LogWriter(bytes.length) };
  } else {
    retireLog(replay, file, nextLog ?? parts.manifest.newFileNumber());
  }
}

function replayRecord(replay: Replay, where: string, record: Uint8Array): void {
  const { sequence, entries } = decodeBatch(record, where);
  // Sequence numbers must be consecutive. The first record may start earlier than the MANIFEST's last sequence number,
  // but must not leave a gap after it.
  const next = replay.lastSequence + 1;
  if (replay.records === 0 ? sequence > next : sequence !== next) {
    throw corruptionError(where, 'sequence-order', sequence, replay.lastSequence);
  }
  entries.forEach(({ key, value }, i) => {
    replay.parts.memtable.put(sequence + i, key, value, NO_SNAPSHOT);
  });
  replay.lastSequence = sequence + entries.length - 1;
  replay.records++;
}

function retireLog({ parts, onEvent, lastSequence }: Replay, file: number, nextLog: number): void {
  parts.log = { file: nextLog, writer: new LogWriter() };
  parts.manifest.lastSequence = Math.max(parts.manifest.lastSequence, lastSequence);
  if (parts.memtable.entries > 0) {
    onEvent(flushMemtable(parts, new TableDraft(parts.memtable, parts.compression), file, nextLog));
    parts.memtable = new Memtable();
  } else {
    parts.manifest.logAndApply({ logNumber: nextLog });
    parts.staging.deleteFile('wal', file);
  }
}
