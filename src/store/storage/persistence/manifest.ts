// Tracks the live files and persists them in the MANIFEST (leveldb doc/impl.md, db/version_set.cc). Each change is one
// record. A long MANIFEST is replaced by a new one that starts with the full state.
import { assert } from '#base/assert.ts';
import { concatBytes, tryTextOf, utf8 } from '#base/bytes.ts';
import { COMPARATOR_NAME, LEVELS, MAX_FILE_NUMBER, MAX_SEQUENCE } from '../format/constants';
import { corruptionError } from '../format/corruption';
import { compareInternalKeys } from '../format/internal-key';
import {
  type CompactPointer,
  decodeEdit,
  encodeEdit,
  type TableMeta,
  type TablePlace,
  type VersionEdit,
} from '../format/version-edit';
import { readLog } from '../log/log-reader';
import { LogWriter } from '../log/log-writer';
import type { Levels } from './levels';
import type { Staging } from './staging';

/** The `meta` key that holds the name of the live MANIFEST. */
export const CURRENT = 'CURRENT';

/** The MANIFEST is rewritten above this size (a few hundred edits), so that it is quick to read at startup. */
const MANIFEST_LIMIT_BYTES = 32 * 1024;

/** An atomic change that adds and removes tables. */
export interface VersionChange {
  logNumber?: number;
  pointers?: readonly CompactPointer[];
  deleted?: readonly TablePlace[];
  added?: readonly TableMeta[];
}

export class Manifest {
  /** The live tables by level. The list is immutable; every change replaces it. */
  levels: Levels = Array.from({ length: LEVELS }, () => []);
  /** For each level, the largest internal key of its last compaction. The next compaction starts after that key. */
  readonly pointers = new Map<number, Uint8Array>();
  /** Logs below this number have been fully flushed to tables. */
  logNumber = 0;
  /** The highest sequence number assigned. */
  lastSequence = 0;
  /** Whether the loaded MANIFEST ends mid-record. If so, it must not be appended to. */
  isTorn = false;
  /** The next file number, shared by files of all kinds. Every file on disk has a lower number. */
  private nextFile = 1;

  private constructor(
    private readonly staging: Staging,
    private written: { file: number; writer: LogWriter; snapshotBytes: number },
  ) {}

  /** Creates the state of an empty database and stages its first MANIFEST. */
  static create(staging: Staging): Manifest {
    const manifest = new Manifest(staging, { file: 0, writer: new LogWriter(), snapshotBytes: 0 });
    manifest.startFile(manifest.newFileNumber());
    manifest.logNumber = manifest.newFileNumber();
    manifest.logSnapshot();
    return manifest;
  }

  /** Loads the state from a MANIFEST's complete records. Throws a LabError if any is corrupt. */
  static load(staging: Staging, file: number, chunks: readonly Uint8Array[]): Manifest {
    const where = `MANIFEST ${file}`;
    const bytes = concatBytes(chunks);
    const { records, tornBytes, damage } = readLog(bytes);
    if (damage !== undefined) throw corruptionError(where, 'log-record', damage.fault, damage.offset);
    if (records.length === 0) throw corruptionError(where, 'manifest-empty');
    const manifest = new Manifest(staging, {
      file,
      writer: new LogWriter(bytes.length),
      snapshotBytes: records[0]?.length ?? 0,
    });
    for (const record of records) manifest.applyEdit(decodeEdit(record, where));
    if (manifest.nextFile > MAX_FILE_NUMBER || manifest.lastSequence > MAX_SEQUENCE) {
      throw corruptionError(where, 'counter-range');
    }
    manifest.markFileNumberUsed(file);
    manifest.markFileNumberUsed(manifest.logNumber);
    manifest.isTorn = tornBytes > 0;
    return manifest;
  }

  get file(): number {
    return this.written.file;
  }

  newFileNumber(): number {
    return this.nextFile++;
  }

  markFileNumberUsed(file: number): void {
    this.nextFile = Math.max(this.nextFile, file + 1);
  }

  /** Changes the state and stages the record that makes the change durable. */
  logAndApply(change: VersionChange): void {
    assertValidChange(this.levels, change);
    assert(
      (change.logNumber ?? this.logNumber) >= this.logNumber,
      'the number of the oldest live log must not decrease (rule 37)',
    );

    const { writer, snapshotBytes } = this.written;
    if (writer.bytes > Math.max(MANIFEST_LIMIT_BYTES, 2 * snapshotBytes)) this.rewrite();
    const edit: VersionEdit = { deleted: [], added: [], ...this.currentCounters(), ...change };
    this.applyEdit(edit);
    this.stageEdit(edit);
  }

