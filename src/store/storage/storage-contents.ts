// The result of inspecting an engine (engine/engine-contents.ts), as plain values. Keys are printable text.
import type { TableSummary } from './storage-event';

export interface ListedEntry<Value> {
  readonly key: string;
  readonly sequence: number;
  /** A summary of the value; undefined for a storage-level tombstone (as opposed to a client's delete). */
  readonly value: Value | undefined;
  /** Whether the engine holds a newer entry for this key. Undefined if an unreadable table leaves that unknown. */
  readonly isShadowed: boolean | undefined;
}

/** An excerpt of consecutive entries: the end of a log, or the part of a memtable or table around the inspected key. */
export interface Listing<Value> {
  readonly entries: readonly ListedEntry<Value>[];
  /** The total number of entries; undefined for a table that is listed only in part. */
  readonly total: number | undefined;
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
  /** The entries of the query's pinned keys that lie outside the excerpt. */
  readonly pinned?: readonly ListedEntry<Value>[];
}

/** Why a file was not read. */
export interface Unlisted {
  readonly unlisted: 'over-limit' | 'corrupt' | 'unreadable';
  readonly detail?: string;
}

/** The result of looking up the inspected key in one table. */
export interface TableSearch {
  /** `filtered`: the Bloom filter ruled the key out. `absent`: the block was read and lacks the key. */
  readonly outcome: 'filtered' | 'absent' | 'found';
  /** The zero-based index of the only data block that can hold the key. */
  readonly block: number;
  readonly blocks: number;
  /** The block's Bloom filter as 0s and 1s, and the bit positions probed for the key. Imported tables may lack one. */
  readonly bloom: { readonly bits: string; readonly probes: readonly number[] } | undefined;
}

export interface TableContents<Value> extends TableSummary {
  readonly listing: Listing<Value> | Unlisted;
  /** Undefined if the key is outside the table's range. */
  readonly search: TableSearch | Unlisted | undefined;
  /** False if the table is not committed. Inspecting a stopped node can build such a table in memory from its log. */
  readonly isDurable: boolean;
}

export interface MemtableContents<Value> {
  readonly bytes: number;
  readonly listing: Listing<Value>;
}

export interface LogContents<Value> {
  readonly file: number;
  readonly bytes: number;
  readonly listing: Listing<Value>;
}

export interface EngineContents<Value> {
  /** The inspected key. */
  readonly key: string;
  readonly memtable: MemtableContents<Value>;
  readonly immutable: MemtableContents<Value> | undefined;
  /** The logs on disk, newest first. */
  readonly logs: readonly LogContents<Value>[] | Unlisted;
  /** The tables, in the order that reads check them. */
  readonly tables: readonly TableContents<Value>[];
}
