// The answer to "why?": what happened at each replica of a key. It is data, so that a test can check every field.
import type { LabTime, NodeId, RequestId } from '../../base/ids';
import type { LoadPlan, Operation, Outcome, Settings, StoreCause } from '../events/event';
import type { QuorumGap } from '../facts/stale-reads';
import type { Named, Quorum } from '../story/statements/terms';
import type { Failure } from '../story/statements/wording';

type Versions = readonly Named[];

export type NodeChange =
  | 'wiped'
  | 'imported'
  | 'replaced'
  | 'flipped'
  | 'unreadable'
  | 'not-recovered'
  | 'purged'
  | 'handed-off'
  | 'truncated'
  | 'restarted'
  | 'resumed';

/** `cut-in` stops the peer's messages to the row's node, and `cut-out` those in the other direction. */
export type PeerChange =
  | 'cut'
  | 'cut-in'
  | 'cut-out'
  | 'healed'
  | 'dropped'
  | 'delayed'
  | 'unanswered'
  | 'suspected'
  | 'marked-down';

export type Rejection = 'hint-limit' | 'overloaded' | 'disk-full' | 'rebuilding' | 'newer-ring';

export type MissReason =
  | 'down'
  | 'cut'
  | 'paused'
  | 'dropped'
  | Rejection
  | 'skipped'
  | 'not-replica'
  | 'unsent'
  | 'stopped'
  | 'in-flight';

/** A recorded event at a node, or a state of that node. `at` is when it happened or began, or else when it was met. */
export type Clause = { readonly at: LabTime } & (
  | {
      readonly kind: 'stored';
      readonly versions: Versions;
      readonly by: StoreCause;
      readonly source?: NodeId | undefined;
    }
  | { readonly kind: 'hinted'; readonly versions: Versions; readonly owner: NodeId }
  | { readonly kind: 'hint-ended'; readonly owner: NodeId; readonly how: 'delivered' | 'expired' | 'lost' | 'rejected' }
  | { readonly kind: 'hint-held'; readonly owner: NodeId }
  | { readonly kind: 'discarded'; readonly versions: Versions; readonly winner: Named }
  | { readonly kind: 'missed'; readonly version: Named; readonly from: NodeId; readonly because: MissReason }
  | { readonly kind: 'only-copy'; readonly version: Named }
  | { readonly kind: 'changed'; readonly what: NodeChange }
  | { readonly kind: 'state'; readonly what: 'down' | 'paused' | 'full' | 'rebuilding' | 'old-ring' | 'reachable' }
  /** `other` is the node that it replaced, or that replaced it. */
  | { readonly kind: 'ring'; readonly what: 'joined' | 'removed'; readonly other: NodeId | undefined }
  | { readonly kind: 'peer'; readonly peer: NodeId; readonly what: PeerChange }
  | { readonly kind: 'slow-link'; readonly peer: NodeId; readonly maxMs: number; readonly loss: number }
  | { readonly kind: 'slow-disk'; readonly maxMs: number }
  | { readonly kind: 'queued'; readonly waitUs: number }
);

/** `afterUs` counts from the start of the request. `versions` is undefined if the trace does not show them. */
export type Reply =
  | { readonly is: 'not-asked' | 'silent' }
  | { readonly is: 'held'; readonly versions: Versions }
  | { readonly is: 'read'; readonly versions: Versions | undefined; readonly afterUs: number }
  | { readonly is: 'acknowledged' | 'timed-out'; readonly afterUs: number }
  /** Without `because`, the node rejected the whole request, for the reason in the summary. */
  | { readonly is: 'rejected'; readonly afterUs: number; readonly because: Rejection | undefined };

export interface Row {
  readonly node: NodeId;
  readonly dc: string | undefined;
  /** Set if it is not 1 and a service rate makes it matter. */
  readonly capacity: number | undefined;
  readonly isHome: boolean;
  readonly isCoordinator: boolean;
  readonly standsInFor: NodeId | undefined;
  readonly reply: Reply;
  /** In time order. */
  readonly clauses: readonly Clause[];
  /** Whether earlier clauses are left out. */
  readonly hasEarlier: boolean;
}

