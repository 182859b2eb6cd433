// Types and limits shared by all data importers.

import { LabError } from '#base/lab-error.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import type { PlainValue } from '../../lab/api/lab-api';

/** A table's number format: decimal point, decimal comma or integers only. `text` disables number parsing. */
export type NumberFormat = 'point' | 'comma' | 'digits' | 'text';

/** User overrides for the options that are otherwise detected. */
export interface ImportOptions {
  /** Header row number, starting at 1; 0 means no header. */
  readonly header?: number | undefined;
  /** Zero-based index of the key column. */
  readonly key?: number | undefined;
  readonly numbers?: NumberFormat | undefined;
}

export interface Entry {
  /** Location in the file, such as `row 3`. */
  readonly location: string;
  readonly key: string;
  /** More than one value means siblings. */
  readonly values: readonly [PlainValue, ...PlainValue[]];
}

export interface SkippedEntry {
  readonly location: string;
  /** Why the entry was skipped, as a clause to embed in a message. */
  readonly reason: string;
}

export interface ParsedData {
  /** Column names; empty if the format itself defines the key and the value. */
  readonly columns: readonly string[];
  /** The import options in effect; undefined if the format has no such option. */
  readonly header?: number;
  readonly key?: number;
  readonly numbers?: NumberFormat;
  /** Where the keys come from, for display. */
  readonly keySource: string;
  readonly entries: readonly Entry[];
  readonly skipped: readonly SkippedEntry[];
  /** Warnings about how the file was interpreted. */
  readonly notes: readonly string[];
}

/** A key's concurrent versions in the source database, including those that an import leaves out. */
export interface StoredConflict {
  readonly key: string;
  readonly base: OptionalJson;
  readonly siblings: readonly OptionalJson[];
  /** Says which versions are missing, and how to fetch them. */
  readonly incomplete?: string | undefined;
  /** CouchDB's deleted leaves, which are not among the siblings. `base` is that of the siblings and this leaf. */
  readonly deletedLeaves?: readonly { readonly rev: string; readonly leaf: Json; readonly base: Json | undefined }[];
  readonly notes: readonly string[];
}

export interface DataFile {
  /** Display name of the format, such as `CSV with semicolons`. */
  readonly format: string;
  /** Parses the file with these options. Throws LabError `bad-data`. */
  readonly read: (options: ImportOptions) => ParsedData;
  /** Returns the keys that have several siblings. Absent if the format cannot represent siblings. */
  readonly conflicts?: () => readonly StoredConflict[];
}

export const MAX_DATA_MIB = 64;
/** Limit per file. Importing this many entries takes a few minutes in the browser. */
export const MAX_ENTRIES = 100_000;

/** Throws LabError `bad-data`. `reason` is a clause about the file, such as “it is empty”. */
export const rejectData = (reason: string): never => {
  throw new LabError('bad-data', reason);
};

export const rejectTooManyEntries = (what: string): never =>
  rejectData(`it has more than ${MAX_ENTRIES.toLocaleString('en')} ${what}: split it`);

export function checkFileSize(size: number): void {
  if (size > MAX_DATA_MIB * 1024 * 1024) rejectData(`it is larger than ${MAX_DATA_MIB} MiB: split it`);
}

/** Describes how a file was interpreted, in the same words on the page and in the CLI. */
export function describeLayout(format: string, { header, keySource }: ParsedData): string {
  const headerText = header === undefined ? '' : ` Header: ${header === 0 ? 'none' : `row ${header}`}.`;
  return `Format: ${format}.${headerText} Key: ${keySource}.`;
}
