// Describes each event in one sentence, for the event feed, reports and screen readers.
import type { ProtocolEvent } from '../../protocol/events';
import type { StorageEvent } from '../../storage/storage-event';
import type { EventOf, LabEvent } from '../events/event';
import { describeFaultOrLifecycleEvent, describeNetworkEvent } from './lab-text';
import { describeLoadEvent } from './load-text';
import { describeMembershipEvent } from './membership-text';
import { describeRepairEvent } from './repair-text';
import { describeRequestEvent } from './request-text';
import { describeRingEvent } from './ring-text';
import { describeStorageEvent } from './storage-text';
import { describeHandoffEvent, describeVersionEvent } from './version-text';

/** The result contains user-supplied keys and values, so never render it as HTML. */
export function describeEvent(event: LabEvent): string {
  switch (event.kind) {
    case 'CustomFunctionCalled':
      return describeCustomFunctionCall(event);

    case 'RequestReceived':
    case 'RequestForwarded':
    case 'CoordinationStarted':
    case 'StorePhaseStarted':
    case 'NodeSkipped':
    case 'RequestRefused':
    case 'ReplicaAnswered':
    case 'CoordinatorSilent':
    case 'ReplicaTimedOut':
    case 'ReplicaRefused':
    case 'ReadRefused':
    case 'RequestQueued':
    case 'UtilisationReported':
    case 'RequestOutdated':
    case 'RequestAnswered':
    case 'RequestClosed':
      return describeRequestEvent(event);

    case 'VersionMinted':
    case 'VersionStored':
    case 'WriteOverruled':
    case 'ClockTruncated':
    case 'SiblingsMerged':
    case 'ReadRepairSent':
    case 'RecordUnreadable':
    case 'CopiesForgotten':
    case 'CopiesRebuilt':
    case 'DiskFull':
    case 'DiskHasRoom':
    case 'KeyOverloaded':
    case 'KeyOverloadEnded':
      return describeVersionEvent(event);

    case 'HintStored':
    case 'HintSent':
    case 'HintDeleted':
    case 'HintExpired':
    case 'HintKept':
    case 'HintLost':
    case 'HintRefused':
    case 'HintsRecovered':
      return describeHandoffEvent(event);

    case 'AntiEntropyStarted':
    case 'MerkleLevelCompared':
    case 'BucketsExchanged':
    case 'AntiEntropyEnded':
    case 'TombstoneReaped':
    case 'KeyResurrected':
      return describeRepairEvent(event);

    case 'HeartbeatRaised':
    case 'MembershipMerged':
    case 'NodeSuspected':
    case 'SuspicionConfirmed':
    case 'SuspicionDenied':
    case 'NodeDeclaredDown':
    case 'VerdictLearned':
    case 'NodeSeenUp':
    case 'SuspicionRefuted':
    case 'PingsSent':
    case 'SelfDoubted':
    case 'SelfDoubtEnded':
      return describeMembershipEvent(event);

    case 'RingChangeProposed':
    case 'RingChangeRefused':
    case 'RingChangeBegun':
    case 'RingChangeWaits':
    case 'ClaimantSought':
    case 'RingAdopted':
    case 'RangeStreamStarted':
    case 'RangeStreamProgressed':
    case 'RangeStreamEnded':
    case 'RangesReceived':
    case 'KeyHandedOff':
    case 'CopiesLeftBehind':
      return describeRingEvent(event);

    case 'LogAppended':
    case 'MemtableRotated':
    case 'TableWritten':
    case 'CompactionStarted':
    case 'CompactionEnded':
    case 'CompactionAbandoned':
    case 'TableMoved':
    case 'WritesHeld':
    case 'ReadServed':
    case 'LogRecovered':
    case 'EngineRecovered':
    case 'CorruptionFound':
      return describeStorageEvent(event);

    default:
      return describeLabEvent(event);
  }
}

function describeLabEvent(event: Exclude<LabEvent, ProtocolEvent | StorageEvent>): string {
  switch (event.kind) {
    case 'LoadStarted':
    case 'LoadCounted':
    case 'LoadStalled':
    case 'RequestStalled':
    case 'ClientFailedOver':
    case 'ClientTimedOut':
    case 'LoadStopped':
    case 'LoadEnded':
      return describeLoadEvent(event);
    case 'MessageSent':
    case 'MessageDelivered':
    case 'MessageLost':
    case 'MessageRetimed':
    case 'MessageCopied':
    case 'ForeignMessageIgnored':
      return describeNetworkEvent(event);
    default:
      return describeFaultOrLifecycleEvent(event);
  }
}

function describeCustomFunctionCall(event: EventOf<'CustomFunctionCalled'>): string {
  const result = event.error === undefined ? `returned ${event.output}` : `failed: ${event.error}`;
  return `${event.node} called ${event.name}(${event.input.slice(1, -1)}), which ${result}`;
}
