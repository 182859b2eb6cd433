// The answer to "why?": what happened at each replica of a key. It is data, so that a test can check every field.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { EventOf, LoadPlan, Operation, Outcome, Settings, StoreCause } from '../events/event';
import type { RingWaitCause } from '../facts/ring-wait';
import type { QuorumGap } from '../facts/stale-reads';
import type { Named, Quorum } from '../story/statements/terms';
import type { Failure } from '../story/statements/wording';
import type { Contact, Rejection } from '../views/views';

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
  | 'ack-lost'
  | 'unanswered'
  | 'suspected'
  | 'marked-down';

export type MissReason =
  | 'down'
  | 'cut'
  | 'paused'
  | 'dropped'
  | Rejection
  | 'skipped'
  | 'not-replica'
  | 'old-ring'
  | 'unsent'
  | 'stopped'
  | 'in-flight';

/** A recorded event at a node, or a state of that node. `at` is when it happened or began, or else when it was met. */
export type Clause = { readonly at: LabTime } & (
  | {
      readonly kind: 'stored';
      readonly versions: Versions;
      /** Those of `versions` that the node did not have before. */
      readonly gained: Versions;
      readonly by: StoreCause | 'write-back';
      readonly source?: NodeId | undefined;
    }
  | { readonly kind: 'hinted'; readonly versions: Versions; readonly owner: NodeId }
  | {
      readonly kind: 'hint-ended';
      readonly owner: NodeId;
      readonly how: 'delivered' | 'handed-off' | 'expired' | 'lost' | 'rejected';
    }
  | { readonly kind: 'hint-held'; readonly owner: NodeId }
  | { readonly kind: 'discarded'; readonly versions: Versions; readonly winner: Named }
  | { readonly kind: 'missed'; readonly version: Named; readonly from: NodeId; readonly because: MissReason }
  | { readonly kind: 'only-copy'; readonly version: Named }
  | { readonly kind: 'changed'; readonly what: NodeChange }
  | { readonly kind: 'state'; readonly what: 'down' | 'paused' | 'full' | 'rebuilding' | 'old-ring' | 'reachable' }
  /** `other` is the node that it replaced, or that replaced it. */
  | {
      readonly kind: 'ring';
      readonly what: 'joined' | 'removed';
      readonly other: NodeId | undefined;
      /** The node died while it joined, and its removal or replacement completed the join (rule 33). */
      readonly lacksData?: boolean;
    }
  | { readonly kind: 'peer'; readonly peer: NodeId; readonly what: PeerChange }
  | { readonly kind: 'slow-link'; readonly peer: NodeId; readonly maxMs: number; readonly loss: number }
  | {
      readonly kind: 'past-link';
      readonly peer: NodeId;
      readonly maxMs: number;
      readonly loss: number;
      readonly until: LabTime;
    }
  /** It was running when it was skipped, but behind a lossy or slow link. */
  | { readonly kind: 'unheard'; readonly forMs: number }
  /** The phase of a `cp` request that the reply does not show: a write's first, or a read's second. */
  | { readonly kind: 'phase'; readonly what: 'version-read' | 'written-back' | 'not-written-back' }
  | { readonly kind: 'leaving'; readonly delay: RingWaitCause | undefined }
  /** A ring change is making it a home replica, so the request went to it too. */
  | { readonly kind: 'new-owner' }
  | { readonly kind: 'blocks-purge' }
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

/** `in`: only the link from the sender of the request to the row's node was cut. `out`: only the link back. */
export interface OneWayCut {
  readonly direction: 'in' | 'out';
  /** Whether the row's node believed that the sender was up. */
  readonly seesSenderUp: boolean;
}

export interface Row {
  readonly node: NodeId;
  readonly dc: string | undefined;
  /** Set if it is not 1 and a service rate makes it matter. */
  readonly capacity: number | undefined;
  readonly isHome: boolean;
  readonly isCoordinator: boolean;
  readonly standsInFor: NodeId | undefined;
  readonly reply: Reply;
  /** What became of the request there. Undefined for a node that it did not need. */
  readonly contact: Contact | undefined;
  /** Set if a cut kept the node from serving the request, and the other direction worked throughout. */
  readonly oneWayCut: OneWayCut | undefined;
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
  /** The nodes that store it although it did not succeed. */
  readonly storedOn: readonly NodeId[];
  /** The earlier of these writes that its context does not cover. */
  readonly unseen: Versions;
  /** Its context omits one of `unseen` although it covers a version that descends from that one, as after a truncation. */
  readonly omitsAncestor: boolean;
  /** The version that its client had read and changed, if there is just one. */
  readonly base: Named | undefined;
  readonly isBlind: boolean;
  /** Its client's last read of the key had found no version, and so gave it no context. */
  readonly hadReadNothing: boolean;
  /** Its client had already given up on this attempt. */
  readonly isLate: boolean;
  /** A retry stored the write twice, and its client was told of the other version. */
  readonly isDuplicate: boolean;
  /** Its outcome was unknown, and its client sent the same value with the same context again. Both versions are kept. */
  readonly isRepeated: boolean;
  /**
   * If timestamps decided between these writes: its timestamp, how far its coordinator's clock was ahead, and whether
   * that clock has been corrected since.
   */
  readonly stamp: { readonly ms: number; readonly skewMs: number; readonly isCorrected: boolean } | undefined;
  readonly fate: 'lost' | 'discarded' | 'resurrected' | undefined;
  /** For a lost write: the removed nodes that still have it, and would hand it over after a restart. */
  readonly strandedOn: readonly NodeId[];
}

/** A home replica that served a stale read, and had not received the write by any repair. */
export interface Lag {
  readonly node: NodeId;
  /** Why it missed the write. */
  readonly because: MissReason;
  /** Undefined if the hint ended in another way, or the trace does not show it. */
  readonly hint: 'pending' | 'expired' | 'never-made' | undefined;
  readonly holder: NodeId | undefined;
}

/** Why a read's merge left the siblings. `removed` is an item that one side removed and the other edited. */
interface Unmerged {
  readonly outcome: Exclude<EventOf<'SiblingsMerged'>['outcome'], 'merged'>;
  readonly paths: readonly string[];
  readonly removed: string | undefined;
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
  /** If it was rejected before anything was sent: the nodes for its quorum that were believed to be up. */
  readonly believedUp: readonly NodeId[] | undefined;
  /** If it did not succeed while a ring change was moving its key: the home replicas after that change. */
  readonly newReplicas: readonly NodeId[];
  readonly hasSiblings: boolean;
  /** The values that a get returned as siblings of a later delete. */
  readonly undeleted: Versions;
  /** The other versions in the response to a successful write, which it did not replace. */
  readonly survivors: Versions;
  /**
   * What a stale read lacks: an acknowledged write, or else one that an `earlier` read had returned. With `isRight`, that
   * is a delete, and the read has no value anyway.
   */
  readonly missed:
    | { readonly version: Named; readonly earlier: EarlierRead | undefined; readonly isRight: boolean }
    | undefined;
}

/** What the diagnosis needs to know about the cluster. */
export type Rules = Pick<
  Settings,
  | 'n'
  | 'consistency'
  | 'replication'
  | 'conflicts'
  | 'versioning'
  | 'hintedHandoff'
  | 'tombstoneGraceMs'
  | 'tombstoneReap'
> & { readonly members: number };

/** A load that was running, and that the request belongs to or waited behind. */
export type Load = LoadPlan & { readonly at: LabTime };

/** The items that a read's merge brought back. */
interface Restored {
  readonly items: readonly string[];
  readonly removedBy: Named;
  readonly siblings: Versions;
  /** The name of the user's merge function, which may be empty. Undefined for the built-in merge. */
  readonly functionName: string | undefined;
}

export interface Answer {
  readonly key: string;
  /** The moment that it describes: a request's response, or the time at which a key is examined. */
  readonly at: LabTime;
  /** Undefined in the answer for a key. */
  readonly request: RequestSummary | undefined;
  /** What a successful get returned, or a key's current values. */
  readonly values: Versions;
  readonly restored?: Restored | undefined;
  readonly unmerged?: Unmerged | undefined;
  /** The answer for the stale get on which the write that made these siblings was based. */
  readonly staleRead?: Answer | undefined;
  readonly lags: readonly Lag[];
  readonly writes: readonly Write[];
  readonly loads: readonly Load[];
  readonly rows: readonly Row[];
  /** The number of siblings that `writes` has no room for. */
  readonly unlisted: number;
  /** For a key that never had a version: the writes that did not succeed. */
  readonly rejected: readonly RequestId[];
  readonly rules: Rules;
  /** Why a stale read's quorum did not have to overlap that of the write. */
  readonly allowedBy: readonly QuorumGap[];
  /** Set if evidence is missing: the trace has dropped its beginning, or a load on this key was not traced. */
  readonly gap: 'dropped' | 'untraced' | undefined;
}

/** Returns the writes whose fate is the request's concern: any for a read, a write's own loss, or a value that undid a delete. */
export function fatedWrites({
  request: summary,
  writes,
  values,
}: Pick<Answer, 'request' | 'writes' | 'values'>): readonly Write[] {
  const { op = 'get', request } = summary ?? {};
  const isConcern = (write: Write) => (write.fate === 'resurrected' ? op === 'delete' : write.request === request);
  const fated = writes.filter((write) => write.fate && (op === 'get' || isConcern(write)));
  const losses = fated.filter(({ fate }) => fate !== 'resurrected');
  if (summary?.op !== 'get' || summary.missed || losses.length === 0) return fated;

  // A deleted value that is back matters more than a loss, but only if the read returned it.
  const isReturned = ({ version }: Write) => values.some(({ digest }) => digest === version.digest);
  return [...fated.filter((write) => write.fate === 'resurrected' && isReturned(write)), ...losses];
}

/** Returns the write that had not seen another: the request's own, or else the last. */
export function unawareWrite({ request, writes }: Pick<Answer, 'request' | 'writes'>): Write | undefined {
  const unaware = writes.filter(({ unseen }) => unseen.length > 0);
  return unaware.find((write) => write.request === request?.request) ?? unaware.at(-1);
}

/** Whether something went wrong with the request. One that has no response yet counts only if a node is paused. */
export function hasAnomaly(answer: Answer): boolean {
  const { request, rows, restored } = answer;
  if (request === undefined) return false;

  const { outcome, missed, hasSiblings } = request;
  if (outcome === 'unanswered') return rows.some(({ clauses }) => clauses.map(subjectOf).includes('paused'));
  if (outcome !== 'ok' || hasSiblings || restored !== undefined) return true;
  return missed?.isRight === false || fatedWrites(answer).length > 0;
}

/** Returns the word that says what happened, such as `wiped` or `queued`. */
export function subjectOf(clause: Clause): string {
  if ('what' in clause) return clause.what;
  return 'how' in clause ? clause.how : clause.kind;
}
