// Dispatches ring and transfer messages, user requests for ring changes, and periodic ring maintenance.

import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { reasonFields, reasonFor } from '#base/reasons.ts';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import type { Message } from '../messages';
import { isExpiredNode, isInitialRing, leavingNodeOf, type RingChange } from '../ring/configuration';
import {
  handOffUnownedKeys,
  hasNothingToHandOff,
  onAcknowledgeHandOff,
  onHandOffKey,
} from '../transfer/ownership-handoff';
import { beginRangeTransfer, onSendRange, tickRangeStreams, transferBlockedReason } from '../transfer/range-receiver';
import { onStreamRange } from '../transfer/range-sender';
import type { TransferMessage } from '../transfer/transfer-messages';
import { beginUnownedScan, hasNoUnownedKeys } from '../transfer/unowned-keys';
import {
  emitLeave,
  hasPendingChanges,
  isClaimant,
  onAcknowledgeRing,
  onAmendRing,
  onProposeRingChange,
  onRefuseRingChange,
  recordRangesReceived,
  resendRing,
  storeProposal,
  traceRingChangeBlocked,
  writeNextEpochIfReady,
} from './claimant';
import { onClaimRing, onPromiseRing, tickElection } from './claimant-election';
import { hasNotAcknowledgedRing, isMember, isRingCommitted, otherMembers } from './current-ring';
import { isFencedOff } from './health';
import {
  mayNeedToReproposeChange,
  requestRingIfDropped,
  requestRingIfOutdated,
  sendProposals,
  tickRingRequests,
} from './proposal-delivery';
import { adoptRingIfNewer, onAdoptRing, onAskRing, traceRing } from './ring-adoption';
import type { RingMessage } from './ring-messages';
import { MAX_PROPOSALS, pendingProposals } from './ring-state';

export function onRingMessage(core: Core, from: NodeId, message: RingMessage): void {
  switch (message.kind) {
    case 'ProposeRingChange':
      onProposeRingChange(core, from, message);
      return;
    case 'RefuseRingChange':
      onRefuseRingChange(core, message);
      return;
    case 'AmendRing':
      onAmendRing(core, message.expire);
      return;
    case 'AskRing':
      onAskRing(core, from);
      return;
    case 'AdoptRing':
      onAdoptRing(core, from, message);
      return;
    case 'AcknowledgeRing':
      onAcknowledgeRing(core, from, message);
      return;
    case 'ClaimRing':
      onClaimRing(core, from, message);
      return;
    case 'PromiseRing':
      onPromiseRing(core, from, message);
      return;
    default:
      assertUnreachable(message);
  }
}

export function onTransferMessage(core: Core, from: NodeId, message: TransferMessage): void {
  switch (message.kind) {
    case 'StreamRange':
      onStreamRange(core, from, message);
      return;
    case 'SendRange':
      onSendRange(core, from, message);
      return;
    case 'ReportRangesReceived':
      recordRangesReceived(core, from, message);
      return;
    case 'HandOffKey':
      onHandOffKey(core, from, message);
      return;
    case 'AcknowledgeHandOff':
      onAcknowledgeHandOff(core, from, message);
      return;
    default:
      assertUnreachable(message);
  }
}

/** Starts streaming newly owned ranges and handing off unowned keys. Called once a new ring is durable. */
export function beginTransfers(core: Core): void {
  core.ringState.isNew = false;
  beginRangeTransfer(core);
  tickRangeStreams(core);
  beginUnownedScan(core);
}

/** Handles a ring change that the user requested through this node. */
export function proposeUserRingChange(core: Core, change: RingChange): void {
  if (core.ringState.proposals.length >= MAX_PROPOSALS) {
    const reason = reasonFor('too-many-proposals', core.self, MAX_PROPOSALS);
    trace(core, { kind: 'RingChangeRefused', change, ...reasonFields(reason) });
    return;
  }
  storeProposal(core, change, () => trace(core, { kind: 'RingChangeProposed', change }));
}

