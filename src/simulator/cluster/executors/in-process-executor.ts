// Runs all nodes in one thread on memory disks: for Node.js, tests, and clusters too large for workers. Memory disks
// are synchronous, so a whole run needs no promises.
import { assert } from '#base/assert.ts';
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { reportLabTime } from '#base/time-meter.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Disk, FileStore } from '#store/storage/disk/disk.ts';
import { type CopyableDisk, copyableDisk, memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { copyDisk, type DiskCopy, wholeCopyOf } from '#store/storage/import-export/disk-copy.ts';
import { type ExportedFile, exportFiles } from '#store/storage/import-export/export-files.ts';
import { replaceFiles } from '#store/storage/import-export/import-files.ts';
import { quarantineDisk, withQuarantinedFiles } from '#store/storage/import-export/quarantine.ts';
import { flipBitOnDisk } from '#store/storage/tools/flip-bit.ts';
import { inspectStoppedNode } from '../node/inspect-node';
import { openNodeEngine } from '../node/node-engine';
import { type HostPorts, NodeHost } from '../node/node-host';
import { readDiskSummary } from '../node/read-disk-summary';
import type { DiskSummary, Executor, ReplayOptions } from '../wire/executor';
import type { Grant, HostReport, StartReport, StartSpec } from '../wire/grant';
import type { NodeQuery, NodeResultOf } from '../wire/inspection';

export interface InProcessOptions extends ReplayOptions {
  readonly boot: HostPorts['boot'];
}

export class InProcessExecutor implements Executor {
  readonly #options: InProcessOptions;
  readonly #disks = new Map<NodeId, Disk>();
  readonly #quarantined: Map<NodeId, CopyableDisk>;
  /** The running nodes. */
  readonly #hosts = new Map<NodeId, NodeHost>();

  constructor(options: InProcessOptions) {
    this.#options = options;
    this.#quarantined = options.quarantined ?? new Map();
  }

  disks(): MaybePromise<readonly DiskSummary[]> {
    return runSteps(this.#readSummaries());
  }

  *#readSummaries(): Steps<readonly DiskSummary[]> {
    const found: DiskSummary[] = [];
    for (const [node, disk] of this.#disks) found.push(yield* readDiskSummary(node, disk));
    return found;
  }

  wipeAll(): MaybePromise<void> {
    return runSteps(this.#wipeAll());
  }

  *#wipeAll(): Steps<void> {
    for (const node of this.#disks.keys()) yield* wait(this.wipe(node));
  }

  start(specs: readonly StartSpec[]): MaybePromise<readonly StartReport[]> {
    for (const spec of specs) {
      assert(!this.#hosts.has(spec.node), `${spec.node} must not be running already`);
      this.#hosts.set(spec.node, this.#createHost(spec));
    }
    return runSteps(this.#startAll(specs));
  }

  run(node: NodeId, grant: Grant): MaybePromise<HostReport> {
    this.#options.onInput?.(node, { kind: 'Run', grant });
    return this.#hostOf(node).run(grant);
  }

  kill(node: NodeId): void {
    this.#options.onInput?.(node, { kind: 'Kill' });
    this.#hosts.delete(node);
  }

  wipe(node: NodeId): MaybePromise<void> {
    assert(!this.#hosts.has(node), `${node} must be stopped before its disk is wiped`);
    this.#quarantined.delete(node);
    return this.#diskOf(node).destroy();
  }

  flipBit(node: NodeId, store: FileStore, number: number): MaybePromise<string | undefined> {
    assert(!this.#hosts.has(node), `${node} must be stopped before its disk is corrupted`);
    return runSteps(flipBitOnDisk(this.#diskOf(node), store, number));
  }

  quarantine(node: NodeId): MaybePromise<readonly ExportedFile[]> {
    assert(!this.#hosts.has(node), `${node} must be stopped before its disk is quarantined`);
    return runSteps(this.#quarantine(node));
  }

  *#quarantine(node: NodeId): Steps<readonly ExportedFile[]> {
    const quarantined = copyableDisk();
    const files = yield* quarantineDisk(this.#diskOf(node), quarantined);
    this.#quarantined.set(node, quarantined);
    return files;
  }

  exportDisk(node: NodeId): MaybePromise<readonly ExportedFile[]> {
    return runSteps(this.#exportDisk(node));
  }

  *#exportDisk(node: NodeId): Steps<readonly ExportedFile[]> {
    const files = this.#hosts.get(node)?.exportFiles() ?? exportFiles(this.#diskOf(node));
    return yield* withQuarantinedFiles(yield* wait(files), this.#quarantined.get(node));
  }

  inspect<Q extends NodeQuery>(node: NodeId, settings: Settings, query: Q): MaybePromise<NodeResultOf<Q>> {
    return (
      this.#hosts.get(node)?.inspect(query) ?? runSteps(inspectStoppedNode(node, settings, this.#diskOf(node), query))
    );
  }

  copyDisk(node: NodeId, maxBytes: number): MaybePromise<DiskCopy | undefined> {
    assert(!this.#hosts.has(node), `${node} must be stopped before its disk is copied`);
    return runSteps(copyDisk(this.#diskOf(node), maxBytes));
  }

  importDisk(node: NodeId, files: readonly ExportedFile[]): MaybePromise<void> {
    assert(!this.#hosts.has(node), `${node} must be stopped before its disk is replaced`);
    return runSteps(replaceFiles(this.#diskOf(node), files));
  }

  close(): void {
    this.#hosts.clear();
    this.#disks.clear();
    this.#quarantined.clear();
  }

  *#startAll(specs: readonly StartSpec[]): Steps<StartReport[]> {
    const reports: StartReport[] = [];
    for (const { node } of specs) {
      reports.push(yield* wait(this.#hostOf(node).start()));
      reportLabTime(0); // thousands of nodes take minutes to start
    }
    return reports;
  }

  #createHost(spec: StartSpec): NodeHost {
    const disk = this.#diskOf(spec.node);
    this.#options.onInput?.(spec.node, { kind: 'Start', spec, disk: wholeCopyOf(disk) });
    return new NodeHost(spec, {
      boot: this.#options.boot,
      openEngine: (onEvent, tracesReads) => openNodeEngine(disk, spec.settings, onEvent, tracesReads),
      post: (batch) => {
        if (this.#hosts.get(batch.to)?.receive(batch)) this.#options.onInput?.(batch.to, { kind: 'Batch', batch });
      },
    });
  }

  #hostOf(node: NodeId): NodeHost {
    const host = this.#hosts.get(node);
    assert(host !== undefined, 'only running nodes may receive a grant');
    return host;
  }

  #diskOf(node: NodeId): Disk {
    return getOrInsert(this.#disks, node, () => (this.#options.diskOf ?? memoryDisk)(node));
  }
}
