// View types for each node's storage engine.
import type { LabTime } from '#base/ids.ts';
import type { MemtableLookup, TableProbe } from '#store/storage/storage-event.ts';

export type { ListedEntry, Listing, TableSearch, Unlisted } from '#store/storage/storage-contents.ts';
export type { RecordSummary, StorageContents } from '../../cluster/wire/inspection';

export interface TableView {
  readonly table: number;
  readonly level: number;
  /** Known only for tables written during this trace. */
  readonly entries: number | undefined;
  readonly bytes: number;
  readonly smallest: string;
  readonly largest: string;
}

export interface FlushView {
  /** When the memtable filled up and was rotated. */
  readonly fullAt: LabTime;
  readonly at: LabTime;
  readonly table: number;
  readonly entries: number;
  readonly bytes: number;
}

export interface RunningCompactionView {
  readonly because: 'level-0-full' | 'level-too-large' | 'requested';
  readonly level: number;
  readonly outputLevel: number;
  readonly inputs: readonly { readonly table: number; readonly level: number }[];
  readonly bytes: number;
  readonly since: LabTime;
}

export interface FinishedCompactionView {
  readonly at: LabTime;
  readonly outputLevel: number;
  readonly inputs: readonly { readonly table: number; readonly level: number }[];
  readonly outputs: readonly number[];
  readonly droppedVersions: number;
  readonly droppedTombstones: number;
  readonly readBytes: number;
  readonly writtenBytes: number;
}

export interface StorageView {
  /** The last injected bit flip. Cleared when the node next starts. */
  readonly flipped: { readonly file: string; readonly at: LabTime } | undefined;
  /** Set if the node's corrupt disk was replaced with an empty one. Describes the corrupt disk. */
  readonly putAside:
    | { readonly damage: string; readonly files: number; readonly bytes: number; readonly at: LabTime }
    | undefined;
  /** Summary of an imported disk. Cleared when the node starts and the engine reports its contents. */
  readonly imported: { readonly files: number; readonly bytes: number; readonly records: number } | undefined;
  /** False while the node is down: the memtables are lost and the logs await replay. */
  readonly isOpen: boolean;
  readonly logBytes: number;
  /** Size of the immutable memtable's log; 0 if there is none. */
  readonly olderLogBytes: number;
  readonly logRecords: number;
  readonly memtableBytes: number;
  readonly memtableLimitBytes: number;
  /** Whether start-up rebuilt the current memtable from the log. */
  readonly isReplayed?: boolean;
  /** The full memtable, which a later write flushes to a table. */
  readonly immutable: { readonly entries: number; readonly bytes: number; readonly since: LabTime } | undefined;
  /** The live tables, in the order they were written. */
  readonly tables: readonly TableView[];
  readonly lastFlush: FlushView | undefined;
  readonly merging: RunningCompactionView | undefined;
  readonly lastMerge: FinishedCompactionView | undefined;
  /** Bytes written since the trace began. `logBytes` also includes what the log held at that time. */
  readonly written: { readonly logBytes: number; readonly flushBytes: number; readonly compactionBytes: number };
  readonly lastRead:
    | {
        readonly key: string;
        readonly at: LabTime;
        /** True if the engine's contents have changed since this read. */
        readonly isOutdated: boolean;
        readonly memtable: MemtableLookup;
        /** Lookup result in the immutable memtable; `absent` if there was none or it was not checked. */
        readonly immutable: MemtableLookup | 'absent';
        readonly tables: readonly Readonly<TableProbe>[];
        readonly found: boolean;
      }
    | undefined;
  /** Keys lost in corrupt blocks, with the times of detection and repair. */
  readonly unreadable: readonly { readonly key: string; readonly at: LabTime; readonly backAt: LabTime | undefined }[];
  readonly corruptions: readonly { readonly where: string; readonly detail: string; readonly at: LabTime }[];
}
