// The types of all trace events: protocol, storage, network, load and conductor events.

import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import type { Histogram } from '#base/latency-histogram.ts';
import type { Reason } from '#base/reasons.ts';
import type { Operation } from '#store/protocol/coordinator/outcome.ts';
import type { ProtocolEvent } from '#store/protocol/events.ts';
import type { Message } from '#store/protocol/messages.ts';
import type { OperatorRequest } from '#store/protocol/operator/operation.ts';
import type { DiskLatency, Settings } from '#store/protocol/settings.ts';
import type { StorageEvent } from '#store/storage/storage-event.ts';
import type { LinkSettings } from './link';
import type { LoadPlan } from './load';

/** The `node` of events that the conductor itself emits. */
export const LAB = 'lab';

/**
 * The time, source and sequence number of a trace event. The trace is in time order. Events at the same instant are
 * ordered: crashes, the effects of each command in turn (including a started node's first events), automatic restarts,
 * messages due at dead nodes, then each node's events, by node number.
 */
export interface Stamp {
  readonly at: LabTime;
  readonly node: NodeId | typeof LAB;
  /**
   * Sequence number among the events of `node`, starting at 0 and continuing across restarts. Events that are excluded
   * from the trace hash count down from -1.
   */
  readonly seq: number;
}

export type LabEvent = Stamp & EventBody;
export type EventBody = ProtocolEvent | StorageEvent | NetworkEvent | LoadEvent | ConductorEvent;

/**
 * Adds the time, node and sequence number to an event in place, because copying would cost more than most protocol
 * steps. REQUIRES: the emitter does not keep the object.
 */
export function stampEvent(body: EventBody, at: LabTime, node: Stamp['node'], seq: number): LabEvent {
  const event = body as { -readonly [Field in keyof Stamp]: Stamp[Field] } & EventBody;
  event.at = at;
  event.node = node;
  event.seq = seq;
  return event;
}

export type MessageKind = Message['kind'];

/** Names a message in an event that another node than its sender, or the conductor, may emit. */
interface NamedMessage {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: MessageKind;
}

export type NetworkEvent =
  | {
      readonly kind: 'MessageSent';
      readonly id: MessageId;
      readonly to: NodeId;
      readonly type: MessageKind;
      readonly due: LabTime;
      readonly key: string | undefined;
      readonly request: RequestId | undefined;
      /** Set on the second copy of a message that the network duplicated. */
      readonly copyOf: MessageId | undefined;
    }
  | {
      readonly kind: 'MessageDelivered';
      readonly id: MessageId;
      readonly from: NodeId;
      readonly type: MessageKind;
    }
  | (NamedMessage & { readonly kind: 'MessageLost'; readonly because: 'loss' | 'cut' | 'dead' | 'hand' })
  /** The user delayed a message or delivered it immediately. */
  | (NamedMessage & { readonly kind: 'MessageRetimed'; readonly due: LabTime })
  /** The user duplicated an in-flight message. */
  | (NamedMessage & {
      readonly kind: 'MessageCopied';
      readonly copyOf: MessageId;
      readonly due: LabTime;
      readonly key: string | undefined;
      readonly request: RequestId | undefined;
    })
  | {
      readonly kind: 'ForeignMessageIgnored';
      readonly channel: NodeId;
      readonly ignored: number;
      readonly detail: string;
    };

export interface LoadCount {
  readonly node: NodeId;
  readonly asked: number;
  readonly ok: number;
  readonly refused: number;
  readonly unknown: number;
  /** Requests whose node went down before responding. */
  readonly lost: number;
  /** Reads that returned siblings. */
  readonly siblings: number;
  /** Of all responses, including failures. */
  readonly latencies: Histogram;
  /** Not part of the trace hash. */
  readonly details?: LoadCountDetails | undefined;
}

export interface LoadCountDetails {
  readonly okLatencies: Histogram;
  /** Those of `siblings` in which the client did not receive several values. */
  readonly merged: number;
  /** Those of `lost` that were writes, which may have taken effect. */
  readonly lostWrites: number;
  readonly retries: number;
}

