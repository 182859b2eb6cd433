// The interface through which the conductor runs nodes. Every implementation must pass executor-contract.ts. A disk
// operation that fails rejects with a LabError.

import type { NodeId } from '#base/ids.ts';
import type { MaybePromise } from '#base/maybe-promise.ts';
import type { RingChange, RingConfiguration } from '#store/protocol/ring/configuration.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Disk, FileStore } from '#store/storage/disk/disk.ts';
import type { CopyableDisk } from '#store/storage/disk/memory-disk.ts';
import type { DiskCopy } from '#store/storage/import-export/disk-copy.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import type { Batch } from './envelope';
import type { Grant, HostReport, StartReport, StartSpec } from './grant';
import type { NodeQuery, NodeResultOf } from './inspection';
import type { Watermark } from './watermark';

/** One Web Worker per node, or all nodes in one thread. */
export type ExecutorName = 'workers' | 'in-process';

export interface Executor {
  /** Summarises the existing disks. REQUIRES: no node is running. */
  disks(): MaybePromise<readonly DiskSummary[]>;
  /** Deletes all disks, even of earlier clusters. REQUIRES: no node is running. */
  wipeAll(): MaybePromise<void>;
  /**
   * Starts stopped nodes together, so that all are listening before any sends a message. A node that cannot start has a
   * `failure` in its report.
   */
  start(specs: readonly StartSpec[]): MaybePromise<readonly StartReport[]>;
  /**
   * Runs one simulation window on a node. A node crash is returned in the report; a rejection means that the lab itself
   * has failed. REQUIRES: the node is running and is not already processing a window.
   */
  run(node: NodeId, grant: Grant): MaybePromise<HostReport>;
  /** Stops the node immediately, losing all data that is not durable. Does nothing if it is not running. */
  kill(node: NodeId): MaybePromise<void>;
  /** Deletes a stopped node's disk and its quarantined disk, if any. */
  wipe(node: NodeId): MaybePromise<void>;
  /** Flips the bit chosen by `number` in the newest `store` file of a stopped node. Returns the file's name, if any. */
  flipBit(node: NodeId, store: FileStore, number: number): MaybePromise<string | undefined>;
  /**
   * Sets a stopped node's corrupt disk aside, leaving an empty one, and returns its files. A failure changes nothing.
   */
  quarantine(node: NodeId): MaybePromise<readonly ExportedFile[]>;
  /**
   * Returns the node's durable data as a LevelDB directory, with any quarantined disk in the folder `damaged`.
   * REQUIRES: the node is not processing a window.
   */
  exportDisk(node: NodeId): MaybePromise<readonly ExportedFile[]>;
  /** Returns an exact copy of a stopped node's disk, or undefined if it exceeds `maxBytes`. */
  copyDisk(node: NodeId, maxBytes: number): MaybePromise<DiskCopy | undefined>;
  /** Reads a running or stopped node without changing it. REQUIRES: the node is not processing a window. */
  inspect<Q extends NodeQuery>(node: NodeId, settings: Settings, query: Q): MaybePromise<NodeResultOf<Q>>;
  /** Atomically replaces a stopped node's disk. */
  importDisk(node: NodeId, files: readonly ExportedFile[]): MaybePromise<void>;
  /** Stops every node. Pending `run` calls are rejected with LabError `closed`. */
  close(): MaybePromise<void>;
}

/** A node's state is a function of its last `Start` and the inputs since then. */
export type NodeInput =
  | { readonly kind: 'Start'; readonly spec: StartSpec; readonly disk: DiskCopy }
  | { readonly kind: 'Batch'; readonly batch: Batch }
  | { readonly kind: 'Run'; readonly grant: Grant }
  | { readonly kind: 'Kill' };

/** The options of an in-process executor that replays a run. */
export interface ReplayOptions {
  /** Creates a node's disk, which survives restarts of the node. Default: an empty memory disk. */
  readonly diskOf?: ((node: NodeId) => Disk) | undefined;
  /** The corrupt disks that have been set aside. The executor changes this map. */
  readonly quarantined?: Map<NodeId, CopyableDisk>;
  /** REQUIRES: the disks are in memory. */
  readonly onInput?: ((node: NodeId, input: NodeInput) => void) | undefined;
}

/** The metadata read from a stopped node's disk when a cluster is resumed. */
export interface DiskSummary {
  readonly node: NodeId;
  /** Undefined if the disk is empty, corrupt, or imported but not yet used. */
  readonly incarnation: number | undefined;
  /** The node's ring; undefined for the initial one. */
  readonly ring: RingConfiguration | undefined;
  /**
   * Ring changes (including its own join) that the node has not yet delivered to the claimant, who coordinates them.
   */
  readonly proposals: readonly RingChange[];
  /** How far the node had run at its last commit. Undefined on disks from older releases. */
  readonly reach: Watermark | undefined;
}
