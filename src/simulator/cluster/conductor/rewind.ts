// Takes a stored cluster to another state of its own run, without a new session (docs/architecture.md, "Undo"). The run
// is replayed in memory, with its journal, while the old conductor still has the disks. Only `commit` changes storage.
import { assert } from '#base/assert.ts';
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { expectSync, type MaybePromise, runSteps } from '#base/maybe-promise.ts';
import { type Disk, type DiskSession, FILE_STORES, writesToDeleteAllFiles } from '#store/storage/disk/disk.ts';
import { type CopyableDisk, copyableDisk } from '#store/storage/disk/memory-disk.ts';
import { SwitchableDisk } from '#store/storage/disk/switchable-disk.ts';
import { diskFrom, wholeCopyOf } from '#store/storage/import-export/disk-copy.ts';
import type { Executor, ReplayOptions } from '../wire/executor';
import type { Handover, NodeDiskCopy } from '../wire/handover';
import type { ConductorPorts, OpenOptions, Rewind, SessionDisks, StoragePorts } from './conductor-api';
import type { Driver } from './driver';
import { encodeDiskCopy } from './journal/initial-disks';
import { type ClusterPage, HEAD_KEY, Journal } from './journal/journal';
import { INITIAL_HEAD, type LoggedSession, readJournalRecords } from './journal/journal-pages';
import { parseJournal } from './journal/parse-journal';
import { applyPendingDisks, pendingDiskWrites } from './journal/pending-disks';
import { RetryingWriter } from './journal/retrying-writer';
import type { SessionSetup } from './open-session';
import { replayEarlierSessions } from './replay/replay-sessions';
import type { ClusterRun } from './run/cluster-run';
import { newClusterOptions } from './run/cluster-state';

export class Rewinder {
  readonly #name: string;
  readonly #rewind: Rewind;
  readonly #ports: ConductorPorts;
  readonly #storage: StoragePorts;
  readonly #handover: Handover;
  readonly #first: ClusterPage;
  readonly #last: LoggedSession;
  readonly #memoryJournal = copyableDisk();
  readonly #journalDisk = new SwitchableDisk(this.#memoryJournal);
  #disks = new Map<NodeId, CopyableDisk>();
  #quarantined = new Map<NodeId, CopyableDisk>();

  constructor({ name, cluster }: OpenOptions, rewind: Rewind, ports: ConductorPorts) {
    const last = rewind.sessions.at(-1);
    assert(last !== undefined && ports.nodeStorage !== undefined, 'only a stored cluster can be rewound');

    this.#name = name;
    this.#rewind = rewind;
    this.#ports = ports;
    this.#storage = ports.nodeStorage;
    this.#handover = ports.nodeStorage.handoverTo(name);
    this.#last = last;
    // A new `created` invalidates the clock in local storage, which would move the time forward again.
    this.#first = { ...cluster, created: Math.max(ports.clock.epochMs(), rewind.replaces.created + 1) };
  }

