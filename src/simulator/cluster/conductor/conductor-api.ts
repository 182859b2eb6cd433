// The interface between the lab and the conductor, which runs the simulation in the same thread or in a worker.
// Arguments are plain data and results are promises.
import type { LabTime, RequestId } from '#base/ids.ts';
import type { MaybePromise } from '#base/maybe-promise.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import type { WallClock } from '../wall-clock';
import type { Executor, ReplayOptions } from '../wire/executor';
import type { TimedReply } from '../wire/grant';
import type { Handover, NodeDiskCopy, StoredDisks } from '../wire/handover';
import type { LabEvent } from '../wire/lab-event';
import type { LoggedCommand } from './commands/command';
import type { ClusterSnapshot } from './journal/cluster-snapshot';
import type { Cluster } from './journal/journal';
import type { LoggedSession } from './journal/journal-pages';
import type { JournalVersion } from './journal/pending-disks';
import type { ReplaySession } from './replay/replay-sessions';
import type { Speed } from './scheduling/pacer';

export interface OpenOptions {
  /** The lab's name, used to name the workers' databases, channels and locks. */
  readonly name: string;
  readonly cluster: Cluster;
  /** If set, resumes the stored cluster, if there is one. Otherwise `cluster` replaces the stored cluster. */
  readonly resume?: ResumeOptions;
  /** Opens no journal, so an in-process cluster leaves browser storage untouched. */
  readonly transient?: boolean;
  /** Commands of a replay: each takes effect when lab time reaches it. */
  readonly log?: readonly LoggedCommand[];
  /**
   * For an in-process replay: every session (page load) of the run. Earlier sessions are replayed first, and the lab
   * opens at the start of the last session. The last session's commands are not included here.
   */
  readonly sessions?: readonly ReplaySession[];
  /** Also reports the events of the earlier `sessions`. The lab then opens at once, and calls wait for the last one. */
  readonly withHistory?: boolean;
  /** Events to buffer before hashing and projecting them. The default is small, so that this never blocks the page. */
  readonly traceBacklog?: number;
  /** Opens a replay of the stored cluster, which replaces it after `prepareRewind` and `commitRewind`. */
  readonly rewind?: Rewind;
}

/** Copies of the disks at the start of a session. With them, a rewind need not replay the sessions before it. */
export interface SessionDisks {
  readonly session: number;
  readonly disks: readonly NodeDiskCopy[];
}

/** What a stored cluster's earlier states can be rebuilt from. */
export interface RewindSource {
  readonly sessions: readonly LoggedSession[];
  /** Undefined in the first session, and if the disks were too large. */
  readonly startDisks: SessionDisks | undefined;
  /** For each command of the last session, the beginning of the trace hash just before it. */
  readonly hashes: readonly string[];
}

/** The state that `sessions` reach at `until`, including the commands of that instant. */
export interface Rewind extends Omit<RewindSource, 'hashes'> {
  readonly until: LabTime;
  /** What the trace hash must then begin with, if that is known. */
  readonly hash: string | undefined;
  /** The rewind is rejected if the journal is no longer this one. */
  readonly replaces: JournalVersion;
}

/** A cluster saved before the journal existed. Its snapshot may be older than its disks. */
export interface LegacyCluster {
  readonly cluster: Cluster;
  readonly standing: ClusterSnapshot;
}

export interface ResumeOptions {
  readonly earlier: LegacyCluster | undefined;
  /** Whether a legacy cluster was stored but could not be read. */
  readonly isUnreadable: boolean;
  /** The `resumeAt` that the page last received, and the creation time of the cluster that it belongs to. */
  readonly seen: { readonly created: number; readonly at: LabTime } | undefined;
}

export interface OpenedSession {
  readonly cluster: Cluster;
  /** Creation time in epoch milliseconds; distinguishes clusters with the same name. */
  readonly created: number;
  /** The session number: 1 for a new cluster, incremented each time the same disks are reopened. */
  readonly session: number;
  /** Says why the stored cluster was not resumed. This session then runs in memory in its place, and stores nothing. */
  readonly standInReason?: string | undefined;
}

export interface StoragePorts {
  readonly disksOf: (name: string) => StoredDisks;
  readonly handoverTo: (name: string) => Handover;
}

export interface ConductorPorts {
  /** Creates the executor that runs the nodes. Only an in-process one takes the options. */
  readonly executorFor: (cluster: Cluster, name: string, options?: ReplayOptions) => MaybePromise<Executor>;
  /** Omitted in environments that never rewind a cluster. */
  readonly nodeStorage?: StoragePorts;
  /** Returns the disk for a cluster's journal. Omitted in environments that never resume a cluster. */
  readonly journalDisk?: (name: string) => Disk;
  /** Resolves to whether storage has room for all of these at once. If omitted, space is unlimited. */
  readonly hasRoomFor?: (contents: readonly Uint8Array[]) => Promise<boolean>;
  readonly clock: WallClock;
  /** Wall-clock time after which an unresponsive node counts as stalled. Default 10 s. */
  readonly stallAfterMs?: number;
}
/** The conductor awaits promises that listeners return, so the run never gets ahead of its listeners. */
export interface ConductorListeners {
  /** Receives events in trace order. */
  readonly events: (events: readonly LabEvent[]) => MaybePromise<void>;
  /** Receives the events of a replay's earlier sessions, while the session `opened` is still being opened. */
  readonly history?: (events: readonly LabEvent[], opened: OpenedSession) => MaybePromise<void>;
  readonly replies: (replies: readonly TimedReply[]) => MaybePromise<void>;
  readonly status: (state: ConductorState) => MaybePromise<void>;
}

/**
 * How the clock advances. `on-demand` (the initial mode): only while a call is awaited. `paused`: only through step,
 * runFor and whenIdle. `playing`: continuously, at the set `speed`.
 */
export type Transport = 'on-demand' | 'paused' | 'playing';

export interface ConductorState {
  readonly phase: 'open' | 'stalled' | 'failed' | 'closed';
  /** Describes the problem and its remedy when the phase is not `open`. */
  readonly problem: string | undefined;
  readonly transport: Transport;
  readonly speed: Speed;
  /** Current lab seconds per wall-clock second, as chosen by `auto`; 0 when not playing. */
  readonly pace: number;
  /** Current lab time. All earlier events have been processed. */
  readonly now: LabTime;
  /** Set if saving the latest commands failed, so a reload would lose them. The nodes' disks are unaffected. */
  readonly unsaved: string | undefined;
}

/** What other concurrent scripts are waiting for. If one of these happens first, a call stops and returns `false`. */
export interface WakeConditions {
  /** Stop when any of these requests has a response. */
  readonly answered: readonly RequestId[];
  /** Stop at this time, if set. */
  readonly at: LabTime | undefined;
}

/**
 * When a request counts as done. `answered`: the client has a response. `closed`: the coordinator has also stopped
 * waiting for the remaining replicas.
 */
export type RequestStage = 'answered' | 'closed';
