// The coordinator's state for one request: the replicas contacted, their responses and the progress towards the quorum.

import { type LabTime, type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import { type Reason, type ReasonCode, reasonFor, withNotes } from '#base/reasons.ts';
import type { PurgeRecord } from '../repair/purged-key';
import type { RequestRing } from '../ring/configuration';
import type { Target } from '../ring/preference';
import type { Settings } from '../settings';
import type { Clock } from '../versions/clock';
import type { VersionSet } from '../versions/version-set';
import type { MergedResponse, Operation, Outcome, RejectionCause, ReplicaState } from './outcome';
import { countMissingResponses, type KeyCondition, unmetConditions } from './quorum-conditions';

/** The state of one replica that the coordinator contacted. The slot is kept even after a fallback replaces it. */
export interface ReplicaSlot {
  readonly node: NodeId;
  readonly standsInFor: NodeId | undefined;
  state: ReplicaState['state'];
  rejection: RejectionCause | undefined;
  /** The wait in the replica's queue, which extends its timeout. */
  queuedUs: number;
  readonly since: LabTime;
  /** Reads: the versions returned; undefined if the replica does not have the key. */
  found: VersionSet | undefined;
  /** Reads: the replica's purge record for the key. */
  purged: PurgeRecord | undefined;
}

/**
 * `ap` and `ca` requests have a single phase, 'quorum'. A `cp` request first reads the newest version from a majority
 * ('learn'), then writes that version or a new one to a majority ('store').
 */
export type Phase = 'quorum' | 'learn' | 'store';

export interface CoordinatedRequest {
  readonly request: RequestId;
  readonly op: Operation;
  readonly key: string;
  readonly openedAt: LabTime;
  /** The quorum size: W for a write, R for a read. */
  readonly needed: number;
  /** The conditions of the per-request quorum, if the client specified one. */
  readonly conditions: readonly KeyCondition[] | undefined;
  readonly preference: readonly NodeId[];
  /**
   * The replica lists that must each supply `needed` responses. There is normally one; during a ring change, strict
   * quorums need both the old and the new owners.
   */
  readonly quorums: readonly (readonly NodeId[])[];
  /** Nodes that will own the key after the pending ring change. */
  readonly newOwners: readonly NodeId[];
  /** `cp`, `ca`: the ring version used throughout the request. */
  readonly ring: RequestRing | undefined;
  /** Set when a replica rejects the request's ring as outdated. Holds that replica's newer ring version. */
  outdatedBy: string | undefined;
  /** The extended preference list, from which fallbacks are chosen, each at most once. */
  readonly extendedPreference: readonly NodeId[];
  phase: Phase;
  /** The replicas contacted in the current phase. */
  slots: ReplicaSlot[];
  /** Home replicas that have no slot because they were suspected or down. */
  skipped: readonly ReplicaState[];
  /** True for a read that waits for every contacted node instead of a quorum. */
  readonly all: boolean;
  /** The forwarding node, which receives the result; undefined if the client contacted this node. */
  readonly origin: NodeId | undefined;
  /** `ap` and `ca` reads: reads the coordinator's own data, as a home replica or as a fallback. */
  readLocally: (() => void) | undefined;
  /** Called with the newest version when the read phase ('learn') of a `cp` request completes. */
  onLearned: ((newest: VersionSet) => void) | undefined;
  /** `cp`: the highest counter of a purged tombstone that a replica has reported. A new version must exceed it. */
  purgedCounter: number;
  /** Set while a `cp` request writes an existing version back. Called once its outcome is certain, to respond. */
  onWrittenBack: ((outcome: Outcome) => void) | undefined;
  answered: boolean;
  outcome: Outcome;
  reason: Reason | undefined;
  /** Reads: the merged versions for the client. Writes: the versions to replicate, set once they are durable here. */
  result: VersionSet | undefined;
  /** The merged value returned to the client instead of siblings. */
  merged: MergedResponse | undefined;
  context: Clock;
}

export const isAcknowledged = ({ state }: ReplicaSlot): boolean => state === 'acknowledged';
export const isOverloaded = ({ rejection }: ReplicaSlot): boolean => rejection === 'overloaded';
export const isWaiting = ({ state }: ReplicaSlot): boolean => state === 'waiting';
export const mayCountTowardsQuorum = (slot: ReplicaSlot): boolean => isAcknowledged(slot) || isWaiting(slot);

/** Returns the home replica that a target represents: the node itself or, for a fallback, the hint's owner. */
export const homeReplicaOfTarget = ({ node, standsInFor }: Target): NodeId => standsInFor ?? node;

/**
 * Counts progress towards the quorum: the home replicas that have a slot for which `counts` is true. A home replica and
 * its fallback count once, because their data ends up on one disk. With two quorum lists, the lower count applies. The
 * result stays below `needed` while a condition of the per-request quorum is unmet.
 */
export function countTowardsQuorum(
  { quorums, slots, needed, conditions }: CoordinatedRequest,
  counts: (slot: ReplicaSlot) => boolean = isAcknowledged,
): number {
  const missing = conditions === undefined ? 0 : countMissingResponses(conditions, slots.filter(counts));
  if (missing > 0) return needed - missing;
  let fewest = Number.POSITIVE_INFINITY;
  for (const list of quorums) {
    let count = 0;
    for (const node of list) if (hasSlotFor(node, slots, counts)) count++;
    fewest = Math.min(fewest, count);
  }
  return fewest;
}

// Uses a plain loop to avoid allocations, because this is a hot path.
function hasSlotFor(node: NodeId, slots: readonly ReplicaSlot[], counts: (slot: ReplicaSlot) => boolean): boolean {
  for (const slot of slots) if ((slot.standsInFor ?? slot.node) === node && counts(slot)) return true;
  return false;
}

/** True if the node receives the write because a ring change is about to make it an owner. */
export const isNewOwner = ({ newOwners }: CoordinatedRequest, { node, standsInFor }: ReplicaSlot): boolean =>
  standsInFor === undefined && newOwners.includes(node);

export const replicaStates = (request: CoordinatedRequest): ReplicaState[] => [
  ...request.slots.map((slot) => {
    const { node, standsInFor, state } = slot;
    return { node, role: roleOf(request, slot), standsInFor, state };
  }),
  ...request.skipped,
];

/**
 * True if the request has outlived its timeout, for example during a node pause. The key may have been deleted and
 * purged since (rule 28), so the coordinator must not send the request's data to replicas.
 */
export const isPastTimeout = ({ now, settings }: Timing, { openedAt }: CoordinatedRequest): boolean =>
  now - openedAt > usFromMs(settings.requestTimeoutMs);

/** True if the node stores the key as a replica, not as a hint. */
export const storesAsReplica = (request: CoordinatedRequest, slot: ReplicaSlot): boolean =>
  isNewOwner(request, slot) || (slot.standsInFor === undefined && request.preference.includes(slot.node));

function roleOf(request: CoordinatedRequest, slot: ReplicaSlot): ReplicaState['role'] {
  if (isNewOwner(request, slot)) return 'gainer';
  return storesAsReplica(request, slot) ? 'primary' : 'fallback';
}

/** Explains why the request cannot reach its quorum, naming the replicas involved. */
export function quorumFailureReason(core: Timing, request: CoordinatedRequest): Reason {
  const { op, phase, needed, conditions, slots, outdatedBy, onWrittenBack } = request;
  const isRead = op === 'get' || phase === 'learn' || onWrittenBack !== undefined;
  if (outdatedBy !== undefined) return reasonFor('ring-changed', outdatedBy, !isRead);
  const acknowledged = slots.filter(isAcknowledged);
  const got = nodeIdsOf(acknowledged);
  const rejected = slots.filter(({ state }) => state === 'refused');
  const full = rejected.filter(({ rejection }) => rejection === 'disk-full');
  const overloaded = rejected.filter(isOverloaded);
  const others = rejected.filter((slot) => !full.includes(slot) && !isOverloaded(slot));
  const unmet = conditions && reasonFor('request-quorum-not-met', isRead, unmetConditions(conditions, acknowledged));
  const timedOut = timeoutNotes(core, request);
  if (isRead && op !== 'get') {
    const reason = unmet ?? reasonFor('unavailable-majority', needed, request.preference, got);
    return withNotes(
      reason,
      ...timedOut,
      ...notesAboutReplicas('replicas-overloaded', overloaded),
      ...notesAboutReplicas('replicas-disk-full', full),
      ...notesAboutReplicas('replicas-rebuilding', others),
      reasonFor('nothing-stored'),
    );
  }
  return withNotes(
    unmet ?? reasonFor('quorum-not-met', isRead, countTowardsQuorum(request), needed, got),
    ...timedOut,
    ...notesAboutReplicas('replicas-overloaded', overloaded),
    ...notesAboutReplicas('replicas-disk-full', full),
    ...notesAboutReplicas(phase === 'learn' ? 'replicas-rebuilding' : 'replicas-hint-limit', others),
    ...notesAboutReplicas('replicas-skipped', request.skipped),
  );
}

type Timing = { readonly now: LabTime; readonly settings: Settings };
type Replicas = readonly { readonly node: NodeId }[];

const nodeIdsOf = (replicas: Replicas): NodeId[] => replicas.map(({ node }) => node);

const notesAboutReplicas = (code: Extract<ReasonCode, `replicas-${string}`>, replicas: Replicas): Reason[] =>
  replicas.length === 0 ? [] : [reasonFor(code, nodeIdsOf(replicas))];

function timeoutNotes(core: Timing, request: CoordinatedRequest): Reason[] {
  const silent = unresponsiveSlots(request);
  const timeoutUs = usFromMs(core.settings.replicaTimeoutMs);
  const pending = silent.filter((slot) => isWaiting(slot) && core.now - slot.since < timeoutUs);
  if (pending.length === 0 || isPastTimeout(core, request)) return notesAboutReplicas('replicas-timed-out', silent);
  return [reasonFor('replicas-timed-out', nodeIdsOf(silent), nodeIdsOf(pending))];
}

// Returns the replicas to report as timed out. Replicas that are still waiting count too, except with a per-request
// quorum or an overloaded replica: such a request can fail before they have had time to respond.
const unresponsiveSlots = ({ slots, conditions }: CoordinatedRequest): ReplicaSlot[] =>
  slots.filter(
    (slot) => slot.state === 'timed-out' || (isWaiting(slot) && conditions === undefined && !slots.some(isOverloaded)),
  );
