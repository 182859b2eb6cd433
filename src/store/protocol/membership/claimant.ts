// The claimant (Riak's term) is the only node that writes new ring epochs. It queues proposed changes, runs them one at
// a time (rule 33), and completes a change when every new owner has received its ranges. It writes an epoch only after
// the previous one is durable on a majority, so a successor elected by a majority knows every committed epoch.

import { hashedText } from '#base/frozen-reasons.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Reason, reasonFields, reasonFor } from '#base/reasons.ts';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import {
  awaitsAnotherChange,
  includesChange,
  isChangeValidAfter,
  isInitialRing,
  isNewerRing,
  isSameRing,
  joiningNodeOf,
  knownChanges,
  leavingNodeOf,
  membersAfter,
  nodeShortageError,
  queueIsFull,
  type RingChange,
  type RingConfiguration,
  ringChangeError,
  sameChange,
  versionOf,
  versionText,
  votingGroupsOf,
} from '../ring/configuration';
import { movesBetween } from '../ring/moves';
import { sharedRing } from '../ring/shared-ring';
import type { ReportRangesReceived } from '../transfer/transfer-messages';
import { nextRingLacksMajority, queueAfterSuspension, unfilledOwnersIfSkippable } from './blocked-change';
import {
  deferRingSave,
  hasNotAcknowledgedRing,
  isMember,
  isRingCommitted,
  otherMembers,
  saveRing,
} from './current-ring';
import { isAbandoned, isHealthy } from './health';
import { acknowledgeRing, installRing, traceRing } from './ring-adoption';
import type { AcknowledgeRing, ProposeRingChange, RefuseRingChange } from './ring-messages';
import { pendingProposals, votesFor, withProposal } from './ring-state';

/** The maximum number of members to which the configuration is resent per gossip interval. */
const MAX_RESENDS_PER_ROUND = 64;

/** How many `suspectAfterMs` periods pass before a member that did not vote is asked again. */
const RECHECK_PERIODS = 3;

/** The size limit of `pendingRejections`. At the limit the map is cleared, which delays rejections by one epoch. */
const MAX_PENDING_REJECTIONS = 64;

export const isClaimant = ({ self, ringState }: Core): boolean =>
  ringState.configuration.claimant === self && votesFor(ringState, ringState.configuration);

/** Writes the next epoch if the current one is committed and there is work to do. */
export function writeNextEpochIfReady(core: Core): void {
  if (isDiskFull(core) || !isClaimant(core) || core.ringState.writing !== undefined) return;
  const next = isRingCommitted(core) ? nextConfiguration(core) : suspendStalledChange(core);
  if (next !== undefined) writeEpoch(core, next);
}

/**
 * Persists a configuration created by this node, then adopts and broadcasts it. Persisting first ensures that a crash
 * cannot lead to two different configurations with one version.
 */
export function writeEpoch(core: Core, ring: RingConfiguration): void {
  const { ringState } = core;
  ringState.writing = ring;
  const publish = (): void => {
    if (ringState.writing !== ring) return; // this node has since promised a higher term
    installRing(core, ring);
    if (ring.joint?.since === versionText(ring)) traceRingChangeBegun(core, ring.joint.change);
    traceRing(core);
    for (const node of otherMembers(core)) send(core, node, { kind: 'AdoptRing', ring });
    ringState.isNew = true;
    acknowledgeRing(core, ring, undefined);
    writeNextEpochIfReady(core);
  };
  saveRing(core, () => {}, publish);
}

export function onAcknowledgeRing(core: Core, from: NodeId, { ring, voting }: AcknowledgeRing): void {
  const { configuration, followers, nonVoters } = core.ringState;
  if (!isSameRing(ring, configuration)) return;
  if (voting) followers.add(from);
  else nonVoters.set(from, core.now);
  writeNextEpochIfReady(core);
}