export type LoadEvent =
  | ({ readonly kind: 'LoadStarted' } & LoadPlan)
  /** Load metrics since `from`. Not emitted for an interval without activity. */
  | {
      readonly kind: 'LoadCounted';
      readonly load: RequestId;
      readonly from: LabTime;
      readonly nodes: readonly LoadCount[];
    }
  /**
   * How many requests of a load that is not fully traced are now without a response, because `via` is paused or down.
   * Not part of the trace hash.
   */
  | { readonly kind: 'LoadStalled'; readonly load: RequestId; readonly via: NodeId; readonly unanswered: number }
  /**
   * A request is due, but its node cannot take it. A paused node takes it when it resumes. A load's client on that node
   * has not chosen its operation yet. Not part of the trace hash.
   */
  | {
      readonly kind: 'RequestStalled';
      readonly request: RequestId;
      readonly via: NodeId;
      readonly because: 'paused' | 'down';
      readonly op?: Operation;
      readonly key?: string;
      readonly client?: string;
    }
  /** No node runs in the datacenter of a load's client, so it sends an attempt to another. `home` is its usual node. */
  | {
      readonly kind: 'ClientFailedOver';
      readonly request: RequestId;
      readonly op: Operation;
      readonly key: string;
      readonly home: NodeId;
      readonly via: NodeId;
      /** The time that the attempt takes to get there, and that its response takes to come back. */
      readonly oneWayUs: number;
    }
  /** A load's client has given up on an attempt. It ignores any later response. */
  | {
      readonly kind: 'ClientTimedOut';
      readonly request: RequestId;
      readonly op: Operation;
      readonly key: string;
      readonly via: NodeId;
      readonly afterMs: number;
    }
  /** The user stopped the load, so its clients send no more requests. */
  | { readonly kind: 'LoadStopped'; readonly load: RequestId }
  /** Every request of the load has been answered or lost with its node. */
  | { readonly kind: 'LoadEnded'; readonly load: RequestId };

interface CorruptDisk {
  readonly subject: NodeId;
  /** Location and description of the corruption. */
  readonly damage: string;
  readonly reasonData?: Reason | undefined;
}

export type ConductorEvent =
  | {
      readonly kind: 'LabOpened';
      readonly settings: Settings;
      readonly seed: number;
      /** The session number: 1 for a new cluster, incremented on every reload. */
      readonly session: number;
    }
  | {
      readonly kind: 'NodeStarted';
      readonly subject: NodeId;
      readonly incarnation: number;
      readonly freshDisk: boolean;
    }
  | { readonly kind: 'NodeKilled'; readonly subject: NodeId }
  /** Emitted 1 µs after the node's last event, or when an operation such as a wipe fails on its disk. */
  | {
      readonly kind: 'NodeCrashed';
      readonly subject: NodeId;
      readonly code: string;
      readonly reason: string;
      readonly reasonData?: Reason | undefined;
    }
  | { readonly kind: 'DiskWiped'; readonly subject: NodeId }
  /** The user corrupted the node's disk. */
  | { readonly kind: 'BitFlipped'; readonly subject: NodeId; readonly file: string }
  /**
   * The node stays down and keeps its corrupt disk, which may hold the only replica of some data. This happens when
   * other nodes have lost data too (data-loss-tracker.ts), or when writes need only one replica.
   */
  | (CorruptDisk & { readonly kind: 'DiskKept'; readonly lost: readonly NodeId[] })
  /** The node's corrupt disk was replaced with an empty one and quarantined for export. */
  | (CorruptDisk & { readonly kind: 'DiskPutAside'; readonly files: number; readonly bytes: number })
  /** The node has restored its lost data by anti-entropy with every other replica. `cp` mode emits CopiesRebuilt. */
  | { readonly kind: 'DiskRebuilt'; readonly subject: NodeId }
  /** The node's disk was replaced with an imported LevelDB directory, without its node-specific records. */
  | {
      readonly kind: 'DiskImported';
      readonly subject: NodeId;
      readonly files: number;
      readonly bytes: number;
      readonly records: number;
    }
  /** The user added a node, which joins through the node `seed`. Emitted again when the cluster is resumed. */
  | {
      readonly kind: 'NodeAdded';
      readonly subject: NodeId;
      readonly capacity: number;
      readonly rack: string | undefined;
      readonly dc?: string;
      readonly tokens?: readonly number[];
      readonly seed: NodeId;
      readonly replaces: NodeId | undefined;
    }
  /** The node has handed off its data and stopped permanently. Later sessions repeat this for configured nodes. */
  | { readonly kind: 'NodeLeft'; readonly subject: NodeId }
  /** The lab named a claimant, because the user abandoned a node or too many nodes lost their votes (rule 33). */
  | {
      readonly kind: 'ClaimantAppointed';
      readonly subject: NodeId;
      readonly term: number;
      readonly because: 'abandoned' | 'votes-lost';
    }
  /** The user requested a flush, a compaction or a repair. `OperationEnded` reports its outcome. */
  | ({ readonly kind: 'OperationRequested' } & OperatorRequest)
  | { readonly kind: 'NodePaused'; readonly subject: NodeId }
  | { readonly kind: 'NodeResumed'; readonly subject: NodeId }
  | { readonly kind: 'DiskChanged'; readonly subject: NodeId; readonly latency: DiskLatency }
  /** The node's clock offset and drift from now on. Both are given even if only one changed. */
  | {
      readonly kind: 'NodeClockSet';
      readonly subject: NodeId;
      readonly offsetMs: number;
      readonly driftPpm: number;
    }
  | { readonly kind: 'LinkCut'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'LinkHealed'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'LinkChanged'; readonly from: NodeId; readonly to: NodeId; readonly link: LinkSettings };
