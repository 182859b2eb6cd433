// The node state machine: `step(input, now) → outputs`. It never blocks, and gets time and randomness from its host.

import { assertUnreachable } from '#base/assert.ts';
import { type LabTime, type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import { onClientRequest } from './coordinator/client';
import { onAnswerPing, onPing } from './coordinator/fallback-search';
import { onAcceptWrite, onCoordinateWrite, onReportWrite } from './coordinator/forward';
import {
  onExtendTimeout,
  onPeerTimeout,
  onRefuseOutdated,
  onRefuseRead,
  onRefuseWrite,
  onRejectOverloaded,
  onReplicaResponse,
  onRequestTimeout,
} from './coordinator/replica-responses';
import type { RequestMessage } from './coordinator/request-messages';
import { type Core, setTimer } from './core';
import { enterDiskFullMode, isDiskFull, retryDeferredWrites } from './full-disk';
import { onAcknowledgeHint, onHintTimeout, tickHints } from './handoff/handoff';
import type { Input, Timer } from './inputs';
import { isMember } from './membership/current-ring';
import { incrementHeartbeat, onGossip, sendGossip, startGossip } from './membership/gossip';
import { onRingRequests } from './membership/proposal-delivery';
import {
  beginTransfers,
  isRingBusy,
  onRingMessage,
  onTransferMessage,
  proposeUserRingChange,
  rejectIfExpired,
  startRing,
  tickRing,
} from './membership/ring-dispatch';
import { acceptRecovery, type Vote } from './membership/ring-state';
import { detectFailures, onAnswerSuspicion, onAskSuspicion, recordContact } from './membership/suspicion';
import type { Message } from './messages';
import { onOperatorRequest } from './operator/operator';
import type { Output, WriteEntry } from './outputs';
import { beginRebuilding, isAwaitingRebuild } from './repair/amnesia';
import { onAntiEntropyTick, onRoundResponse, onRoundTimeout } from './repair/anti-entropy';
import { startAntiEntropy } from './repair/anti-entropy-cycle';
import { onCompareMerkle, onExchangeCopies, onListBucket } from './repair/anti-entropy-peer';
import { onSendCopies, onStreamCopies, tickRebuild } from './repair/rebuilding';
import type { DataLossCause } from './repair/rebuilding-state';
import { maxRequestLifetimeUs } from './repair/tombstone';
import {
  onAcknowledgeReap,
  onAnswerTombstone,
  onConfirmTombstone,
  onPurgeTimeout,
  onReapTombstone,
  purgeTombstones,
} from './repair/tombstone-purge';
import { onDeliverHint, onReadReplica, onRepairReplica, onReplicatePut } from './replica/replica';
import { onServiceTurn, reportUtilisation, serveReplicaRequest, serveTransferBatch } from './service/service-queue';
import { onHandOffTimeout } from './transfer/ownership-handoff';
import { onStreamTimeout } from './transfer/range-receiver';

export interface ProtocolNode {
  incarnation(): number;
  /** The node's Merkle trees, for inspection. */
  readonly merkleIndex: Core['merkleIndex'];
  /**
   * Starts the node and returns its initial timers and recovery events. If the start-up writes failed on a full disk,
   * pass the error as `diskFull`; the node retries them later.
   */
  start(now: LabTime, diskFull?: Reason): Output[];
  /**
   * Handles one input and returns the outputs. `clockUs` is the node's possibly skewed clock, used only to timestamp
   * versions. `metricsOnly` is true if the resulting events are not traced.
   */
  step(input: Input, now: LabTime, clockUs: number, metricsOnly?: boolean): Output[];
  /** True if the request is closed, so that its timers have no effect. */
  isOver(request: RequestId): boolean;
  /** True while a request, disk operation, hint delivery, anti-entropy round, purge, rebuild or ring change runs. */
  busy(): boolean;
  /** The node's vote on ring changes; undefined if it can vote and is in no election. */
  vote?(): Vote | undefined;
  /** True if the node's only work is the comparison of Merkle roots that starts a scheduled anti-entropy round. */
  isOnlyComparingRoots(): boolean;
}

/**
 * Creates the state machine around a booted `core`. `writes` are the start-up writes, retried if the disk was full.
 * `dataLoss` starts a `cp` rebuild, and `hasLostData` starts anti-entropy without delay.
 */
export function createProtocolNode(
  core: Core,
  writes: readonly WriteEntry[],
  recovered: readonly Output[],
  dataLoss: DataLossCause | undefined,
  hasLostData: boolean,
): ProtocolNode {
  return {
    incarnation: () => core.incarnation,
    merkleIndex: core.merkleIndex,
    start(now, diskFull) {
      core.now = now;
      core.outputs = [...recovered];
      if (diskFull !== undefined) enterDiskFullMode(core, writes, diskFull);

      for (const row of core.members.rows()) {
        row.lastHeartbeatAt = now;
        row.statusSince = now;
      }
      core.lastHeardAt = now;
      core.hearingSince = now;

      startRing(core);
      startGossip(core);
      core.tombstones.blockPurgesUntil(now + maxRequestLifetimeUs(core.settings));
      startAntiEntropy(core, hasLostData);
      if (dataLoss !== undefined) beginRebuilding(core, dataLoss);
      return takeOutputs(core);
    },
    step(input, now, clockUs, metricsOnly = false) {
      core.metricsOnly = metricsOnly;
      core.now = now;
      core.clockUs = clockUs;
      onInput(core, input);
      if (core.ringState.isNew) beginTransfers(core);
      return takeOutputs(core);
    },
    isOver: (request) => !core.coordinated.has(request) && !core.forwarded.has(request),
    busy: () => core.antiEntropy.round !== undefined || hasWorkBesidesAntiEntropy(core),
    vote() {
      const { voting, promised, configuration } = core.ringState;
      return voting && promised === configuration.term ? undefined : { voting, promised };
    },
    isOnlyComparingRoots: () =>
      core.antiEntropy.round?.step === 1 &&
      !core.antiEntropy.round.isRequested &&
      core.antiEntropy.urgentPairs.length === 0 &&
      !hasWorkBesidesAntiEntropy(core),
  };
}

/** A node that kept its outputs until its next step would make the garbage collector copy them. */
function takeOutputs(core: Core): Output[] {
  const { outputs } = core;
  core.outputs = [];
  return outputs;
}

const hasWorkBesidesAntiEntropy = (core: Core): boolean =>
  core.coordinated.size > 0 ||
  core.forwarded.size > 0 ||
  core.storageWaiters.size > 0 ||
  core.service.waiting.size > 0 ||
  core.purges.inProgress.size > 0 ||
  core.hints.inFlight > 0 ||
  (isAwaitingRebuild(core) && !isDiskFull(core)) ||
  isRingBusy(core);

function onInput(core: Core, input: Input): void {
  switch (input.kind) {
    case 'Message':
      if (rejectIfExpired(core, input.from, input.message)) return;
      recordContact(core, input.from);
      onMessage(core, input.from, input.message);
      return;
    case 'Client':
      onClientRequest(core, input.request);
      return;
    case 'Timer':
      onTimer(core, input.timer);
      return;
    case 'ChangeRing':
      proposeUserRingChange(core, input.change);
      return;
    case 'Operate':
      onOperatorRequest(core, input.request);
      return;
    case 'RingRequests':
      onRingRequests(core, input.requests, input.finalMembers);
      return;
    case 'RecoverRing':
      acceptRecovery(core.ringState, input.recovery);
      core.ringState.voting = true;
      return;
    case 'StorageDone': {
      const waiter = core.storageWaiters.get(input.op);
      core.storageWaiters.delete(input.op);
      waiter?.(input.result);
      return;
    }
    default:
      assertUnreachable(input);
  }
}

function onMessage(core: Core, from: NodeId, message: Message): void {
  switch (message.kind) {
    case 'CoordinateWrite':
      onCoordinateWrite(core, from, message);
      break;
    case 'AcceptWrite':
      onAcceptWrite(core, from, message);
      break;
    case 'ReportWrite':
      onReportWrite(core, from, message);
      break;

    case 'ReplicatePut':
      serveReplicaRequest(core, from, message, () => onReplicatePut(core, from, message));
      break;
    case 'RefuseHint':
    case 'RefuseWrite':
      onRefuseWrite(core, from, message);
      break;

    case 'ReadReplica':
      serveReplicaRequest(core, from, message, () => onReadReplica(core, from, message));
      break;
    case 'AcknowledgePut':
    case 'ReturnReplica':
      onReplicaResponse(core, from, message);
      break;
    case 'RefuseRead':
      onRefuseRead(core, from, message.request);
      break;

    case 'RefuseOutdated':
      onRefuseOutdated(core, from, message);
      break;
    case 'RejectOverloaded':
      onRejectOverloaded(core, from, message);
      break;
    case 'ExtendTimeout':
      onExtendTimeout(core, from, message);
      break;
    default:
      onBackgroundMessage(core, from, message);
  }
}

function onBackgroundMessage(core: Core, from: NodeId, message: Exclude<Message, RequestMessage>): void {
  switch (message.kind) {
    case 'RepairReplica':
      onRepairReplica(core, message);
      break;
    case 'DeliverHint':
      onDeliverHint(core, from, message);
      break;
    case 'AcknowledgeHint':
      onAcknowledgeHint(core, from, message);
      break;

    case 'CompareMerkle':
      onCompareMerkle(core, from, message);
      break;
    case 'ListBucket':
      onListBucket(core, from, message);
      break;
    case 'ExchangeCopies':
      onExchangeCopies(core, from, message);
      break;
    case 'AnswerMerkle':
    case 'AnswerBucket':
    case 'ReturnCopies':
      onRoundResponse(core, from, message);
      break;

    case 'StreamCopies':
      serveTransferBatch(core, from, () => onStreamCopies(core, from, message));
      break;
    case 'SendCopies':
      onSendCopies(core, from, message);
      break;
    case 'StreamRange':
      serveTransferBatch(core, from, () => onTransferMessage(core, from, message));
      break;
    case 'SendRange':
    case 'ReportRangesReceived':
    case 'HandOffKey':
    case 'AcknowledgeHandOff':
      onTransferMessage(core, from, message);
      break;

    case 'ProposeRingChange':
    case 'RefuseRingChange':
    case 'AmendRing':
    case 'AskRing':
    case 'AdoptRing':
    case 'AcknowledgeRing':
    case 'ClaimRing':
    case 'PromiseRing':
      onRingMessage(core, from, message);
      break;

    case 'ConfirmTombstone':
      onConfirmTombstone(core, from, message);
      break;
    case 'AnswerTombstone':
      onAnswerTombstone(core, from, message);
      break;
    case 'ReapTombstone':
      onReapTombstone(core, from, message);
      break;
    case 'AcknowledgeReap':
      onAcknowledgeReap(core, from, message);
      break;

    case 'Gossip':
      onGossip(core, from, message);
      break;
    case 'AskSuspicion':
      onAskSuspicion(core, from, message);
      break;
    case 'AnswerSuspicion':
      onAnswerSuspicion(core, from, message);
      break;
    case 'Ping':
      onPing(core, from);
      break;
    case 'AnswerPing':
      onAnswerPing(core, from);
      break;
    default:
      assertUnreachable(message);
  }
}

function onTimer(core: Core, timer: Timer): void {
  switch (timer.kind) {
    case 'GossipTick':
      if (isMember(core)) {
        incrementHeartbeat(core);
        detectFailures(core);
      }
      sendGossip(core);
      retryDeferredWrites(core);
      tickHints(core);
      tickRing(core);
      purgeTombstones(core);
      tickRebuild(core);
      setTimer(core, usFromMs(core.settings.gossipIntervalMs), timer);
      return;

    case 'ReplicaTimeout':
      onPeerTimeout(core, timer.request, timer.replica);
      return;
    case 'RequestTimeout':
      onRequestTimeout(core, timer.request);
      return;

    case 'ServiceTurn':
      onServiceTurn(core, timer.ticket);
      return;
    case 'UtilisationTick':
      reportUtilisation(core);
      return;

    case 'HintTimeout':
      onHintTimeout(core, timer.owner, timer.key);
      return;
    case 'ReapingTimeout':
      onPurgeTimeout(core, timer.key, timer.number, timer.phase);
      return;
    case 'AntiEntropyTick':
      onAntiEntropyTick(core, timer.number);
      return;
    case 'RoundTimeout':
      onRoundTimeout(core, timer.round, timer.step);
      return;

    case 'StreamTimeout':
      onStreamTimeout(core, timer.source, timer.since, timer.after);
      return;
    case 'HandOffTimeout':
      onHandOffTimeout(core, timer.id);
      return;
    default:
      assertUnreachable(timer);
  }
}
