// The storage engine's trace events, as plain JSON values.

import { tryTextOf } from '#base/bytes.ts';
import type { Reason } from '#base/reasons.ts';
import type { TablePlace } from './format/version-edit';

export type CompactionReason = 'level-0-full' | 'level-too-large' | 'requested';

export type MemtableLookup = 'hit' | 'miss' | 'tombstone';

/** One table checked by a read. `block` (a zero-based index) and `cache` are set only if a data block was needed. */
export interface TableProbe {
  table: number;
  bloom: 'no' | 'maybe';
  block?: number;
  cache?: 'hit' | 'miss';
  found: boolean;
}

/** A table's MANIFEST entry. Keys are printable text. */
export interface TableSummary {
  table: number;
  level: number;
  bytes: number;
  smallest: string;
  largest: string;
}

/** A level that holds at least one table. */
export interface LevelSize {
  level: number;
  tables: number;
  bytes: number;
}

/** Marks the work of an operator's flush or compaction. Other events omit the field. */
interface MaybeRequested {
  requested?: true;
}

export type StorageEvent =
  /** A batch went into the commit log and the memtable; it is durable after the next commit. */
  | {
      kind: 'LogAppended';
      log: number;
      records: number;
      bytes: number;
      logBytes: number;
      memtableBytes: number;
      memtableLimitBytes: number;
    }
  /** The memtable was full, or a flush was requested: it is immutable now, and a new one with a new log took its place. */
  | ({ kind: 'MemtableRotated'; entries: number; bytes: number; oldLog: number; newLog: number } & MaybeRequested)
  /** The immutable memtable was flushed to a table; the next commit deletes its log. Keys are printable text. */
  | ({ kind: 'TableWritten'; entries: number; blocks: number } & TableSummary & MaybeRequested)
  /**
   * The path of one get: the memtable, the immutable memtable ('absent' if there is none or it was not checked), then
   * tables newest first until the key was found.
   */
  | {
      kind: 'ReadServed';
      key: string;
      memtable: MemtableLookup;
      immutable: MemtableLookup | 'absent';
      tables: TableProbe[];
      found: boolean;
    }
  /**
   * A compaction started because `level` had too many tables or bytes, and subsequent appends do the work. A requested
   * one merges all tables at once, and its `level` is the shallowest that has any.
   */
  | {
      kind: 'CompactionStarted';
      because: CompactionReason;
      level: number;
      outputLevel: number;
      inputs: TablePlace[];
      bytes: number;
    }
  /** A compaction's outputs replaced its inputs. `droppedVersions` includes the dropped tombstones. */
  | {
      kind: 'CompactionEnded';
      level: number;
      outputLevel: number;
      inputs: TablePlace[];
      outputs: (TableSummary & { entries: number })[];
      droppedVersions: number;
      droppedTombstones: number;
      readBytes: number;
      writtenBytes: number;
      levels: LevelSize[];
    }
  /** A compaction hit the corrupt block named in `because` and left its inputs unchanged. */
  | { kind: 'CompactionAbandoned'; inputs: TablePlace[]; because: string }
  /** A table that overlapped nothing in the next level moved there without being rewritten. */
  | { kind: 'TableMoved'; table: number; level: number; toLevel: number; levels: LevelSize[] }
  /** Level 0 has too many tables. Appends do extra compaction ('slowed') or compact until it shrinks ('stopped'). */
  | { kind: 'WritesHeld'; how: 'slowed' | 'stopped'; tables: number; limit: number }
  | { kind: 'LogRecovered'; log: number; records: number; droppedBytes: number }
  /** The state of the log, memtable and tables after recovery. `orphans` counts the leftover files deleted. */
  | {
      kind: 'EngineRecovered';
      logs: number;
      records: number;
      droppedBytes: number;
      /** Committed bytes missing from the log's end. At least 1 if LOG-END is corrupt, since the loss is unknown. */
      lostBytes: number;
      entries: number;
      logBytes: number;
      memtableBytes: number;
      memtableLimitBytes: number;
      /** The live tables, in the order that reads check them. */
      tables: TableSummary[];
      orphans: number;
    }
  | { kind: 'CorruptionFound'; where: string; detail: string; reasonData?: Reason };

const BACKSLASH = 0x5c;

/** Formats a key for display. Unprintable bytes and backslashes become hex escapes, so distinct keys stay distinct. */
export function printableKey(key: Uint8Array): string {
  // Fast path: nearly all keys are plain ASCII, and every traced read formats its key.
  if (key.length < 1_024 && isPlainAscii(key)) return Reflect.apply(String.fromCharCode, undefined, key);
  const text = tryTextOf(key);
  return (
    text?.replace(/[\p{C}\\]/gu, (character) => escapeBytes(new TextEncoder().encode(character))) ?? escapeBytes(key)
  );
}

function isPlainAscii(key: Uint8Array): boolean {
  for (const byte of key) if (byte < 0x20 || byte >= 0x7f || byte === BACKSLASH) return false;
  return true;
}

const escapeBytes = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
