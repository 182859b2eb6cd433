// The interface through which the conductor runs nodes. Every implementation must pass executor-contract.ts.

import type { NodeId } from '../../base/ids';
import type { MaybePromise } from '../../base/maybe-promise';
import type { Settings } from '../../protocol/settings';
import type { FileStore } from '../../storage/disk/disk';
import type { DiskCopy } from '../../storage/import-export/disk-copy';
import type { ExportedFile } from '../../storage/import-export/export-files';
import type { DiskSummary } from './disk-summary';
import type { Grant, HostReport, StartReport, StartSpec } from './grant';
import type { NodeQuery, NodeResultOf } from './inspection';

/** One Web Worker per node, or all nodes in one thread. */
export type ExecutorName = 'workers' | 'in-process';

export interface Executor {
  /** Summarises the existing disks. REQUIRES: no node is running. */
  disks(): MaybePromise<readonly DiskSummary[]>;
  /**
   * Deletes all disks, including those of earlier clusters. REQUIRES: no node is running. Rejects with a LabError on
   * failure.
   */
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
  /** Deletes a stopped node's disk and any quarantined one. Rejects with a LabError on failure. */
  wipe(node: NodeId): MaybePromise<void>;
  /**
   * Flips one bit in the newest file of `store` on a stopped node's disk; `number` determines which bit. Returns the
   * file name, or undefined if there is no file. Rejects with a LabError on failure.
   */
  flipBit(node: NodeId, store: FileStore, number: number): MaybePromise<string | undefined>;
  /**
   * Quarantines a stopped node's corrupt disk and returns its files; the next start finds an empty disk. On failure,
   * rejects with a LabError and changes nothing.
   */
  quarantine(node: NodeId): MaybePromise<readonly ExportedFile[]>;
  /**
   * Returns the node's durable data as a LevelDB directory, with any quarantined disk in the folder `damaged`.
   * REQUIRES: the node is not processing a window.
   */
  exportDisk(node: NodeId): MaybePromise<readonly ExportedFile[]>;
  /**
   * Returns an exact copy of a stopped node's disk, or undefined if it exceeds `maxBytes`. Rejects with a LabError if
   * it cannot be read.
   */
  copyDisk(node: NodeId, maxBytes: number): MaybePromise<DiskCopy | undefined>;
  /**
   * Reads a running or stopped node without changing it. Rejects with a LabError if it cannot be read. REQUIRES: the
   * node is not processing a window.
   */
  inspect<Q extends NodeQuery>(node: NodeId, settings: Settings, query: Q): MaybePromise<NodeResultOf<Q>>;
  /** Atomically replaces a stopped node's disk. Rejects with a LabError on failure. */
  importDisk(node: NodeId, files: readonly ExportedFile[]): MaybePromise<void>;
  /** Stops every node. Pending `run` calls are rejected with LabError `closed`. */
  close(): MaybePromise<void>;
}
