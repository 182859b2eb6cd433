// What a rewind needs from the nodes' side: exact copies of their disks, and workers that take over from a replay.
import type { NodeId } from '#base/ids.ts';
import type { DiskCopy } from '#store/storage/import-export/disk-copy.ts';
import type { Executor, NodeInput } from './executor';

export interface Handover {
  /** Passes an input of a replayed node to its worker, which repeats it on a memory disk and sends no messages. */
  follow(node: NodeId, input: NodeInput): void;
  /** Resolves when every worker has handled its inputs. */
  catchUp(): Promise<void>;
  /** Connects the workers to their databases and to each other. REQUIRES: the databases have the replayed disks. */
  takeOver(): Promise<Executor>;
}

export interface NodeDiskName {
  readonly node: NodeId;
  /** Whether this is the corrupt disk that the node has set aside. */
  readonly isQuarantined: boolean;
}

export interface NodeDiskCopy extends NodeDiskName {
  readonly copy: DiskCopy;
}

export const isSameDisk = (a: NodeDiskName, b: NodeDiskName): boolean =>
  a.node === b.node && a.isQuarantined === b.isQuarantined;

/** The databases of a cluster's nodes. REQUIRES: no node is running. */
export interface StoredDisks {
  /** Resolves to undefined if a disk exceeds its equal share of `maxBytes`. */
  copyAll(maxBytes: number): Promise<readonly NodeDiskCopy[] | undefined>;
  destroyAllExcept(kept: readonly NodeDiskName[]): Promise<void>;
  /** Writes a whole disk in one transaction. REQUIRES: that disk is empty. */
  write(disk: NodeDiskCopy): Promise<void>;
}

/** The size limit for the copies of all disks at the start of a session, uncompressed. */
export const MAX_DISK_COPY_BYTES = 32 * 1024 * 1024;