function nextConfiguration(core: Core): RingConfiguration | undefined {
  const { configuration: now, expire } = core.ringState;
  const epoch = now.epoch + 1;
  const { queue, isUnsure } = queueWithProposals(core);
  if (expire > (now.expired ?? 0)) return { ...now, epoch, queue, expired: expire };
  if (now.joint !== undefined) {
    const pending = pendingNewOwners(core);
    const reordered = pending.length === 0 ? undefined : queueAfterSuspension(core, queue, pending);
    if (reordered !== undefined) return { ...now, epoch, joint: undefined, queue: reordered, hasSuspended: true };
    const unfilled = pending.length === 0 ? undefined : unfilledOwnersIfSkippable(core, queue, pending);
    if (pending.length === 0 || unfilled !== undefined) {
      const changes = [...now.changes, now.joint.change];
      const claimant = chooseClaimant(core, changes);
      const next = { ...now, epoch, changes, joint: undefined, queue, claimant, ...(unfilled && { unfilled }) };
      return now.hasSuspended && queue.length === 0 ? { ...next, hasSuspended: undefined } : next;
    }
  }
  const [first, ...rest] = queue;
  if (now.joint === undefined && first !== undefined) {
    return { ...now, epoch, queue: rest, joint: { change: first, since: versionText({ term: now.term, epoch }) } };
  }
  return queue.length === now.queue.length && !isUnsure ? undefined : { ...now, epoch, queue };
}

// If the new ring has no live majority, the change in progress can never commit. Returns a configuration that suspends
// the change, which needs only a majority of the old ring.
function suspendStalledChange(core: Core): RingConfiguration | undefined {
  if (!nextRingLacksMajority(core)) return undefined;
  const { configuration: now } = core.ringState;
  const queue = [...now.queue];
  for (const change of pendingProposals(core.ringState))
    if (isChangeValidAfter(core.settings, knownChanges({ ...now, queue }), change)) queue.push(change);
  const reordered = queueAfterSuspension(core, queue, []);
  return reordered && { ...now, epoch: now.epoch + 1, joint: undefined, queue: reordered, hasSuspended: true };
}

/** Asks the claimant to raise the ring's `expired` count. Callers repeat this until it has. */
export function requestExpiry(core: Core, expire: number): void {
  const { claimant } = core.ringState.configuration;
  if (claimant === core.self) onAmendRing(core, expire);
  else send(core, claimant, { kind: 'AmendRing', expire });
}

export function onAmendRing({ ringState }: Core, expire: number): void {
  if (expire > (ringState.configuration.expired ?? 0)) ringState.expire = expire;
}

// Returns the ring change queue with the valid proposals appended. `isUnsure` means that an invalid proposal cannot be
// rejected before the claimant commits another epoch (see `mayRejectProposal`). A proposal also waits if a later one
// could make it valid: removing a node from an N-node ring waits for a join.
function queueWithProposals(core: Core): { readonly queue: readonly RingChange[]; readonly isUnsure: boolean } {
  const { settings, ringState } = core;
  const { configuration: now } = ringState;
  const known = [...knownChanges(now)];
  const queue = [...now.queue];
  let isUnsure = false;
  for (const change of pendingProposals(ringState)) {
    const reason = ringChangeError(settings, knownChanges(now), change);
    if (reason !== undefined && !mayRejectProposal(core, change)) {
      isUnsure = true;
    } else if (reason !== undefined && awaitsAnotherChange(settings, knownChanges(now), change)) {
      probe('change-out-of-order');
    } else if (reason !== undefined) {
      trace(core, { kind: 'RingChangeRefused', change, ...reasonFields(reason) });
      ringState.proposals = ringState.proposals.filter((one) => one !== change);
    } else if (isChangeValidAfter(settings, known, change) && !queueIsFull({ ...now, queue })) {
      queue.push(change);
      known.push(change);
    }
  }
  return { queue, isUnsure };
}

// True if the claimant has committed an epoch since it first saw this invalid proposal. A claimant can be replaced
// without knowing it, so only a new commit proves that its configuration is current.
function mayRejectProposal({ ringState: { pendingRejections, configuration } }: Core, change: RingChange): boolean {
  const name = JSON.stringify(change);
  const since = pendingRejections.get(name);
  if (since !== undefined) return isNewerRing(configuration, since);
  if (pendingRejections.size >= MAX_PENDING_REJECTIONS) pendingRejections.clear();
  pendingRejections.set(name, versionOf(configuration));
  return false;
}

