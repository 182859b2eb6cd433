// Trace events for versions, replicas and disk state.

import type { NodeId, RequestId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { DataLossCause } from '../repair/rebuilding-state';
import type { ValueSummary } from '../value';
import type { Clock, Dot } from './clock';
import type { SiblingSummary } from './version-set';

/** Why a replica stored a version. */
export type StoreCause =
  | 'coordinated'
  | 'replicated'
  | 'read-repair'
  | 'hint-delivery'
  | 'anti-entropy'
  /** A home replica received a missing tombstone during a purge. */
  | 'reaping'
  | 'recovered'
  | 'streamed'
  /** `cp`: restored from other replicas after data loss. */
  | 'rebuilt'
  | 'handed-off';

export type UnreadableRecord = 'copy' | 'hint' | 'copy-behind';

/** A version's dot and its coordinator's timestamp, in ms with three decimals. */
export interface TimedDot {
  readonly dot: Dot;
  readonly writtenMs: number;
}

/** A path that two sides changed differently, with JSON previews (undefined if absent). */
export interface MergeConflict {
  /** The path, such as `items.pen`; empty for the whole value. */
  readonly path: string;
  readonly ours: string | undefined;
  readonly theirs: string | undefined;
}

/**
 * The siblings stay unless the outcome is `merged`. `conflict`: both sides changed the same field. `no-ancestor`: the
 * common ancestor is unavailable. `too-many`: more than 32 siblings. `failed`: the custom merge function failed.
 */
export type MergeOutcome = 'merged' | 'conflict' | 'no-ancestor' | 'too-many' | 'failed';

export type VersionEvent =
  | {
      readonly kind: 'VersionMinted';
      readonly request: RequestId;
      readonly key: string;
      readonly dot: Dot;
      /** The version's ancestors: the client's context or, in `cp` mode, every version the coordinator knew. */
      readonly context: Clock;
      /** The context plus the version's own dot, for display. */
      readonly clock: Clock;
      /** The written value; undefined for a tombstone. */
      readonly value: ValueSummary | undefined;
      /** The coordinator's timestamp, in ms with three decimals. Used by last-write-wins. */
      readonly writtenMs: number;
      readonly replaced: readonly Dot[];
    }
  | {
      readonly kind: 'VersionStored';
      readonly key: string;
      readonly cause: StoreCause;
      readonly clock: Clock;
      readonly siblings: readonly SiblingSummary[];
    }
  /** Last-write-wins discarded versions by timestamp, although the winner does not descend from them. */
  | {
      readonly kind: 'WriteOverruled';
      readonly key: string;
      readonly winner: TimedDot;
      readonly losers: readonly TimedDot[];
    }
  /** A clock's oldest entries were dropped (rule 14), so an overwritten version can return as a false sibling. */
  | {
      readonly kind: 'ClockTruncated';
      readonly key: string;
      readonly dropped: Clock;
      readonly kept: Clock;
    }
  /** `merge`: a coordinator tried to merge siblings for a response. */
  | {
      readonly kind: 'SiblingsMerged';
      readonly request: RequestId;
      readonly key: string;
      readonly outcome: MergeOutcome;
      /** The best common ancestors; empty if there are none. */
      readonly ancestor: readonly Dot[];
      /** The dots of the siblings being merged. */
      readonly merged: readonly Dot[];
      /** The merged value; undefined if the merge did not succeed or its result is a deletion. */
      readonly value: ValueSummary | undefined;
      /** At most the first 20 conflicts. */
      readonly conflicts: readonly MergeConflict[];
      /** The merge function's error, if the outcome is `failed`. */
      readonly problem?: string;
      readonly reasonData?: Reason | undefined;
    }
  | {
      readonly kind: 'ReadRepairSent';
      readonly request: RequestId;
      readonly key: string;
      readonly to: NodeId;
      /** The replica's state before the repair; undefined if a custom function chose an up-to-date replica. */
      readonly had: 'nothing' | 'older' | undefined;
    }
  | {
      readonly kind: 'RecordUnreadable';
      readonly key: string;
      /**
       * What was unreadable: the key's replica ('copy'), a hint for the key ('hint'), or some unidentified record that
       * sorts after the key ('copy-behind').
       */
      readonly what: UnreadableRecord;
      readonly reason: string;
      readonly reasonData?: Reason | undefined;
    }
  /** `cp`: the node may have lost acknowledged writes. Until rebuilt, it serves no reads and coordinates no writes. */
  | { readonly kind: 'CopiesForgotten'; readonly because: DataLossCause }
  /** The rebuild is complete. `keys` is the number of records received. */
  | { readonly kind: 'CopiesRebuilt'; readonly sources: readonly NodeId[]; readonly keys: number }
  /** The start-up writes failed on a full disk. The node is read-only until there is space. */
  | { readonly kind: 'DiskFull'; readonly reason: string; readonly reasonData?: Reason | undefined }
  /** The deferred writes succeeded after `attempts` failures. The node accepts writes again. */
  | { readonly kind: 'DiskHasRoom'; readonly attempts: number }
  /** The key's lock queue has filled up. Until it drains, client writes are rejected and replica writes dropped. */
  | { readonly kind: 'KeyOverloaded'; readonly key: string; readonly limit: number }
  /** The key's lock queue has drained. `refused` counts the rejected operations. */
  | { readonly kind: 'KeyOverloadEnded'; readonly key: string; readonly refused: number };