/** Called at start-up: traces the current ring unless it is the initial one, and resumes any election or join. */
export function startRing(core: Core): void {
  const { configuration, seed, voting } = core.ringState;
  if (!isInitialRing(configuration)) traceRing(core);
  adoptRecoveredRing(core);
  if (!voting) tickElection(core);
  requestRingFromContact(core);
  if (seed === undefined || isMember(core)) return;
  for (const change of pendingProposals(core.ringState)) trace(core, { kind: 'RingChangeProposed', change });
  sendProposals(core);
}

/** Runs periodic ring maintenance: proposals, elections, range transfers and leaving. Called every gossip interval. */
export function tickRing(core: Core): void {
  const isDiscarded = isFencedOff(core, core.self) && isLeaving(core);
  if (isDiscarded || isExpiredNode(core.ringState.configuration, core.self)) {
    probe(isDiscarded ? 'abandoned-node-returned' : 'expired-node-ignored');
    const reason = reasonFor(isDiscarded ? 'node-abandoned' : 'removal-expired');
    trace(core, { kind: 'CopiesLeftBehind', ...reasonFields(reason) });
    emitLeave(core);
    return;
  }
  if (adoptRecoveredRing(core)) return; // its peers have had no time to acknowledge it
  requestRingFromContact(core);
  requestRingIfOutdated(core);
  requestRingIfDropped(core);
  tickRingRequests(core);
  sendProposals(core);
  tickElection(core);
  writeNextEpochIfReady(core);
  if (isClaimant(core) || isLeaving(core)) resendRing(core);
  traceRingChangeBlocked(core, transferBlockedReason(core));
  tickRangeStreams(core);
  handOffUnownedKeys(core);
  if (isLeaving(core) && !isClaimant(core) && isRingCommitted(core) && hasNothingToHandOff(core)) {
    const { unreadable } = core.unownedKeys;
    if (unreadable !== undefined) trace(core, { kind: 'CopiesLeftBehind', ...reasonFields(unreadable) });
    emitLeave(core);
  }
}

/** Returns true if the ring of the lab's last recovery is new to this node, and the node has adopted it. */
function adoptRecoveredRing(core: Core): boolean {
  const { recovery, configuration } = core.ringState;
  if (recovery !== undefined) adoptRingIfNewer(core, recovery, recovery.claimant);
  return core.ringState.configuration !== configuration;
}

function requestRingFromContact(core: Core): void {
  const { contact } = core.ringState;
  if (contact !== undefined) send(core, contact, { kind: 'AskRing' });
}

/**
 * Rejects a message from a node whose data is unsafe, because it was removed too long ago or abandoned in `cp`, and
 * replies with the current ring. Returns true if the message must be ignored.
 */
export function rejectIfExpired(core: Core, from: NodeId, { kind }: Message): boolean {
  const { configuration: ring } = core.ringState;
  if (!(isExpiredNode(ring, from) || isFencedOff(core, from)) || ELECTION_MESSAGES.has(kind)) return false;
  send(core, from, { kind: 'AdoptRing', ring });
  return true;
}

/** Messages that are accepted even from an expired node, because that node needs them to learn the current ring. */
const ELECTION_MESSAGES: ReadonlySet<Message['kind']> = new Set([
  'AdoptRing',
  'AcknowledgeRing',
  'ClaimRing',
  'PromiseRing',
]);

const isLeaving = (core: Core): boolean =>
  !isMember(core) && core.ringState.configuration.changes.some((change) => leavingNodeOf(change) === core.self);

/**
 * True while this node has unfinished work on a ring change or data transfer. Elections and work blocked by a full disk
 * do not count, because they may never finish.
 */
export const isRingBusy = (core: Core): boolean => !isDiskFull(core) && hasRingWork(core);

const hasRingWork = (core: Core): boolean =>
  hasPendingChanges(core) ||
  mayNeedToReproposeChange(core) ||
  !hasNoUnownedKeys(core) ||
  !isMember(core) ||
  (isClaimant(core) && hasUnacknowledgedPeers(core));

function hasUnacknowledgedPeers(core: Core): boolean {
  if (isInitialRing(core.ringState.configuration)) return false;
  return otherMembers(core).some((node) => hasNotAcknowledgedRing(core, node) && core.members.isUp(node));
}
