// The state of a node whose disk is full (full-disk.ts).
import type { WriteEntry } from './outputs';

export interface FullDisk {
  /** The writes to retry, by record key. They must become durable before any other write. */
  readonly deferred: Map<string, WriteEntry>;
  /** Writes that have failed since the node started. */
  attempts: number;
  /** True while a retry is in progress. */
  trying: boolean;
}
