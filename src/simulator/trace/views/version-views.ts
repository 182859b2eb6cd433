// View types for key versions, the replicas that hold them, and hints.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { ValueSummary } from '#store/protocol/value.ts';
import type { Clock, Dot } from '#store/protocol/versions/clock.ts';
import type { MergeConflict, MergeOutcome, StoreCause } from '#store/protocol/versions/version-events.ts';
import type { EventOf } from '../events/event';

/** An event that removes replicas or hints from a disk, other than a merge with a newer version. */
export type Removal = EventOf<
  | 'DiskWiped'
  | 'DiskImported'
  | 'DiskPutAside'
  | 'NodeStarted'
  | 'NodeLeft'
  | 'RecordUnreadable'
  | 'HintsRecovered'
  | 'KeyHandedOff'
  | 'TombstoneReaped'
  | 'HintDeleted'
  | 'HintExpired'
  | 'HintLost'
>;

/** One write in a key's history. */
export interface VersionNode {
  /** The dot as text (`n1:2`), unique within the key. */
  readonly id: string;
  /** The display label: `D1`, `D2`, … in creation order. */
  readonly label: string;
  /** What captions call it (text/version-names.ts): `“pen”`, or for a long value `D3`. It never changes. */
  readonly name: string;
  readonly dot: Dot;
  /** The writer's causal context. This version supersedes exactly the versions whose dots the context covers. */
  readonly context: Clock;
  /** The context plus this version's dot, for display. */
  readonly clock: Clock;
  /** Undefined for a tombstone. */
  readonly value: ValueSummary | undefined;
  /** Ids of the versions that this one directly supersedes: the newest that its context covers, or `overwrote`. */
  readonly parents: readonly string[];
  /** When the version was created or, if it predates the trace, first seen. */
  readonly mintedAt: LabTime;
  /** The coordinator's wall-clock timestamp, used by last-write-wins. Undefined if the version predates the trace. */
  readonly writtenMs: number | undefined;
  readonly coordinator: NodeId;
  /** Undefined if the version's creation is not in the trace. */
  readonly request: RequestId | undefined;
  /** The writing client. Undefined if the client has no name or the request is no longer in the `requests` view. */
  readonly client: string | undefined;
  /** The node that received the request, if that is still in the `requests` view. */
  readonly via?: NodeId | undefined;
  /** What kept the coordinator from reaching each home replica when it made the version. Absent if nothing did. */
  readonly obstacles?: Readonly<Partial<Record<NodeId, 'down' | 'cut' | 'paused'>>>;
  /** How far the coordinator's clock was ahead of lab time. Absent if it was not skewed. */
  readonly skewMs?: number;
  /**
   * Set if the client had given up on the attempt before this version was created. `repeats` is set if another attempt
   * had already made a version, with the time at which the client was told that it succeeded, if it was.
   */
  readonly late?: {
    readonly since: LabTime;
    readonly repeats: { readonly acknowledgedAt?: LabTime | undefined } | undefined;
  };
  /** Set once the client has been told that the write succeeded. `by` lists the nodes that counted towards W. */
  readonly acknowledged?: {
    readonly startedAt: LabTime;
    readonly at: LabTime;
    /** Where the request entered. */
    readonly node: NodeId | 'lab';
    readonly by: readonly NodeId[];
    readonly needed: number;
  };
  /** The event that last removed this version from a disk. Undefined if a merge has replaced it somewhere since. */
  readonly removal?: Removal | undefined;
  /** The replicas that stored this version and then lost or removed it, other than by a merge. */
  readonly formerHolders?: readonly { readonly node: NodeId; readonly removal: Removal }[];
  /** Last-write-wins: the ids of the versions that this write replaced without a context (facts/overwrite.ts). */
  readonly overwrote?: readonly string[];
  /** Last-write-wins: the id of the first write that overwrote this version, or read and then beat it. */
  readonly replacedBy?: string;
  /** The fallbacks that have delivered their hint with this version, and deleted it. */
  readonly deliveredBy?: readonly NodeId[];
  /** The first time that last-write-wins discarded this version, other than by an overwrite. */
  readonly overruled?: EventOf<'WriteOverruled'>;
  /** The first purge of this tombstone. */
  readonly purge?: EventOf<'TombstoneReaped'>;
}

export interface HolderView {
  readonly clock: Clock;
  /** Version ids held as siblings. */
  readonly holds: readonly string[];
  /** Siblings that are really ancestors of another sibling, because of clock truncation (rule 14). */
  readonly falseSiblings: readonly string[];
  /** True if at least one sibling is not a tombstone. */
  readonly hasValue: boolean;
  readonly cause: StoreCause;
  readonly since: LabTime;
  /** Set if the node held the same versions before `since`, so that at most its clock changed then. */
  readonly isUnchanged?: true;
  /** Set if the node has started again at the time `since`, and has not recovered this replica in that start. */
  readonly precedesStart?: true;
}

/** An annotation on a key's history. All ids are version ids. */
export type KeyNote = { readonly at: LabTime; readonly node: NodeId } & (
  | {
      readonly kind: 'merged';
      readonly request: RequestId;
      readonly outcome: MergeOutcome;
      readonly ancestor: readonly string[];
      readonly siblings: readonly string[];
      readonly value: ValueSummary | undefined;
      readonly conflicts: readonly MergeConflict[];
      readonly problem: string | undefined;
    }
  | {
      readonly kind: 'overruled';
      readonly winner: { readonly id: string; readonly writtenMs: number };
      readonly losers: readonly { readonly id: string; readonly writtenMs: number }[];
    }
  | { readonly kind: 'truncated'; readonly dropped: Clock; readonly kept: Clock }
  | { readonly kind: 'reaped'; readonly ids: readonly string[]; readonly because: 'confirmed' | 'grace-only' }
  | { readonly kind: 'resurrected'; readonly ids: readonly string[]; readonly reapedAt: number }
);

export interface KeyView {
  readonly key: string;
  /** Number of versions seen so far. See `nextVersionLabel`. */
  readonly seen: number;
  /** Up to 200 versions, oldest first. Versions that no node holds are evicted first. */
  readonly versions: ReadonlyMap<string, VersionNode>;
  /** Each node's replica, excluding hints. Dead nodes keep their last state. */
  readonly holders: ReadonlyMap<NodeId, HolderView>;
  /** The key's last 60 notes, oldest first. */
  readonly notes: readonly KeyNote[];
}

export type VersionsView = ReadonlyMap<string, KeyView>;

/**
 * For each key, the numbers in its versions' labels and the highest of them. A version is listed under the request that
 * wrote it, or under its id if that request is unknown.
 */
export type VersionNumbers = ReadonlyMap<string, { readonly of: ReadonlyMap<string, number>; readonly last: number }>;

export interface HintView {
  readonly holder: NodeId;
  readonly owner: NodeId;
  readonly key: string;
  readonly holds: readonly string[];
  /** When the hint's oldest version was stored, which determines its age. */
  readonly storedAt: LabTime;
  readonly sentAttempts: number;
  /**
   * Set if the hint has outlived the hint window but cannot be dropped yet. Only the home replicas in `primaries` have
   * confirmed that they hold its data, and `needed` must.
   */
  readonly kept?: { readonly primaries: readonly NodeId[]; readonly needed: number } | undefined;
}

export interface HintsView {
  /** The stored hints, keyed `holder owner key`. */
  readonly held: ReadonlyMap<string, HintView>;
  readonly delivered: number;
  readonly expired: number;
  readonly refused: number;
}
