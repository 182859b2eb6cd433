// Projects each node's storage engine: log, memtable, tables and the path of the last read.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent } from '../events/event';
import type { ClusterView, StorageView, TableView } from '../views/views';
import type { Projection } from './projection';
import { findUnrecoveredKeys } from './versions';

/** Limits on the listed tables and corruptions; older ones are dropped. */
export const MAX_TABLES = 1_000;
export const MAX_CORRUPTIONS = 100;

export type StorageState = Map<NodeId, StorageView>;

export const storageProjection: Projection<StorageState> = {
  initial: () => new Map(),
  copy: (state) => new Map(state),
  weight: (state) => state.size,
  apply(state: StorageState, event: LabEvent, { versions }: ClusterView): void {
    if (event.kind === 'DiskWiped') {
      state.set(event.subject, EMPTY);
      return;
    }
    if (event.kind === 'NodeStarted' && event.freshDisk) {
      state.set(event.subject, { ...EMPTY, putAside: state.get(event.subject)?.putAside });
      return;
    }
    if (event.kind === 'DiskPutAside') {
      const { subject, damage, files, bytes, at } = event;
      state.set(subject, { ...EMPTY, putAside: { damage, files, bytes, at } });
      return;
    }
    if (event.kind === 'BitFlipped') {
      const { subject, file, at } = event;
      state.set(subject, { ...(state.get(subject) ?? EMPTY), flipped: { file, at } });
      return;
    }
    if (event.kind === 'DiskImported') {
      const { subject, files, bytes, records } = event;
      state.set(subject, { ...EMPTY, imported: { files, bytes, records } });
      return;
    }
    if (event.kind === 'NodeKilled' || event.kind === 'NodeCrashed') {
      const view = state.get(event.subject);
      if (view !== undefined) state.set(event.subject, { ...view, ...WITHOUT_MEMORY });
      return;
    }
    if (event.kind === 'LabOpened') for (const [node, view] of state) state.set(node, { ...view, ...WITHOUT_MEMORY });
    if (event.kind === 'NodeLeft') state.delete(event.subject);
    if (event.node === 'lab') return;
    const view = state.get(event.node) ?? EMPTY;
    const next = applyStorageEvent(view, event, versions);
    if (next !== view) state.set(event.node, markReadOutdated(next, event));
  },
};

const CHANGES: ReadonlySet<LabEvent['kind']> = new Set<LabEvent['kind']>([
  'LogAppended',
  'MemtableRotated',
  'TableWritten',
  'CompactionEnded',
  'TableMoved',
  'EngineRecovered',
]);

// Marks the last read as outdated once the engine's contents change.
function markReadOutdated(view: StorageView, event: LabEvent): StorageView {
  if (view.lastRead === undefined || view.lastRead.isOutdated || !CHANGES.has(event.kind)) return view;
  return { ...view, lastRead: { ...view.lastRead, isOutdated: true } };
}

function applyStorageEvent(view: StorageView, event: LabEvent, versions: ClusterView['versions']): StorageView {
  switch (event.kind) {
    case 'LogAppended': {
      const { logBytes, memtableBytes, memtableLimitBytes } = event;
      // Untraced load requests emit few LogAppended events, so the log may have grown by more than this record.
      const grown = Math.max(event.bytes, logBytes - view.logBytes);
      const written = { ...view.written, logBytes: view.written.logBytes + grown };
      return {
        ...view,
        written,
        logBytes,
        memtableBytes,
        memtableLimitBytes,
        logRecords: view.logRecords + event.records,
      };
    }

    case 'MemtableRotated': {
      const { entries, bytes, at: since } = event;
      const immutable = { entries, bytes, since };
      return {
        ...view,
        olderLogBytes: view.logBytes,
        logBytes: 0,
        logRecords: 0,
        memtableBytes: 0,
        isReplayed: false,
        immutable,
      };
    }

    case 'TableWritten': {
      const { table, level, entries, bytes, smallest, largest, at } = event;
      const written = { ...view.written, flushBytes: view.written.flushBytes + bytes };
      const tables = replaceTables(view.tables, [table], [{ table, level, entries, bytes, smallest, largest }]);
      const lastFlush = { fullAt: view.immutable?.since ?? at, at, table, entries, bytes };
      return { ...view, written, tables, lastFlush, olderLogBytes: 0, immutable: undefined };
    }

    case 'CompactionStarted': {
      const { because, level, outputLevel, inputs, bytes, at } = event;
      return { ...view, merging: { because, level, outputLevel, inputs, bytes, since: at } };
    }
    case 'CompactionEnded':
      return applyCompaction(view, event);
    case 'CompactionAbandoned':
      return { ...view, merging: undefined };
    case 'TableMoved': {
      const { table, toLevel: level } = event;
      return { ...view, tables: view.tables.map((one) => (one.table === table ? { ...one, level } : one)) };
    }

    case 'ReadServed': {
      const { key, memtable, immutable, tables, found, at } = event;
      return { ...view, lastRead: { key, at, isOutdated: false, memtable, immutable, tables, found } };
    }

    case 'EngineRecovered':
      return applyRecovery(view, event);
    case 'CorruptionFound': {
      const { where, detail, at } = event;
      // Every read of a corrupt block reports the corruption again, so duplicates are skipped.
      if (view.corruptions.some((known) => known.where === where && known.detail === detail)) return view;
      return { ...view, corruptions: [...view.corruptions, { where, detail, at }].slice(-MAX_CORRUPTIONS) };
    }
    case 'HintsRecovered': {
      // A key is unreadable if the node held it before the restart but did not recover it from disk.
      const keys = findUnrecoveredKeys(versions, event).missing.map(({ key }) => key);
      return withUnreadableKeys(view, keys, event.at);
    }
    case 'RecordUnreadable':
      return event.what === 'copy' ? withUnreadableKeys(view, [event.key], event.at) : view;

    case 'VersionStored': {
      const { key, at } = event;
      if (!view.unreadable.some((known) => known.key === key && known.backAt === undefined)) return view;
      const unreadable = view.unreadable.map((known) =>
        known.key === key ? { ...known, backAt: known.backAt ?? at } : known,
      );
      return { ...view, unreadable };
    }
    default:
      return view;
  }
}

