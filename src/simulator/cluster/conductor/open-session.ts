// Opens a session, either replacing the stored cluster or resuming it from the journal and the nodes' disks. A crash at
// any point leaves the old cluster or the new one, never a mixture.

import { labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { type MaybePromise, runSteps } from '#base/maybe-promise.ts';
import { type Disk, type DiskSession, isDiskFull } from '#store/storage/disk/disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import type { DiskSummary, Executor, ReplayOptions } from '../wire/executor';
import { MAX_DISK_COPY_BYTES, type StoredDisks } from '../wire/handover';
import type {
  ConductorListeners,
  ConductorPorts,
  OpenedSession,
  OpenOptions,
  ResumeOptions,
  SessionDisks,
} from './conductor-api';
import type { ClusterSnapshot } from './journal/cluster-snapshot';
import type { InitialDisk } from './journal/initial-disks';
import { type Cluster, type ClusterPage, Journal, type JournalHead, PENDING_DISKS_KEY } from './journal/journal';
import { hasCompleteLog, INITIAL_HEAD, readJournalRecords, removeLog, resetJournal } from './journal/journal-pages';
import type { JournalPages } from './journal/parse-journal';
import { defaultSnapshot, inferSettings, reconcileSnapshot } from './journal/resume';
import { RetryingWriter } from './journal/retrying-writer';
import type { ReplaySession, SessionReplayPorts } from './replay/replay-sessions';
import { newClusterOptions, type RunOptions } from './run/cluster-state';

export interface SessionSetup {
  readonly opened: OpenedSession;
  readonly run: RunOptions;
  readonly executor: Executor;
  readonly startDisks?: SessionDisks | undefined;
}

/** The journal's open disk, and a factory for the executor that owns the nodes' disks. */
interface JournalStorage {
  readonly disk: Disk;
  readonly session: DiskSession;
  readonly executorFor: (cluster: Cluster, options?: ReplayOptions) => MaybePromise<Executor>;
  readonly hasRoomFor: ConductorPorts['hasRoomFor'];
  readonly storedDisks: StoredDisks | undefined;
}

/** Rejects with a LabError if storage fails. */
export async function openSession(
  options: OpenOptions,
  ports: ConductorPorts,
  onHistory?: ConductorListeners['history'],
): Promise<SessionSetup> {
  const { name, cluster, resume, sessions } = options;
  if (sessions !== undefined) return openReplay(cluster, sessions, ports, name, onHistory);
  const nowMs = ports.clock.epochMs();
  const first = { ...cluster, created: nowMs };
  const executorFor: JournalStorage['executorFor'] = (one, replay) => ports.executorFor(one, name, replay);
  const disk = options.transient === true ? undefined : ports.journalDisk?.(name);
  // An in-process cluster does not survive a reload, so it needs no journal.
  const isNeeded = resume !== undefined || cluster.executor === 'workers';
  const session = isNeeded ? await disk?.open() : await openIfPossible(disk);
  if (disk === undefined || session === undefined) return inMemorySession(first, await executorFor(first));
  const storage = {
    disk,
    session,
    executorFor,
    hasRoomFor: ports.hasRoomFor,
    storedDisks: ports.nodeStorage?.disksOf(name),
  };
  return resume === undefined
    ? createCluster(storage, first)
    : resumeCluster(storage, first, resume, Math.floor(nowMs / 1000));
}

/** Replays all sessions but the last, then opens the last. */
async function openReplay(
  cluster: Cluster,
  sessions: readonly ReplaySession[],
  ports: ConductorPorts,
  name: string,
  onHistory: ConductorListeners['history'],
): Promise<SessionSetup> {
  const { replayEarlierSessions } = await import('./replay/replay-sessions');
  const executorFor: SessionReplayPorts['executorFor'] = (replay) => ports.executorFor(cluster, name, replay);
  const { session = 1, standing } = sessions.at(-1) ?? {};
  const opened = { cluster, created: ports.clock.epochMs(), session };
  const events: SessionReplayPorts['events'] = (_session, batch) => onHistory?.(batch, opened);
  const disks = await runSteps(replayEarlierSessions(cluster, sessions, { executorFor, events }));
  return {
    opened,
    run: { ...newClusterOptions(cluster.settings, cluster.seed, true), standing },
    executor: await executorFor({ diskOf: (node) => disks.get(node) ?? memoryDisk() }),
  };
}

async function openIfPossible(disk: Disk | undefined): Promise<DiskSession | undefined> {
  try {
    return await disk?.open();
  } catch {
    return undefined; // the error surfaces later if a worker-based cluster needs the journal
  }
}

const inMemorySession = ({ created, ...cluster }: ClusterPage, executor: Executor): SessionSetup => ({
  opened: { cluster, created, session: 1 },
  run: newClusterOptions(cluster.settings, cluster.seed, true),
  executor,
});

async function createCluster(
  { disk, session, executorFor }: JournalStorage,
  first: ClusterPage,
  { keepsDisks = false } = {},
): Promise<SessionSetup> {
  const disks = await executorFor({ ...first, executor: 'workers' });
  const wipe = () => (keepsDisks ? undefined : disks.wipeAll());
  await runSteps(resetJournal(session, first, wipe));
  await wipe();
  if (first.executor === 'in-process') {
    await session.close();
    return inMemorySession(first, await executorFor(first));
  }
  const journal = new Journal(first, INITIAL_HEAD, new RetryingWriter(disk, session));
  journal.logSessionStart({ session: 1, standing: undefined, disks: [] });
  const { opened, run } = inMemorySession(first, disks);
  return { opened, run: { ...run, journal }, executor: disks };
}

async function resumeCluster(
  storage: JournalStorage,
  defaults: ClusterPage,
  resume: ResumeOptions,
  fallbackIncarnation: number,
): Promise<SessionSetup> {
  const { pages, problem } = await readJournal(storage.session, resume);
  if (problem !== undefined) return standInForUnreadable(storage, defaults, problem);

  const { earlier, seen } = resume;
  const first = pages?.first ?? { ...defaults, ...earlier?.cluster };
  // Without a snapshot, the cluster's replacement was interrupted, unless it ran and every write of its journal failed.
  const hasRunUnsaved = pages?.now.standingBytes === 0 && seen?.created === first.created;
  const isUnfinished = pages !== undefined && pages.standing === undefined && !hasRunUnsaved;
  if (first.executor === 'in-process' || isUnfinished) return createCluster(storage, first);

  const standIn = pages?.standing && (await finishInterruptedRewind(storage, first, pages.standing));
  if (standIn !== undefined) return standIn;

  const executor = await storage.executorFor(first);
  if (pages?.standing !== undefined) {
    const { now, standing: saved } = pages;
    const isLogComplete = runSteps(hasCompleteLog(storage.session, now, saved.session));
    const [disks, hasLog] = await Promise.all([executor.disks(), isLogComplete]);
    const at = Math.max(saved.at, seen?.created === first.created ? seen.at : 0);
    const standing = reconcileSnapshot(first.settings, { ...saved, at: labTime(at) }, disks, undefined);
    return continueCluster(storage, { first, now, hasLog, standing, disks, executor });
  }

  const disks = await executor.disks();
  // The browser may only have failed to list the disks, and nobody has asked to erase them.
  if (earlier === undefined && disks.length === 0) return createCluster(storage, first, { keepsDisks: true });

  const settings = earlier?.cluster.settings ?? inferSettings(disks, first.settings);
  const saved = earlier?.standing ?? defaultSnapshot(settings);
  const standing = reconcileSnapshot(settings, saved, disks, fallbackIncarnation);
  const journal = { first: { ...first, settings }, now: INITIAL_HEAD, hasLog: false };
  return continueCluster(storage, { ...journal, standing, disks, executor });
}

const NO_ROOM_FOR_DISKS =
  'The browser has no room for the nodes’ disks, so this is a copy of the saved cluster. Delete saved runs or free disk space, and then reload.';

/** If the disks do not fit into their databases, leaves them pending, and resolves to a Simulation that has their data. */
async function finishInterruptedRewind(
  storage: JournalStorage,
  { created, ...saved }: ClusterPage,
  standing: ClusterSnapshot,
): Promise<SessionSetup | undefined> {
  const { session: journal, storedDisks } = storage;
  if (storedDisks === undefined || !(await journal.readMeta(PENDING_DISKS_KEY))?.length) return undefined;

  const { applyPendingDisks, rewoundDisksInMemory } = await import('./journal/pending-disks');
  try {
    await applyPendingDisks(journal, { created, session: standing.session }, storedDisks);
    return undefined;
  } catch (thrown) {
    if (!isDiskFull(thrown)) throw thrown;
  }

  const disks = await rewoundDisksInMemory(journal, storedDisks);
  await journal.close();

  const cluster = { ...saved, executor: 'in-process' } as const;
  return {
    opened: { cluster, created, session: standing.session + 1, standInReason: NO_ROOM_FOR_DISKS },
    run: { ...newClusterOptions(cluster.settings, cluster.seed, true), standing },
    executor: await storage.executorFor(cluster, { diskOf: (node) => disks.get(node) ?? memoryDisk() }),
  };
}

/** The disks are copied into the replay log only if this multiple of their size is free, so the nodes keep room. */
const FREE_SPACE_FACTOR = 4;

interface RecoveredState {
  readonly first: ClusterPage;
  readonly now: JournalHead;
  /** Whether replaying the command log reproduces the disks' current contents. */
  readonly hasLog: boolean;
  readonly standing: ClusterSnapshot;
  readonly disks: readonly DiskSummary[];
  readonly executor: Executor;
}

async function continueCluster(storage: JournalStorage, recovered: RecoveredState): Promise<SessionSetup> {
  const { first, standing, executor } = recovered;
  const { created, ...cluster } = first;
  const session = standing.session + 1;
  const { now, disks, refusal } = recovered.hasLog
    ? { ...recovered, refusal: undefined }
    : await startLogFromDiskCopies(storage, recovered);
  const journal = new Journal(first, now, new RetryingWriter(storage.disk, storage.session), refusal);
  journal.logSessionStart({ session, standing, disks });
  // A disk error is reported when its node starts.
  const copies = await storage.storedDisks?.copyAll(MAX_DISK_COPY_BYTES).catch(() => undefined);
  return {
    opened: { cluster, created, session },
    run: { ...newClusterOptions(cluster.settings, cluster.seed, true), standing, journal },
    executor,
    startDisks: copies && { session, disks: copies },
  };
}

interface LogStart {
  readonly now: JournalHead;
  readonly disks: readonly InitialDisk[];
  /** If the command log could not be started: the reason. */
  readonly refusal: LabError | undefined;
}

// Starts a new command log. It begins with copies of the disks, taken before the nodes change them.
async function startLogFromDiskCopies(
  storage: JournalStorage,
  { now, standing, disks, executor }: RecoveredState,
): Promise<LogStart> {
  const withoutLog = (refusal?: LabError): LogStart => ({ now: { ...now, isLogging: false }, disks, refusal });
  try {
    const { disksTooLargeError, insufficientQuotaError, withCopies } = await import('./journal/initial-disks');
    const copied = await runSteps(withCopies(executor, disks));
    if (copied === undefined) return withoutLog(disksTooLargeError());
    const needed = copied.flatMap(({ copy }) => Array.from({ length: FREE_SPACE_FACTOR }, () => copy));
    if ((await storage.hasRoomFor?.(needed)) === false) return withoutLog(insufficientQuotaError());
    await runSteps(removeLog(storage.session));
    const from = standing.session + 1;
    return { now: { ...now, from, isLogging: true, logBytes: 0, imports: 0 }, disks: copied, refusal: undefined };
  } catch {
    return withoutLog(); // a disk error is reported when its node starts
  }
}

/** Has neither field if no cluster is stored. */
interface JournalContents {
  readonly pages?: JournalPages;
  /** Why the stored cluster cannot be read. */
  readonly problem?: string;
}

async function readJournal(session: DiskSession, { isUnreadable }: ResumeOptions): Promise<JournalContents> {
  const stored = await runSteps(readJournalRecords(session));
  if (stored === undefined) return isUnreadable ? { problem: 'Its record in local storage is invalid.' } : {};

  const { parseJournal } = await import('./journal/parse-journal');
  try {
    return { pages: parseJournal(stored) };
  } catch (thrown) {
    return { problem: thrown instanceof LabError ? thrown.message : 'Its journal is invalid.' };
  }
}

/** Leaves the journal and the disks alone, because a later release may have written them and can still read them. */
async function standInForUnreadable(
  storage: JournalStorage,
  defaults: ClusterPage,
  problem: string,
): Promise<SessionSetup> {
  await storage.session.close();

  const first = { ...defaults, executor: 'in-process' } as const;
  const setup = inMemorySession(first, await storage.executorFor(first));
  const standInReason = `The saved cluster cannot be read, so it is left as it is. ${problem} If a newer Ringside saved it, open it there.`;
  return { ...setup, opened: { ...setup.opened, standInReason } };
}
