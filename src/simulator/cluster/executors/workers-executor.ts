// Runs each node in its own Web Worker, with BroadcastChannel as the network and IndexedDB as the disk. The executor
// runs in the conductor's worker, so the node workers are nested.
import { assert } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError, thrownReason } from '#base/lab-error.ts';
import { runSteps } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { FileStore } from '#store/storage/disk/disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { copyDisk, type DiskCopy } from '#store/storage/import-export/disk-copy.ts';
import { type ExportedFile, exportFiles } from '#store/storage/import-export/export-files.ts';
import { replaceFiles } from '#store/storage/import-export/import-files.ts';
import { quarantineDisk, withQuarantinedFiles } from '#store/storage/import-export/quarantine.ts';
import type { WallClock } from '../wall-clock';
import type { DiskSummary, Executor } from '../wire/executor';
import type { Grant, HostReport, StartReport, StartSpec } from '../wire/grant';
import type { NodeQuery, NodeResultOf } from '../wire/inspection';
import { channelNamesOf, isHello } from '../wire/worker-messages';
import { NodeDatabases } from './node-databases';
import { NodeWorker } from './node-worker';
import type { SpareWorkers } from './spare-workers';

/** Detects a browser that loses messages. It is long because a busy machine can take 30 s to start a worker. */
const LISTEN_TIMEOUT_MINUTES = 5;

export interface WorkersOptions {
  /** Names the channels, databases and locks: `ringside/<lab>/<node>`. */
  readonly lab: string;
  readonly clock: WallClock;
  readonly spares?: SpareWorkers;
}

export class WorkersExecutor implements Executor {
  readonly #options: WorkersOptions;
  readonly #databases: NodeDatabases;
  /** The running nodes. */
  readonly #workers = new Map<NodeId, NodeWorker>();

  constructor(options: WorkersOptions) {
    this.#options = options;
    this.#databases = new NodeDatabases(options.lab, options.clock);
  }