/** A write that the rows refer to. */
export interface Write {
  readonly version: Named;
  readonly request: RequestId;
  readonly client: string | undefined;
  readonly coordinator: NodeId;
  readonly at: LabTime;
  readonly quorum: Quorum | undefined;
  /** The reason that its client was given, if it did not succeed. */
  readonly reported: Failure | undefined;
  /** The nodes that counted towards W, if its client was told that it succeeded. */
  readonly acknowledgedBy: readonly NodeId[] | undefined;
  /** The earlier of these writes that its context does not cover. */
  readonly unseen: Versions;
  readonly isBlind: boolean;
  /** Its client had already given up on this attempt. */
  readonly isLate: boolean;
  /** If timestamps decided between these writes: its timestamp, and how far its coordinator's clock was ahead. */
  readonly stamp: { readonly ms: number; readonly skewMs: number } | undefined;
  readonly fate: 'lost' | 'discarded' | 'resurrected' | undefined;
}

interface EarlierRead {
  readonly request: RequestId;
  readonly at: LabTime;
  readonly via: NodeId | undefined;
}

export interface RequestSummary {
  readonly request: RequestId;
  readonly client: string | undefined;
  readonly op: Operation;
  readonly via: NodeId | undefined;
  /** Undefined if no node began to coordinate it. */
  readonly quorum: Quorum | undefined;
  readonly outcome: Outcome | 'abandoned' | 'unanswered';
  readonly tookUs: number;
  /** The reason that the deciding node gave. */
  readonly reported: Failure | undefined;
  /** What a stale read lacks: an acknowledged write, or else one that an `earlier` read had returned. */
  readonly missed: { readonly version: Named; readonly earlier: EarlierRead | undefined } | undefined;
}

export type NamedSetting = keyof Pick<
  Settings,
  | 'consistency'
  | 'replication'
  | 'conflicts'
  | 'mergeFunction'
  | 'versioning'
  | 'placement'
  | 'replicasPerDc'
  | 'clockLimit'
  | 'hintedHandoff'
  | 'readRepair'
  | 'antiEntropy'
  | 'antiEntropyIntervalMs'
  | 'hintWindowMs'
  | 'hintLimit'
  | 'tombstoneGraceMs'
  | 'tombstoneReap'
  | 'replicaTimeoutMs'
  | 'requestTimeoutMs'
  | 'suspectAfterMs'
  | 'gossipIntervalMs'
  | 'serviceRate'
>;

/** A setting that allowed the outcome. */
export type Allowance =
  | QuorumGap
  | { readonly kind: 'few-copies'; readonly w: number }
  | { readonly kind: 'no-fallbacks' }
  | { readonly kind: 'old-hints'; readonly ms: number }
  | { readonly kind: 'home-only'; readonly option: 'PR' | 'PW' }
  | { readonly kind: 'setting'; readonly name: NamedSetting; readonly value: Settings[NamedSetting] };

/** A load that was running, and that the request belongs to or waited behind. */
export type Load = LoadPlan & { readonly at: LabTime };

export interface Answer {
  readonly key: string;
  /** The moment that it describes: a request's response, or the time at which a key is examined. */
  readonly at: LabTime;
  /** Undefined in the answer for a key. */
  readonly request: RequestSummary | undefined;
  /** What a successful get returned, or a key's current values. */
  readonly values: Versions;
  readonly writes: readonly Write[];
  readonly loads: readonly Load[];
  readonly rows: readonly Row[];
  readonly allowedBy: readonly Allowance[];
  /** Set if evidence is missing: the trace has dropped its beginning, or a load on this key was not traced. */
  readonly gap: 'dropped' | 'untraced' | undefined;
}
