// The ring configuration: all membership changes since the cluster was created, plus the change in progress. The
// settings list only the initial members. Only the claimant (Riak's term) writes configurations. They are versioned by
// term and epoch, and a newer one replaces an older one.
//
// A change has two phases. In the joint phase the old ring serves requests, while new owners receive all writes and
// stream their ranges. In the final phase the new ring serves alone. Changes are queued and run one at a time (rule
// 33).

import type { NodeId } from '#base/ids.ts';
import { type Reason, type ReasonCode, reasonFor } from '#base/reasons.ts';
import { dcAssignmentError, dcShortageError } from '../datacenter-rules';
import type { NodeSettings, Settings } from '../settings';
import { tokenError } from './chosen-tokens';

interface Join {
  readonly member: NodeSettings;
  /**
   * Set if the node died while it joined, and its removal or replacement follows (blocked-change.ts). The change still
   * runs, which uses up the node's name, but it leaves the ring as it is.
   */
  readonly isDropped?: true | undefined;
}

export type RingChange =
  | ({ readonly kind: 'add' } & Join)
  | { readonly kind: 'remove'; readonly node: NodeId }
  /** The new node inherits a member's ring positions. With equal capacity it takes over exactly the same ranges. */
  | ({ readonly kind: 'replace'; readonly node: NodeId } & Join);

/** The version of a ring configuration, ordered by term and then by epoch. */
export interface RingVersion {
  readonly term: number;
  readonly epoch: number;
}

/** A ring change in progress. `since` is the ring version at which it began; range transfers use it as an ID. */
export interface JointChange {
  readonly change: RingChange;
  readonly since: string;
}

export interface RingConfiguration extends RingVersion, RingExtras {
  /** The one node that may write the next epoch of this term. */
  readonly claimant: NodeId;
  /** Completed changes, oldest first. */
  readonly changes: readonly RingChange[];
  readonly joint: JointChange | undefined;
  /** Accepted changes that have not started yet. */
  readonly queue: readonly RingChange[];
}

/** The fields that a configuration has only after failures. */
export interface RingExtras {
  /** Nodes that became owners while down, and so lack data (blocked-change.ts). Each is queued for removal. */
  readonly unfilled?: readonly NodeId[] | undefined;
  /** Nodes that the user has declared permanently lost. They have no vote, and no transfer waits for their data. */
  readonly abandoned?: readonly NodeId[] | undefined;
  /** How many of the oldest `changes` have expired. Data from the nodes they removed is rejected (purged-keys.ts). */
  readonly expired?: number | undefined;
  /**
   * True from the suspension of a ring change (blocked-change.ts) until the queue is empty. Meanwhile, nodes may hold
   * data that they streamed for the suspended change but do not own.
   */
  readonly hasSuspended?: true | undefined;
}

/** A ring configuration as the trace and the lab know it. */
export interface KnownRing extends Omit<RingConfiguration, 'joint' | keyof RingExtras> {
  /** The change in progress. The old ring serves requests, and new owners also receive every write. */
  readonly change: RingChange | undefined;
  /** Absent if it would be empty. The trace hash does not cover it. */
  readonly extras?: RingExtras | undefined;
}

export function knownRingOf({ term, epoch, claimant, changes, joint, queue, ...extras }: RingConfiguration): KnownRing {
  const hasExtras = Object.values(extras).some((field) => field !== undefined);
  return { term, epoch, claimant, changes, change: joint?.change, queue, ...(hasExtras && { extras }) };
}

/** Expands a ring that the lab has made. Its change counts as begun in an earlier term, so its transfers restart. */
export function configurationOf({
  term,
  epoch,
  claimant,
  changes,
  change,
  queue,
  extras,
}: KnownRing): RingConfiguration {
  const joint = change && { change, since: versionText({ term: term - 1, epoch }) };
  return { term, epoch, claimant, changes, joint, queue, ...extras };
}

/** A ring member. Its tokens are hashed from `tokenSeed`: its own name, or the seed of the node that it replaced. */
export interface RingMember extends NodeSettings {
  readonly tokenSeed: NodeId;
}

/** Limits the number of ring changes, because every node stores the whole list. */
const MAX_CHANGES = 1000;
const MAX_QUEUED_CHANGES = 32;

export const initialConfiguration = (settings: Settings): RingConfiguration => ({
  term: 0,
  epoch: 0,
  claimant: settings.nodes[0]?.id as NodeId,
  changes: [],
  joint: undefined,
  queue: [],
});

/** The ring version carried by a `cp` or `ca` request. */
export interface RequestRing extends RingVersion {
  /** A fingerprint of the current and pending membership. It stays the same across epochs that change neither. */
  readonly layout: string;
}

const membershipFingerprint = ({ changes, joint }: RingConfiguration): string =>
  `${changes.length} ${joint?.since ?? ''}`;

export const requestRingOf = (ring: RingConfiguration): RequestRing => ({
  ...versionOf(ring),
  layout: membershipFingerprint(ring),
});

