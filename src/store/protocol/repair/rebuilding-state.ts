// The progress of a `cp` node that has lost data (amnesia.ts) and is rebuilding it (rebuilding.ts).
import type { NodeId } from '#base/ids.ts';
import type { VersionSet } from '../versions/version-set';
import type { PurgeRecord } from './purged-key';

export const DATA_LOSS_CAUSES = ['disk-lost', 'log-cut', 'unreadable'] as const;
export type DataLossCause = (typeof DATA_LOSS_CAUSES)[number];
/** The stream of this node's ranges from one other home replica. */
export interface RebuildStream {
  /** The stream's cursor. All keys up to it are durable here. */
  after: string;
  /** When the pending batch was requested; undefined if none is pending. */
  requestedAt: number | undefined;
  storing: boolean;
  ended: boolean;
  /** True if the source has also lost data. */
  isIncomplete: boolean;
}

/** By key: the versions that a purge may have deleted, without their values. Empty unless the node is rebuilding. */
export type UnverifiedValues = Map<string, VersionSet>;

export interface RebuildState {
  readonly because: DataLossCause;
  /** A unique ID, made of the node's incarnation and rebuild count. */
  readonly name: string;
  /** The earliest time at which data may be requested. */
  startsAt: number;
  /** A fingerprint of the node's ranges and their owners. A new ring restarts the rebuild only if this changes. */
  readonly ranges: string;
  readonly streams: ReadonlyMap<NodeId, RebuildStream>;
  /** The purge records that the sources have sent. Several sources may have one for the same key. */
  readonly purges: (readonly [key: string, record: PurgeRecord])[];
  keys: number;
  /** True once all ranges of the current ring are rebuilt. Ranges from a pending change may still be missing. */
  hasOwned: boolean;
  /** True while the node deletes the record that marks the rebuild on disk. */
  ending: boolean;
}
