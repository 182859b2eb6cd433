// Replays a cluster's earlier sessions from the journal, on memory disks. Events that were not durable when the page
// closed are omitted, and each session starts from the same disk contents as the real one did.
import { append } from '#base/collections.ts';
import { addTime, type LabTime, type NodeId } from '#base/ids.ts';
import { type MaybePromise, type Steps, wait } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { type CopyableDisk, copyableDisk, memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { diskFrom } from '#store/storage/import-export/disk-copy.ts';
import type { Executor, ReplayOptions } from '../../wire/executor';
import type { LabEvent } from '../../wire/lab-event';
import type { Watermark } from '../../wire/watermark';
import type { LoggedCommand } from '../commands/command';
import type { ClusterSnapshot } from '../journal/cluster-snapshot';
import { type InitialDisk, unpackDiskCopy } from '../journal/initial-disks';
import { ClusterRun } from '../run/cluster-run';
import { CutoffDisk } from './cutoff-disk';

/** Events are passed on in batches of about this size, which a page handles within a frame. */
const BATCH_SIZE = 500;

export type ReplayDisk = Pick<InitialDisk, 'node' | 'reach' | 'copy'>;

export interface ReplaySession {
  readonly session: number;
  readonly standing: ClusterSnapshot | undefined;
  readonly disks: readonly ReplayDisk[];
  readonly commands: readonly LoggedCommand[];
}

export interface SessionReplayPorts {
  /** Creates an in-process executor on the given disks. */
  readonly executorFor: (options: ReplayOptions) => MaybePromise<Executor>;
  /** Receives the trace, session by session. The replay awaits each call. */
  readonly events: (session: number, events: readonly LabEvent[]) => MaybePromise<void>;
}

/** Replays all sessions but the last, and returns the disks that the last one started with. */
export function* replayEarlierSessions(
  { settings, seed }: { readonly settings: Settings; readonly seed: number },
  sessions: readonly ReplaySession[],
  ports: SessionReplayPorts,
): Steps<ReadonlyMap<NodeId, CopyableDisk>> {
  let disks = initialDisks(sessions[0]);
  for (const [i, { session, standing, commands }] of sessions.entries()) {
    const next = sessions[i + 1];
    if (next?.standing === undefined) break;
    const cutoff = new SessionCutoff(session, standing?.at ?? 0, next, disks);
    const executor = yield* wait(ports.executorFor({ diskOf: cutoff.diskOf }));
    const run = new ClusterRun({ settings, seed, standing, hashing: false }, executor, commands);
    yield* replaySessionToCutoff(run, cutoff, commands.length, (events) => ports.events(session, events));
    disks = cutoff.finalDisks;
  }
  return disks;
}

/** Restores the disks from the copies stored with the first session, if there are any. */
function initialDisks(first: ReplaySession | undefined): ReadonlyMap<NodeId, CopyableDisk> {
  const disks = new Map<NodeId, CopyableDisk>();
  for (const { node, copy } of first?.disks ?? []) {
    if (copy !== undefined) disks.set(node, diskFrom(unpackDiskCopy(node, copy)));
  }
  return disks;
}

/**
 * Returns a session's start-up events on these disks. They match the real trace if the disks were replayed correctly.
 */
export function* replayStartupEvents(
  { settings, seed }: { readonly settings: Settings; readonly seed: number },
  { standing }: ReplaySession,
  disks: ReadonlyMap<NodeId, CopyableDisk>,
  executorFor: SessionReplayPorts['executorFor'],
): Steps<readonly LabEvent[]> {
  const executor = yield* wait(executorFor({ diskOf: (node) => disks.get(node)?.copy() ?? memoryDisk() }));
  const run = new ClusterRun({ settings, seed, standing, hashing: false }, executor);
  yield* wait(run.open());
  return run.takeEvents();
}

/** Finds where a session ended, from the disk watermarks and the lab time that the next session recorded. */
class SessionCutoff {
  /** All writes before this time are durable on every disk. */
  readonly durableUntil: number;
  /** No disk has a write after this time. */
  readonly lastWrite: number;
  /** The time at which the next session starts. */
  readonly at: LabTime;
  readonly #session: number;
  readonly #watermarks: ReadonlyMap<NodeId, Watermark | undefined>;
  readonly #disks = new Map<NodeId, CutoffDisk>();
  /** The nodes that had not left the cluster when the next session started. */
  readonly #remaining: ReadonlySet<NodeId>;
  #isWatching = false;
  /** Number of trace events before the current replay step. */
  position = 0;

  constructor(
    session: number,
    startedAt: number,
    { standing, disks }: ReplaySession,
    initialDisks: ReadonlyMap<NodeId, CopyableDisk>,
  ) {
    const watermarks = disks.flatMap(({ reach }) => (reach?.session === session ? [reach] : []));
    this.durableUntil = Math.max(startedAt, ...watermarks.map(({ from }) => from));
    this.lastWrite = Math.max(startedAt, ...watermarks.map(({ until }) => until));
    const { at, hosts } = standing as ClusterSnapshot;
    this.at = at;
    this.#remaining = new Set(hosts.flatMap(({ node, state }) => (state === 'left' ? [] : node)));
    this.#session = session;
    this.#watermarks = new Map(disks.map(({ node, reach }) => [node, reach]));
    for (const [node, disk] of initialDisks) this.#addDisk(node, disk);
  }

  readonly diskOf = (node: NodeId): Disk => this.#disks.get(node) ?? this.#addDisk(node, copyableDisk());

  get finalDisks(): ReadonlyMap<NodeId, CopyableDisk> {
    const kept = [...this.#disks].filter(([node]) => !this.#wasDeleted(node));
    return new Map(kept.map(([node, disk]) => [node, disk.finalDisk]));
  }

  /** Number of trace events before the first write that was lost when the page closed. */
  get durableEvents(): number {
    let count = Number.POSITIVE_INFINITY;
    for (const { firstLostPosition } of this.#disks.values()) count = Math.min(count, firstLostPosition);
    return count;
  }

  get isBehind(): boolean {
    return [...this.#disks.values()].some(({ isBehind }) => isBehind);
  }

  startCheckingWatermarks(): void {
    if (this.#isWatching) return;
    this.#isWatching = true;
    for (const [node, disk] of this.#disks) if (!this.#wasDeleted(node)) disk.startCheckingWatermark();
  }

  /** A node that leaves deletes its disk, possibly after the time at which the next session starts. It lost no write. */
  #wasDeleted(node: NodeId): boolean {
    return !this.#remaining.has(node) && this.#watermarks.get(node) === undefined;
  }

  #addDisk(node: NodeId, disk: CopyableDisk): CutoffDisk {
    const cutoff = new CutoffDisk(disk, this.#session, this.#watermarks.get(node), () => this.position);
    if (this.#isWatching && !this.#wasDeleted(node)) cutoff.startCheckingWatermark();
    this.#disks.set(node, cutoff);
    return cutoff;
  }
}

// Replays one session to its end. A simulation window starts only after the previous one is durable on all disks, so
// only the last window with a write can be incomplete. From that window on, the replay runs one event at a time and
// checks whether each write reached the real disk.
function* replaySessionToCutoff(
  run: ClusterRun,
  cutoff: SessionCutoff,
  commands: number,
  emit: (events: readonly LabEvent[]) => MaybePromise<void>,
): Steps<void> {
  const held: LabEvent[] = [];
  let emitted = 0;
  function* emitDurableEvents(batchSize = BATCH_SIZE): Steps<void> {
    append(held, run.takeEvents());
    cutoff.position = emitted + held.length;
    if (held.length < batchSize) return;

    const events = held.splice(0, cutoff.durableEvents - emitted);
    emitted += events.length;
    if (events.length > 0) yield* wait(emit(events));
  }

  if (cutoff.durableUntil <= run.now) cutoff.startCheckingWatermarks();
  yield* wait(run.open());
  yield* emitDurableEvents();
  while (yield* wait(run.advance(cutoff.durableUntil as LabTime)))
    if (run.untakenEvents.length >= BATCH_SIZE) yield* emitDurableEvents();
  yield* emitDurableEvents();
  cutoff.startCheckingWatermarks();
  while (run.nextAt < cutoff.lastWrite || (run.nextAt === cutoff.lastWrite && cutoff.isBehind)) {
    yield* wait(run.step());
    yield* emitDurableEvents();
  }

  // The user may have stepped through only a part of the last instant. A later write in it must not hide that part.
  while (yield* wait(run.advance(addTime(cutoff.at, -1)))) yield* emitDurableEvents();
  while (run.nextAt < cutoff.at) {
    yield* wait(run.step());
    yield* emitDurableEvents();
  }
  yield* wait(run.advance(cutoff.at));
  while (run.log.length < commands) {
    yield* wait(run.step());
    yield* emitDurableEvents();
  }
  yield* emitDurableEvents(1);
}