function pendingNewOwners(core: Core): NodeId[] {
  const { ring, nextRing, settings, ringState, members } = core;
  if (nextRing === undefined) return [];
  const newOwners = [...movesBetween(ring, nextRing, settings.n).gains.keys()];
  return newOwners.filter((node) => {
    const incarnation = ringState.received.get(node);
    return incarnation === undefined || (members.get(node)?.incarnation ?? 0) > incarnation;
  });
}

/**
 * Returns the claimant for the ring after `changes`: this node or, if they remove it, a healthy member. If all members
 * are abandoned, this node stays claimant until one can take over.
 */
export function chooseClaimant(core: Core, changes: readonly RingChange[]): NodeId {
  if (!changes.some((change) => leavingNodeOf(change) === core.self)) return core.self;
  const voters = membersAfter(core.settings.nodes, changes).flatMap(({ id }) => (!isAbandoned(core, id) ? id : []));
  return voters.find((node) => isHealthy(core, node)) ?? voters[0] ?? core.self;
}

function traceRingChangeBegun(core: Core, change: RingChange): void {
  const { settings, ringState } = core;
  const { changes } = ringState.configuration;
  const before = sharedRing(settings, changes);
  const { ownedShare, share, gains } = movesBetween(before, sharedRing(settings, [...changes, change]), settings.n);
  const each = [...gains].map(([node, gain]) => ({ node, share: gain.share, ranges: gain.ranges }));
  trace(core, { kind: 'RingChangeBegun', change, ownedShare, share, gains: each });
}

/** Resends the configuration to members that have not acknowledged it. Run by the claimant and by leaving nodes. */
export function resendRing(core: Core): void {
  const { configuration: ring } = core.ringState;
  if (isInitialRing(ring)) return;
  recheckNonVoters(core);
  // A non-member receives no gossip, so it cannot trust its own view of which nodes are down.
  const mayBeReachable = (node: NodeId): boolean => !isMember(core) || core.members.get(node)?.status !== 'down';
  const late = otherMembers(core).filter((node) => hasNotAcknowledgedRing(core, node) && mayBeReachable(node));
  for (const node of late.slice(0, MAX_RESENDS_PER_ROUND)) send(core, node, { kind: 'AdoptRing', ring });
}

// A member with a full disk acknowledges without voting, and votes once it has space. That second acknowledgement can
// be lost, so the member is asked again if the configuration stays uncommitted.
function recheckNonVoters(core: Core): void {
  const { nonVoters } = core.ringState;
  const waitUs = RECHECK_PERIODS * usFromMs(core.settings.suspectAfterMs);
  for (const [node, since] of nonVoters)
    if (core.now - since >= waitUs && !isRingCommitted(core)) nonVoters.delete(node);
}

/** Traces why a ring change is blocked, once per reason. `transferBlocker` is why this node's transfer is stuck. */
export function traceRingChangeBlocked(core: Core, transferBlocker: Reason | undefined): void {
  const { ringState } = core;
  const { joint, queue } = ringState.configuration;
  const change = joint?.change ?? queue[0] ?? pendingProposals(ringState)[0];
  if (change === undefined) return;
  const reason = transferBlocker ?? reasonForWaiting(core);
  if (reason === undefined || hashedText(reason) === ringState.lastTracedReason) return;
  ringState.lastTracedReason = hashedText(reason);
  trace(core, { kind: 'RingChangeWaits', change, ...reasonFields(reason) });
}