  /** Replaces the MANIFEST with a new one that starts with the full state. */
  rewrite(): void {
    this.staging.deleteFile('manifest', this.written.file);
    this.startFile(this.newFileNumber());
    this.logSnapshot();
    this.isTorn = false;
  }

  /** All live tables, in read order. */
  get tables(): TableMeta[] {
    return this.levels.flat();
  }

  private currentCounters(): { logNumber: number; nextFile: number; lastSequence: number } {
    return { logNumber: this.logNumber, nextFile: this.nextFile, lastSequence: this.lastSequence };
  }

  private startFile(file: number): void {
    this.written = { file, writer: new LogWriter(), snapshotBytes: 0 };
    this.staging.putMeta(CURRENT, utf8(`${manifestName(file)}\n`));
  }

  private logSnapshot(): void {
    const pointers = Array.from(this.pointers, ([level, key]) => ({ level, key }));
    this.stageEdit({
      comparator: COMPARATOR_NAME,
      ...this.currentCounters(),
      pointers,
      deleted: [],
      added: this.tables,
    });
    this.written.snapshotBytes = this.written.writer.bytes;
  }

  private stageEdit(edit: VersionEdit): void {
    this.staging.append('manifest', this.written.file, encodeEdit(edit), this.written.writer);
  }

  private applyEdit(edit: VersionEdit): void {
    if (edit.comparator !== undefined && edit.comparator !== COMPARATOR_NAME) {
      throw corruptionError('the MANIFEST', 'comparator', edit.comparator, COMPARATOR_NAME);
    }
    this.logNumber = edit.logNumber ?? this.logNumber;
    this.lastSequence = edit.lastSequence ?? this.lastSequence;
    this.nextFile = Math.max(this.nextFile, edit.nextFile ?? 0);
    for (const { level, key } of edit.pointers ?? []) this.pointers.set(level, key);
    if (edit.added.length === 0 && edit.deleted.length === 0) return;
    this.levels = this.levels.map((tables, level) => {
      const gone = new Set(edit.deleted.filter((place) => place.level === level).map(({ table }) => table));
      const added = edit.added.filter((table) => table.level === level);
      if (gone.size + added.length === 0) return tables;
      return [...tables.filter(({ table }) => !gone.has(table)), ...added].sort(level === 0 ? newestFirst : byKey);
    });
  }
}

// Runs before anything is staged, so that a wrong change is never committed and its inputs are never deleted.
function assertValidChange(levels: Levels, { deleted = [], added = [] }: VersionChange): void {
  for (const { table, level } of deleted)
    assert(
      levels[level]?.some((live) => live.table === table),
      'a compaction must delete only live tables (rule 36)',
    );

  for (const level of new Set(added.map((table) => table.level))) {
    const isKept = ({ table }: TableMeta): boolean =>
      !deleted.some((one) => one.table === table && one.level === level);
    const tables = [...(levels[level] ?? []).filter(isKept), ...added.filter((table) => table.level === level)];
    assert(level < LEVELS, 'a table must be added to an existing level (rule 36)');
    assert(new Set(tables.map(({ table }) => table)).size === tables.length, 'a table must be live once (rule 36)');
    if (level > 0) assertDisjoint(tables.sort(byKey), added);
  }
}

// Two older tables are not compared: an imported database could overlap there, which is not this engine's mistake.
function assertDisjoint(sorted: readonly TableMeta[], added: readonly TableMeta[]): void {
  for (const [i, table] of sorted.entries()) {
    const next = sorted[i + 1];
    if (next === undefined || compareInternalKeys(table.largest, next.smallest) < 0) continue;

    assert(!added.includes(table) && !added.includes(next), 'the tables of a level below 0 must be disjoint (rule 36)');
  }
}

const newestFirst = (a: TableMeta, b: TableMeta): number => b.table - a.table;
const byKey = (a: TableMeta, b: TableMeta): number => compareInternalKeys(a.smallest, b.smallest);

export const manifestName = (file: number): string => `MANIFEST-${String(file).padStart(6, '0')}`;

/** Returns the number of the MANIFEST that CURRENT names. Throws a LabError if CURRENT is invalid. */
export function manifestFileOf(current: Uint8Array): number {
  const name = /^MANIFEST-(\d{6,15})\n$/.exec(tryTextOf(current) ?? '')?.[1];
  if (name === undefined) throw corruptionError('CURRENT', 'no-manifest');
  return Number(name);
}