/** True if the configuration is newer than the request's ring and may give the key different home replicas. */
export const supersedesRequestRing = (configuration: RingConfiguration, ring: RequestRing): boolean =>
  isNewerRing(configuration, ring) && membershipFingerprint(configuration) !== ring.layout;

/** A summary of the newest ring, which the lab passes to a starting node. */
export interface RingOutline extends RingVersion {
  /** The number of completed ring changes. */
  readonly changes: number;
  readonly isChanging: boolean;
}

/** True if `outline` is newer than the request's ring and may give a key different home replicas. */
export const isSupersededByNewestRing = (ring: RequestRing, outline: RingOutline | undefined): boolean =>
  outline !== undefined && isNewerRing(outline, ring) && (outline.isChanging || ring.layout !== `${outline.changes} `);

export const isExpiredNode = ({ changes, expired }: RingConfiguration, node: NodeId): boolean =>
  expired !== undefined && changes.some((change, i) => i < expired && leavingNodeOf(change) === node);

export const isNewerRing = (a: RingVersion, b: RingVersion): boolean =>
  a.term > b.term || (a.term === b.term && a.epoch > b.epoch);

/** True for the initial configuration, which every node derives from the settings. */
export const isInitialRing = ({ term, epoch }: RingVersion): boolean => term === 0 && epoch === 0;

export const isSameRing = (a: RingVersion, b: RingVersion): boolean => a.term === b.term && a.epoch === b.epoch;

export const versionOf = ({ term, epoch }: RingVersion): RingVersion => ({ term, epoch });

export const versionText = ({ term, epoch }: RingVersion): string => `${term}.${epoch}`;

/** Returns the term in which the change began. */
export const termOf = ({ since }: JointChange): number => Number.parseInt(since, 10);

export const joiningNodeOf = (change: RingChange): NodeSettings | undefined =>
  change.kind === 'remove' ? undefined : change.member;

export const leavingNodeOf = (change: RingChange): NodeId | undefined =>
  change.kind === 'add' ? undefined : change.node;

export const isDroppedJoin = (change: RingChange): boolean => change.kind !== 'remove' && change.isDropped === true;

/** Returns the nodes whose joins the changes drop, and that they do not remove or replace yet. */
export function droppedNodesAfter(changes: readonly RingChange[]): readonly NodeId[] {
  const dropped = changes.filter(isDroppedJoin).flatMap((change) => joiningNodeOf(change)?.id ?? []);
  return dropped.filter((node) => !changes.some((change) => leavingNodeOf(change) === node));
}

/**
 * Returns the changes that shape the ring. A dropped join cancels out with its node's removal. If the node is replaced
 * instead, the join takes effect together with the replacement, so that the new node gets its positions.
 */
export function effectiveChanges(changes: readonly RingChange[]): readonly RingChange[] {
  const deferred = new Map<NodeId, readonly RingChange[]>();

  return changes.flatMap((change) => {
    if (change.kind === 'remove') return deferred.has(change.node) ? [] : change;

    const earlier = change.kind === 'replace' ? (deferred.get(change.node) ?? []) : [];
    if (!change.isDropped) return [...earlier, change];

    deferred.set(change.member.id, [...earlier, change]);
    return [];
  });
}

/** True if both describe the same change. Comparing node names is enough, because names are never reused. */
export const sameChange = (a: RingChange, b: RingChange): boolean =>
  a.kind === b.kind && leavingNodeOf(a) === leavingNodeOf(b) && joiningNodeOf(a)?.id === joiningNodeOf(b)?.id;

/** Returns the members after the changes, in join order. A replacement takes the position of the node it replaces. */
export function membersAfter(nodes: readonly NodeSettings[], changes: readonly RingChange[]): readonly RingMember[] {
  let members: RingMember[] = nodes.map((node) => ({ ...node, tokenSeed: node.id }));
  for (const change of effectiveChanges(changes)) {
    if (change.kind === 'add') members = [...members, { ...change.member, tokenSeed: change.member.id }];
    else if (change.kind === 'remove') members = members.filter(({ id }) => id !== change.node);
    else
      members = members.map((one) => (one.id === change.node ? { ...change.member, tokenSeed: one.tokenSeed } : one));
  }
  return members;
}

/** Caches the results of `votingGroupsOf`. The nodes in one thread share their configuration objects. */
const knownGroups = new WeakMap<RingConfiguration, readonly (readonly NodeId[])[]>();

/**
 * Returns the lists of voters that each need a majority to commit the configuration: two during a change, else one.
 * REQUIRES: each configuration is always passed with the same `settings`.
 */
export function votingGroupsOf({ nodes }: Settings, ring: RingConfiguration): readonly (readonly NodeId[])[] {
  const known = knownGroups.get(ring);
  if (known !== undefined) return known;
  const { changes, joint, abandoned = [] } = ring;
  const all = joint === undefined ? [changes] : [changes, [...changes, joint.change]];
  const groups = all.map((done) => membersAfter(nodes, done).flatMap(({ id }) => (abandoned.includes(id) ? [] : id)));
  knownGroups.set(ring, groups);
  return groups;
}