  async disks(): Promise<readonly DiskSummary[]> {
    const nodes = await this.#nodesWithDisks();
    if (nodes.length === 0) return [];
    const { readDiskSummary, emptyDiskSummary } = await import('../node/read-disk-summary');
    const readSummary = async (node: NodeId): Promise<DiskSummary> =>
      runSteps(readDiskSummary(node, this.#databases.diskOf(node)));
    // Treat a disk that does not open as empty. The error is reported when its node starts.
    return Promise.all(nodes.map((node) => readSummary(node).catch(() => emptyDiskSummary(node))));
  }

  async wipeAll(): Promise<void> {
    await Promise.all((await this.#nodesWithDisks()).map((node) => this.wipe(node)));
  }

  async start(specs: readonly StartSpec[]): Promise<readonly StartReport[]> {
    const failures = await Promise.all(specs.map((spec) => this.#startListening(spec)));
    return Promise.all(specs.map((spec, i) => this.#start(spec, failures[i])));
  }

  /** Adds a running node whose worker has followed a replay. */
  async adopt(spec: StartSpec, worker: NodeWorker): Promise<void> {
    const failure = await this.#startListening(spec, worker);
    if (failure !== undefined) throw failure;
    await worker.request({ kind: 'TakeOver', lab: this.#options.lab }, 'TookOver');
  }

  async run(node: NodeId, grant: Grant): Promise<HostReport> {
    const worker = this.#workers.get(node);
    assert(worker !== undefined, `${node} must be running`);
    const { report } = await worker.request({ kind: 'Run', grant }, 'Ran');
    return report;
  }

  kill(node: NodeId): void {
    this.#workers.get(node)?.terminate(new LabError('killed', `${node} was killed.`));
    this.#workers.delete(node);
  }

  async wipe(node: NodeId): Promise<void> {
    assert(!this.#workers.has(node), `${node} must be stopped before its disk is wiped`);
    await this.#databases.diskOf(node, true).destroy(); // first, so a failure spares the main disk
    await this.#databases.diskOf(node).destroy();
  }

  async flipBit(node: NodeId, store: FileStore, number: number): Promise<string | undefined> {
    assert(!this.#workers.has(node), `${node} must be stopped before its disk is corrupted`);
    const { flipBitOnDisk } = await import('#store/storage/tools/flip-bit.ts');
    return runSteps(flipBitOnDisk(this.#databases.diskOf(node), store, number));
  }

  async quarantine(node: NodeId): Promise<readonly ExportedFile[]> {
    assert(!this.#workers.has(node), `${node} must be stopped before its disk is quarantined`);
    return runSteps(quarantineDisk(this.#databases.diskOf(node), this.#databases.diskOf(node, true)));
  }

  async exportDisk(node: NodeId): Promise<readonly ExportedFile[]> {
    const worker = this.#workers.get(node);
    const files =
      worker === undefined
        ? await exportFiles(this.#databases.diskOf(node))
        : (await worker.request({ kind: 'Export' }, 'Exported')).files;
    const quarantined = (await this.#databases.has(node, true)) ? this.#databases.diskOf(node, true) : undefined;
    return runSteps(withQuarantinedFiles(files, quarantined));
  }

  async inspect<Q extends NodeQuery>(node: NodeId, settings: Settings, query: Q): Promise<NodeResultOf<Q>> {
    const worker = this.#workers.get(node);
    if (worker !== undefined)
      return (await worker.request({ kind: 'Inspect', query }, 'Inspected')).result as NodeResultOf<Q>;
    const { inspectStoppedNode } = await import('../node/inspect-node');
    const disk = (await this.#databases.has(node)) ? this.#databases.diskOf(node) : memoryDisk();
    return runSteps(inspectStoppedNode(node, settings, disk, query));
  }

  async copyDisk(node: NodeId, maxBytes: number): Promise<DiskCopy | undefined> {
    assert(!this.#workers.has(node), `${node} must be stopped before its disk is copied`);
    return runSteps(copyDisk(this.#databases.diskOf(node), maxBytes));
  }

  async importDisk(node: NodeId, files: readonly ExportedFile[]): Promise<void> {
    assert(!this.#workers.has(node), `${node} must be stopped before its disk is replaced`);
    await runSteps(replaceFiles(this.#databases.diskOf(node), files));
  }

  close(): void {
    for (const worker of this.#workers.values()) worker.terminate(new LabError('closed', 'This lab is closed.'));
    this.#workers.clear();
  }

  async #nodesWithDisks(): Promise<readonly NodeId[]> {
    return [...new Set((await this.#databases.list()).map(({ node }) => node))];
  }

  // Starts the node's worker and waits until it listens on its channel. Returns the error if that fails.
  async #startListening({ node, settings }: StartSpec, started?: NodeWorker): Promise<unknown> {
    assert(!this.#workers.has(node), `${node} must not be running already`);
    const initialNodes = settings.nodes.map(({ id }) => id);
    const names = channelNamesOf(this.#options.lab, node, initialNodes);
    const worker = started ?? this.#options.spares?.take(node) ?? new NodeWorker(node);
    this.#workers.set(node, worker);
    const hello = this.#awaitHello(names.channel);
    try {
      await Promise.all([worker.request({ kind: 'Listen', ...names }, 'Listening'), hello.heard]);
      return undefined;
    } catch (thrown) {
      return thrown;
    } finally {
      hello.end();
    }
  }

  async #start(spec: StartSpec, failure: unknown): Promise<StartReport> {
    if (failure !== undefined) return failedStart(spec, failure);
    try {
      const worker = this.#workers.get(spec.node);
      assert(worker !== undefined, `${spec.node} must be running`);
      const { report } = await worker.request({ kind: 'Start', spec, lab: this.#options.lab }, 'Started');
      return report;
    } catch (thrown) {
      return failedStart(spec, thrown);
    }
  }

  // Waits for the worker's Hello. Only a received message proves that a new BroadcastChannel is connected.
  #awaitHello(channelName: string): { heard: Promise<void>; end: () => void } {
    const channel = new BroadcastChannel(channelName);
    let cancel = (): void => {};
    const heard = new Promise<void>((resolve, reject) => {
      channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
        if (isHello(data, channelName)) resolve();
      });
      cancel = this.#options.clock.after(LISTEN_TIMEOUT_MINUTES * 60_000, () => {
        const message = `No message arrived on the channel ${channelName} within ${LISTEN_TIMEOUT_MINUTES} minutes: this browser's workers or its BroadcastChannel are not working. Reload the page.`;
        reject(new LabError('network-down', message));
      });
    });
    const end = (): void => {
      cancel();
      channel.close();
    };
    return { heard, end };
  }
}

const failedStart = (spec: StartSpec, thrown: unknown): StartReport => ({
  events: [],
  replies: [],
  loads: [],
  sent: [],
  nextAt: undefined,
  staleTimeouts: [],
  busy: false,
  foreign: undefined,
  failure: { at: spec.at, code: thrown instanceof LabError ? thrown.code : 'crash', reason: thrownReason(thrown) },
  incarnation: spec.incarnation,
  freshDisk: false,
});
