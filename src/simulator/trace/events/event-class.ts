// Classifies events by topic and severity, for filtering the event feed.
import type { LabEvent } from './event';

/**
 * Event classes and their labels, in the order that the filter lists them. `failure` is for the failure detector, while
 * `fault` is for injected faults and node lifecycle. `repair` includes tombstone purging.
 */
export const EVENT_CLASSES = {
  request: 'requests',
  version: 'versions',
  handoff: 'hints',
  repair: 'anti-entropy',
  failure: 'failures',
  ring: 'ring changes',
  fault: 'faults',
  storage: 'storage',
  network: 'messages',
  gossip: 'gossip',
} as const;

export type EventClass = keyof typeof EVENT_CLASSES;

export const EVENT_CLASS_NAMES = Object.keys(EVENT_CLASSES) as readonly EventClass[];

/** `noise` is background activity, `warning` is a fault or its effect, and `error` needs the user's attention. */
export type Severity = 'noise' | 'plain' | 'warning' | 'error';

type Entry = readonly [EventClass, Severity];

const CLASSES: { readonly [Kind in LabEvent['kind']]: Entry } = {
  RequestReceived: ['request', 'plain'],
  RequestForwarded: ['request', 'plain'],
  CoordinationStarted: ['request', 'plain'],
  StorePhaseStarted: ['request', 'plain'],
  NodeSkipped: ['request', 'warning'],
  RequestRefused: ['request', 'warning'],
  ReplicaAnswered: ['request', 'plain'],
  CoordinatorSilent: ['request', 'warning'],
  ReplicaTimedOut: ['request', 'warning'],
  ReplicaRefused: ['request', 'warning'],
  RequestQueued: ['request', 'plain'],
  UtilisationReported: ['request', 'noise'],
  ReadRefused: ['request', 'warning'],
  RequestOutdated: ['request', 'warning'],
  RequestAnswered: ['request', 'plain'],
  RequestClosed: ['request', 'plain'],
  VersionMinted: ['version', 'plain'],
  VersionStored: ['version', 'plain'],
  WriteOverruled: ['version', 'warning'],
  CustomFunctionCalled: ['version', 'plain'],
  ClockTruncated: ['version', 'plain'],
  SiblingsMerged: ['version', 'plain'],
  ReadRepairSent: ['version', 'plain'],
  RecordUnreadable: ['version', 'error'],
  CopiesForgotten: ['repair', 'warning'],
  CopiesRebuilt: ['repair', 'plain'],
  DiskFull: ['storage', 'error'],
  DiskHasRoom: ['storage', 'plain'],
  KeyOverloaded: ['version', 'warning'],
  KeyOverloadEnded: ['version', 'plain'],
  HintStored: ['handoff', 'plain'],
  HintSent: ['handoff', 'plain'],
  HintDeleted: ['handoff', 'plain'],
  HintExpired: ['handoff', 'plain'],
  HintKept: ['handoff', 'warning'],
  HintLost: ['handoff', 'error'],
  HintRefused: ['handoff', 'warning'],
  HintsRecovered: ['handoff', 'plain'],
  AntiEntropyStarted: ['repair', 'noise'],
  MerkleLevelCompared: ['repair', 'noise'],
  BucketsExchanged: ['repair', 'plain'],
  AntiEntropyEnded: ['repair', 'plain'],
  TombstoneReaped: ['repair', 'plain'],
  KeyResurrected: ['repair', 'warning'],
  HeartbeatRaised: ['gossip', 'noise'],
  MembershipMerged: ['gossip', 'noise'],
  NodeSuspected: ['failure', 'warning'],
  SuspicionConfirmed: ['failure', 'plain'],
  SuspicionDenied: ['failure', 'plain'],
  NodeDeclaredDown: ['failure', 'warning'],
  VerdictLearned: ['failure', 'plain'],
  NodeSeenUp: ['failure', 'plain'],
  SuspicionRefuted: ['failure', 'plain'],
  PingsSent: ['failure', 'plain'],
  SelfDoubted: ['failure', 'warning'],
  SelfDoubtEnded: ['failure', 'plain'],
  RingChangeProposed: ['ring', 'plain'],
  RingChangeRefused: ['ring', 'error'],
  RingChangeBegun: ['ring', 'plain'],
  RingChangeWaits: ['ring', 'warning'],
  ClaimantSought: ['ring', 'warning'],
  ClaimantAppointed: ['ring', 'warning'],
  RingAdopted: ['ring', 'plain'],
  RangeStreamStarted: ['ring', 'plain'],
  RangeStreamProgressed: ['ring', 'plain'],
  RangeStreamEnded: ['ring', 'plain'],
  RangesReceived: ['ring', 'plain'],
  KeyHandedOff: ['ring', 'plain'],
  CopiesLeftBehind: ['ring', 'error'],
  LogAppended: ['storage', 'noise'],
  MemtableRotated: ['storage', 'plain'],
  TableWritten: ['storage', 'plain'],
  CompactionStarted: ['storage', 'plain'],
  CompactionEnded: ['storage', 'plain'],
  CompactionAbandoned: ['storage', 'error'],
  TableMoved: ['storage', 'plain'],
  WritesHeld: ['storage', 'warning'],
  ReadServed: ['storage', 'noise'],
  LogRecovered: ['storage', 'plain'],
  EngineRecovered: ['storage', 'plain'],
  CorruptionFound: ['storage', 'error'],
  MessageSent: ['network', 'noise'],
  MessageDelivered: ['network', 'noise'],
  MessageLost: ['network', 'warning'],
  MessageRetimed: ['fault', 'warning'],
  MessageCopied: ['fault', 'warning'],
  ForeignMessageIgnored: ['network', 'warning'],
  LoadStarted: ['request', 'plain'],
  LoadCounted: ['request', 'noise'],
  LoadStalled: ['request', 'warning'],
  RequestStalled: ['request', 'warning'],
  ClientFailedOver: ['request', 'warning'],
  ClientTimedOut: ['request', 'warning'],
  LoadStopped: ['request', 'plain'],
  LoadEnded: ['request', 'plain'],
  LabOpened: ['fault', 'plain'],
  NodeStarted: ['fault', 'plain'],
  NodeKilled: ['fault', 'warning'],
  NodeCrashed: ['fault', 'error'],
  DiskWiped: ['fault', 'warning'],
  BitFlipped: ['fault', 'warning'],
  DiskKept: ['fault', 'error'],
  DiskPutAside: ['fault', 'error'],
  DiskRebuilt: ['fault', 'plain'],
  DiskImported: ['fault', 'plain'],
  NodeAdded: ['fault', 'plain'],
  NodeLeft: ['fault', 'plain'],
  NodePaused: ['fault', 'warning'],
  NodeResumed: ['fault', 'plain'],
  DiskChanged: ['fault', 'plain'],
  NodeClockSet: ['fault', 'warning'],
  OperationRequested: ['fault', 'plain'],
  OperationEnded: ['fault', 'plain'],
  LinkCut: ['fault', 'warning'],
  LinkHealed: ['fault', 'plain'],
  LinkChanged: ['fault', 'plain'],
};

export const EVENT_KINDS = Object.keys(CLASSES) as readonly LabEvent['kind'][];

export const classOf = (event: LabEvent): EventClass => CLASSES[event.kind][0];

/** Returns the severity of the event's kind, with exceptions that depend on the event's outcome. */
export function severityOf(event: LabEvent): Severity {
  if (event.kind === 'RequestAnswered' && event.outcome !== 'ok') return 'warning';
  if (event.kind === 'AntiEntropyEnded' && event.outcome === 'agreed' && !event.requested) return 'noise';
  if (event.kind === 'OperationEnded' && event.outcome !== 'ok') return 'warning';
  return CLASSES[event.kind][1];
}