function reasonForWaiting(core: Core): Reason | undefined {
  const { ringState, settings } = core;
  const { configuration, followers, claim } = ringState;
  if (claim !== undefined) {
    const voters = new Set(votingGroupsOf(settings, configuration).flat()).size;
    return claim.promises.size === 0 ? undefined : reasonFor('awaiting-votes', core.self, claim.promises.size, voters);
  }
  if (!isClaimant(core)) return unresponsiveSeedReason(core);
  if (isDiskFull(core)) return reasonFor('claimant-disk-full', core.self);
  if (!isRingCommitted(core)) {
    const late = otherMembers(core).filter((node) => !followers.has(node) && !isAbandoned(core, node));
    return reasonFor('awaiting-majority', versionText(configuration), late);
  }
  const missing = pendingNewOwners(core);
  const [first] = pendingProposals(ringState);
  if (configuration.joint === undefined && first !== undefined) {
    const known = knownChanges(configuration);
    return (
      nodeShortageError(settings, known, first) ??
      (awaitsAnotherChange(settings, known, first) ? ringChangeError(settings, known, first) : undefined)
    );
  }
  return missing.length === 0 ? undefined : reasonFor('awaiting-transfer', missing);
}

// Returns a reason if this node is joining and its seed node, the only member that it knows, does not respond.
function unresponsiveSeedReason({ self, now, lastHeardAt, ringState, settings }: Core): Reason | undefined {
  const { seed, configuration, isMember: isIn } = ringState;
  if (seed === undefined || isIn || !isInitialRing(configuration)) return undefined;
  if (now - lastHeardAt < usFromMs(settings.suspectAfterMs)) return undefined;
  return reasonFor('awaiting-contact', self, seed);
}

/**
 * Handles a proposed change, on the claimant or on a node that relays it. The claimant rejects only changes that
 * conflict with committed state, which every later claimant also knows. The sender retries until it gets a response.
 */
export function onProposeRingChange(core: Core, from: NodeId, { change }: ProposeRingChange): void {
  const { configuration } = core.ringState;
  if (includesChange(configuration, change)) {
    send(core, from, { kind: 'AdoptRing', ring: configuration });
    return;
  }
  if (isClaimant(core) && isRingCommitted(core)) {
    const known = knownChanges(configuration);
    const reason = ringChangeError(core.settings, known, change);
    if (reason !== undefined && mayRejectProposal(core, change) && !awaitsAnotherChange(core.settings, known, change)) {
      send(core, from, { kind: 'RefuseRingChange', change, reason });
      return;
    }
  }
  storeProposal(core, change, () => {});
}

/** Stores a proposed ring change for the claimant. Events from `emit` are held back until the proposal is durable. */
export function storeProposal(core: Core, change: RingChange, emit: () => void): void {
  const proposals = withProposal(core.ringState.proposals, change);
  if (proposals === core.ringState.proposals) return;
  core.ringState.proposals = proposals;
  if (isDiskFull(core)) {
    deferRingSave(core);
    emit();
    return;
  }
  saveRing(core, emit, () => writeNextEpochIfReady(core));
}

/** Drops a rejected proposal. A node whose own join is rejected shuts down. */
export function onRefuseRingChange(core: Core, { change }: RefuseRingChange): void {
  const { ringState } = core;
  if (isDiskFull(core)) return; // a full disk cannot record the rejection, so the change is proposed again
  const left = ringState.proposals.filter((one) => !sameChange(one, change));
  if (left.length === ringState.proposals.length) return;
  ringState.proposals = left;
  saveRing(
    core,
    () => {},
    () => {
      if (joiningNodeOf(change)?.id === core.self && !isMember(core)) emitLeave(core);
    },
  );
}

/** Asks the host to stop this node permanently. */
export const emitLeave = (core: Core): void => {
  core.outputs.push({ kind: 'Leave' });
};

/** Records that a new owner has received all its ranges for the current change. */
export function recordRangesReceived(
  core: Core,
  node: NodeId,
  { since, incarnation }: Pick<ReportRangesReceived, 'since' | 'incarnation'>,
): void {
  const { configuration, received } = core.ringState;
  if (configuration.joint?.since !== since || (received.get(node) ?? 0) >= incarnation) return;
  received.set(node, incarnation);
  writeNextEpochIfReady(core);
}

export const hasPendingChanges = ({ ringState }: Core): boolean =>
  ringState.configuration.joint !== undefined ||
  ringState.configuration.queue.length > 0 ||
  pendingProposals(ringState).length > 0;
