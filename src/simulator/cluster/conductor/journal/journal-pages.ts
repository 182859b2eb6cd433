// Reads the journal from its disk, and resets it for a new cluster.
import { concatBytes, textOf } from '#base/bytes.ts';
import { labTime } from '#base/ids.ts';
import { type MaybePromise, type Steps, wait } from '#base/maybe-promise.ts';
import {
  type DiskSession,
  type DiskWrite,
  type FileStore,
  isDiskFull,
  writesToDeleteAllFiles,
} from '#store/storage/disk/disk.ts';
import type { LoggedCommand } from '../commands/command';
import {
  CLUSTER_PAGE,
  type ClusterPage,
  clusterParameterWrites,
  HEAD_KEY,
  headWrite,
  type JournalHead,
  SNAPSHOT_PAGE,
} from './journal';
import { decodeCommandLine, decodeSessionStart, type SessionStart } from './log-lines';

/** The journal's undecoded records: cluster parameters (`first`), head record (`now`) and snapshot (`standing`). */
export interface StoredPages {
  readonly first: Uint8Array;
  readonly now: Uint8Array | undefined;
  readonly standing: Uint8Array | undefined;
}

export const INITIAL_HEAD: JournalHead = { at: labTime(0), standingBytes: 0, logBytes: 0, isLogging: true, imports: 0 };

/** Returns undefined if no cluster was ever saved. */
export function* readJournalRecords(session: DiskSession): Steps<StoredPages | undefined> {
  const pages = yield* readFiles(session, 'manifest');
  const now = yield* wait(session.readMeta(HEAD_KEY));

  // A page that lacks a chunk must fail to parse. If it seemed absent, the disks would be taken for leftovers.
  const pageOf = (file: number) => (pages.has(file) ? (pages.get(file) ?? new Uint8Array()) : undefined);
  const first = pageOf(CLUSTER_PAGE);
  return first && { first, now, standing: pageOf(SNAPSHOT_PAGE) };
}

/**
 * Replaces the stored cluster in one transaction. If the disk is full, it first deletes the old log and snapshot, then
 * calls `freeSpace`, then writes the new cluster.
 */
export function* resetJournal(
  session: DiskSession,
  page: ClusterPage,
  freeSpace: () => MaybePromise<void>,
): Steps<void> {
  const old: DiskWrite[] = [{ kind: 'DeleteFile', store: 'manifest', file: SNAPSHOT_PAGE }];
  old.push(...(yield* writesToDeleteAllFiles(session, ['wal', 'sst'])));
  const first: DiskWrite[] = [
    { kind: 'DeleteFile', store: 'manifest', file: CLUSTER_PAGE }, // the old one can have more chunks
    ...clusterParameterWrites(page),
    headWrite(INITIAL_HEAD),
  ];
  try {
    yield* wait(session.commit([...old, ...first]));
  } catch (thrown) {
    if (!isDiskFull(thrown)) throw thrown;
    yield* wait(session.commit(old));
    yield* wait(freeSpace());
    yield* wait(session.commit(first));
  }
}

/** True if the command log is complete up to session `last`, so that a replay reproduces the nodes' disks. */
export function* hasCompleteLog(
  session: DiskSession,
  { isLogging, from = 1 }: JournalHead,
  last: number,
): Steps<boolean> {
  const files = isLogging ? yield* wait(session.listFiles('wal')) : [];
  const isComplete = files.every(({ file, chunks, nextChunk }, i) => file === from + i && chunks === nextChunk);
  return isComplete && files.length === last - from + 1;
}

/** Deletes the command log and the disk copies that it refers to. */
export function* removeLog(session: DiskSession): Steps<void> {
  const old = yield* writesToDeleteAllFiles(session, ['wal', 'sst']);
  if (old.length > 0) yield* wait(session.commit(old));
}

export interface LoggedSession extends SessionStart {
  readonly commands: readonly LoggedCommand[];
}

/** Reads everything needed to replay the run. Returns undefined if any of it is missing. */
export function* readLog(session: DiskSession): Steps<readonly LoggedSession[] | undefined> {
  const stored = yield* wait(session.readMeta(HEAD_KEY));
  if (stored === undefined) return undefined;
  const { isLogging, from = 1 } = JSON.parse(textOf(stored)) as JournalHead;
  if (!isLogging) return undefined;
  const disks = yield* readFiles(session, 'sst');
  const diskOf = (file: number): Uint8Array => disks.get(file) as Uint8Array;
  const sessions: LoggedSession[] = [];
  for (const [number, bytes] of yield* readFiles(session, 'wal')) {
    if (number !== from + sessions.length || bytes === undefined) return undefined;
    const [first = '', ...lines] = textOf(bytes).trimEnd().split('\n');
    sessions.push({
      ...decodeSessionStart(first, diskOf),
      commands: lines.map((line) => decodeCommandLine(line, diskOf)),
    });
  }
  return sessions;
}

/** Returns a store's files by number. A file with a missing chunk maps to undefined. */
function* readFiles(session: DiskSession, store: FileStore): Steps<ReadonlyMap<number, Uint8Array | undefined>> {
  const files = new Map<number, Uint8Array | undefined>();
  for (const { file, chunks, nextChunk } of yield* wait(session.listFiles(store))) {
    const read = chunks < nextChunk ? undefined : yield* wait(session.readChunks(store, file, 0, nextChunk - 1));
    files.set(file, read && concatBytes(read));
  }
  return files;
}