function withUnreadableKeys(view: StorageView, keys: readonly string[], at: LabTime): StorageView {
  const isAlreadyUnreadable = (key: string) =>
    view.unreadable.some((known) => known.key === key && known.backAt === undefined);
  const found = keys.filter((key) => !isAlreadyUnreadable(key)).map((key) => ({ key, at, backAt: undefined }));
  return found.length === 0 ? view : { ...view, unreadable: [...view.unreadable, ...found].slice(-MAX_CORRUPTIONS) };
}

function applyCompaction(view: StorageView, event: EventOf<'CompactionEnded'>): StorageView {
  const { at, outputLevel, inputs, outputs, droppedVersions, droppedTombstones, readBytes, writtenBytes } = event;
  const gone = [...inputs, ...outputs].map(({ table }) => table);
  return {
    ...view,
    tables: replaceTables(view.tables, gone, outputs),
    merging: undefined,
    lastMerge: {
      at,
      outputLevel,
      inputs,
      outputs: outputs.map(({ table }) => table),
      droppedVersions,
      droppedTombstones,
      readBytes,
      writtenBytes,
    },
    written: { ...view.written, compactionBytes: view.written.compactionBytes + writtenBytes },
  };
}

const replaceTables = (
  tables: readonly TableView[],
  gone: readonly number[],
  added: readonly TableView[],
): readonly TableView[] => [...tables.filter(({ table }) => !gone.includes(table)), ...added].slice(-MAX_TABLES);

// Resets the view to the state that the engine recovered. The MANIFEST does not record how many entries a table has, so
// counts known from earlier events are kept.
function applyRecovery(view: StorageView, event: EventOf<'EngineRecovered'>): StorageView {
  const { records: logRecords, logBytes, memtableBytes, memtableLimitBytes } = event;
  const known = new Map(view.tables.map((table) => [table.table, table.entries]));
  const tables = event.tables.slice(0, MAX_TABLES).map((table) => ({ ...table, entries: known.get(table.table) }));
  // Count log data that predates the trace in `written.logBytes`. It will be counted in `flushBytes` when it is
  // flushed, and the two totals must cover the same data.
  const { flushBytes } = view.written;
  const written = view.written.logBytes > 0 ? view.written : { ...view.written, logBytes: logBytes + flushBytes };
  return {
    ...view,
    written,
    imported: undefined,
    flipped: undefined,
    isOpen: true,
    isReplayed: memtableBytes > 0,
    olderLogBytes: 0,
    logRecords,
    logBytes,
    memtableBytes,
    memtableLimitBytes,
    tables: tables.reverse(),
    immutable: undefined,
    merging: undefined,
  };
}

const WITHOUT_MEMORY = {
  flipped: undefined,
  isOpen: false,
  memtableBytes: 0,
  immutable: undefined,
  merging: undefined,
};

const EMPTY: StorageView = {
  flipped: undefined,
  putAside: undefined,
  unreadable: [],
  imported: undefined,
  isOpen: false,
  olderLogBytes: 0,
  logBytes: 0,
  logRecords: 0,
  memtableBytes: 0,
  memtableLimitBytes: 0,
  immutable: undefined,
  tables: [],
  lastFlush: undefined,
  merging: undefined,
  lastMerge: undefined,
  written: { logBytes: 0, flushBytes: 0, compactionBytes: 0 },
  lastRead: undefined,
  corruptions: [],
};