  /** Opens the last session at its start, in memory. */
  async open(): Promise<SessionSetup> {
    const { created, ...cluster } = this.#first;
    const { session, standing } = this.#last;
    await this.#loadStartDisks();
    const startDisks: SessionDisks = { session, disks: this.#copyDisks() };

    const diskOf = (node: NodeId): Disk => getOrInsert(this.#disks, node, () => copyableDisk());
    return {
      opened: { cluster, created, session },
      run: { ...newClusterOptions(cluster.settings, cluster.seed, true), standing, journal: this.#writeJournal() },
      executor: await this.#executorWith({ diskOf, onInput: (node, input) => this.#handover.follow(node, input) }),
      startDisks,
    };
  }

  /** Replays the last session, checks it, and waits for the workers. Rejects with a LabError, having changed nothing. */
  async prepare(driver: Driver): Promise<void> {
    const { run } = driver;
    const { until, hash = '' } = this.#rewind;
    await driver.runUntilGoal({ limit: until, drivesClock: () => true, isMet: () => false });
    while (run.log.length < this.#last.commands.length) await driver.runBetweenWindows(() => run.step());

    if (!run.hash().startsWith(hash))
      throw new LabError('replay-differs', 'The run replays differently, so its earlier state cannot be rebuilt.');

    // The disks are stored twice during the commit. So are the commands, because the page saves the present run.
    const copies = [wholeCopyOf(this.#memoryJournal.copy()), ...this.#copyDisks().map(({ copy }) => copy)].map(
      encodeDiskCopy,
    );
    const [hasRoom] = await Promise.all([this.#ports.hasRoomFor?.([...copies, ...copies]), this.#handover.catchUp()]);
    if (hasRoom === false)
      throw new LabError(
        'no-room',
        'This browser has too little storage left to rewrite the nodes’ disks. Delete saved runs or free disk space.',
      );
  }

  /** Stores the replayed state, and continues the run on the workers. REQUIRES: the old conductor is closed. */
  async commit(run: ClusterRun): Promise<void> {
    const disk = this.#ports.journalDisk?.(this.#name);
    assert(disk !== undefined, 'only a stored cluster can be rewound');
    const journal = await disk.open();
    await this.#checkJournalUnchanged(journal);

    await run.saveSnapshot();
    const version = { created: this.#first.created, session: this.#last.session };
    const head = expectSync(this.#journalDisk.session.readMeta(HEAD_KEY));
    assert(head !== undefined, 'the journal must have been flushed');
    await journal.commit([
      ...(await runSteps(writesToDeleteAllFiles(journal, FILE_STORES))),
      ...wholeCopyOf(this.#memoryJournal.copy()),
      { kind: 'PutMeta', name: HEAD_KEY, value: head },
      ...pendingDiskWrites(version, this.#copyDisks()),
    ]);

    await applyPendingDisks(journal, version, this.#storage.disksOf(this.#name));
    this.#journalDisk.switchTo(disk, journal);
    run.continueOn(await this.#handover.takeOver());
  }

  /** Another tab can have taken the cluster over, and written to it, since the old conductor closed. */
  async #checkJournalUnchanged(journal: DiskSession): Promise<void> {
    const stored = await runSteps(readJournalRecords(journal));
    const { first, standing } = stored === undefined ? {} : parseJournal(stored);
    const { created, session } = this.#rewind.replaces;
    if (first?.created !== created || standing?.session !== session)
      throw new LabError('taken', 'The stored cluster has changed meanwhile.');
  }

  /** Uses the copies from the start of the last session if there are any. Otherwise replays the earlier sessions. */
  async #loadStartDisks(): Promise<void> {
    const { sessions, startDisks } = this.#rewind;
    const load = (isQuarantined: boolean) => {
      const disks = (startDisks?.disks ?? []).filter((disk) => disk.isQuarantined === isQuarantined);
      return new Map(disks.map(({ node, copy }) => [node, diskFrom(copy)]));
    };

    if (startDisks?.session === this.#last.session) {
      this.#disks = load(false);
      this.#quarantined = load(true);
      return;
    }

    // A log that begins with copies of the disks lacks those that had been set aside before.
    if (sessions[0]?.standing !== undefined) this.#quarantined = load(true);
    const ports = { executorFor: (options: ReplayOptions) => this.#executorWith(options), events: () => {} };
    this.#disks = new Map(await runSteps(replayEarlierSessions(this.#first, sessions, ports)));
  }

  #executorWith(given: ReplayOptions): MaybePromise<Executor> {
    const options = { ...given, quarantined: this.#quarantined };
    return this.#ports.executorFor({ ...this.#first, executor: 'in-process' }, this.#name, options);
  }

  #writeJournal(): Journal {
    const { sessions } = this.#rewind;
    const head = { ...INITIAL_HEAD, from: sessions[0]?.session ?? 1 };
    const writer = new RetryingWriter(this.#journalDisk, expectSync(this.#journalDisk.open()));
    const journal = new Journal(this.#first, head, writer);

    for (const { commands, ...start } of sessions) {
      journal.logSessionStart(start);
      for (const command of commands) journal.logCommand(command);
      expectSync(journal.flush());
    }
    return journal;
  }

  /** Leaves out empty disks, which have no database. */
  #copyDisks(): readonly NodeDiskCopy[] {
    const copyAll = (disks: ReadonlyMap<NodeId, CopyableDisk>, isQuarantined: boolean) =>
      [...disks].map(([node, disk]) => ({ node, isQuarantined, copy: wholeCopyOf(disk.copy()) }));
    return [...copyAll(this.#disks, false), ...copyAll(this.#quarantined, true)].filter(({ copy }) => copy.length > 0);
  }
}