export const knownChanges = ({ changes, joint, queue }: RingConfiguration): readonly RingChange[] => [
  ...changes,
  ...(joint === undefined ? [] : [joint.change]),
  ...queue,
];

/**
 * True if the ring change has completed. Completion is permanent: a majority must first store the change as in
 * progress, so every later configuration includes it.
 */
export const isChangeComplete = ({ changes }: RingConfiguration, change: RingChange): boolean =>
  changes.some((done) => sameChange(done, change));

export const includesChange = (ring: RingConfiguration, change: RingChange): boolean =>
  knownChanges(ring).some((known) => sameChange(known, change));

/** Returns why `change` is invalid after the `known` changes, or undefined if it is valid. */
export function ringChangeError(
  settings: Settings,
  known: readonly RingChange[],
  change: RingChange,
): Reason | undefined {
  const members = membersAfter(settings.nodes, known);
  const leavingNode = leavingNodeOf(change);
  const joiningNode = joiningNodeOf(change);
  const removable = [...members.map(({ id }) => id), ...droppedNodesAfter(known)];
  if (leavingNode !== undefined && !removable.includes(leavingNode)) {
    return reasonFor('not-removable', leavingNode);
  }
  if (joiningNode !== undefined && usedNodeNames(settings, known).includes(joiningNode.id)) {
    return reasonFor('name-used', joiningNode.id);
  }
  if (known.length >= MAX_CHANGES) {
    return reasonFor('too-many-changes', MAX_CHANGES);
  }
  const after = membersAfter(settings.nodes, [...known, change]);
  const leavingDc = members.find(({ id }) => id === leavingNode)?.dc;
  if (change.kind === 'replace' && leavingDc !== undefined && change.member.dc !== leavingDc)
    return reasonFor('dc-of-replacement', change.node, leavingDc);
  const staying = members.filter(({ id }) => id !== leavingNode);
  return (
    dcAssignmentError(settings.replicasPerDc, after) ??
    (joiningNode && tokenError(settings, staying, joiningNode)) ??
    placementError(settings, after)
  );
}

/** Returns a reason if the change would leave fewer nodes than replicas and must wait for an addition. */
export function nodeShortageError(
  settings: Settings,
  known: readonly RingChange[],
  change: RingChange,
): Reason | undefined {
  const after = membersAfter(settings.nodes, [...known, change]);
  if (after.length >= settings.n) return dcShortageError(settings.replicasPerDc, after);
  return reasonFor('too-few-nodes', String(leavingNodeOf(change)), after.length, settings.n);
}

export const isChangeValidAfter = (settings: Settings, known: readonly RingChange[], change: RingChange): boolean =>
  ringChangeError(settings, known, change) === undefined && nodeShortageError(settings, known, change) === undefined;

const CAPACITY_ERRORS: ReadonlySet<string> = new Set<ReasonCode>([
  'too-few-partitions',
  'too-many-slots',
  'token-taken',
]);

/**
 * True if the change is invalid only because a change that it depends on has not arrived yet. That is either a removal
 * that makes room for it, or the join of the node that it removes.
 */
export function awaitsAnotherChange(settings: Settings, known: readonly RingChange[], change: RingChange): boolean {
  const leavingNode = leavingNodeOf(change);
  if (leavingNode !== undefined && !usedNodeNames(settings, known).includes(leavingNode)) return true;
  return CAPACITY_ERRORS.has(ringChangeError(settings, known, change)?.code ?? '');
}

const usedNodeNames = (settings: Settings, known: readonly RingChange[]): readonly NodeId[] => [
  ...settings.nodes.map(({ id }) => id),
  ...known.flatMap((change) => joiningNodeOf(change)?.id ?? []),
];

export const queueIsFull = (ring: RingConfiguration): boolean => ring.queue.length >= MAX_QUEUED_CHANGES;

/** Limits a `modulo` ring's slots (its total node capacity) after a change. More make computing the moves too slow. */
const MAX_MODULO_SLOTS = 1024;

function placementError(settings: Settings, members: readonly RingMember[]): Reason | undefined {
  const capacity = members.reduce((sum, member) => sum + member.capacity, 0);
  switch (settings.placement) {
    case 'consistent-hash':
      return members.some((member) => member.capacity > 1) ? reasonFor('capacity-unsupported') : undefined;
    case 'equal-partitions':
      return settings.partitions < capacity
        ? reasonFor('too-few-partitions', settings.partitions, capacity)
        : undefined;
    case 'modulo':
      return capacity > MAX_MODULO_SLOTS ? reasonFor('too-many-slots', MAX_MODULO_SLOTS, capacity) : undefined;
    default:
      return undefined;
  }
}
