// The result of inspecting an engine (engine/engine-contents.ts), as plain values. Keys are printable text.
import type { TableSummary } from './storage-event';

export interface ListedEntry<Value> {
  readonly key: string;
  readonly sequence: number;
  /** A summary of the value; undefined for a storage-level tombstone (as opposed to a client's delete). */
  readonly value: Value | undefined;
  /**
   * Whether the engine holds a newer entry for this key. Undefined if a newer table that may hold the key is
   * unreadable.
   */
  readonly isShadowed: boolean | undefined;
}

/** Consecutive entries: the newest of a log, or those nearest to the inspected key in a memtable or table. */
export interface Listing<Value> {
  readonly entries: readonly ListedEntry<Value>[];
  /** The total number of entries; undefined for a table that is listed only in part. */
  readonly total: number | undefined;
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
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
  /**
   * That block's Bloom filter as a string of 0 and 1, and the key's bit positions in probe order. An imported table may
   * have no filter.
   */
  readonly bloom: { readonly bits: string; readonly probes: readonly number[] } | undefined;
}

export interface TableContents<Value> extends TableSummary {
  readonly listing: Listing<Value> | Unlisted;
  /** Undefined if the key is outside the table's range. */
  readonly search: TableSearch | Unlisted | undefined;
  /** False for an uncommitted table, including one built in memory by recovery while inspecting a stopped node. */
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
